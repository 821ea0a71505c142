"""Door-to-door checks and roll calls."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.features import NAMES_STAFF, Feature, erased, kept
from contracts.intake.erasure import DeletedPerson
from services.registry.care.canvasses import handlers, queries, roll_call
from services.registry.care.canvasses.repository import Targets
from services.registry.hooks import (
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    ERASE_MENTIONS,
    EncryptedTable,
)


def _erase_door_notes(person: DeletedPerson, uow: UnitOfWork) -> None:
    uow.store(Targets).erase_door_notes(person.person_id)


CANVASSES = Feature(
    commands=(*handlers.COMMANDS, *roll_call.COMMANDS),
    queries=(*queries.QUERIES, *roll_call.QUERIES),
    tables=(erased("canvass_target"), kept("canvass"), kept("canvass_part", why=NAMES_STAFF)),
    hooks=(
        ERASE_MENTIONS.attach(_erase_door_notes),
        DELETE_ROWS.attach("DELETE FROM canvass_target WHERE person_id = ANY(:ids)"),
        ENCRYPTED_TABLES.attach(
            EncryptedTable("canvass", "canvass_id", ("title", "office", "questions")),
            EncryptedTable("canvass_target", "target_id", ("premises", "answers")),
        ),
        DELETE_UNREADABLE.attach(
            "DELETE FROM canvass WHERE least(title, office, questions) < :oldest",
            "DELETE FROM canvass_target WHERE least(premises, answers) < :oldest",
        ),
    ),
)
