"""Saves persons, and records the changes that their accounts must follow."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.views.sessions import SignOutCause
from services.registry.residents.people.person import Person
from services.registry.residents.people.register_change import RegisterChange, cause_of
from services.registry.residents.people.repository import PersonStore, RegisterChanges


def save_person(person: Person, uow: UnitOfWork) -> None:
    """Store a person. Another phone or a death signs them out."""
    persons = uow.store(PersonStore)
    before = persons.get(person.person_id)
    persons.put(person.person_id, person)
    if before is not None:
        note_change(person.person_id, uow, cause=cause_of(before, person))


def note_change(person_id: UUID, uow: UnitOfWork, *, cause: SignOutCause | None = None) -> None:
    """Let a person's account follow the register; with a `cause`, end their sessions and WeChat link."""
    uow.store(RegisterChanges).append(RegisterChange(person_id, cause, uow.principal.subject))
