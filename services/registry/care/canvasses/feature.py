"""Door-to-door checks and roll calls."""

from chassis.features import NAMES_STAFF, Feature, erased, kept
from services.registry.care.canvasses import handlers, queries, roll_call

CANVASSES = Feature(
    commands=(*handlers.COMMANDS, *roll_call.COMMANDS),
    queries=(*queries.QUERIES, *roll_call.QUERIES),
    tables=(erased("canvass_target"), kept("canvass"), kept("canvass_part", why=NAMES_STAFF)),
)
