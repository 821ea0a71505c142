"""Messages 通知 to people, made from the events of the other services."""

from chassis.features import ONLY_IDS, Every, Feature, NoOpenMatters, erased, impersonal, kept
from services import retention
from services.notify.hooks import DELETE_ROWS
from services.notify.message import (
    community_handlers,
    handlers,
    matter_handlers,
    party_handlers,
    queries,
    vote_handlers,
)

MESSAGES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    events=(
        *handlers.EVENTS,
        *vote_handlers.EVENTS,
        *community_handlers.EVENTS,
        *matter_handlers.EVENTS,
        *party_handlers.EVENTS,
    ),
    timers=(Every("delete_old", retention.delete_nightly, seconds=3600.0),),
    tables=(erased("message"), kept("case_circle", why=ONLY_IDS), impersonal("case_subject")),
    hooks=(DELETE_ROWS.attach("DELETE FROM message WHERE person = ANY(:ids)"),),
    matters=NoOpenMatters(
        "A message is a record of what somebody was told; each matter tells its present owner."
    ),
)
