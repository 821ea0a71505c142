"""Neighbour watches, which are stored as commitments of the rounds."""

from chassis.features import Every, Feature, Matter, WhenDue
from contracts.changes import Change
from services.registry.care.rounds.matters import DEPARTURES, FOLLOWED
from services.registry.care.rounds.watch_events import report_deletion
from services.registry.care.watches import following, handlers, queries, relatives, todos
from services.registry.hooks import (
    APPLY_EMERGENCY_CONTACT,
    APPLY_PERSON_CHANGES,
    ERASE_MENTIONS,
    TRANSFER_BUILDINGS,
)

WATCHES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    timers=(
        Every("match_relatives", relatives.match_with_register, seconds=600.0, eager=True, first_only=True),
        WhenDue("raise_alarms", handlers.raise_alarms, wakes_at=handlers.NEXT_ALARM),
    ),
    hooks=(
        APPLY_EMERGENCY_CONTACT.attach(relatives.apply_emergency_contact),
        APPLY_PERSON_CHANGES.attach(following.follow_persons),
        TRANSFER_BUILDINGS.attach(following.follow_buildings),
        ERASE_MENTIONS.attach(following.remove_deleted_helper),
        ERASE_MENTIONS.attach(lambda person, uow: report_deletion(person.person_id, uow)),
    ),
    matters=(
        Matter(
            name="neighbour watch",
            owner="the grid worker",
            follows=FOLLOWED,
            ends=(*DEPARTURES, Change.DELETION),
            note="An alarm that is running goes along, and the new worker is called at once. Neighbours "
            "who are no longer near get no alarms and see no address; the worker stands in, and is "
            "asked to find new ones. The watch resumes if the person is back in the district within "
            "30 days.",
        ),
    ),
    todos=todos.TODOS,
)
