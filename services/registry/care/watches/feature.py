"""Neighbour watches, which are stored as commitments of the rounds."""

from chassis.features import AfterChanges, Every, Feature, WhenDue
from services.registry.care.rounds.watch_events import report_deletion
from services.registry.care.watches import handlers, queries, relatives
from services.registry.hooks import APPLY_EMERGENCY_CONTACT, ERASE_MENTIONS

WATCHES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(
        Every("match_relatives", relatives.match_with_register, seconds=600.0, eager=True, first_only=True),
        WhenDue("raise_alarms", handlers.raise_alarms),
        AfterChanges(
            "update_watches", handlers.apply_deaths_and_moves, seconds=5.0, eager=True, max_interval_s=60.0
        ),
    ),
    hooks=(
        APPLY_EMERGENCY_CONTACT.attach(relatives.apply_emergency_contact),
        ERASE_MENTIONS.attach(lambda person, uow: report_deletion(person.person_id, uow)),
    ),
)
