"""Text messages, e-mails and the other channels to people."""

from functools import partial

import sqlalchemy as sa

from chassis.features import NO_DEADLINE, ONLY_IDS, Every, Feature, NoOpenMatters, erased, kept
from services.registry.hooks import DELETE_ROWS, DELETE_UNREADABLE, ENCRYPTED_TABLES, SIGN_OUT, EncryptedTable
from services.registry.messaging import contact_queries, preview, sender, trial
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import is_any_configured, is_configured
from services.registry.messaging.delivery.startup import check_delivery_settings
from services.registry.messaging.notices import handlers as notice_handlers

_DELETE_UNSETTLED = """
DELETE FROM delivery WHERE next_at IS NOT NULL AND CAST(notice->>'person_id' AS uuid) = ANY(:ids)
"""
_FORGET_RECIPIENTS = """
UPDATE delivery SET recipient_index = NULL
WHERE recipient_index IS NOT NULL AND CAST(notice->>'person_id' AS uuid) = ANY(:ids)
"""
_DELETE_TO_OLD_NUMBERS = """
DELETE FROM delivery USING phone_change WHERE delivery_id = change_id AND person_id = ANY(:ids)
"""
_UNLINK_WECHAT = """
DELETE FROM contact USING json_to_recordset(%(rows)s::json) AS change (person_id uuid)
WHERE account_id = person_id AND channel = 'wechat'
"""
# A message that waits for its vendor has the earlier address in it. An urgent one stays unsettled, so that it
# goes to the next channel.
_CANCEL_WAITING = """
UPDATE delivery SET state = CASE WHEN fallback_at IS NULL THEN 'expired' ELSE 'unknown' END,
    reason = '', sealed = NULL, next_at = NULL
FROM json_to_recordset(%(rows)s::json) AS change (person_id uuid, cause text)
WHERE state = 'waiting' AND next_at IS NOT NULL AND notice->>'person_id' = person_id::text
AND (channel = 'wechat' OR cause IN ('phone_changed', 'died'))
"""
_WHILE_PENDING = sa.text("SELECT cell_now() FROM delivery WHERE next_at IS NOT NULL LIMIT 1")


def _declare_sender(name: str, channel: Channel, *, seconds: float) -> Every:
    """Return the timer that sends a channel's due messages, if the channel is configured."""
    send = partial(sender.send_due, channel=channel, every_s=seconds)
    return Every(
        name,
        send,
        seconds=seconds,
        exclusive=True,
        only_if=partial(is_configured, channel),
        wakes_at=_WHILE_PENDING,
    )


MESSAGING = Feature(
    queries=(*trial.QUERIES, *contact_queries.QUERIES, *preview.QUERIES),
    events=notice_handlers.EVENTS,
    timers=(
        _declare_sender("send_text_messages", Channel.SMS, seconds=1.0),
        _declare_sender("send_emails", Channel.EMAIL, seconds=2.0),
        _declare_sender("send_wechat_messages", Channel.WECHAT, seconds=2.0),
        _declare_sender("send_wecom_messages", Channel.WECOM, seconds=2.0),
        _declare_sender("forward_messages", Channel.WEBHOOK, seconds=2.0),
        Every(
            "mark_overdue_deliveries",
            sender.mark_overdue,
            seconds=2.0,
            exclusive=True,
            only_if=is_any_configured,
        ),
        Every(
            "measure_delivery_failures",
            sender.measure_failures,
            seconds=10.0,
            eager=True,
            first_only=True,
            wakes_at=_WHILE_PENDING,
        ),
        Every(
            "tell_reach",
            notice_handlers.publish_reach_changes,
            seconds=20.0,
            eager=True,
            wakes_at=NO_DEADLINE,
        ),
        Every(
            "follow_up_deliveries",
            sender.follow_up,
            seconds=sender.FOLLOW_UP_S,
            exclusive=True,
            wakes_at=_WHILE_PENDING,
        ),
        Every("forget_old_deliveries", sender.delete_old, seconds=3600.0),
    ),
    tables=(erased("contact", "delivery"), kept("reach", why=ONLY_IDS)),
    matters=NoOpenMatters(
        "A delivery takes its address from the register when it is made. A death, a deletion or a new "
        "number cancels the deliveries that wait."
    ),
    hooks=(
        DELETE_ROWS.attach(
            "DELETE FROM contact WHERE account_id = ANY(:ids)",
            _DELETE_UNSETTLED,
            _FORGET_RECIPIENTS,
            _DELETE_TO_OLD_NUMBERS,
        ),
        SIGN_OUT.attach(_UNLINK_WECHAT, _CANCEL_WAITING),
        ENCRYPTED_TABLES.attach(
            EncryptedTable("contact", "contact_id", ("sealed",)),
            EncryptedTable("delivery", "delivery_id", ("sealed",)),
        ),
        DELETE_UNREADABLE.attach(
            "DELETE FROM contact WHERE sealed < :oldest", "DELETE FROM delivery WHERE sealed < :oldest"
        ),
    ),
    startup_checks=(check_delivery_settings,),
)
