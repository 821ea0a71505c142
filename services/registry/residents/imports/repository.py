"""Queries for the data on record that a file refers to. Writing is done by the stores."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from services.registry.residents.imports.units import Deed, ExistingProperty
from services.registry.residents.people import repository as people
from services.registry.residents.people.masking import mask_name
from services.registry.residents.people.person import Household
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.property.unit import Ownership, Unit

_IS_ALONE = sa.text("SELECT pg_try_advisory_xact_lock(20120602)")
_BY_INDEX, _PLAN_ANEW = sa.text("SET LOCAL enable_seqscan = off"), sa.text("DISCARD PLANS")
_PLACES = sa.text(
    "SELECT code, place_above(code, 'community'), valid_from FROM place "
    "WHERE code = ANY(:codes) AND tier IN ('household', 'building')"
)
_NAMES = sa.text("SELECT code, name_zh FROM place WHERE code = ANY(:codes)")
_UNITS = sa.text(
    "SELECT unit_id, code, place, use, area_hundredths_m2, valid_from, valid_to FROM property_unit "
    "WHERE code = ANY(:codes)"
)
_OWNERSHIPS = sa.text(
    "SELECT unit_id, person_id, organisation_id, valid_from, valid_to FROM ownership "
    "WHERE unit_id = ANY(:ids) AND valid_to IS NULL ORDER BY unit_id, owner_id"
)

_OWNERS = sa.text(
    "SELECT u.code, g.name, p.person_id, p.name FROM property_unit u JOIN ownership o USING (unit_id) "
    "LEFT JOIN person p USING (person_id) LEFT JOIN organisation_owner g USING (organisation_id) "
    "WHERE u.code = ANY(:codes) AND o.valid_to IS NULL"
)


class _PlaceInfo(NamedTuple):
    """The community of a place, and the place's first day."""

    community: str
    began: date


def try_lock_imports(connection: Connection) -> bool:
    """Try to take the import lock until the transaction ends; return False if another import holds it."""
    return bool(connection.execute(_IS_ALONE).scalar_one())


def prefer_indexes(connection: Connection) -> None:
    """Make the planner use indexes for the rest of the transaction.

    A plan made while a table was nearly empty would scan the whole table for each foreign key check, even
    after the import has filled it.
    """
    connection.execute(_BY_INDEX)
    connection.execute(_PLAN_ANEW)


def load_property(
    connection: Connection, deeds: Sequence[Deed], new: Mapping[str, Household]
) -> ExistingProperty:
    """Return the units and owners on record that a file refers to; `new` are the homes that it adds."""
    rows = connection.execute(_PLACES, {"codes": _filter_well_formed_codes(each.place for each in deeds)})
    places = {row[0]: _PlaceInfo(row[1], row[2]) for row in rows}
    places |= {code: _PlaceInfo(each.community, each.valid_from) for code, each in new.items()}
    codes = _filter_well_formed_codes(each.code for each in deeds)
    found = [msgspec.convert(row, Unit) for row in connection.execute(_UNITS, {"codes": codes}).mappings()]
    owned: dict[UUID, list[Ownership]] = defaultdict(list)
    ids = {"ids": [each.unit_id for each in found]}
    for row in connection.execute(_OWNERSHIPS, ids).mappings():
        owned[row["unit_id"]].append(msgspec.convert(row, Ownership))
    return ExistingProperty(
        communities={code: standing.community for code, standing in places.items()},
        units={each.code: each for each in found},
        ownerships={each.unit_id: owned[each.unit_id] for each in found},
        persons=find_owner_ids(connection, deeds),
        began={code: standing.began for code, standing in places.items()},
    )


def load_place_names(connection: Connection, codes: Iterable[str]) -> dict[str, str]:
    """Return the Chinese names of places, by code."""
    return {row[0]: row[1] for row in connection.execute(_NAMES, {"codes": _filter_well_formed_codes(codes)})}


def describe_owners(connection: Connection, codes: Iterable[str]) -> dict[str, str]:
    """Return the masked names of the present owners of those units that are on record, by code."""
    names = defaultdict[str, list[str]](list)
    vault = get_person_settings().vault
    rows = connection.execute(_OWNERS, {"codes": _filter_well_formed_codes(codes)})
    for code, organisation, person_id, name in rows:
        names[code].append(organisation or mask_name(decrypt_column(name, person_id, "name", vault)))
    return {code: ", ".join(sorted(each)) for code, each in names.items()}


def find_owner_ids(connection: Connection, deeds: Sequence[Deed]) -> dict[str, UUID]:
    """Return the ids of the owners in `deeds` who are on record, by identity number."""
    vault = get_person_settings().vault
    numbers = {owner.id_number for deed in deeds for owner in deed.owners if owner.id_number is not None}
    indexes = {
        index: number for number in numbers for index in vault.list_person_indexes(number, column="id_number")
    }
    return {
        indexes[index]: person_id
        for index, person_id in people.find_by_id_number(connection, indexes.keys()).items()
        if index in indexes
    }


def _filter_well_formed_codes(codes: Iterable[str]) -> list[str]:
    """Return the codes without null characters, which PostgreSQL rejects even in comparisons."""
    return sorted({code for code in codes if "\0" not in code})
