"""Commitments in PostgreSQL. Their free text is encrypted."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, Expression, Query, equals_any, inline, is_one_of
from contracts.registry.views.rounds import Doorstep, HouseholdDeath
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.entry import Entry
from services.registry.care.rounds.models import commitments
from services.registry.places.organisation.models import places
from services.registry.residents.people.models import persons, residences
from services.registry.residents.people.sealed_store import SealedStore
from services.registry.sql import to_local_date

_VISITS = (
    "WHERE household = %(household)s AND kind = 'visit' AND state = 'open' ORDER BY commitment_id FOR UPDATE"
)
# The updates' own model is in a higher layer.
_updates = sa.table("register_update", sa.column("paused_household"), sa.column("person_id"))
_DEATHS = sa.text("""
SELECT household, 'confirmed' AS death FROM residence JOIN person USING (person_id)
WHERE household = ANY(:households) AND died_on >= CAST(:today AS date) - 90
AND (valid_to IS NULL OR died_on <= valid_to)
UNION SELECT paused_household, 'reported' FROM register_update WHERE paused_household = ANY(:households)
ORDER BY death
""")
_BY_ID = "WHERE commitment_id = ANY(%(ids)s::uuid[])"
# As `Commitment.owed_since`.
OWED_SINCE = sa.func.coalesce(commitments.c.moved_on, to_local_date(commitments.c.made_at))


def _is_owed_to_anybody(*conditions: Condition) -> Condition:
    """Build the condition that a commitment is owed to somebody who meets these conditions.

    A commitment is owed to the person that it names. If it names nobody, it is owed to everybody who lived in
    the household when the commitment was made or came there.
    """
    lived_there = (residences.c.valid_from <= OWED_SINCE) & (
        residences.c.valid_to.is_(None) | (residences.c.valid_to >= OWED_SINCE)
    )
    return sa.exists().where(
        residences.c.household == commitments.c.household,
        persons.c.person_id == residences.c.person_id,
        sa.func.coalesce(residences.c.person_id == commitments.c.person_id, lived_there),
        *conditions,
    )


# Everybody to whom the commitment is owed has died or moved away.
EVERYBODY_HAS_LEFT = sa.and_(
    is_one_of(commitments.c.kind, ("visit", "watch", "help")),
    _is_owed_to_anybody(),
    ~_is_owed_to_anybody(residences.c.valid_to.is_(None), persons.c.died_on.is_(None)),
)
_EVERYBODY_HAS_DIED = _is_owed_to_anybody() & ~_is_owed_to_anybody(persons.c.died_on.is_(None))
# Regular visits are paused while the death of a household's only resident awaits confirmation.
_IS_PAUSED = (commitments.c.kind == inline("visit")) & sa.exists().where(
    _updates.c.paused_household == commitments.c.household,
    _updates.c.person_id.is_not(None),
    ~sa.exists().where(
        residences.c.household == _updates.c.paused_household,
        residences.c.valid_to.is_(None),
        residences.c.person_id != _updates.c.person_id,
    ),
)


class Commitments(SealedStore[UUID, Commitment], table=commitments, lock="UPDATE", upsert=True):
    """Commitments by id, locked."""

    sealed = ("about", "reason", "errand", "watch")
    as_json = ("errand", "watch")

    def lock_visits(self, household: str) -> list[Commitment]:
        """Return the regular visits of a household, locked."""
        return self.lock_where(_VISITS, {"household": household})


class Reader(NamedTuple):
    """The grids whose diary and commitments a caller may read.

    `grids` lists all grids that the caller looks after. `worked` lists the grids that the caller covers as
    grid worker.
    """

    account: UUID | None
    grids: list[str]
    worked: list[str]

    def can_read(self, table: sa.Table, *, author: Expression) -> Condition:
        """Build the condition for the rows that this reader may see.

        `authority.may_read_confidential` is the same rule for one row.
        """
        is_author = author == sa.literal(self.account, sa.UUID)
        return equals_any(table.c.grid, self.grids) & sa.or_(
            ~table.c.confidential, equals_any(table.c.grid, self.worked), is_author
        )


def list_doorsteps(connection: Connection, grids: Sequence[str]) -> tuple[Doorstep, ...]:
    """Return the households of these grids."""
    rows = connection.execute(_select_doorsteps(grids)).mappings().all()
    plans = Commitments.read(connection, _BY_ID, {"ids": [row["visits"] for row in rows if row["visits"]]})
    reasons = {each.commitment_id: each.about for each in plans}
    return tuple(Doorstep(**row, visits_about=reasons.get(row["visits"])) for row in rows)


def _select_doorsteps(grids: Sequence[str]) -> Query:
    """Build the query for the households of these grids, with their regular visits."""
    columns = places.c["code", "parent", "tier", "name_zh", "name_en", "valid_to"]
    below = (
        sa.select(*columns, places.c.code.label("grid"), places.c.parent.label("grandparent"))
        .where(equals_any(places.c.code, grids))
        .cte("below", recursive=True)
    )
    # OFFSET 0 keeps the planner to the index: it would otherwise scan the whole district for each tier.
    children = (
        sa.select(*columns)
        .where(places.c.parent == below.c.code)
        .correlate(below)
        .offset(inline(0))
        .lateral("children")
    )
    below = below.union_all(
        sa.select(children, below.c.grid, below.c.parent)
        .join_from(below, children, sa.true())
        .where(below.c.tier != inline("household"))
    )
    visits = commitments.c
    is_open_visit = (visits.kind == inline("visit")) & (visits.state == inline("open"))
    return (
        sa.select(
            *below.c["code", "name_zh", "name_en", "grid"],
            below.c.grandparent.label("building"),
            visits.commitment_id.label("visits"),
            visits.every_days.label("visits_every_days"),
            sa.case((visits.due_on.is_not(None) & ~_IS_PAUSED, visits.due_on)).label("visits_due_on"),
        )
        .outerjoin_from(below, commitments, (visits.household == below.c.code) & is_open_visit)
        .where(below.c.tier == inline("household"), below.c.valid_to.is_(None))
        .order_by(below.c.code)
    )


def list_due(connection: Connection, reader: Reader, *, until: date, limit: int) -> list[Commitment]:
    """Return the commitments in a reader's grids that are due by `until` or have changed, earliest first."""
    row = commitments.c
    is_due = is_one_of(row.kind, ("visit", "promise")) & ((row.due_on <= until) | row.change.is_not(None))
    query = Commitments.select().where(
        row.ended_at.is_(None),
        reader.can_read(commitments, author=row.made_by),
        (row.kind == inline("errand")) | is_due,
        ~_IS_PAUSED,
        ~EVERYBODY_HAS_LEFT,
    )
    query = query.order_by(row.due_on, row.household, row.commitment_id)
    return Commitments.fetch(connection, query.limit(limit))


def count_overdue(
    connection: Connection, grids: Sequence[str], *, before: date
) -> dict[str, tuple[int, date]]:
    """Return, by grid, how many visits and promises were due before a day, and the earliest due day.

    Confidential ones are left out, since even their number is not for the service centre.
    """
    row = commitments.c
    query = sa.select(row.grid, sa.func.count(), sa.func.min(row.due_on)).where(
        row.ended_at.is_(None),
        equals_any(row.grid, grids),
        is_one_of(row.kind, ("visit", "promise")),
        row.due_on < before,
        ~row.confidential,
        ~_IS_PAUSED,
        ~EVERYBODY_HAS_LEFT,
    )
    return {grid: (count, day) for grid, count, day in connection.execute(query.group_by(row.grid))}


def list_errands(
    connection: Connection,
    reader: Reader,
    *,
    only: UUID | None = None,
    household: str | None = None,
    behind: tuple[datetime, UUID] | None = None,
    limit: int = 1,
) -> list[Commitment]:
    """Return the errands in a reader's grids, newest first, or `only` one of them."""
    row = commitments.c
    query = Commitments.select().where(
        row.kind == inline("errand"), reader.can_read(commitments, author=row.made_by)
    )
    if household is not None:
        query = query.where(row.household == household)
    if only is not None:
        query = query.where(row.commitment_id == only)
    if behind is not None:
        query = query.where(sa.tuple_(row.made_at, row.commitment_id) < behind)
    query = query.order_by(row.made_at.desc(), row.commitment_id.desc())
    return Commitments.fetch(connection, query.limit(limit))


def list_lapsed(connection: Connection, reader: Reader, *, since: datetime, limit: int) -> list[Commitment]:
    """Return the visits and requests in a reader's grids that a death or a departure has ended."""
    row = commitments.c
    query = Commitments.select().where(
        is_one_of(row.kind, ("visit", "help")),
        is_one_of(row.change, ("died", "moved_away")),
        row.ended_at > since,
        reader.can_read(commitments, author=row.made_by),
    )
    return Commitments.fetch(connection, query.order_by(row.ended_at.desc(), row.commitment_id).limit(limit))


def find_recent_deaths(
    connection: Connection, found: Sequence[Commitment], *, today: date
) -> dict[str | None, HouseholdDeath]:
    """Return the recent or reported deaths in the households of these commitments, by household."""
    params = {"households": [each.household for each in found if each.household], "today": today}
    return {row.household: HouseholdDeath(row.death) for row in connection.execute(_DEATHS, params)}


def find_lapsed_errands(connection: Connection, found: Sequence[Commitment]) -> set[UUID]:
    """Return the ids of the errands whose authorisation was ended by death (Civil Code, article 173)."""
    key = commitments.c.commitment_id
    ids = [each.commitment_id for each in found if each.errand]
    return set(connection.scalars(sa.select(key).where(equals_any(key, ids), _EVERYBODY_HAS_DIED)))


def load_promises(connection: Connection, found: Sequence[Entry]) -> dict[UUID | None, Commitment]:
    """Return the promises that entries have made or kept, by id."""
    ids = [each.promise_id for each in found if each.promise] + [each.keeps for each in found if each.keeps]
    return {each.commitment_id: each for each in Commitments.read(connection, _BY_ID, {"ids": ids})}
