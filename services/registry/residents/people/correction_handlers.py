"""Handlers that correct a person's record and list its past corrections."""

import msgspec

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer
from contracts.registry.commands.people import CorrectPerson
from contracts.registry.queries.people import ListCorrections
from contracts.registry.views.people import (
    CorrectionPage,
    CorrectionView,
    EarlierValue,
    PersonReceipt,
    Relation,
)
from services.registry.places.organisation.repository import PlaceStore
from services.registry.residents.people import reads, repository
from services.registry.residents.people.authority import may_view, require_managed_community
from services.registry.residents.people.correction import (
    Correction,
    Earlier,
    apply_to_person,
    apply_to_residence,
    collect_replaced_values,
    mask_value,
)
from services.registry.residents.people.errors import HeadKnown, MovedBefore, PersonKnown, UnknownPerson
from services.registry.residents.people.handlers import check_household, get_today
from services.registry.residents.people.persistence import save_person
from services.registry.residents.people.person import Person, Residence, check_person, validate_reason
from services.registry.residents.people.reasons import split_stock_reason
from services.registry.residents.people.repository import Corrections, PersonStore
from services.registry.residents.people.sealed import compute_indexes
from services.registry.residents.people.settings import get_person_settings

MAX_CORRECTIONS = 100


def correct_person(message: CorrectPerson, uow: UnitOfWork) -> PersonReceipt:
    """更正: correct a person's record.

    Raises: Forbidden, UnknownPerson, InvalidPerson, PersonKnown, UnknownHousehold, HeadKnown, MovedBefore.
    """
    community = require_managed_community(uow.principal)
    reason = validate_reason(message.reason)
    before = uow.store(PersonStore).get(message.person_id)
    if before is None or reads.find_person_community(uow.connection, message.person_id) != community:
        raise UnknownPerson
    person = apply_to_person(before, message)
    check_person(person, demo=get_person_settings().demo, today=get_today(uow), before=before)
    _check_number(person, uow)
    earlier = collect_replaced_values(before, person)
    lives_in = None
    residences = repository.lock_residences(uow.connection, person.person_id)
    if residences:
        latest = apply_to_residence(residences[0], message, died=before.died_on, dies=person.died_on)
        if latest != residences[0]:
            _check_residence(latest, residences[1:], person, community, uow)
            repository.correct_residence(uow.connection, residences[0], latest)
            earlier |= collect_replaced_values(residences[0], latest)
        lives_in = latest.household if latest.valid_to is None else None
    save_person(person, uow)
    _record_correction(message, earlier, reason, uow)
    return PersonReceipt(person_id=person.person_id, household=lives_in)


def _check_number(person: Person, uow: UnitOfWork) -> None:
    """Check that nobody else has the identity number. Raises: PersonKnown."""
    holders = repository.find_by_id_number(
        uow.connection, compute_indexes(person, get_person_settings().vault).get("id_number", ())
    )
    if set(holders.values()) - {person.person_id}:
        raise PersonKnown("somebody else has this identity number", field="id_number")


def _check_residence(
    latest: Residence, earlier: list[Residence], person: Person, community: str, uow: UnitOfWork
) -> None:
    """Check a corrected residence. Raises: UnknownHousehold, MovedBefore, HeadKnown."""
    check_household(uow, latest.household, community, latest.valid_from, born=person.birthday)
    overlaps = bool(earlier) and latest.valid_from < (earlier[0].valid_to or latest.valid_from)
    if (
        overlaps
        or latest.valid_from < person.birthday
        or latest.valid_from >= (latest.valid_to or latest.valid_from.max)
    ):
        raise MovedBefore
    heads = set(repository.find_heads(uow.connection, [latest.household]).values())
    if latest.relation is Relation.HEAD and latest.valid_to is None and heads - {person.person_id}:
        raise HeadKnown


def _record_correction(message: CorrectPerson, earlier: Earlier, reason: str, uow: UnitOfWork) -> None:
    if earlier:
        correction = Correction(
            correction_id=message.command_id,
            person_id=message.person_id,
            corrected_by=uow.principal.subject,
            reason=reason,
            earlier=earlier,
        )
        uow.store(Corrections).append(correction)


def list_corrections(database: Database, principal: Principal, query: ListCorrections) -> CorrectionPage:
    """Return the corrections of a person, with the replaced values masked.

    Raises: Forbidden, UnknownPerson.
    """
    with database.reading() as connection:
        if not may_view(principal, reads.find_person_community(connection, query.person_id)):
            raise UnknownPerson
        found = repository.list_corrections(connection, query.person_id, limit=MAX_CORRECTIONS)
        homes = PlaceStore.find(connection, {home for _, each in found if (home := each.get("household"))})
    names = {("household", code): each.value.name for code, each in homes.items()}
    return CorrectionPage(
        items=tuple(
            CorrectionView(
                at=row.at,
                corrected_by=row.corrected_by,
                reason=row.reason,
                stock_reason=split_stock_reason(row.reason),
                earlier=tuple(
                    EarlierValue(
                        field=field,
                        value=mask_value(field, value),
                        place=names.get((field, value or ""), msgspec.UNSET),
                    )
                    for field, value in earlier.items()
                ),
            )
            for row, earlier in found
        )
    )


COMMANDS: tuple[CommandRoute, ...] = (command(CorrectPerson, correct_person),)
QUERIES = (answer(ListCorrections, list_corrections),)
