"""Recurring problems in PostgreSQL, and the cases to group."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data import bulk
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Query, inline, is_one_of, text_at
from chassis.data.table_store import TableStore
from chassis.data.timeouts import allow_scans
from contracts.registry.events import Tier
from services.intake.case.model.states import By
from services.intake.recurring.eligibility import ELIGIBLE, load_eligibility_params
from services.intake.recurring.problem import Problem
from services.intake.reference.repository import places

GROUPED_FOR = timedelta(days=730)
# Fewer cases fit on one screen, and are not worth a process.
MIN_CASES_TO_GROUP = 20

metadata = sa.MetaData()
problems = sa.Table(
    "recurring_problem",
    metadata,
    sa.Column("problem_id", ID, primary_key=True),
    sa.Column("place", sa.Text, nullable=False),
    sa.Column("case_ids", JSONB, nullable=False),
    sa.Column("pinned", JSONB, nullable=False),
    sa.Column("status", sa.Text),
    sa.Column("split_from", ID),
    sa.Column("decisions", JSONB, nullable=False),
)

_IS_RECENT = ELIGIBLE.c.reported_at > sa.bindparam("since")
_NAMED, _ABOVE_NAMED = places.alias("named"), places.alias("above_named")
_PLACED = (
    ELIGIBLE.outerjoin(places, places.c.code == ELIGIBLE.c.community)
    .outerjoin(_NAMED, _NAMED.c.code == text_at(ELIGIBLE.c.mention, "code"))
    .outerjoin(
        _ABOVE_NAMED, sa.and_(_NAMED.c.tier == inline(Tier.GRID), _ABOVE_NAMED.c.code == _NAMED.c.parent)
    )
)
# A community's parent is a street or the district. The place in a case's words stands in for a missing one.
_TOWN = sa.func.coalesce(
    *(
        sa.case((c.tier == inline(Tier.STREET), c.code), (c.tier == inline(Tier.COMMUNITY), c.parent))
        for c in (places.c, _NAMED.c, _ABOVE_NAMED.c)
    )
)
# Sharing a street, the district or no place at all says nothing about two cases.
_BY_GRID = sa.and_(ELIGIBLE.c.by_grid, places.c.tier == inline(Tier.COMMUNITY))
_TEXT = sa.func.left(ELIGIBLE.c.text, inline(400))


def _select_reports() -> Query:
    """Select the cases to group.

    If one person, or anonymous ones, send the same text several times in a day, only the first report
    `is_new`. Each call to the hotline or the window is treated as coming from a different person.
    """
    c = ELIGIBLE.c
    day = sa.func.date(sa.func.timezone(inline("Asia/Shanghai"), c.reported_at))
    nth = sa.func.row_number().over(
        partition_by=(c.reporter_id, c.grid, sa.func.md5(c.text + c.address), day),
        order_by=(c.reported_at, c.case_id),
    )
    return (
        sa.select(c.case_id, _TEXT.label("text"), c.category, _TOWN.label("town"))
        .add_columns(sa.case((_BY_GRID, c.grid)).label("grid"))
        .add_columns(sa.case((_BY_GRID, text_at(c.building, "code"))).label("building"))
        .add_columns(
            sa.or_(nth == inline(1), is_one_of(c.reported_by, (By.HOTLINE, By.CLERK))).label("is_new")
        )
        .select_from(_PLACED)
        .where(_IS_RECENT)
        .order_by(c.reported_at, c.case_id)
    )


def _select_marker() -> Query:
    """Select the number of the cases to group, and a checksum of them."""
    c = ELIGIBLE.c
    facts = sa.func.concat(c.case_id, c.category, c.by_grid, c.grid, _TOWN, c.building, _TEXT)
    checksum = sa.func.coalesce(sa.func.sum(sa.func.hashtext(facts)), inline(0))
    return sa.select(sa.func.count(), checksum).select_from(_PLACED).where(_IS_RECENT)


_REPORTS, _MARKER = _select_reports(), _select_marker()
_STORED_MARKER = sa.text("SELECT cases, checksum FROM recurring_grouping")
_SAVE_MARKER = sa.text("""
INSERT INTO recurring_grouping (one, cases, checksum) VALUES (true, :cases, :checksum)
ON CONFLICT (one) DO UPDATE SET cases = EXCLUDED.cases, checksum = EXCLUDED.checksum
""")
_LOCK = sa.text("LOCK TABLE recurring_problem IN EXCLUSIVE MODE")
_DECISIONS = sa.text("SELECT coalesce(sum(jsonb_array_length(decisions)), 0) FROM recurring_problem")
_DELETE = sa.text("DELETE FROM recurring_problem WHERE problem_id = ANY(:ids)")


class Problems(TableStore[UUID, Problem], table=problems, lock="UPDATE"):
    """Recurring problems by id."""


class Marker(NamedTuple):
    """A fingerprint of the cases to group; it changes whenever they do."""

    cases: int = 0
    checksum: int = 0


def _load_params(connection: Connection) -> dict[str, object]:
    return load_eligibility_params(connection, is_centre=True) | {"since": cell_now(connection) - GROUPED_FOR}


def load_reports(connection: Connection) -> Sequence[sa.Row[Any]]:
    """Return the cases to group, earliest first."""
    return connection.execute(_REPORTS, _load_params(connection)).all()


def compute_marker(connection: Connection) -> Marker:
    """Return the marker of the present cases."""
    return Marker(*connection.execute(_MARKER, _load_params(connection)).one())


def load_stored_marker(connection: Connection) -> Marker:
    """Return the marker of the latest grouping."""
    return Marker(*(connection.execute(_STORED_MARKER).first() or ()))


def is_outdated(database: Database) -> bool:
    """Return whether there is something new to group."""
    with database.engine.begin() as connection, allow_scans(connection):
        present = compute_marker(connection)
        stored = load_stored_marker(connection)
    return present != stored and max(present.cases, stored.cases) >= MIN_CASES_TO_GROUP


def save(connection: Connection, found: Sequence[Problem], *, earlier: Sequence[Problem], of: Marker) -> None:
    """Replace the earlier problems with those found.

    Nothing is saved if somebody has decided on a problem in the meantime; the next grouping tries again.
    """
    outdated = [each.problem_id for each in set(earlier).difference(found)]
    rows = [Problems.to_row(each) for each in set(found).difference(earlier)]
    connection.execute(_LOCK)
    if connection.scalar(_DECISIONS) == sum(len(each.decisions) for each in earlier):
        connection.execute(_DELETE, {"ids": outdated})
        bulk.insert(connection, problems, rows)
        connection.execute(_SAVE_MARKER, of._asdict())
