"""The rules that recognise dangers, and the duty list."""

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, kept
from services.intake.danger import duty_list, handlers

DANGER_RULES = Feature(
    commands=(*handlers.COMMANDS, *duty_list.COMMANDS),
    queries=(*handlers.QUERIES, *duty_list.QUERIES),
    tables=(kept("danger_rules", "duty_list", why=NAMES_STAFF),),
    matters=NoOpenMatters(
        "It holds settings. An alarm skips whoever has left their post, and reaches the inspectors "
        "if nobody is left."
    ),
)
