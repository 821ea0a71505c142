"""Takes a confirmed update out of the register again.

Residences are written at once, and a refusal would not roll them back, so every check comes first.
"""

from typing import Any

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict
from contracts.envelope import uuid7
from contracts.registry.commands.facts import SetVacancy
from contracts.registry.commands.people import CorrectPerson, Removable
from contracts.registry.views.people import Relation
from contracts.registry.views.updates import UpdateDetails
from contracts.registry.views.updates import UpdateKind as Kind
from services.registry.deleted_persons import Deletion, record_deletion
from services.registry.residents.moves.handlers import list_household_members
from services.registry.residents.people import repository
from services.registry.residents.people.correction import Correction
from services.registry.residents.people.correction_handlers import correct_person
from services.registry.residents.people.errors import HeadKnown
from services.registry.residents.people.fact_handlers import change_facts
from services.registry.residents.people.persistence import queue_account_review
from services.registry.residents.people.person import Person, Residence
from services.registry.residents.property.buildings import mark_occupied, set_vacancy
from services.registry.updates.update import Replaced

_REASON = "撤销误确认的变动 a mistaken update was undone"
# The arrival itself accounts for one update, and for one correction if it has set the tenure.
_IS_IN_USE = sa.text("""
SELECT EXISTS (SELECT FROM account WHERE account_id = :id)
    OR EXISTS (SELECT FROM roll_elector WHERE person_id = :id)
    OR EXISTS (SELECT FROM roll_ruling WHERE person_id = :id)
    OR EXISTS (SELECT FROM ownership WHERE person_id = :id)
    OR EXISTS (SELECT FROM commitment WHERE person_id = :id)
    OR EXISTS (SELECT FROM diary_entry WHERE person_id = :id)
    OR EXISTS (SELECT FROM diary_version WHERE person_id = :id)
    OR EXISTS (SELECT FROM canvass_target WHERE person_id = :id)
    OR EXISTS (SELECT FROM data_request WHERE person_id = :id)
    OR EXISTS (SELECT FROM phone_change WHERE person_id = :id)
    OR EXISTS (SELECT FROM party_offer WHERE person_id = :id)
    OR EXISTS (SELECT FROM team_member WHERE person_id = :id)
    OR EXISTS (SELECT FROM volunteer_service WHERE person_id = :id)
    OR (SELECT count(*) FROM register_update WHERE person_id = :id) > 1
    OR (SELECT count(*) FROM person_correction WHERE person_id = :id) > :own_corrections
""")
_DELETE_RESIDENCE = sa.text("DELETE FROM residence WHERE person_id = :id AND valid_to IS NULL")


def undo(details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    """Restore what a confirmation has replaced. Raises: Conflict, HeadKnown, UnknownPerson."""
    if details.person_id is None:
        if not replaced.was_vacant:
            mark_occupied(details.household, uow)
        return
    person = uow.store(repository.PersonStore).get(details.person_id)
    homes = repository.lock_residences(uow.connection, details.person_id)
    if person is None or not homes or not _is_still_in_effect(details, person, homes[0]):
        raise Conflict("the record has changed since; correct it on the person's page")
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
        return latest.valid_to == details.on
    return (latest.valid_from, latest.valid_to) == (details.on, None)


def _undo_arrival(
    person: Person, homes: list[Residence], details: UpdateDetails, replaced: Replaced, uow: UnitOfWork
) -> None:
    """Delete a newly registered person, or else restore their earlier details and home."""
    params = {"id": person.person_id}
    if replaced.is_new_person:
        if uow.connection.scalar(_IS_IN_USE, {**params, "own_corrections": 1 if details.tenure else 0}):
            raise Conflict(
                "this person has signed in or is in other records by now; record a move out instead"
            )
        record_deletion(Deletion(person_id=person.person_id, deleted_at=uow.now, callers=()), uow)
    else:
        _restore_numbers(person, details, replaced, uow)
        change_facts(person.person_id, uow, tenure=replaced.tenure)
        _record_undone_move(homes[0], uow)
    if replaced.had_home:
        _refuse_second_head(homes[1], uow)
    # Without a residence, deleting the person leaves the household's diary alone.
    uow.connection.execute(_DELETE_RESIDENCE, params)
    if replaced.had_home:
        _reopen(homes[1], replaced, uow)


def _restore_household(household: str, replaced: Replaced, uow: UnitOfWork) -> None:
    """Restore the marks "lives alone" and "vacant" that an arrival has removed."""
    members = list_household_members(uow.connection, household)
    for each in members:
        if each.person_id in replaced.lone_hosts and each.facts.lives_alone is None:
            change_facts(each.person_id, uow, lives_alone=True)
    if replaced.was_vacant and not members:
        set_vacancy(SetVacancy(command_id=uuid7(), household=household, is_vacant=True), uow)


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
