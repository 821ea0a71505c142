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
from chassis.data.sql import Query, has_key, inline, is_one_of, text_at
from chassis.data.table_store import TableStore
from chassis.data.timeouts import allow_scans
from contracts.categories import Flag
from services.intake.case.model.expressions import IS_CONFIDENTIAL, has_flag
from services.intake.case.model.states import By, State
from services.intake.case.model.tables import cases
from services.intake.recurring.problem import Problem
from services.intake.reference.meanings import has_meaning, index_meanings, list_meaning_keys
from services.intake.reference.repository import CategoryStore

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

# A parameter: whether the caller works at the centre.
IS_CENTRE = sa.bindparam("centre", type_=sa.Boolean)


def _select_eligible() -> sa.Subquery:
    """Select the cases that may belong to a problem. `load_eligibility_params` returns the parameters.

    A merged report counts, with the category of its main case. Cases from resolutions and watches do not
    count, because they are not reports. A case with a narrower audience counts only for the centre, and only
    if it is merely waiting for its category.

    Both the case's traits and today's must allow the grouping. Cases that may concern a household, such as
    noise, are grouped only by a named place, like unclassified ones; the others are `by_grid`.
    """
    c, other = cases.c, cases.alias("other")
    # The limit makes PostgreSQL look each main case up. For a join it would read the cases of all years.
    main = (
        sa.select(other.c.category, other.c.stated_traits, other.c.confidential_by)
        .where(other.c.case_id == c.master_id)
        .correlate(cases)
        .limit(inline(1))
        .lateral("main")
    )
    category = sa.func.coalesce(main.c.category, c.category)
    traits = sa.case((main.c.category.is_not(None), main.c.stated_traits), else_=c.stated_traits)
    meaning = text_at(traits, "meaning")
    publishable, by_name = has_flag(Flag.PUBLISHABLE, traits), has_flag(Flag.GROUPED_BY_NAME, traits)
    by_grid = sa.and_(has_meaning(category, meaning, "by_grid"), publishable, ~by_name)
    only_lacks_category = sa.and_(
        has_key(c.privacy, inline("unread")), ~sa.or_(c.danger, has_key(c.privacy, inline("inherited")))
    )
    return (
        sa.select(c.case_id, c.text, c.grid, c.community, c.building, c.reported_at, c.closed_at, c.aside_at)
        .add_columns(c.reporter_id, c.reported_by, c.address, category.label("category"))
        .add_columns(by_grid.label("by_grid"))
        .outerjoin_from(cases, main, sa.true())
        .where(
            ~IS_CONFIDENTIAL,
            main.c.confidential_by.is_(None),
            ~is_one_of(c.state, (State.CANCELLED, State.REFUSED)),
            ~is_one_of(c.reported_by, (By.GOVERNANCE, By.SYSTEM)),
            sa.or_(c.audience.is_(None), sa.and_(IS_CENTRE, only_lacks_category)),
            sa.or_(
                category.is_(None), sa.and_(has_meaning(category, meaning, "grouped"), publishable | by_name)
            ),
        )
        .subquery("eligible")
    )


ELIGIBLE = _select_eligible()
_IS_RECENT = ELIGIBLE.c.reported_at > sa.bindparam("since")


def _select_reports() -> Query:
    """Select the cases to group.

    The same text from one person, or from anonymous ones, counts once a day. Each hotline call is treated as
    coming from a different person.
    """
    c = ELIGIBLE.c
    day = sa.func.date(sa.func.timezone(inline("Asia/Shanghai"), c.reported_at))
    nth = sa.func.row_number().over(
        partition_by=(c.reporter_id, c.grid, sa.func.md5(c.text + c.address), day),
        order_by=(c.reported_at, c.case_id),
    )
    row = sa.select(ELIGIBLE, nth.label("nth")).where(_IS_RECENT).subquery("numbered").c
    return (
        sa.select(row.case_id, sa.func.left(row.text, inline(400)), row.category)
        .add_columns(sa.case((row.by_grid, row.grid)), sa.case((row.by_grid, text_at(row.building, "code"))))
        .where(sa.or_(row.nth == inline(1), is_one_of(row.reported_by, (By.HOTLINE, By.CLERK))))
        .order_by(row.reported_at, row.case_id)
    )


def _select_marker() -> Query:
    """Select the number of the cases to group, and a checksum of them."""
    c = ELIGIBLE.c
    facts = sa.func.concat(c.case_id, c.category, c.by_grid, c.grid, c.building, sa.func.octet_length(c.text))
    checksum = sa.func.coalesce(sa.func.sum(sa.func.hashtext(facts)), inline(0))
    return sa.select(sa.func.count(), checksum).where(_IS_RECENT)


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


def load_eligibility_params(connection: Connection) -> dict[str, object]:
    """Return the parameters of statements that use `ELIGIBLE`."""
    known = CategoryStore.read(connection, "", {})
    by_name = [each for each in known if each.traits.has(Flag.GROUPED_BY_NAME)]
    by_grid = [each for each in known if each.may_be_public and not each.traits.has(Flag.GROUPED_BY_NAME)]
    return {
        "centre": True,
        "by_grid": list_meaning_keys(index_meanings(by_grid)),
        "grouped": list_meaning_keys(index_meanings([*by_grid, *by_name])),
        "since": cell_now(connection) - GROUPED_FOR,
    }


def load_reports(connection: Connection) -> Sequence[sa.Row[Any]]:
    """Return id, text, category, grid and building of the cases to group."""
    return connection.execute(_REPORTS, load_eligibility_params(connection)).all()


def compute_marker(connection: Connection) -> Marker:
    """Return the marker of the present cases."""
    return Marker(*connection.execute(_MARKER, load_eligibility_params(connection)).one())


def load_stored_marker(connection: Connection) -> Marker:
    """Return the marker of the latest grouping."""
    return Marker(*(connection.execute(_STORED_MARKER).first() or ()))


def is_outdated(database: Database) -> bool:
    """Return whether there is something new to group."""
    with database.engine.begin() as connection, allow_scans(connection):
        present, stored = compute_marker(connection), load_stored_marker(connection)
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
