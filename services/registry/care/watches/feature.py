"""Neighbour watches, which are stored as commitments of the rounds."""

from chassis.features import AfterChanges, Feature, WhenDue
from services.registry.care.rounds.watch_events import report_deletion
from services.registry.care.watches import handlers, queries
from services.registry.hooks import ERASE_MENTIONS

WATCHES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(
        WhenDue("raise_alarms", handlers.raise_alarms),
        AfterChanges(
            "update_watches", handlers.apply_deaths_and_moves, seconds=5.0, eager=True, max_interval_s=60.0
        ),
    ),
    hooks=(ERASE_MENTIONS.attach(lambda person, uow: report_deletion(person.person_id, uow)),),
)
