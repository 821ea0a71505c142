"""Saves persons, and queues the changes for their accounts."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.views.sessions import SignOutCause
from services.registry.residents.people.person import Person
from services.registry.residents.people.phone_changes import PhoneChange, PhoneChangeStore
from services.registry.residents.people.register_change import RegisterChange, cause_of
from services.registry.residents.people.repository import PersonStore, RegisterChanges


def save_person(person: Person, uow: UnitOfWork) -> None:
    """Store a person; a death signs them out, and so does another number, which awaits confirmation."""
    persons = uow.store(PersonStore)
    before = persons.get(person.person_id)
    persons.put(person.person_id, person)
    if before is None:
        return
    queue_account_review(person.person_id, uow, cause=cause_of(before, person))
    if person.phone != before.phone:
        change = PhoneChange(
            change_id=uuid7(),
            person_id=person.person_id,
            changed_at=uow.now,
            changed_by=uow.principal.account,
            is_removal=person.phone is None,
            old_number=before.phone,
        )
        uow.store(PhoneChangeStore).put(change.change_id, change)


def queue_account_review(person_id: UUID, uow: UnitOfWork, *, cause: SignOutCause | None = None) -> None:
    """Queue a review of a person's account; with a `cause`, also end their sessions and WeChat link."""
    uow.store(RegisterChanges).append(RegisterChange(person_id, cause, uow.principal.subject))
