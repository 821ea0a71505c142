"""Notes of staff on cases."""

from chassis.features import Feature, NoOpenMatters, erased
from services.blackout import TextTable
from services.intake.hooks import CASE_TEXTS
from services.intake.note import handlers, queries

NOTES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("case_note"),),
    hooks=(CASE_TEXTS.attach(TextTable("case_note", "note_id", ("text",))),),
    matters=NoOpenMatters(
        "A note or a hand-over is a record; the case stays with its roles, not with a person."
    ),
)
