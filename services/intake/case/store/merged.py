"""Queries for the reports that are merged into a main case. An incident may have thousands."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Expression, Query, equals_any, has_key, inline, json_at
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_CONFIDENTIAL, IS_HIDDEN, IS_RELAYED, IS_WITHHELD
from services.intake.case.model.states import By
from services.intake.case.model.tables import cases, merged_answer, supporters, timeline
from services.intake.case.store.repository import CaseStore

c = cases.c
MAIN_ID = sa.bindparam("main_id", type_=sa.Uuid)
_MERGED = sa.select(c.case_id, c.reporter_id, c.interests)
_DIRECTLY = _MERGED.where(c.master_id == MAIN_ID).cte("members", recursive=True)
# The reports that are merged into the case `main_id`, directly or through others.
MEMBERS = _DIRECTLY.union_all(_MERGED.join(_DIRECTLY, c.master_id == _DIRECTLY.c.case_id))
# The person whose own home a report is about. Staff report for many homes, so theirs have none.
_RESIDENT = sa.case(
    (
        sa.or_(
            c.reported_by == inline(By.RESIDENT),
            sa.and_(IS_RELAYED, json_at(c.interests, "reporter_roles", 0).is_(None)),
        ),
        sa.cast(c.reporter_id, sa.Text),
    )
)
# A key that is the same for the reports of one household.
HOUSEHOLD = sa.func.coalesce(c.household, _RESIDENT, sa.cast(c.case_id, sa.Text))
_ENTRY = timeline.c
# A department does not get a guest's report until a dispatcher has handled it.
IS_UNCHECKED_GUEST = (
    sa.select(
        sa.and_(
            sa.func.bool_or(has_key(_ENTRY.detail, inline("guest"))),
            ~sa.func.bool_or(_ENTRY.role == inline(By.DISPATCHER)),
        )
    )
    .where(_ENTRY.case_id == c.case_id)
    .correlate(cases)
    .scalar_subquery()
)
_NEWEST = sa.select(c.case_id).where(c.master_id == MAIN_ID).order_by(c.aside_at.desc(), c.case_id)
_LATEST = (
    CaseStore.select()
    .where(c.case_id.in_(_NEWEST.limit(inline(50)).correlate(None)))
    .order_by(c.aside_at, c.case_id)
)
_LATEST_FOR_DEPARTMENT = _LATEST.where(~IS_UNCHECKED_GUEST)
_COUNT = sa.select(sa.func.count()).select_from(MEMBERS)
_ANSWER, _SUPPORTER = merged_answer.c, supporters.c


def build_household_key(main_id: Expression) -> Expression:
    """Return the SQL for a report's household. If a report names none, its reporter's others may."""
    named = sa.func.max(c.household).over(partition_by=(main_id, _RESIDENT))
    return sa.func.coalesce(c.household, sa.case((_RESIDENT.is_not(None), named)), HOUSEHOLD)


def list_latest_members(connection: Connection, main_id: UUID, *, for_department: bool) -> list[Case]:
    """Return the latest reports of a main case."""
    return CaseStore.fetch(
        connection, _LATEST_FOR_DEPARTMENT if for_department else _LATEST, {"main_id": main_id}
    )


def count_members(connection: Connection, main_id: UUID) -> int:
    """Return how many reports have joined."""
    return int(connection.execute(_COUNT, {"main_id": main_id}).scalar_one())


def _select_counts() -> Query:
    """Select the number of households of each main case in `ids`.

    A household that said "not fixed" and got a case of its own still counts. Supporters are counted by
    account, since their household is not known. Confidential reports are left out, so that the count does not
    reveal them.
    """
    roots = sa.union(
        sa.select(c.case_id.label("main_id"), c.case_id).where(equals_any(c.case_id, "ids")),
        sa.select(_ANSWER.main_id, _ANSWER.case_id).where(equals_any(_ANSWER.main_id, "ids"), ~_ANSWER.fixed),
    ).subquery()
    tree = sa.select(roots).cte("members", recursive=True)
    member = tree.union(sa.select(tree.c.main_id, c.case_id).where(c.master_id == tree.c.case_id)).c
    # A report that joins an incident without a category stays unread by the centre, but is no secret.
    is_only_unread = sa.and_(
        c.incident_id == member.main_id, c.category.is_(None), ~IS_CONFIDENTIAL, ~IS_HIDDEN, ~c.danger
    )
    is_report = sa.and_(
        c.incident_id.is_distinct_from(c.case_id), c.rescue_of.is_(None), ~IS_WITHHELD | is_only_unread
    )
    report = (
        sa.select(*member, c.reporter_id, build_household_key(member.main_id).label("home"))
        .where(c.case_id == member.case_id, is_report)
        .cte("reports")
        .c
    )
    only_supporters = sa.except_(
        sa.select(report.main_id, sa.cast(_SUPPORTER.account_id, sa.Text)).where(
            _SUPPORTER.case_id == report.case_id, _SUPPORTER.from_case == report.case_id, _SUPPORTER.affected
        ),
        sa.select(report.main_id, sa.cast(report.reporter_id, sa.Text)),
    )
    home = sa.union(sa.select(report.main_id, report.home), only_supporters).subquery().c
    return sa.select(home.main_id, sa.func.count()).group_by(home.main_id)


_COUNTS = _select_counts()


def count_households(connection: Connection, main_ids: Sequence[UUID]) -> dict[UUID, int]:
    """Return the number of households behind each case, with those of its merged reports and supporters."""
    found = connection.execute(_COUNTS, {"ids": list(main_ids)}) if main_ids else ()
    return dict.fromkeys(main_ids, 0) | {row[0]: row[1] for row in found}
