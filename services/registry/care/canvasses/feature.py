"""Door-to-door checks and roll calls."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.features import NAMES_STAFF, Feature, Matter, WhenDue, erased, kept
from contracts.changes import Change
from contracts.intake.erasure import DeletedPerson
from services.registry.care.canvasses import (
    following,
    handlers,
    history,
    queries,
    reminders,
    reported_homes,
    roll_call,
    todos,
    unreached,
)
from services.registry.care.canvasses.repository import Targets
from services.registry.care.rounds.matters import DEPARTURES, FOLLOWED
from services.registry.hooks import (
    APPLY_PERSON_CHANGES,
    DELETE_PLACE_ROWS,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    ERASE_MENTIONS,
    LIST_HISTORY,
    TRANSFER_BUILDINGS,
    EncryptedTable,
)


def _erase_door_notes(person: DeletedPerson, uow: UnitOfWork) -> None:
    uow.store(Targets).erase_door_notes(person.person_id)


CANVASSES = Feature(
    commands=(*handlers.COMMANDS, *roll_call.COMMANDS),
    queries=(*queries.QUERIES, *roll_call.QUERIES),
    timers=(WhenDue("remind_of_roll_calls", reminders.remind_all, wakes_at=unreached.WHILE_ANY),),
    events=reported_homes.EVENTS,
    tables=(erased("canvass_target"), kept("canvass"), kept("canvass_part", why=NAMES_STAFF)),
    hooks=(
        LIST_HISTORY.attach(history.list_checks),
        APPLY_PERSON_CHANGES.attach(following.follow_persons),
        TRANSFER_BUILDINGS.attach(following.follow_buildings),
        ERASE_MENTIONS.attach(_erase_door_notes, following.report_deletion),
        DELETE_ROWS.attach("DELETE FROM canvass_target WHERE person_id = ANY(:ids)"),
        DELETE_PLACE_ROWS.attach(
            "DELETE FROM canvass_target WHERE household = ANY(:codes)",
            "DELETE FROM canvass_part WHERE building = ANY(:codes)",
        ),
        ENCRYPTED_TABLES.attach(
            EncryptedTable("canvass", "canvass_id", ("title", "office", "questions", "closings")),
            EncryptedTable("canvass_target", "target_id", ("premises", "answers")),
        ),
        DELETE_UNREADABLE.attach(
            "DELETE FROM canvass WHERE least(title, office, questions, closings) < :oldest",
            "DELETE FROM canvass_target WHERE least(premises, answers) < :oldest",
        ),
    ),
    matters=(
        Matter(
            name="canvass entry",
            owner="the grid worker",
            follows=FOLLOWED,
            ends=(*DEPARTURES, Change.DELETION),
            note="This is a person whom a check or a roll call has not reached yet. Somebody who has died "
            "or left is marked as gone on the list. Doors, premises and homes that have asked for help "
            "stay with their building.",
        ),
    ),
    todos=todos.TODOS,
)
