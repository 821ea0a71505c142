"""Read-only queries about cases."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.intake.views.cases import SealView
from services.distance import square
from services.intake.case.case import Case, Entry
from services.intake.case.guards import VISIBLE_KINDS
from services.intake.case.repository import CaseStore, Timeline, WaitStore
from services.intake.case.search.similarity import NEAR_M, Sketch
from services.intake.case.views import Around

_VERSION = sa.text("SELECT version FROM cases WHERE case_id = :case_id")
_SEAL = sa.text(
    "SELECT case_id, number, sealed_at, commitments, seal FROM case_seal WHERE case_id = :case_id"
)
_OPEN = sa.text(
    "SELECT state, community, count(*) FROM cases WHERE closed_at IS NULL AND aside_at IS NULL "
    "GROUP BY state, community"
)
_SUPPORTERS = sa.text(
    "SELECT count(*), min(since), coalesce(bool_or(account_id = :account_id), false) "
    "FROM case_supporter WHERE case_id = :case_id"
)
_SUPPORTERS_OF_EACH = sa.text(
    "SELECT case_id, count(*), min(since), coalesce(bool_or(account_id = :account_id), false) "
    "FROM case_supporter WHERE case_id = ANY(:ids) GROUP BY case_id"
)
# Newest first along the index of open cases; the degrees are a square around the place.
_NEARBY = """
WHERE closed_at IS NULL AND aside_at IS NULL AND reported_at > %(since)s AND kind = ANY(%(kinds)s) AND (
    grid = %(grid)s
    OR (longitude_deg BETWEEN %(west)s AND %(east)s AND latitude_deg BETWEEN %(south)s AND %(north)s)
) ORDER BY reported_at DESC LIMIT 200
"""
_SUPPORTED = sa.text(
    "SELECT case_id FROM case_supporter WHERE account_id = :account_id AND case_id = ANY(:ids)"
)


class Support(NamedTuple):
    """The number of supporters of a case, since when, and whether the caller is one."""

    number: int
    since: datetime | None
    own: bool


def case_of(connection: Connection, case_id: UUID) -> Case | None:
    """Return a case, or None."""
    return CaseStore.find(connection, [case_id]).get(case_id)


def cases_of(connection: Connection, case_ids: Iterable[UUID]) -> dict[UUID, Case]:
    """Return cases as they stand, as far as they exist."""
    return CaseStore.find(connection, case_ids)


def version_of(connection: Connection, case_id: UUID) -> int | None:
    """Return the version of a case, None where it does not exist."""
    version: int | None = connection.scalar(_VERSION, {"case_id": case_id})
    return version


def around(connection: Connection, case_id: UUID, account_id: UUID | None) -> Around:
    """Return the time limit of a case's state and its supporters."""
    wait, support = (
        WaitStore.find(connection, [case_id]).get(case_id),
        support_of(connection, case_id, account_id),
    )
    return Around(wait=wait, supporters=support.number, supported=support.own)


def supported_by(connection: Connection, account_id: UUID | None, case_ids: Iterable[UUID]) -> set[UUID]:
    """Return which of the cases an account supports."""
    given = {"account_id": account_id, "ids": list(case_ids)}
    return set(connection.execute(_SUPPORTED, given).scalars())


def support_of(connection: Connection, case_id: UUID, account_id: UUID | None) -> Support:
    """Return the supporters of a case."""
    return Support(*connection.execute(_SUPPORTERS, {"case_id": case_id, "account_id": account_id}).one())


def support_of_each(
    connection: Connection, case_ids: Sequence[UUID], account_id: UUID | None
) -> dict[UUID, Support]:
    """Return how many support each of the cases."""
    given = {"ids": list(case_ids), "account_id": account_id}
    found = {row[0]: Support(*row[1:]) for row in connection.execute(_SUPPORTERS_OF_EACH, given)}
    return dict.fromkeys(case_ids, Support(0, None, own=False)) | found


def open_near(connection: Connection, sketch: Sketch, *, since: datetime) -> list[Case]:
    """Return open cases about events and components in the grid and around the point of a new report."""
    west, east, south, north = (None,) * 4 if sketch.point is None else square(sketch.point, NEAR_M)
    given = {
        "since": since,
        "kinds": sorted(VISIBLE_KINDS),
        "grid": sketch.grid,
        "west": west,
        "east": east,
        "south": south,
        "north": north,
    }
    return CaseStore.read(connection, _NEARBY, given)


def timeline_of(connection: Connection, case_id: UUID) -> tuple[Entry, ...]:
    """Return a case's timeline, oldest first."""
    return tuple(Timeline.read(connection, "WHERE case_id = %(id)s ORDER BY position", {"id": case_id}))


def seal_of(connection: Connection, case_id: UUID) -> SealView | None:
    """Return the seal of a case, or None if it is not archived."""
    row = connection.execute(_SEAL, {"case_id": case_id}).one_or_none()
    if row is None:
        return None
    return SealView(case_id=row[0], number=row[1], sealed_at=row[2], commitments=tuple(row[3]), seal=row[4])


def open_by_state(connection: Connection) -> list[tuple[str, str, int]]:
    """Return the number of open cases by state and community."""
    return [(row[0], row[1], row[2]) for row in connection.execute(_OPEN)]
