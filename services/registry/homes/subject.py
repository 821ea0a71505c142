"""Finds whom a page is about, and whether the caller may open it."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date, timedelta
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.registry.events import Tier
from contracts.vocabulary import Role
from services.registry.care.rounds.authority import find_carer
from services.registry.care.rounds.residents import find_person_home
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import load_with_ancestors
from services.registry.residents.people import reads
from services.registry.residents.people.authority import may_view

_REGISTER_READERS = (Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_WITHIN = sa.text("""
WITH doorway AS (SELECT code, parent, tier, name_zh, name_en, valid_to FROM place WHERE parent = :building)
SELECT code, parent, tier, name_zh, name_en FROM (
    SELECT * FROM doorway
    UNION ALL SELECT code, parent, tier, name_zh, name_en, valid_to FROM place
    WHERE parent = ANY(ARRAY(SELECT code FROM doorway))
) AS below WHERE valid_to IS NULL OR (cell_now() AT TIME ZONE 'Asia/Shanghai')::date < valid_to ORDER BY code
""")
_STAYS = sa.text("""
SELECT person_id, household, relation = 'head' AS is_head, valid_from AS since, valid_to AS until,
       died_on IS NOT NULL AS has_died, (died_on <= coalesce(valid_to, died_on)) IS TRUE AS died_here
FROM residence JOIN person USING (person_id) WHERE household = ANY(:households)
""")


class Part(NamedTuple):
    """A doorway or a household."""

    code: str
    parent: str | None
    tier: str
    name_zh: str
    name_en: str


class Stay(NamedTuple):
    """A time in which a person lives or lived in a household."""

    person_id: UUID
    household: str
    is_head: bool
    since: date
    until: date | None
    has_died: bool
    died_here: bool

    @property
    def is_present(self) -> bool:
        """Whether the person lives there today."""
        return self.until is None and not self.has_died


class Subject(msgspec.Struct, frozen=True, kw_only=True):
    """What a page is about: a household, a building, or a person who has died or left.

    `path` leads from the community down; it is empty for such a person. `parts` are the household, or the
    building's doorways and households. `persons` maps everybody who lives there to their household.
    """

    community: str
    is_carer: bool
    reads_register: bool
    persons: dict[UUID, str | None]
    path: tuple[Place, ...] = ()
    parts: tuple[Part, ...] = ()
    stays: tuple[Stay, ...] = ()

    @property
    def building(self) -> str | None:
        """The code of the building, if the subject is a whole building."""
        return self.path[-1].code if self.path and self.path[-1].tier is Tier.BUILDING else None

    @property
    def households(self) -> list[Part]:
        """The one household, or all of the building's."""
        return [each for each in self.parts if each.tier == Tier.HOUSEHOLD]


def load_subject(
    connection: Connection, principal: Principal, *, place: str | None, person_id: UUID | None
) -> Subject:
    """Return a place, or a person's household. A doorway stands for its building.

    Raises: Forbidden, Invalid, NotFound.
    """
    if not principal.has(Role.GRID_WORKER, *_REGISTER_READERS):
        raise Forbidden
    if (place is None) == (person_id is None):
        raise Invalid("send either a place or a person", field="place")
    if person_id is not None:
        home = find_person_home(connection, person_id)
        if home is None:
            community = reads.find_person_community(connection, person_id)
            return msgspec.structs.replace(_authorize(principal, community, None), persons={person_id: None})
        place = home.household
    by_tier = {each.tier: each for each in load_with_ancestors(connection, place or "")}
    if not by_tier.keys() >= {Tier.COMMUNITY, Tier.GRID, Tier.BUILDING}:
        raise NotFound
    subject = _authorize(principal, by_tier[Tier.COMMUNITY].code, by_tier[Tier.GRID].code)
    tiers = [Tier.COMMUNITY, Tier.GRID, Tier.BUILDING]
    if flat := by_tier.get(Tier.HOUSEHOLD):
        tiers += [Tier.DOORWAY, Tier.HOUSEHOLD]
        parts = [Part(flat.code, flat.parent, flat.tier, flat.name_zh, flat.name_en)]
    else:
        parts = [Part(*row) for row in connection.execute(_WITHIN, {"building": by_tier[Tier.BUILDING].code})]
    stays = [Stay(*row) for row in connection.execute(_STAYS, {"households": [each.code for each in parts]})]
    return msgspec.structs.replace(
        subject,
        path=tuple(by_tier[each] for each in tiers if each in by_tier),
        parts=tuple(parts),
        stays=tuple(stays),
        persons={each.person_id: each.household for each in stays if each.is_present},
    )


def _authorize(principal: Principal, community: str | None, grid: str | None) -> Subject:
    """Return an empty subject with the caller's rights at a place. Raises: NotFound if they have none."""
    is_carer = find_carer(principal, community=community, grid=grid) is not None
    reads_register = principal.has(*_REGISTER_READERS) and may_view(principal, community)
    if community is None or not (is_carer or reads_register):
        raise NotFound
    return Subject(community=community, is_carer=is_carer, reads_register=reads_register, persons={})


def find_arrivals(stays: Sequence[Stay]) -> dict[UUID, date]:
    """Return the day on which each present resident first moved into their household."""
    present = {(each.person_id, each.household) for each in stays if each.is_present}
    latest_first = sorted(stays, key=lambda each: each.since, reverse=True)
    return {
        each.person_id: each.since for each in latest_first if (each.person_id, each.household) in present
    }


def find_dead_members(stays: Sequence[Stay]) -> set[UUID]:
    """Return the persons who died while living in a flat, and belong to its present household.

    Somebody who died before any of the present residents moved in is left out.
    """
    first_arrival = min(find_arrivals(stays).values(), default=date.min)
    return {each.person_id for each in stays if each.died_here and first_arrival <= (each.until or date.max)}


def find_household_starts(stays: Sequence[Stay]) -> dict[str, date]:
    """Return, for each occupied flat, the first day whose notes are surely about its present household.

    That is the day on which its first member came, but no earlier than the day after the people before them
    left. The dates of two households may overlap, so the departure of a head always counts.
    """
    arrivals = find_arrivals(stays)
    by_flat = defaultdict(list)
    for stay in stays:
        by_flat[stay.household].append(stay)
    starts = {}
    for flat, own in by_flat.items():
        if members := {each.person_id for each in own if each.is_present}:
            first = min(arrivals[each] for each in members)
            departures = (
                each.until + timedelta(days=1)
                for each in own
                if each.until and each.person_id not in members
                if each.until <= first or (each.is_head and not each.has_died)
            )
            starts[flat] = max([first, *departures])
    return starts
