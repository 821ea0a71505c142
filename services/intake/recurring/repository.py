"""Recurring problems in PostgreSQL, and the cases that may belong to one."""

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
from chassis.data.table_store import TableStore
from services.intake.case.lists.conditions import IS_CONFIDENTIAL
from services.intake.recurring.problem import Problem
from services.intake.reference.public_categories import eligible_codes

GROUPED_FOR = timedelta(days=730)
# Fewer cases fit on one screen, and are not worth a process.
FEWEST_TO_GROUP = 20
# Noise, parking, property management, relocation, suggestions, shared grievances, buses and gas supply may
# concern a household. Like unclassified cases, they are grouped only by a named place.
_BY_NAME_ONLY = ("0502", "0506", "0604", "0606", "0701", "0705", "0283", "0380")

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

# A merged report counts, with the category of its main case. Resolutions and watches are no reports.
# Of the cases with a narrower audience, the centre counts those that only wait for their category.
ELIGIBLE = f"""(
SELECT c.case_id, c.text, c.grid, c.community, c.building, c.reported_at, c.closed_at, c.aside_at,
    c.reporter_id, c.reported_by, c.address, coalesce(main.category, c.category) AS category
FROM cases c LEFT JOIN cases main ON main.case_id = c.master_id
WHERE NOT {IS_CONFIDENTIAL} AND main.confidential_by IS NULL AND c.state NOT IN ('cancelled', 'refused')
    AND c.reported_by NOT IN ('governance', 'system')
    AND (c.audience IS NULL OR :centre AND c.privacy ? 'unread' AND NOT (c.danger OR c.privacy ? 'inherited'))
    AND coalesce(coalesce(main.category, c.category) = ANY(:categories), true)
) AS eligible"""  # noqa: S608 - constants
# The same words from one person, or from anonymous ones, count once a day. Each call is another person's.
_REPORTS = sa.text(f"""
SELECT case_id, left(text, 400), category, CASE WHEN category = ANY(:public) THEN grid END,
    CASE WHEN category = ANY(:public) THEN building ->> 'code' END
FROM (
    SELECT eligible.*, row_number() OVER (
        PARTITION BY reporter_id, grid, md5(text || address), date(reported_at AT TIME ZONE 'Asia/Shanghai')
        ORDER BY reported_at, case_id
    ) AS nth FROM {ELIGIBLE} WHERE reported_at > :since
) AS numbered WHERE nth = 1 OR reported_by IN ('hotline', 'clerk') ORDER BY reported_at, case_id
""")  # noqa: S608 - constants
_MARKER = sa.text(f"""
SELECT count(*), coalesce(sum(hashtext(concat(case_id, category, grid, building, octet_length(text)))), 0)
FROM {ELIGIBLE} WHERE reported_at > :since
""")  # noqa: S608 - constants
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
    """Changes whenever the cases to group do."""

    cases: int = 0
    checksum: int = 0


def eligibility(connection: Connection) -> dict[str, object]:
    """Return the parameters of statements that use `ELIGIBLE`."""
    public = eligible_codes(connection)
    return {
        "centre": True,
        "public": [each for each in public if each not in _BY_NAME_ONLY],
        "categories": [*public, *_BY_NAME_ONLY],
        "since": cell_now(connection) - GROUPED_FOR,
    }


def reports(connection: Connection) -> Sequence[sa.Row[Any]]:
    """Return id, text, category, grid and building of the cases to group."""
    return connection.execute(_REPORTS, eligibility(connection)).all()


def marker(connection: Connection) -> Marker:
    """Return the marker of the present cases."""
    return Marker(*connection.execute(_MARKER, eligibility(connection)).one())


def stored_marker(connection: Connection) -> Marker:
    """Return the marker of the latest grouping."""
    return Marker(*(connection.execute(_STORED_MARKER).first() or ()))


def is_outdated(database: Database) -> bool:
    """Return whether there is something new to group."""
    with database.reading() as connection:
        present, stored = marker(connection), stored_marker(connection)
    return present != stored and max(present.cases, stored.cases) >= FEWEST_TO_GROUP


def save(connection: Connection, found: Sequence[Problem], *, earlier: Sequence[Problem], of: Marker) -> None:
    """Replace the earlier problems, unless somebody has decided on one since: then the next grouping does."""
    outdated = [each.problem_id for each in set(earlier).difference(found)]
    rows = [Problems.to_row(each) for each in set(found).difference(earlier)]
    connection.execute(_LOCK)
    if connection.scalar(_DECISIONS) == sum(len(each.decisions) for each in earlier):
        connection.execute(_DELETE, {"ids": outdated})
        bulk.insert(connection, problems, rows)
        connection.execute(_SAVE_MARKER, of._asdict())
