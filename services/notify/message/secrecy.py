"""Finds the messages that would tell an unconfirmed number of a confidential report."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from sqlalchemy import Connection

from chassis.data import direct

# When the confidential report behind a row of `message` was made, or NULL. A case of which too little is
# known counts as old and confidential. Somebody whose confidential report was merged is a supporter of its
# main case; which one is not recorded here, so all that they support count.
CONFIDENTIAL_SINCE = """(
    SELECT min(coalesce(s.reported_at, 'epoch')) FROM (
        SELECT message.case_id WHERE message.number <> ''
        UNION ALL SELECT merged.case_id FROM message AS merged
        WHERE merged.person = message.person AND merged.template = 'case.merged' AND EXISTS (
            SELECT FROM case_circle c
            WHERE c.case_id = message.case_id AND c.supporters @> to_jsonb(message.person))
    ) AS reports LEFT JOIN case_subject s USING (case_id) WHERE s.confidential IS NOT false
)"""
_OF_EACH = f"""
SELECT person, case_id, {CONFIDENTIAL_SINCE}
FROM unnest(%(persons)s::uuid[], %(cases)s::uuid[], %(numbers)s::text[]) AS message (person, case_id, number)
"""  # noqa: S608 - our own words

SecretsSince = dict[tuple[UUID, UUID], datetime | None]


def secrets_since(connection: Connection, messages: Collection[tuple[UUID, UUID, str]]) -> SecretsSince:
    """Return `CONFIDENTIAL_SINCE` by person and case, for messages given as person, case and number."""
    if not messages:
        return {}
    persons, cases, numbers = map(list, zip(*messages, strict=True))
    rows = direct.rows(connection, _OF_EACH, {"persons": persons, "cases": cases, "numbers": numbers})
    return {(person, case_id): since for person, case_id, since in rows}
