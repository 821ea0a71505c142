"""Saves persons, and queues the changes for their accounts."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.views.sessions import SignOutCause
from services.registry.residents.people.person import Person
from services.registry.residents.people.register_change import RegisterChange, cause_of
from services.registry.residents.people.repository import PersonStore, RegisterChanges


def save_person(person: Person, uow: UnitOfWork) -> None:
    """Store a person; a changed phone number or a death signs them out."""
    persons = uow.store(PersonStore)
    before = persons.get(person.person_id)
    persons.put(person.person_id, person)
    if before is not None:
        queue_account_review(person.person_id, uow, cause=cause_of(before, person))


def queue_account_review(person_id: UUID, uow: UnitOfWork, *, cause: SignOutCause | None = None) -> None:
    """Queue a review of a person's account; with a `cause`, also end their sessions and WeChat link."""
    uow.store(RegisterChanges).append(RegisterChange(person_id, cause, uow.principal.subject))
