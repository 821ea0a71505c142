"""Deaths and moves, passed on to everything that names the person."""

from chassis.features import ONLY_IDS, AfterChanges, Feature, NoOpenMatters, kept
from services.registry.residents.changes import handlers

CHANGES = Feature(
    timers=(AfterChanges("apply_person_changes", handlers.apply_person_changes, seconds=1.0, eager=True),),
    tables=(
        kept("person_change", why="it queues deaths and moves, and empties within seconds"),
        kept("person_sequence", why=ONLY_IDS),
    ),
    matters=NoOpenMatters("It only passes changes on to the other features."),
)
