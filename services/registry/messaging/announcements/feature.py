"""Announcements to the residents of some places."""

from chassis.features import Feature, erased, impersonal, kept
from services.registry.messaging.announcements import handlers, incidents, queries

ANNOUNCEMENTS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    events=(*handlers.EVENTS, *incidents.EVENTS),
    tables=(erased("announced_to"), kept("announcement"), impersonal("text_allowance")),
)
