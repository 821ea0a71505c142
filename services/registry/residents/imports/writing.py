"""Writes what an import has planned."""

from collections.abc import Callable, Iterable
from datetime import date
from typing import Any
from uuid import UUID, uuid4

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.views.people import Relation
from services.registry import metrics
from services.registry.residents.imports import repository
from services.registry.residents.imports.addresses import repository as addresses
from services.registry.residents.imports.changes import Change
from services.registry.residents.imports.plan import Plan
from services.registry.residents.imports.undo.entry import BY_FILE, Details, PersonWritten, UnitWritten
from services.registry.residents.imports.undo.recording import Recorder
from services.registry.residents.imports.units import Deed, ExistingProperty, Owner, find_owner_id
from services.registry.residents.people.correction import Correction
from services.registry.residents.people.documents import extract_birthday
from services.registry.residents.people.identity import RegisteredPerson
from services.registry.residents.people.persistence import queue_account_review, save_person
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import (
    CorrectedResidences,
    Corrections,
    PersonStore,
    ResidenceStore,
    correct_residence,
)
from services.registry.residents.property.buildings import list_vacant_flats, mark_flats
from services.registry.residents.property.repository import OrganisationStore, Ownerships, UnitStore
from services.registry.residents.property.unit import Ownership, Unit, derive_organisation_id, derive_unit_id

_PERSON_BATCH_SIZE = 1000


def write(
    plan: Plan,
    uow: UnitOfWork,
    pace: Callable[[Iterable[Any]], Iterable[Any]],
    *,
    import_id: UUID,
    correct: bool,
) -> None:
    """Apply the changes of an import plan, and keep what is needed to undo them."""
    recorder = Recorder(plan, uow)
    if plan.placed.directory is not None and plan.placed.directory.added:
        addresses.save(plan.placed.directory, uow, pace)
    _prefetch_persons([each.person.person_id for each in plan.changes], uow)
    _prefetch_persons([each.person.person_id for each in plan.newcomers], uow)
    recorder.note_residents()
    _demote_changed_heads(plan.changes, uow)
    _save_corrections(pace(plan.changes), uow)
    _save_newcomers(pace(plan.newcomers), uow)
    _save_vacancies(plan, uow)
    if plan.deeds:
        _save_deeds(plan, uow, pace, recorder)
    recorder.save(import_id, correct=correct)
    uow.after_commit(lambda: metrics.IMPORTED.labels(plan.report.kind).inc(plan.report.new))


def _prefetch_persons(person_ids: list[UUID], uow: UnitOfWork) -> None:
    """Load and lock the existing persons in batches, so that other work can run between statements."""
    for start in range(0, len(person_ids), _PERSON_BATCH_SIZE):
        uow.store(PersonStore).prefetch(person_ids[start : start + _PERSON_BATCH_SIZE])


def _demote_changed_heads(changes: Iterable[Change], uow: UnitOfWork) -> None:
    """Temporarily demote the heads of household being corrected, so that two heads can swap."""
    for _, before, residence, _ in changes:
        if before.relation is Relation.HEAD and residence != before:
            correct_residence(
                uow.connection, before, msgspec.structs.replace(before, relation=Relation.OTHER)
            )


def _save_corrections(changes: Iterable[Change], uow: UnitOfWork) -> None:
    """Save corrected persons, and record the values that were replaced."""
    for person, before, residence, earlier in changes:
        save_person(person, uow)
        if residence != before:
            uow.store(CorrectedResidences).append(residence)
        correction = Correction(
            correction_id=uuid4(),
            person_id=person.person_id,
            corrected_by=uow.principal.subject,
            reason=BY_FILE,
            earlier=earlier,
        )
        uow.store(Corrections).append(correction)


def _save_newcomers(newcomers: Iterable[RegisteredPerson], uow: UnitOfWork) -> None:
    """Save the new residents and their residences."""
    for person, residence, _ in newcomers:
        save_person(person, uow)
        if residence is not None:
            uow.store(ResidenceStore).put(person.person_id, residence)


def _save_vacancies(plan: Plan, uow: UnitOfWork) -> None:
    """Mark the empty flats as vacant, and remove that mark from the flats that get residents."""
    if homes := {each.household for each in plan.newcomers}:
        marked = list_vacant_flats(uow.connection)
        mark_flats({flat: marked[flat] for flat in marked if flat in homes}, uow, is_vacant=False)
    mark_flats(plan.vacant, uow, is_vacant=True)


def _save_deeds(
    plan: Plan, uow: UnitOfWork, pace: Callable[[Iterable[Deed]], Iterable[Deed]], recorder: Recorder
) -> None:
    """Add new units, and transfer the ownership of existing ones."""
    known = repository.load_property(uow.connection, plan.deeds, plan.placed.list_new_households())
    persons = dict(known.persons)
    names = {owner.name for deed in plan.deeds for owner in deed.owners if owner.id_number is None}
    organisations = {derive_organisation_id(name) for name in names}
    uow.store(OrganisationStore).prefetch(organisations)
    added = {each for each in organisations if uow.store(OrganisationStore).get(each) is None}
    for deed in pace(plan.deeds):
        for owner in deed.owners:
            if person := _ensure_owner(owner, persons, uow):
                recorder.add(
                    PersonWritten(person_id=person.person_id, place=deed.place, after=Details.of(person))
                )
        unit = known.units.get(deed.code)
        since = deed.since or known.began[deed.place]
        if unit is None:
            uow.store(UnitStore).put(derive_unit_id(deed.code), _build_unit(deed, known))
        new = {find_owner_id(owner, persons): owner for owner in deed.owners}
        before = [] if unit is None else known.ownerships[unit.unit_id]
        for each in before:
            if each.owner_id not in new:
                uow.store(Ownerships).append(msgspec.structs.replace(each, valid_to=since))
        after = [each for each in before if each.owner_id in new]
        for owner_id in new.keys() - {each.owner_id for each in before}:
            after.append(_build_ownership(deed, new[owner_id], owner_id, since=since))
            uow.store(Ownerships).append(after[-1])
        written = UnitWritten(
            unit_id=derive_unit_id(deed.code),
            place=deed.place,
            is_new=unit is None,
            before=frozenset(before),
            after=frozenset(after),
            organisations=tuple(each.owner_id for each in after if each.owner_id in added),
        )
        recorder.add(written)
        owners = {each.person_id for each in before} ^ {
            persons.get(each.id_number or "") for each in deed.owners
        }
        for person_id in filter(None, owners):
            queue_account_review(person_id, uow)


def _ensure_owner(owner: Owner, persons: dict[str, UUID], uow: UnitOfWork) -> Person | None:
    """Add an owner who is not on record yet, and return them if they are a person. They get no household."""
    if owner.id_number is None:
        uow.store(OrganisationStore).put(derive_organisation_id(owner.name), owner.name)
    elif owner.id_number not in persons:
        person = Person(
            person_id=uuid4(),
            name=owner.name,
            birthday=extract_birthday(owner.id_kind, owner.id_number),
            id_kind=owner.id_kind,
            id_number=owner.id_number,
        )
        uow.store(PersonStore).put(person.person_id, person)
        persons[owner.id_number] = person.person_id
        return person
    return None


def _build_unit(deed: Deed, known: ExistingProperty) -> Unit:
    return Unit(
        unit_id=derive_unit_id(deed.code),
        code=deed.code,
        place=deed.place,
        use=deed.use,
        area_hundredths_m2=deed.area_hundredths_m2,
        valid_from=min(deed.since or date.max, known.began[deed.place]),
    )


def _build_ownership(deed: Deed, owner: Owner, owner_id: UUID | None, *, since: date) -> Ownership:
    unit_id = derive_unit_id(deed.code)
    if owner.id_number is None:
        return Ownership(unit_id=unit_id, organisation_id=owner_id, valid_from=since)
    return Ownership(unit_id=unit_id, person_id=owner_id, valid_from=since)
