"""Query handlers that find a community's homes by address, as people usually write it."""

import re

import msgspec
import sqlalchemy as sa
from msgspec import UNSET

from chassis.data.engine import Database
from chassis.folding import fold_text, match_both_scripts
from chassis.numerals import NUMERAL, convert_to_digits
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid, NotFound
from contracts.registry.queries.people import FindHomes, GetOwnHome, ListHomes
from contracts.registry.views.people import Homes, HomeView, Housemate
from services.registry.residents.people.authority import may_view, require_managed_community
from services.registry.residents.people.reads import find_place_community
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings

MAX_RESULTS, MAX_HOMES_WITHIN = 50, 1_000
_PARTS = re.compile(r"[0-9]+|[^\W\d_]+")
_BUILDING = "(号楼|栋|幢|座)"
# Only these numerals are numbers. The one in `四矿` is part of a name.
_ADDRESS_NUMERAL = re.compile(f"{NUMERAL}+(?=[号栋幢座室#]|单元)|(?<=单元){NUMERAL}+")
_IS_BUILDING = re.compile(_BUILDING)
# `101室`: what people add to the number of a flat.
_AFTER_A_NUMBER = frozenset({"室", "户", "号"})
_MATCHES = """
p.tier IN ('building', 'doorway', 'household') AND (p.name_zh ~* :like OR p.name_en ~* :like)
AND (p.valid_to IS NULL OR ((SELECT cell_now()) AT TIME ZONE 'Asia/Shanghai')::date < p.valid_to)
"""
# Most places are households, and nothing lies below those.
_HOMES = sa.text(f"""
WITH RECURSIVE below AS (
    SELECT code, tier, name_zh, name_en, {_MATCHES} AS matches FROM place p
    WHERE code = :place AND tier <> 'street'
    UNION ALL SELECT p.code, p.tier, p.name_zh, p.name_en, {_MATCHES}
    FROM place p JOIN below ON p.parent = below.code
    WHERE below.tier <> 'household' AND NOT (below.matches AND :outermost)
)
SELECT code, tier, name_zh, name_en,
       CASE WHEN tier = 'household' THEN
           (SELECT count(*) FROM residence r WHERE r.household = below.code AND r.valid_to IS NULL)
       END AS residents
FROM below WHERE matches
ORDER BY array_position(ARRAY['building', 'doorway', 'household'], tier), code LIMIT :limit
""")  # noqa: S608 - made of constants
# Lodgers and others who only share the flat have the relation `other`. They are nobody's family.
_HOUSEMATES = sa.text("""
SELECT person_id, name, household FROM residence JOIN person USING (person_id)
WHERE valid_to IS NULL AND died_on IS NULL AND (
    person_id = :person OR relation <> 'other' AND household IN (
        SELECT household FROM residence WHERE person_id = :person AND valid_to IS NULL AND relation <> 'other'
    )
)
ORDER BY person_id <> :person, birthday, person_id
""")
_OWN_HOME = sa.text("""
SELECT p.code, p.tier, p.name_zh, p.name_en, NULL AS residents
FROM residence r JOIN place p ON p.code IN (r.household, place_above(r.household, 'building'))
WHERE r.person_id = :person AND r.valid_to IS NULL ORDER BY p.tier = 'household'
""")


def find_homes(database: Database, principal: Principal, query: FindHomes) -> Homes:
    """Return the homes in the caller's community that match an address. Raises: Forbidden, Invalid."""
    return _load_homes(
        database,
        require_managed_community(principal),
        build_address_pattern(query.address),
        limit=MAX_RESULTS,
    )


def list_homes(database: Database, principal: Principal, query: ListHomes) -> Homes:
    """Return a home with the doorways and households inside it. Raises: Forbidden, NotFound."""
    with database.reading() as connection:
        community = find_place_community(connection, query.place)
    if not may_view(principal, community) or community is None:
        raise NotFound
    return _load_homes(database, query.place, "", limit=MAX_HOMES_WITHIN)


def get_own_home(database: Database, principal: Principal, query: GetOwnHome) -> Homes:
    """Return the caller's building and household. The result is empty unless their identity is proven."""
    if not principal.is_proven:
        return Homes(items=(), more=False)
    with database.reading() as connection:
        rows = connection.execute(_OWN_HOME, {"person": principal.account}).mappings().all()
        members = _list_housemates(connection, principal) if query.members else UNSET
    return Homes(items=tuple(HomeView(**row) for row in rows), more=False, members=members)


def _list_housemates(connection: sa.Connection, principal: Principal) -> tuple[Housemate, ...]:
    """Return the caller, and then the living relatives in their household."""
    vault = get_person_settings().vault
    return tuple(
        Housemate(
            person_id=person_id,
            name=decrypt_column(name, person_id, "name", vault) or "",
            household=household,
        )
        for person_id, name, household in connection.execute(_HOUSEMATES, {"person": principal.account})
    )


def find_households(database: Database, community: str, address: str) -> set[str]:
    """Return the codes of all homes of a community that match an address. Raises: Invalid."""
    with database.reading() as connection:
        return {each.code for each in list_matching_homes(connection, community, address)}


def list_matching_homes(
    connection: sa.Connection, place: str, address: str, *, outermost: bool = False
) -> list[HomeView]:
    """Return all homes within a place that match an address. Raises: Invalid.

    `outermost` leaves out the doorways and households of a building that matches as a whole.
    """
    params = {"place": place, "like": build_address_pattern(address), "limit": None, "outermost": outermost}
    return msgspec.convert(connection.execute(_HOMES, params).mappings().all(), list[HomeView])


def build_address_pattern(address: str) -> str:
    """Return a regular expression for an address: its words and its whole numbers, in this order.

    `四矿1-2-101`, `一号楼101` and `1栋2单元101室` all match `四矿小区1号楼2单元101`. Raises: Invalid.
    """
    parts = _PARTS.findall(_ADDRESS_NUMERAL.sub(r" \g<0> ", fold_text(address)))
    if len(parts) > 1 and parts[-1] in _AFTER_A_NUMBER:
        parts.pop()
    if not parts:
        raise Invalid("a word or a number", field="address")
    return ".*".join(_build_part_pattern(each) for each in parts)


def _build_part_pattern(part: str) -> str:
    """Return the regular expression for one word or number of an address."""
    if part.isdecimal():
        return f"(?<![0-9]){part}(?![0-9])"
    if re.fullmatch(f"{NUMERAL}+", part) and (digits := convert_to_digits(part)).isdecimal():
        return f"({_build_part_pattern(digits)}|(?<!{NUMERAL}){part}(?!{NUMERAL}))"
    return match_both_scripts(_IS_BUILDING.sub(lambda _: _BUILDING, part))


def _load_homes(database: Database, place: str, like: str, *, limit: int) -> Homes:
    params = {"place": place, "like": like, "limit": limit + 1, "outermost": False}
    with database.reading() as connection:
        rows = connection.execute(_HOMES, params).mappings().all()
    return Homes(items=msgspec.convert(rows[:limit], tuple[HomeView, ...]), more=len(rows) > limit)


QUERIES = (answer(FindHomes, find_homes), answer(ListHomes, list_homes), answer(GetOwnHome, get_own_home))
