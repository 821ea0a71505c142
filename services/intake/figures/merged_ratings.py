"""What the ratings of merged reports add to the return visits, for the overall satisfaction.

Of a household's reports on one matter, only the one that was rated last counts. So a rating can replace the
return visits of a case, and a return visit can replace a rating. They are counted on demand, because a
step of one case changes what another adds.
"""

from datetime import date, datetime, time
from functools import lru_cache

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, Expression, Query, inline, is_one_of
from chassis.local_time import SHANGHAI
from contracts.categories import Flag
from services.intake.case.model.expressions import IS_COMPLAINT, has_flag
from services.intake.case.model.states import Step
from services.intake.case.model.tables import cases, merged_rating, timeline
from services.intake.case.store.merged import build_household_key
from services.intake.figures import models
from services.intake.figures.formulas import (
    ADDED,
    ADDED_SATISFIED,
    MERGED_COUNTERS,
    REPLACED,
    REPLACED_SATISFIED,
)
from services.intake.figures.groups import build_group
from services.intake.figures.tally import NO_PLACE, Scope
from services.intake.reference.regrouping import Regrouping

c, f, _RATING, _ENTRY = cases.c, models.cases.c, merged_rating.c, timeline.c
_VISITS = (Step.RECORD_SATISFIED, Step.RECORD_DISSATISFIED, Step.CORRECT_RATING)
_IS_ORDINARY = ~sa.or_(IS_COMPLAINT, has_flag(Flag.COUNTED_AS_DISPUTE), has_flag(Flag.COUNTED_AS_PETITION))


def _select_verdicts(since: date) -> Query:
    """Select the ratings of ordinary matters, and the last return visit of each case in those matters.

    `satisfied` is NULL for a return visit. A matter that was last rated before `since` changes nothing for
    the cases reported from then on.
    """
    recent = merged_rating.alias().c
    is_recent = _RATING.main_id.in_(
        sa.select(recent.main_id).where(recent.at >= datetime.combine(since, time(), SHANGHAI))
    )
    ratings = (
        sa.select(merged_rating)
        .join(cases, c.case_id == _RATING.main_id)
        .where(is_recent, _IS_ORDINARY)
        .cte()
    )
    rated = ratings.c
    members = sa.union(
        sa.select(rated.case_id, rated.main_id), sa.select(rated.main_id, rated.main_id.label("m"))
    )
    member = members.subquery().c
    visited_at = sa.select(sa.func.max(_ENTRY.at)).where(
        _ENTRY.case_id == f.case_id, is_one_of(_ENTRY.step, _VISITS), ~_ENTRY.late
    )
    visits = sa.select(member.case_id, member.main_id, visited_at.scalar_subquery(), sa.null()).where(
        f.case_id == member.case_id, f.visits > inline(0)
    )
    return sa.select(sa.union_all(sa.select(ratings), visits).subquery())


# A bulletin or a cockpit asks for several scopes of the same days.
@lru_cache(maxsize=16)
def _select_changes(since: date, until: date) -> sa.CTE:
    """Select the period's cases whose rating is added, or whose return visits are replaced.

    An added rating counts in the rater's own place, and for the lead and the category of the main case. The
    figures must not link a confidential report to another report. So its rating replaces no return visit, and
    no rating counts for a lead or category if either report is confidential.
    """
    verdict = _select_verdicts(since).subquery().c
    main = models.cases.alias().c
    homes = (
        sa.select(*verdict, build_household_key(verdict.main_id).label("home"))
        .where(c.case_id == verdict.case_id)
        .subquery()
        .c
    )
    is_secret = f.grid == inline(NO_PLACE)
    rank = sa.func.row_number().over(
        partition_by=(homes.main_id, homes.home), order_by=(is_secret, homes.at.desc(), homes.case_id)
    )
    is_added = homes.satisfied.is_not(None)
    is_open = sa.and_(~is_secret, main.grid != inline(NO_PLACE))
    row = (
        sa.select(
            f.case_id,
            f.day,
            f.community,
            f.grid,
            *(
                sa.case((~is_added, f[name]), (is_open, main[name])).label(name)
                for name in ("department", "category")
            ),
            *(
                sa.case((is_added, main[name]), else_=f[name]).label(f"lead_{name}")
                for name in ("community", "grid")
            ),
            sa.cast(is_added, sa.Integer).label(ADDED),
            sa.cast(homes.satisfied.is_(True), sa.Integer).label(ADDED_SATISFIED),
            sa.case((is_added, inline(0)), else_=f.visits).label(REPLACED),
            sa.case((is_added, inline(0)), else_=f.satisfied).label(REPLACED_SATISFIED),
            (is_added == (rank == inline(1))).label("is_change"),
        )
        .where(f.case_id == homes.case_id, main.case_id == homes.main_id)
        .subquery()
        .c
    )
    return sa.select(*row).where(row.is_change, row.day >= since, row.day < until).distinct().cte()


def count_changes(
    connection: Connection, scope: Scope, places: Regrouping, since: date, until: date
) -> dict[str, dict[str, int]]:
    """Return how many ratings are added to each group, and how many of its return visits are replaced."""
    changes = _select_changes(since, until)
    group = build_group(changes, scope, places)
    query = sa.select(group, *(sa.func.sum(changes.c[name]) for name in MERGED_COUNTERS)).group_by(group)
    found = connection.execute(query if scope is Scope.UNIT else query.where(group != inline(NO_PLACE)))
    return {code: dict(zip(MERGED_COUNTERS, sums, strict=True)) for code, *sums in found}


def build_ratio(
    scope: Scope, group: str, is_member: Condition, places: Regrouping, *, since: date, until: date
) -> tuple[Expression, Expression]:
    """Return the SQL for what a row of `figure_case` adds to a group's numerator and denominator."""
    changes = _select_changes(since, until)
    in_group = sa.true() if scope is Scope.DISTRICT else build_group(changes, scope, places) == group

    def has(counter: str) -> Condition:
        return f.case_id.in_(sa.select(changes.c.case_id).where(in_group, changes.c[counter] > inline(0)))

    def count(own: Expression, added: str) -> Expression:
        kept = sa.case((sa.and_(is_member, ~has(REPLACED)), own), else_=inline(0))
        return kept + sa.cast(has(added), sa.Integer)

    return count(f.satisfied, ADDED_SATISFIED), count(f.visits, ADDED)
