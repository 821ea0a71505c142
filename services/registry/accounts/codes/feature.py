"""Signing in with one-time codes and with WeChat."""

from chassis.features import Every, Feature, NoOpenMatters, erased
from services.registry.accounts.codes import queries, wechat, window
from services.registry.hooks import DELETE_ROWS, SIGN_OUT

# A locked code is being used: that sign-in waits for the person's row, and then reads the register again.
_INVALIDATE_CODES = """
UPDATE login_code SET used_at = clock_timestamp() WHERE request_id IN (
    SELECT request_id FROM json_to_recordset(%(rows)s::json) AS change (person_id uuid)
    JOIN person p USING (person_id) JOIN login_code c ON position(p.phone_index IN c.phone_index) > 0
    WHERE used_at IS NULL FOR UPDATE OF c SKIP LOCKED
)
"""

CODES = Feature(
    queries=(*queries.QUERIES, *window.QUERIES, *wechat.QUERIES),
    timers=(Every("forget_old_codes", queries.delete_old_codes, seconds=60.0),),
    tables=(erased("login_code"),),
    matters=NoOpenMatters("A code lasts for minutes, and the register is read again when it is used."),
    hooks=(
        DELETE_ROWS.attach("DELETE FROM login_code WHERE person_id = ANY(:ids)"),
        SIGN_OUT.attach(_INVALIDATE_CODES),
    ),
)
