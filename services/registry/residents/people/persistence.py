"""Saves persons, and queues the changes for their accounts."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.views.sessions import SignOutCause
from services.registry.residents.people.person import Person
from services.registry.residents.people.phone_changes import PhoneChange, PhoneChangeStore
from services.registry.residents.people.register_change import RegisterChange, find_sign_out_cause
from services.registry.residents.people.repository import PersonStore, RegisterChanges


def save_person(person: Person, uow: UnitOfWork) -> None:
    """Store a person.

    A death or a changed phone number signs them out, and a new number awaits confirmation.
    """
    persons = uow.store(PersonStore)
    before = persons.get(person.person_id)
    persons.put(person.person_id, person)
    if before is None:
        return
    queue_account_review(person.person_id, uow, cause=find_sign_out_cause(before, person))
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
