"""Selects residents by a filter. Facts are encrypted and have no index, so they are compared here."""

from collections.abc import Collection
from datetime import date
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.refusal import Forbidden
from chassis.yielding import iter_yielding
from contracts.registry.views.facts import PersonFacts, Sex
from contracts.registry.views.lists import PeopleFilter
from services.registry.residents.people.facts import FACTS, decode_facts
from services.registry.residents.people.left_alone import find_left_alone
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings

_ID_NUMBER_LENGTH = 18
# OFFSET 0 keeps the planner to the indexes: it would otherwise scan the whole district.
_RESIDENTS = sa.text("""
WITH RECURSIVE below AS (
    SELECT code, tier, place_above(code, 'grid') AS grid,
           CAST(:place AS text) IS NULL
           OR place_above(code, (SELECT tier FROM place WHERE code = :place)) = :place AS is_wanted
    FROM place WHERE code = ANY(:within) AND tier <> 'street'
    UNION ALL
    SELECT p.code, p.tier, CASE WHEN p.tier = 'grid' THEN p.code ELSE grid END, is_wanted OR p.code = :place
    FROM below, LATERAL (SELECT code, tier FROM place WHERE parent = below.code OFFSET 0) p
    WHERE below.tier <> 'household'
)
SELECT CAST(p.person_id AS text), code, grid, p.birthday, p.facts, CASE WHEN :by_sex THEN p.id_number END,
       p.occupants = 1 AS is_only_occupant
FROM below, LATERAL (
    SELECT r.person_id, birthday, facts, id_number, count(*) OVER () AS occupants FROM residence r, LATERAL (
        SELECT birthday, facts, id_number FROM person
        WHERE person_id = r.person_id AND died_on IS NULL OFFSET 0
    ) living WHERE household = code AND valid_to IS NULL
) p
WHERE tier = 'household' AND is_wanted AND date_part('year', p.birthday) BETWEEN :first_year AND :last_year
ORDER BY code COLLATE "C", p.birthday, p.person_id
""")


class SelectedPerson(msgspec.Struct, frozen=True, gc=False):
    """A resident whom a filter selects; `age` is that on the filter's day."""

    person_id: UUID
    household: str
    grid: str
    age: int
    facts: PersonFacts


def select_people(
    connection: Connection, wanted: PeopleFilter, *, within: Collection[str], today: date
) -> list[SelectedPerson]:
    """Return the living residents who match a filter, by household and oldest first.

    `within` are the places that the caller may see, such as a community or some grids. A filter for a place
    outside them selects nobody. Raises: Forbidden for a filter by approvals, which only lists apply.
    """
    if wanted.service or wanted.approved is not msgspec.UNSET:
        raise Forbidden("only the service centre's clerks can list who is approved for a service")
    vault, day = get_person_settings().vault, wanted.age_on or today
    params = {
        "within": list(within),
        "place": wanted.place,
        "by_sex": bool(wanted.sex),
        "first_year": 0 if wanted.max_age is None else day.year - wanted.max_age - 1,
        "last_year": day.year - (wanted.min_age or 0),
    }
    rows = connection.execute(_RESIDENTS, params).all()
    left_alone = find_left_alone(connection, [UUID(row[0]) for row in rows if row.is_only_occupant])
    selected = []
    for key, household, grid, birthday, sealed, id_number, is_only_occupant in iter_yielding(rows):
        age = compute_age(birthday, day)
        if age < (wanted.min_age or 0) or (wanted.max_age is not None and age > wanted.max_age):
            continue
        # Decryption needs the id as text; the standard library's conversions would cost as much again.
        person_id = msgspec.convert(key, UUID)
        facts = decode_facts(decrypt_column(sealed, key, FACTS, vault))
        if is_only_occupant and person_id in left_alone:
            facts = replace(facts, lives_alone=True)
        if wanted.sex and facts.sex is None:
            facts = replace(facts, sex=read_sex_from_number(id_number, person_id))
        if has_facts(facts, wanted):
            selected.append(SelectedPerson(person_id, household, grid, age, facts))
    return selected


def compute_age(birthday: date, day: date) -> int:
    """周岁: return the completed years of life; negative before the birth."""
    return day.year - birthday.year - ((day.month, day.day) < (birthday.month, birthday.day))


def read_sex_from_number(sealed: bytes | None, person_id: UUID) -> Sex | None:
    """Return the sex that an encrypted identity number states (GB 11643-1999); other documents state none."""
    number = decrypt_column(sealed, person_id, "id_number", get_person_settings().vault)
    if number is None or len(number) != _ID_NUMBER_LENGTH:
        return None
    return Sex.MALE if number[-2] in "13579" else Sex.FEMALE


def has_facts(facts: PersonFacts, wanted: PeopleFilter) -> bool:
    """Return whether facts meet a filter's conditions on them."""
    combine = any if wanted.any_need else all
    return (
        wanted.sex in (None, facts.sex)
        and wanted.hukou in (None, facts.hukou)
        and wanted.tenure in (None, facts.tenure)
        and (not wanted.needs or combine(getattr(facts, need) for need in wanted.needs))
    )
