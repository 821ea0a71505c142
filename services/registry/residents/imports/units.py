"""Reads and checks rows of property units, which have one row per owner. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

from chassis.tables.reader import Line
from chassis.tables.values import normalise_code, normalise_name, normalise_number, parse_day
from contracts.registry.views.people import IdKind, UnitUse
from services.registry.places.organisation.place import is_code
from services.registry.residents.imports.columns import Faults, parse_use
from services.registry.residents.people import documents
from services.registry.residents.people.person import MAX_NAME_LENGTH
from services.registry.residents.property.unit import Ownership, Unit, derive_organisation_id, parse_area
from services.wording import is_printable_line

_OF_UNIT = ("area_m2", "place", "since", "use")


class Owner(NamedTuple):
    """An owner: a person by the number of a document, or an organisation by name."""

    id_number: str | None
    name: str
    id_kind: IdKind = IdKind.IDENTITY_CARD


class Deed(NamedTuple):
    """One property unit and its owners as a file describes them; `rows` are its row numbers."""

    rows: tuple[int, ...]
    code: str
    place: str
    use: UnitUse
    area_hundredths_m2: int
    owners: frozenset[Owner]
    since: date | None


class ExistingProperty(NamedTuple):
    """The records that a file of units is compared with.

    These are the communities of places, the units by code, their owners, and the persons by identity number.
    """

    communities: Mapping[str, str]
    units: Mapping[str, Unit]
    ownerships: Mapping[UUID, Sequence[Ownership]]
    persons: Mapping[str, UUID]
    began: Mapping[str, date]


def parse_deeds(lines: Iterable[Line], faults: Faults, *, demo: bool, today: date) -> list[Deed]:
    """Return the units in a file; faults are recorded."""
    found: dict[str, Deed] = {}
    for line in lines:
        each = _parse_deed(line, faults, demo=demo, today=today)
        before = found.get(each.code)
        if before is None:
            found[each.code] = each
            continue
        differ = before._replace(rows=(), owners=frozenset()) != each._replace(rows=(), owners=frozenset())
        if differ and not any(faults.has_fault(row, *_OF_UNIT) for row in (*before.rows, line.number)):
            faults.add(line.number, "code", "rows_differ")
        if before.owners & each.owners:
            faults.add(line.number, "owner_name", "twice_in_the_file")
        found[each.code] = before._replace(
            rows=(*before.rows, line.number), owners=before.owners | each.owners
        )
    return list(found.values())


def _parse_deed(line: Line, faults: Faults, *, demo: bool, today: date) -> Deed:
    """Parse a row into a unit with one owner, recording any faults."""
    faults.check(line)
    code = faults.read_required(line, "code", normalise_code)
    if code and not is_code(code):
        faults.add(line.number, "code", "not_a_code")
    faults.read_required(line, "area_m2")
    area = faults.read(line, "area_m2", lambda text: parse_area(normalise_number(text)), "not_an_area")
    use = faults.read(line, "use", parse_use, "not_one_of_these")
    since = faults.read(line, "since", parse_day, "not_a_date")
    if since is not None and since > today:
        faults.add(line.number, "since", "out_of_range")
    return Deed(
        rows=(line.number,),
        code=code,
        place=normalise_code(line.text("place") or code),
        use=use or UnitUse.DWELLING,
        area_hundredths_m2=area or 0,
        owners=frozenset([_parse_owner(line, faults, demo=demo, today=today)]),
        since=since,
    )


def _parse_owner(line: Line, faults: Faults, *, demo: bool, today: date) -> Owner:
    """Parse a row's owner, who is either a person or an organisation, recording any faults."""
    organisation, name = (_parse_name(line, column) for column in ("owner_organisation", "owner_name"))
    kind = faults.read_id_kind(line, "owner_id_kind") if organisation is None else IdKind.IDENTITY_CARD
    number = faults.read_id_number(line, "owner_id_number", kind)
    if organisation is not None:
        if name is not None or number is not None:
            faults.add(line.number, "owner_organisation", "person_or_organisation")
        _check_name(line, "owner_organisation", organisation, faults)
        return Owner(None, organisation)
    if name is None or number is None:
        column = "owner_name" if name is None else "owner_id_number"
        if not faults.has_fault(line.number):
            faults.add(line.number, column, "required")
    elif fault := documents.find_fault(kind, number, demo=demo, today=today):
        faults.add(line.number, "owner_id_number", fault)
    _check_name(line, "owner_name", name or "", faults)
    return Owner(number, name or "", kind)


def _parse_name(line: Line, column: str) -> str | None:
    text = line.text(column)
    return None if text is None else normalise_name(text)


def _check_name(line: Line, column: str, name: str, faults: Faults) -> None:
    if not faults.has_fault(line.number) and not is_printable_line(name, MAX_NAME_LENGTH):
        faults.add(line.number, column, "length")


def compare_deeds(
    found: Sequence[Deed], known: ExistingProperty, faults: Faults, *, community: str | None
) -> list[Deed]:
    """Return the new units and those with new owners; faults are recorded."""
    fresh = []
    for deed in found:
        row = deed.rows[0]
        unit = known.units.get(deed.code)
        if deed.place not in known.communities or community not in (None, known.communities[deed.place]):
            faults.add(row, "place", "unknown_place")
        elif unit is None:
            fresh.append(deed)
        elif not _is_same_unit(unit, deed):
            faults.add(row, "code", "on_record_otherwise")
        elif not _has_same_owners(unit, deed, known):
            began = max((each.valid_from for each in known.ownerships[unit.unit_id]), default=date.min)
            if deed.since is None or deed.since <= began:
                faults.add(row, "since", "not_after_the_owners_before")
            fresh.append(deed)
    return fresh


def _is_same_unit(unit: Unit, deed: Deed) -> bool:
    said = (deed.place, deed.use, deed.area_hundredths_m2)
    return (unit.place, unit.use, unit.area_hundredths_m2) == said


def _has_same_owners(unit: Unit, deed: Deed, known: ExistingProperty) -> bool:
    return {each.owner_id for each in known.ownerships[unit.unit_id]} == {
        find_owner_id(owner, known.persons) for owner in deed.owners
    }


def find_owner_id(owner: Owner, persons: Mapping[str, UUID]) -> UUID | None:
    """Return the id of an owner, or None for a person who is not on record."""
    return derive_organisation_id(owner.name) if owner.id_number is None else persons.get(owner.id_number)
