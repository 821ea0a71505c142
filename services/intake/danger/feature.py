"""The rules that recognise dangers, and the duty list."""

from chassis.features import NAMES_STAFF, Feature, kept
from services.intake.danger import duty_list, handlers

DANGER_RULES = Feature(
    commands=(*handlers.COMMANDS, *duty_list.COMMANDS),
    queries=(*handlers.QUERIES, *duty_list.QUERIES),
    tables=(kept("danger_rules", "duty_list", why=NAMES_STAFF),),
)
