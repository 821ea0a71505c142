"""What an import has written: one entry for each person, unit, building and empty flat. Pure."""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any
from uuid import UUID

import msgspec

from chassis.principal import Principal
from contracts.registry.views.import_undo import UndoCounts, UndoState
from contracts.registry.views.people import IdKind, ImportKind
from contracts.retention import get_period
from services.registry.residents.people.facts import decode_facts, encode_facts
from services.registry.residents.people.person import Person, Residence
from services.registry.residents.property.unit import Ownership

UNDO_WITHIN = get_period("registry", "import_entry")
# The reasons under which an import and its undoing appear among a person's corrections.
BY_FILE, BY_UNDO = "导入文件更正", "撤销导入 an import was undone"


class Details(msgspec.Struct, frozen=True, array_like=True):
    """A person's values. The facts are encoded, so that the length of an entry does not reveal them."""

    name: str
    birthday: date
    id_number: str | None
    id_kind: IdKind
    phone: str | None
    address: str | None
    died_on: date | None
    facts: str

    @classmethod
    def of(cls, person: Person) -> Details:
        """Return the values of a person."""
        return cls(
            person.name,
            person.birthday,
            person.id_number,
            person.id_kind,
            person.phone,
            person.address,
            person.died_on,
            encode_facts(person.facts),
        )

    def to_person(self, person_id: UUID) -> Person:
        """Return the person who has these values."""
        values: Mapping[str, Any] = msgspec.structs.asdict(self) | {"facts": decode_facts(self.facts)}
        return Person(person_id=person_id, **values)


class PersonWritten(msgspec.Struct, frozen=True, kw_only=True, tag="person", omit_defaults=True):
    """A person and their latest residence, before and after. `before` is None if the import added them.

    `place` is their home, or the place of the unit that they own. `was_unconfirmed` is true if their earlier
    phone awaited confirmation.
    """

    person_id: UUID
    place: str
    after: Details
    before: Details | None = None
    home_after: Residence | None = None
    home_before: Residence | None = None
    was_unconfirmed: bool = False


class UnitWritten(msgspec.Struct, frozen=True, kw_only=True, tag="unit"):
    """The present owners of a unit, before and after. `organisations` are those that the import added."""

    unit_id: UUID
    place: str
    is_new: bool
    before: frozenset[Ownership]
    after: frozenset[Ownership]
    organisations: tuple[UUID, ...]


class PlacesWritten(msgspec.Struct, frozen=True, kw_only=True, tag="places"):
    """The names of the places that were added in a building, by code; the building may be one of them."""

    place: str
    names: dict[str, str]
    has_new_group: bool


class VacancyWritten(msgspec.Struct, frozen=True, kw_only=True, tag="vacancy"):
    """The day on which a flat was found empty, before and after; None if it has no such mark."""

    place: str
    before: date | None
    after: date | None


Written = PersonWritten | UnitWritten | PlacesWritten | VacancyWritten


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """One thing that an import wrote. Whoever keeps the register of its building today may undo it."""

    entry_id: UUID
    import_id: UUID
    imported_at: datetime
    building: str
    person_id: UUID | None
    is_in_case: bool = False
    content: Written


class ImportRecord(msgspec.Struct, frozen=True, kw_only=True):
    """Who imported what and where. It names no resident, and outlasts the entries."""

    import_id: UUID
    kind: ImportKind
    correct: bool
    imported_by: str
    imported_at: datetime
    added: int
    changed: int
    communities: tuple[str, ...]
    buildings: tuple[str, ...]


class Undo(msgspec.Struct, frozen=True, kw_only=True):
    """A request to undo an import. `removed` are the ids of the removed persons, for the access log."""

    undo_id: UUID
    import_id: UUID
    principal: Principal
    requested_at: datetime
    state: UndoState = UndoState.QUEUED
    counts: UndoCounts | None = None
    removed: tuple[UUID, ...] = ()

    @property
    def job_id(self) -> UUID:
        """The request's id."""
        return self.undo_id
