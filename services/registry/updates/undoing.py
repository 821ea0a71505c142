"""Takes a confirmed update out of the register again.

Residences are written at once, and a refusal would not roll them back, so every check comes first.
"""

from typing import Any
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict
from contracts.envelope import uuid7
from contracts.registry.commands.people import CorrectPerson, Removable
from contracts.registry.views.people import Relation
from contracts.registry.views.updates import UpdateDetails
from contracts.registry.views.updates import UpdateKind as Kind
from services.registry.deleted_persons import Deletion, record_deletion
from services.registry.residents.changes.repository import mark_undone
from services.registry.residents.moves.handlers import list_household_members
from services.registry.residents.people import repository
from services.registry.residents.people.correction import Correction
from services.registry.residents.people.correction_handlers import correct_person
from services.registry.residents.people.errors import HeadKnown
from services.registry.residents.people.fact_handlers import change_facts
from services.registry.residents.people.persistence import queue_account_review
from services.registry.residents.people.person import Person, Residence, end_residence
from services.registry.residents.property.buildings import find_building, mark_flats, mark_occupied
from services.registry.updates import doors, heads, relocation, transfers
from services.registry.updates.update import TRANSFERS, Mover, Replaced
from services.registry.updates.usage import is_newcomer_in_use

_REASON = "撤销误确认的变动 a mistaken update was undone"
_DELETE_RESIDENCE = sa.text("DELETE FROM residence WHERE person_id = :id AND valid_to IS NULL")


def undo(details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    """Restore what a confirmation has replaced. Raises: Conflict, HeadKnown, UnknownPerson."""
    if details.kind in TRANSFERS or replaced.movers:
        _undo_move_and_transfer(details, replaced, uow)
    elif details.kind is Kind.NEW_HEAD:
        heads.restore_relations(details, replaced, uow)
    elif details.kind is Kind.DOOR_NUMBER:
        doors.restore_number(details, replaced, uow)
    elif details.person_id is not None:
        _undo_for_person(details.person_id, details, replaced, uow)
    elif details.kind is Kind.HOUSEHOLD_MOVE:
        raise Conflict(relocation.CHANGED_SINCE)
    elif not replaced.was_vacant:
        mark_occupied(details.household, uow)


def _undo_move_and_transfer(details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    """Give a flat back to its former owners, and bring back those who have moved."""
    latest = [relocation.require_unchanged(each, details, uow) for each in replaced.movers]
    for mover in replaced.movers:
        _refuse_second_head(mover.residence, uow)
    if replaced.transfer is not None:
        transfers.undo_transfer(replaced.transfer, uow)
    for mover, home in zip(replaced.movers, latest, strict=True):
        _bring_back(mover, home, uow)
    if details.destination is not None:
        _restore_household(details.destination, replaced, uow)


def _bring_back(mover: Mover, latest: Residence, uow: UnitOfWork) -> None:
    before = mover.residence
    if latest.valid_from != before.valid_from:
        uow.connection.execute(_DELETE_RESIDENCE, {"id": before.person_id})
    _reopen(before, Replaced(tenure=mover.tenure, lives_alone=mover.lives_alone), uow)
    _record_undone_move(latest, uow)


def _undo_for_person(person_id: UUID, details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    person = uow.store(repository.PersonStore).get(person_id)
    homes = repository.lock_residences(uow.connection, person_id)
    if person is None or not homes or not _is_still_in_effect(details, person, homes[0]):
        raise Conflict(relocation.CHANGED_SINCE)
    if details.kind is Kind.DEATH:
        _correct(person, uow, remove=(Removable.DIED_ON,))
    elif details.kind is Kind.PHONE:
        _restore_numbers(person, details, replaced, uow)
    elif details.kind is Kind.CARE_NEED:
        change_facts(person.person_id, uow, **replaced.needs)
    elif details.kind is Kind.MOVE_OUT:
        _refuse_second_head(homes[0], uow)
        _reopen(homes[0], replaced, uow)
        _record_undone_move(homes[0], uow)
    else:
        _undo_arrival(person, homes, details, replaced, uow)
        _restore_household(details.household, replaced, uow)


def _is_still_in_effect(details: UpdateDetails, person: Person, latest: Residence) -> bool:
    """Return whether the register still shows what an update has entered."""
    if details.kind is Kind.DEATH:
        return person.died_on == details.on
    if details.kind is Kind.PHONE:
        return person.phone == details.phone
    if details.kind is Kind.CARE_NEED:
        return latest.household == details.household and all(
            getattr(person.facts, need) for need in details.needs
        )
    if person.died_on is not None or latest.household != details.household:
        return False
    if details.kind is Kind.MOVE_OUT:
        return latest == end_residence(latest, details.on)
    return (latest.valid_from, latest.valid_to) == (details.on, None)


def _undo_arrival(
    person: Person, homes: list[Residence], details: UpdateDetails, replaced: Replaced, uow: UnitOfWork
) -> None:
    """Delete a newly registered person, or else restore their earlier details and home."""
    params = {"id": person.person_id}
    if replaced.is_new_person:
        if is_newcomer_in_use(uow.connection, person.person_id, has_tenure=details.tenure is not None):
            raise Conflict(
                "this person has signed in or is in other records by now; record a move out instead"
            )
        record_deletion(Deletion(person_id=person.person_id, deleted_at=uow.now, callers=()), uow)
    else:
        _restore_numbers(person, details, replaced, uow)
        change_facts(person.person_id, uow, tenure=replaced.tenure)
        _record_undone_move(homes[0], uow)
    former = (replaced.former_home or homes[1]) if replaced.had_home else None
    if former is not None:
        _refuse_second_head(former, uow)
    # Without a residence, deleting the person leaves the household's diary alone.
    if former is None or former.valid_from != homes[0].valid_from:
        uow.connection.execute(_DELETE_RESIDENCE, params)
    if former is not None:
        _reopen(former, replaced, uow)


def _restore_household(household: str, replaced: Replaced, uow: UnitOfWork) -> None:
    """Restore the marks "lives alone" and "vacant" that an arrival has removed."""
    members = list_household_members(uow.connection, household)
    for each in members:
        if each.person_id in replaced.lone_hosts and each.facts.lives_alone is None:
            change_facts(each.person_id, uow, lives_alone=True)
    if replaced.was_vacant and not members:
        mark_flats({household: find_building(uow.connection, household)}, uow, is_vacant=True)


def _restore_numbers(person: Person, details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    if person.phone == details.phone:
        _correct(person, uow, phone=replaced.phone, remove=() if replaced.phone else (Removable.PHONE,))
    if person.id_number == details.id_number and not replaced.had_id_number:
        _correct(person, uow, remove=(Removable.ID_NUMBER,))


def _refuse_second_head(ended: Residence, uow: UnitOfWork) -> None:
    """Refuse to restore a head of household if the household has another by now. Raises: HeadKnown."""
    if ended.relation is Relation.HEAD and repository.find_heads(uow.connection, [ended.household]):
        raise HeadKnown


def _reopen(ended: Residence, replaced: Replaced, uow: UnitOfWork) -> None:
    repository.correct_residence(uow.connection, ended, replace(ended, valid_to=None))
    mark_undone(uow.connection, ended.person_id)
    change_facts(ended.person_id, uow, tenure=replaced.tenure, lives_alone=replaced.lives_alone)
    mark_occupied(ended.household, uow)


def _record_undone_move(mistaken: Residence, uow: UnitOfWork) -> None:
    correction = Correction(
        correction_id=uuid7(),
        person_id=mistaken.person_id,
        corrected_by=uow.principal.subject,
        reason=_REASON,
        earlier={"household": None if mistaken.valid_to else mistaken.household},
    )
    uow.store(repository.Corrections).append(correction)
    queue_account_review(mistaken.person_id, uow)


def _correct(person: Person, uow: UnitOfWork, **changes: Any) -> None:
    correct_person(
        CorrectPerson(command_id=uuid7(), person_id=person.person_id, reason=_REASON, **changes), uow
    )
