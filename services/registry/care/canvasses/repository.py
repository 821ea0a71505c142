"""Canvasses in PostgreSQL. Titles and questions are encrypted: they reveal why somebody is listed.

No row names a grid or a community, so a canvass follows its buildings through a reorganisation.
"""

import re
from collections.abc import Collection, Sequence
from datetime import date, datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, TIMESTAMP

from chassis.data.sql import (
    Condition,
    equals_any,
)
from chassis.data.table_store import TableStore
from chassis.local_time import to_local_day
from contracts.registry.views.facts import BuildingPremises
from contracts.registry.views.privacy import HomeNote
from services.registry.care.canvasses.canvass import Canvass, Target
from services.registry.places.organisation import models as organisation
from services.registry.residents.people.models import persons, residences
from services.registry.residents.people.sealed_store import SealedStore
from services.registry.residents.property.buildings import BuildingRecords, make_blank_record
from services.registry.sql import place_above

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

canvasses = sa.Table(
    "canvass",
    metadata,
    sa.Column("canvass_id", sa.UUID, primary_key=True),
    sa.Column("title", BYTEA, nullable=False),
    sa.Column("office", BYTEA, nullable=False),
    sa.Column("subject", sa.Text, nullable=False),
    sa.Column("questions", BYTEA, nullable=False),
    sa.Column("due_on", sa.Date, nullable=False),
    sa.Column("category", sa.Text),
    sa.Column("started_by", sa.UUID),
    sa.Column("started_at", _TIME, nullable=False),
    sa.Column("incident_id", sa.UUID),
    sa.Column("reminded_at", _TIME),
    sa.Column("closings", BYTEA),
)
parts = sa.Table(
    "canvass_part",
    metadata,
    sa.Column("canvass_id", sa.UUID, primary_key=True),
    sa.Column("building", sa.Text, primary_key=True),
    sa.Column("ended_at", _TIME),
    sa.Column("ended_by", sa.UUID),
)
targets = sa.Table(
    "canvass_target",
    metadata,
    sa.Column("target_id", sa.UUID, primary_key=True),
    sa.Column("canvass_id", sa.UUID, nullable=False),
    sa.Column("building", sa.Text, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("person_id", sa.UUID),
    sa.Column("premises", BYTEA),
    sa.Column("answers", BYTEA, nullable=False),
    sa.Column("is_done", sa.Boolean, nullable=False),
    sa.Column("is_refused", sa.Boolean, nullable=False),
    sa.Column("listed_at", _TIME),
    sa.Column("report_id", sa.UUID),
    sa.Column("is_not_home", sa.Boolean),
)

_BUILDINGS = sa.text("""
SELECT b.code FROM place b JOIN place grid ON grid.code = b.parent
WHERE b.tier = 'building' AND b.valid_to IS NULL
AND (b.code = ANY(:places) OR grid.code = ANY(:places) OR grid.parent = ANY(:places))
""")
_DOORS = sa.text("""
SELECT home.code, doorway.parent FROM place doorway JOIN place home ON home.parent = doorway.code
WHERE doorway.parent = ANY(:buildings) AND home.valid_to IS NULL
""")
_GRID = sa.text("SELECT place_above(:place, 'grid')")
_BUILDING = sa.text("SELECT place_above(:place, 'building')")
# The household in which a target lives now, if the person is alive and still in the community.
_PRESENT_HOME = sa.select(residences.c.household).where(
    residences.c.person_id == targets.c.person_id,
    persons.c.person_id == residences.c.person_id,
    residences.c.valid_to.is_(None),
    persons.c.died_on.is_(None),
    (residences.c.household == targets.c.household)
    | (place_above(residences.c.household, "community") == place_above(targets.c.building, "community")),
)
_HAS_LEFT = targets.c.person_id.is_not(None) & ~_PRESENT_HOME.exists()
IS_REMAINING = ~targets.c.is_done & ~_HAS_LEFT
LISTED_AT = sa.func.coalesce(targets.c.listed_at, canvasses.c.started_at)
_DOORS_OF_PERSON = sa.text("""
SELECT target_id, valid_from, valid_to FROM canvass_target t JOIN residence r USING (household)
WHERE r.person_id = :person_id AND t.person_id IS NULL ORDER BY target_id
""")
_places = organisation.places


class Part(msgspec.Struct, frozen=True, kw_only=True):
    """The part of a canvass in one building."""

    canvass_id: UUID
    building: str
    ended_at: datetime | None = None
    ended_by: UUID | None = None


class Progress(NamedTuple):
    """The progress of a canvass in some grids; `since` is when the first remaining target was listed."""

    canvass_id: UUID
    buildings: Sequence[str]
    is_ended: bool
    total: int
    remaining: int
    refused: int
    since: datetime | None


class Canvasses(SealedStore[UUID, Canvass], table=canvasses, upsert=True):
    """Canvasses by id. Only a roll call changes: when it is started, reminded of or ended."""

    sealed = ("title", "office", "questions", "closings")
    as_json = ("questions", "closings")


class Parts(TableStore[tuple[UUID, str], Part], table=parts, upsert=True):
    """Parts by canvass and building."""

    flush_order: ClassVar[int] = 1


class Targets(SealedStore[UUID, Target], table=targets, lock="UPDATE", upsert=True):
    """Targets by id, locked."""

    flush_order: ClassVar[int] = 1
    sealed = as_json = ("premises", "answers")

    def erase_door_notes(self, person_id: UUID) -> None:
        """Erase the notes made at a person's homes while they lived there. The results are kept."""
        for target_id, since, until in self.connection.execute(
            _DOORS_OF_PERSON, {"person_id": person_id}
        ).all():
            if target := self.get(target_id):
                answers = tuple(
                    replace(each, note="") if since <= to_local_day(each.at) <= (until or date.max) else each
                    for each in target.answers
                )
                self.put(target_id, replace(target, answers=answers))


def list_buildings(connection: Connection, places: Collection[str]) -> set[str]:
    """Return the buildings that are among these places or lie in them."""
    return set(connection.scalars(_BUILDINGS, {"places": list(places)}))


def list_doors(connection: Connection, buildings: Collection[str]) -> dict[str, str]:
    """Return the building of each household in these buildings."""
    return {row[0]: row[1] for row in connection.execute(_DOORS, {"buildings": list(buildings)})}


def list_premises(connection: Connection, buildings: Collection[str]) -> list[tuple[str, BuildingPremises]]:
    """Return the registered premises in these buildings, as pairs of building and premises."""
    records = BuildingRecords.find(connection, [make_blank_record(each).record_id for each in buildings])
    return [(record.building, each) for record in records.values() for each in record.premises]


def find_grid(connection: Connection, place: str) -> str | None:
    """Return the grid in which a building or a household lies today."""
    grid: str | None = connection.scalar(_GRID, {"place": place})
    return grid


def find_building(connection: Connection, household: str) -> str:
    """Return the building of a household."""
    return str(connection.scalar(_BUILDING, {"place": household}))


def follow_moves(connection: Connection, found: Collection[Target]) -> list[Target]:
    """Update the household of each unvisited person who has moved within the community.

    `following.py` moves them to another list, but only in a running canvass and a moment later.
    """
    ids = [each.target_id for each in found if each.person_id and not each.is_done]
    key = targets.c.target_id
    query = sa.select(key, _PRESENT_HOME.scalar_subquery()).where(equals_any(key, ids))
    homes = {row[0]: row[1] for row in connection.execute(query)}
    return [replace(each, household=homes.get(each.target_id) or each.household) for each in found]


def list_progress(
    connection: Connection,
    grids: Collection[str],
    *,
    only: UUID | None = None,
    running: bool = False,
    building: str | None = None,
) -> list[Progress]:
    """Return the progress of all canvasses, the `running` ones or `only` one, in grids or one `building`."""
    part, target = parts.c, targets.c
    query = (
        sa.select(
            part.canvass_id,
            sa.func.array_agg(part.building.distinct()).aggregate_order_by(part.building),
            sa.func.bool_and(part.ended_at.is_not(None)),
            sa.func.count(target.target_id),
            sa.func.count().filter(IS_REMAINING),
            sa.func.count().filter(target.is_refused),
            sa.func.min(LISTED_AT).filter(IS_REMAINING),
        )
        .join_from(parts, _places, _places.c.code == part.building)
        .join(canvasses, canvasses.c.canvass_id == part.canvass_id)
        .outerjoin(targets, (target.canvass_id == part.canvass_id) & (target.building == part.building))
        .where(equals_any(_places.c.parent, grids))
        .group_by(part.canvass_id)
    )
    if only is not None:
        query = query.where(part.canvass_id == only)
    if building is not None:
        query = query.where(part.building == building)
    if running:
        query = query.where(part.ended_at.is_(None))
    return [Progress(*row) for row in connection.execute(query)]


def _is_target_of(found: Progress) -> Condition:
    return (targets.c.canvass_id == found.canvass_id) & equals_any(targets.c.building, found.buildings)


def list_targets(connection: Connection, found: Progress) -> list[Target]:
    """Return the targets of a canvass in some grids, by address."""
    stored = Targets.fetch(connection, Targets.select().where(_is_target_of(found)))
    return sorted(follow_moves(connection, stored), key=_make_address_sort_key)


def _make_address_sort_key(target: Target) -> tuple[str, UUID]:
    """Build a sort key with padded numbers, so that door 10 follows door 9."""
    address = f"{target.building} {target.premises.location if target.premises else target.household}"
    return re.sub(r"\d+", lambda number: number[0].zfill(6), address), target.target_id


def find_departed(connection: Connection, found: Progress) -> set[UUID]:
    """Return the ids of the targets who died or left the community before they were reached."""
    query = sa.select(targets.c.target_id).where(_is_target_of(found), ~targets.c.is_done, _HAS_LEFT)
    return set(connection.scalars(query))


def list_notes(connection: Connection, person_id: UUID, *, grids: list[str] | None) -> tuple[HomeNote, ...]:
    """Return a note for each canvass that lists a person.

    The answers of the canvass are not included, because they appear among the diary's notes.
    """
    listing = sa.select(targets.c.canvass_id).where(
        targets.c.person_id == person_id, _places.c.code == targets.c.building
    )
    if grids is not None:
        listing = listing.where(equals_any(_places.c.parent, grids))
    query = Canvasses.select().where(canvasses.c.canvass_id.in_(listing))
    found = Canvasses.fetch(connection, query.order_by(canvasses.c.started_at.desc()))
    return tuple(
        HomeNote(at=each.started_at, text=" · ".join((f"列入排查：{each.title}", *each.questions)))
        for each in found
    )
