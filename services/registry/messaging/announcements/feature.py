"""Announcements to the residents of some places."""

from chassis.features import Feature, erased, impersonal, kept
from services.registry.hooks import DELETE_ROWS, LIST_HISTORY
from services.registry.messaging.announcements import handlers, history, incidents, queries
from services.registry.messaging.announcements.matters import MATTERS

ANNOUNCEMENTS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    events=(*handlers.EVENTS, *incidents.EVENTS),
    tables=(erased("announced_to"), kept("announcement"), impersonal("text_allowance")),
    matters=MATTERS,
    hooks=(
        LIST_HISTORY.attach(history.list_notices),
        DELETE_ROWS.attach("DELETE FROM announced_to WHERE person_id = ANY(:ids)"),
    ),
)
