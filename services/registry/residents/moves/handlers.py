"""Registers and moves persons, and removes the facts that this outdates."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.registry.commands.people import MovePerson, RegisterPerson
from contracts.registry.views.people import PersonReceipt
from services.registry.residents.people.fact_handlers import change_facts
from services.registry.residents.people.handlers import move_person, register_person
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import PersonStore, ResidenceStore
from services.registry.residents.property.buildings import mark_occupied

_MEMBERS = sa.text("SELECT person_id FROM residence WHERE household = :household AND valid_to IS NULL")


def register(message: RegisterPerson, uow: UnitOfWork) -> PersonReceipt:
    """Register a resident. Raises: as `register_person`."""
    receipt = register_person(message, uow)
    _clear_outdated_facts(receipt, uow)
    return receipt


def move(message: MovePerson, uow: UnitOfWork) -> PersonReceipt:
    """Record a move. Raises: as `move_person`."""
    before = uow.store(ResidenceStore).get(message.person_id)
    receipt = move_person(message, uow)
    if before is None or before.household != receipt.household:
        _clear_outdated_facts(receipt, uow)
    return receipt


def list_household_members(connection: Connection, household: str) -> list[Person]:
    """Return the persons who live in a household."""
    return list(PersonStore.find(connection, connection.scalars(_MEMBERS, {"household": household})).values())


def list_lone_members(connection: Connection, household: str) -> tuple[UUID, ...]:
    """Return the members of a household who are on record as living alone."""
    return tuple(
        each.person_id for each in list_household_members(connection, household) if each.facts.lives_alone
    )


def _clear_outdated_facts(moved: PersonReceipt, uow: UnitOfWork) -> None:
    change_facts(moved.person_id, uow, tenure=None, lives_alone=None)
    if moved.household is not None:
        for host in list_lone_members(uow.connection, moved.household):
            change_facts(host, uow, lives_alone=None)
        mark_occupied(moved.household, uow)


COMMANDS: tuple[CommandRoute, ...] = (
    command(RegisterPerson, register, loads=((PersonStore, lambda message: message.person_id),)),
    command(
        MovePerson,
        move,
        loads=(
            (PersonStore, lambda message: message.person_id),
            (ResidenceStore, lambda message: message.person_id),
        ),
    ),
)
