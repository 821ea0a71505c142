"""Writes the plan of an undoing into the register."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import asdict, replace

from chassis.data import bulk
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import PersonDeleted, Tier
from contracts.registry.views.people import Relation
from services.registry.hooks import APPLY_EMERGENCY_CONTACT, DELETE_PLACE_ROWS, DELETE_ROWS
from services.registry.places.district.removal import remove_places
from services.registry.places.organisation.repository import PlaceStore
from services.registry.residents.changes.handlers import apply_at_once
from services.registry.residents.imports.undo.entry import BY_UNDO, PlacesWritten
from services.registry.residents.imports.undo.planning import UndoPlan
from services.registry.residents.imports.undo.repository import Entries, execute_for, iter_batches, select_for
from services.registry.residents.people.correction import Correction, collect_replaced_values
from services.registry.residents.people.models import residences
from services.registry.residents.people.persistence import queue_account_review
from services.registry.residents.people.person import Person
from services.registry.residents.people.phone_changes import PhoneChange, PhoneChangeStore
from services.registry.residents.people.register_change import find_sign_out_cause
from services.registry.residents.people.repository import Corrections, PersonStore
from services.registry.residents.property.buildings import restore_mark
from services.registry.residents.property.repository import Ownerships

_DELETE_OWNERSHIPS = sa.text("""
DELETE FROM ownership o
USING unnest(CAST(:units AS uuid[]), CAST(:owners AS uuid[])) AS gone (unit_id, owner_id)
WHERE o.unit_id = gone.unit_id AND o.owner_id = gone.owner_id AND o.valid_to IS NULL
""")
_DELETE_UNITS = sa.text("DELETE FROM property_unit WHERE unit_id = ANY(:ids)")
_DELETE_ORGANISATIONS = sa.text("""
DELETE FROM organisation_owner WHERE organisation_id IN (
    SELECT unnest(CAST(:ids AS uuid[])) EXCEPT SELECT organisation_id FROM ownership
)
""")
_DELETE_RESIDENCES = sa.text("DELETE FROM residence WHERE person_id = ANY(:ids)")
_END_RETURNS = sa.text("DELETE FROM residence WHERE person_id = ANY(:ids) AND valid_to IS NULL")
_UNQUEUE = sa.text("DELETE FROM person_change WHERE person_id = ANY(:ids)")
# Another service can know a person whom it does not name only by a disclosure or an event.
_KNOWN_ELSEWHERE = sa.text(
    "SELECT person_id FROM reveal WHERE person_id = ANY(:ids) "
    "UNION SELECT person_id FROM person_sequence WHERE person_id = ANY(:ids)"
)
_UNGROUP = sa.text("DELETE FROM grouped_household WHERE household = ANY(:ids)")
_DELETE_GROUPS = sa.text("""
DELETE FROM resident_group g
WHERE code = ANY(:ids) AND NOT EXISTS (SELECT FROM grouped_household WHERE group_code = g.code)
""")
_DELETE_PLACES = sa.text("DELETE FROM place WHERE code = ANY(:ids)")
_DELETE_ENTRIES = sa.text("DELETE FROM import_entry WHERE entry_id = ANY(:ids)")


def apply_undo(plan: UndoPlan, uow: UnitOfWork) -> None:
    """Undo what the plan has chosen, and keep the entries of the rest for another attempt."""
    _update_entries(plan, uow)
    _restore_units(plan, uow)
    _remove_persons(plan.list_removed(), uow)
    _restore_residences(plan, uow)
    for part in iter_batches(plan.list_restored()):
        for person in part:
            _restore_person(person, plan, uow)
        _flush(uow)
    for building, mark in plan.vacancies:
        restore_mark(building, mark.place, mark.before, uow)
    # A move can be told only while the home that it leaves still exists.
    apply_at_once([key for key, each in plan.reversals.items() if each.restores_home], uow)
    _remove_places(plan, uow)


def _flush(uow: UnitOfWork) -> None:
    uow.keep()
    uow.flush()


def _update_entries(plan: UndoPlan, uow: UnitOfWork) -> None:
    execute_for(uow.connection, _DELETE_ENTRIES, {each.entry_id for each in plan.entries} - plan.kept.keys())
    for part in iter_batches([each for each in plan.entries if each.entry_id in plan.kept]):
        for entry in part:
            content = entry.content
            if isinstance(content, PlacesWritten):
                names = {code: name for code, name in content.names.items() if code not in plan.places}
                content = replace(content, names=names)
            elif entry.person_id is not None:
                content = plan.reversals[entry.person_id].rest or content
            if content != entry.content:
                uow.store(Entries).put(entry.entry_id, replace(entry, content=content))
        _flush(uow)


def _restore_units(plan: UndoPlan, uow: UnitOfWork) -> None:
    removed = set(plan.list_removed())
    for part in iter_batches(plan.units):
        added = [each for unit in part for each in unit.after - unit.before]
        ended = [each for unit in part for each in unit.before - unit.after]
        gone = {"units": [each.unit_id for each in added], "owners": [each.owner_id for each in added]}
        uow.connection.execute(_DELETE_OWNERSHIPS, gone)
        for each in ended:
            uow.store(Ownerships).append(each)
        for person_id in {each.person_id for each in (*added, *ended) if each.person_id} - removed:
            queue_account_review(person_id, uow)
        _flush(uow)
    execute_for(uow.connection, _DELETE_UNITS, [each.unit_id for each in plan.units if each.is_new])
    organisations = {each for unit in plan.units for each in unit.organisations}
    execute_for(uow.connection, _DELETE_ORGANISATIONS, organisations)


def _remove_persons(person_ids: Collection[UUID], uow: UnitOfWork) -> None:
    """Delete persons whom no other record names. The access log keeps what was disclosed about them."""
    # Without a residence, deleting a person leaves the household's earlier diary alone.
    statements = (_DELETE_RESIDENCES, _UNQUEUE, *map(sa.text, DELETE_ROWS.collect()))
    for part in iter_batches(person_ids):
        # Converting a list for each statement would cost more than most of them take.
        params = {"ids": "{" + ",".join(map(str, part)) + "}", "callers": "{}"}
        for statement in statements:
            uow.connection.execute(statement, params)
    for (person_id,) in select_for(uow.connection, _KNOWN_ELSEWHERE, person_ids):
        subject = f"deletion:{person_id}"
        uow.outbox.event(
            PersonDeleted(person_id=person_id), subject=subject, sequence=1, ordering_key=subject
        )


def _restore_residences(plan: UndoPlan, uow: UnitOfWork) -> None:
    """Put residences back. The table's triggers queue the moves for the other features and services."""
    written = [plan.persons[key] for key, each in plan.reversals.items() if each.restores_home]
    execute_for(uow.connection, _END_RETURNS, [each.person_id for each in written if not each.home_before])
    rows = [asdict(each.home_before) for each in written if each.home_before]
    # Heads step down first, so that two of them can swap.
    for values in ([each | {"relation": Relation.OTHER} for each in rows], rows):
        for part in iter_batches(values):
            bulk.update(uow.connection, residences, part, key=("person_id", "valid_from"))


def _restore_person(person: Person, plan: UndoPlan, uow: UnitOfWork) -> None:
    """Save a person's earlier values as a correction, and end the sessions of the phone that goes."""
    person_id = person.person_id
    present, written = plan.standings[person_id].person, plan.persons[person_id]
    uow.store(PersonStore).put(person_id, person)
    queue_account_review(person_id, uow, cause=find_sign_out_cause(present, person))
    earlier = collect_replaced_values(present, person)
    if plan.reversals[person_id].restores_home and written.home_after is not None:
        if written.home_before is None:
            earlier["household"] = written.home_after.household
        else:
            earlier |= collect_replaced_values(written.home_after, written.home_before)
    correction = Correction(
        correction_id=uuid7(),
        person_id=person_id,
        corrected_by=uow.principal.subject,
        reason=BY_UNDO,
        earlier=earlier,
    )
    uow.store(Corrections).append(correction)
    if person.phone != present.phone:
        # The number that goes was a mistake, so it gets no message. The earlier one is as trusted as it was.
        change = PhoneChange(
            change_id=uuid7(),
            person_id=person_id,
            changed_at=uow.now,
            changed_by=uow.principal.account,
            is_removal=person.phone is None,
            old_number=None,
            confirmed_at=None if written.was_unconfirmed or person.phone is None else uow.now,
        )
        uow.store(PhoneChangeStore).put(change.change_id, change)
    if person.facts.emergency_phone != present.facts.emergency_phone:
        for apply in APPLY_EMERGENCY_CONTACT.collect():
            apply(person_id, uow)


def _remove_places(plan: UndoPlan, uow: UnitOfWork) -> None:
    """Delete unused places. Only buildings are known to other services, which keep them as ended."""
    homes, doorways, buildings = (
        [code for code, each in plan.places.items() if each is tier]
        for tier in (Tier.HOUSEHOLD, Tier.DOORWAY, Tier.BUILDING)
    )
    written = [each.content for each in plan.entries if isinstance(each.content, PlacesWritten)]
    execute_for(uow.connection, _UNGROUP, homes)
    execute_for(
        uow.connection, _DELETE_GROUPS, [f"{each.place}-rg" for each in written if each.has_new_group]
    )
    for part in iter_batches(homes):
        for statement in DELETE_PLACE_ROWS.collect():
            uow.connection.execute(sa.text(statement), {"codes": part})
    execute_for(uow.connection, _DELETE_PLACES, [*homes, *doorways])
    remove_places([each.value for each in PlaceStore.find(uow.connection, buildings).values()], uow)
