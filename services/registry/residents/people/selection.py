"""Selects residents by a filter. Facts are encrypted and have no index, so they are compared here."""

from collections import Counter
from collections.abc import Collection, Sequence
from datetime import date
from functools import cache
from math import inf
from uuid import UUID

import msgspec
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data import direct
from chassis.refusal import Forbidden
from chassis.yielding import iter_yielding
from contracts.registry.views.facts import PersonFacts, Sex
from contracts.registry.views.lists import PeopleFilter
from services.registry.residents.people.facts import FACTS, decode_facts
from services.registry.residents.people.left_alone import find_left_alone
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings

_ID_NUMBER_LENGTH = 18
# OFFSET 0 keeps the planner to the indexes: it would otherwise scan the whole district. It finds persons
# sooner in the order of their ids.
_RESIDENTS = """
WITH RECURSIVE below AS (
    SELECT code, tier, place_above(code, 'grid') AS grid,
           CAST(%(place)s AS text) IS NULL
           OR place_above(code, (SELECT tier FROM place WHERE code = %(place)s)) = %(place)s AS is_wanted
    FROM place WHERE code = ANY(%(within)s) AND tier <> 'street'
    UNION ALL
    SELECT p.code, p.tier, CASE WHEN p.tier = 'grid' THEN p.code ELSE grid END,
           is_wanted OR p.code = %(place)s
    FROM below, LATERAL (SELECT code, tier FROM place WHERE parent = below.code OFFSET 0) p
    WHERE below.tier <> 'household'
)
SELECT code, grid, home.person_id, CAST(home.person_id AS text), birthday, facts,
       CASE WHEN %(by_sex)s THEN id_number END
FROM (
    SELECT code, grid, person_id
    FROM below, LATERAL (
        SELECT person_id FROM residence WHERE household = code AND valid_to IS NULL OFFSET 0
    ) r
    WHERE tier = 'household' AND is_wanted ORDER BY person_id
) home, LATERAL (
    SELECT birthday, facts, id_number FROM person
    WHERE person_id = home.person_id AND died_on IS NULL OFFSET 0
) living
"""


class SelectedPerson(msgspec.Struct, frozen=True, gc=False, order=True):
    """A selected resident, with the `age` on the filter's day. They sort by home, oldest first."""

    household: str
    birthday: date
    person_id: UUID
    grid: str
    age: int
    facts: PersonFacts


def select_people(
    connection: Connection, wanted: PeopleFilter, *, within: Collection[str], today: date
) -> list[SelectedPerson]:
    """Return the living residents who match a filter, in no particular order.

    `within` are the places that the caller may see, such as a community or some grids. A filter for a place
    outside them selects nobody. Raises: Forbidden for a filter by approvals, which only lists apply.
    """
    if wanted.service or wanted.approved is not msgspec.UNSET:
        raise Forbidden("only the service centre's clerks can list who is approved for a service")
    vault = get_person_settings().vault
    day = wanted.age_on or today
    params = {"within": list(within), "place": wanted.place, "by_sex": bool(wanted.sex)}
    # As text, the encrypted columns would be twice as long.
    rows = direct.get_driver(connection).execute(_RESIDENTS, params, binary=True).fetchall()
    occupants = Counter([row[0] for row in rows])
    left_alone = find_left_alone(connection, [row[2] for row in rows if occupants[row[0]] == 1])
    # Most people share their facts with many others.
    decode = cache(decode_facts)
    youngest = wanted.min_age or 0
    oldest = inf if wanted.max_age is None else wanted.max_age
    people = []
    for household, grid, person_id, key, birthday, sealed, id_number in iter_yielding(rows):
        if not youngest <= (age := compute_age(birthday, day)) <= oldest:
            continue
        # Decryption needs the id as text; converting it here would cost as much again.
        facts = decode(decrypt_column(sealed, key, FACTS, vault))
        if left_alone and person_id in left_alone:
            facts = replace(facts, lives_alone=True)
        if id_number and facts.sex is None:
            facts = replace(facts, sex=read_sex_from_number(id_number, key))
        people.append(SelectedPerson(household, birthday, person_id, grid, age, facts))
    return filter_by_facts(people, wanted)


def compute_age(birthday: date, day: date) -> int:
    """周岁: return the completed years of life; negative before the birth."""
    return day.year - birthday.year - ((day.month, day.day) < (birthday.month, birthday.day))


def read_sex_from_number(sealed: bytes | None, person_id: UUID | str) -> Sex | None:
    """Return the sex that an encrypted identity number states (GB 11643-1999); other documents state none."""
    number = decrypt_column(sealed, person_id, "id_number", get_person_settings().vault)
    if number is None or len(number) != _ID_NUMBER_LENGTH:
        return None
    return Sex.MALE if number[-2] in "13579" else Sex.FEMALE


def filter_by_facts(people: Sequence[SelectedPerson], wanted: PeopleFilter) -> list[SelectedPerson]:
    """Return the people who have the sex, hukou, tenure and needs that a filter asks for."""
    if not (wanted.sex or wanted.hukou or wanted.tenure or wanted.needs):
        return list(people)
    # Many people have the same facts, so each combination is tested once.
    distinct = {each.facts for each in people}
    fitting = {facts for facts in distinct if _has_facts(facts, wanted)}
    return [each for each in people if each.facts in fitting]


def _has_facts(facts: PersonFacts, wanted: PeopleFilter) -> bool:
    combine = any if wanted.any_need else all
    return (
        wanted.sex in (None, facts.sex)
        and wanted.hukou in (None, facts.hukou)
        and wanted.tenure in (None, facts.tenure)
        and (not wanted.needs or combine(getattr(facts, need) for need in wanted.needs))
    )
