"""Reads a period's hot places and recurring problems, without private matters.

A place is named by its estate or its community, never by other words that its reports share.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import aggregate_order_by

from chassis.data.sql import Query, array_of, equals_any, execute_unprepared, inline
from chassis.local_time import to_local_day
from contracts.intake.views.bulletin import REST, BulletinPlace, BulletinProblem, CaseNumber
from contracts.intake.views.recurring import HotPlace, ProblemStep
from services.intake.bulletin.reading import Reading
from services.intake.case.model.tables import cases
from services.intake.figures import models
from services.intake.figures.groups import build_group
from services.intake.figures.tally import Scope
from services.intake.recurring import hot_places
from services.intake.recurring.eligibility import ELIGIBLE
from services.intake.recurring.hot_places import CASES, estates
from services.intake.recurring.problem import MIN_CASES
from services.intake.recurring.reads import select_members

_SHOWN = 5
# The main cases come first, so that an example is a merged report only if there is no other.
_OF_PLACES = (
    sa.select(CASES.c.code, CASES.c.community, CASES.c.category, cases.c.case_id, cases.c.number)
    .join_from(CASES, cases, cases.c.case_id == CASES.c.case_id)
    .where(sa.or_(equals_any(CASES.c.code, "places"), equals_any(CASES.c.community, "places")))
    .order_by(cases.c.master_id.is_not(None), cases.c.reported_at, cases.c.case_id)
)


class HotIssues(NamedTuple):
    """The top hot places and recurring problems, and the total number of problems."""

    estates: tuple[BulletinPlace, ...]
    villages: tuple[BulletinPlace, ...]
    problems: tuple[BulletinProblem, ...]
    problem_count: int


def read_hot_issues(reading: Reading) -> HotIssues:
    """Return the places and the problems with the most reports in the period."""
    connection = reading.connection
    params = hot_places.load_district_params(connection, *reading.period)
    hot = hot_places.count_places(connection, params, limit=_SHOWN)
    codes = [each.code for each in (*hot.estates, *hot.villages)]
    reports = execute_unprepared(connection, _OF_PLACES, params | {"places": codes}).all()
    problems = execute_unprepared(
        connection, _select_problems(reading), params | {"shortest": MIN_CASES}
    ).all()
    return HotIssues(
        estates=tuple(_build_place(reading, each, reports) for each in hot.estates),
        villages=tuple(_build_place(reading, each, reports) for each in hot.villages),
        problems=tuple(_build_problem(reading, each) for each in problems),
        problem_count=problems[0].problem_count if problems else 0,
    )


def _build_place(reading: Reading, place: HotPlace, reports: Sequence[sa.Row[Any]]) -> BulletinPlace:
    """Return the row of an estate or a village, with its commonest category and an example of that.

    `reports` are those of all hot places. An estate's `area` is the community with most of its reports, if
    one is known; any other place's is its street.
    """
    own = [each for each in reports if place.code in (each.code, each.community)]
    categories = Counter(each.category for each in own if each.category)
    category, count = categories.most_common(1)[0] if categories else ("", 0)
    example = next((each for each in own if each.category == category), None)
    communities = Counter(each.community for each in own if each.community in reading.names)
    # A village comes without a name, which is looked up by its code.
    is_estate = bool(place.name)
    area = communities.most_common(1)[0][0] if is_estate and communities else place.street
    return BulletinPlace(
        code=place.code,
        name=place.name or reading.get_name(place.code),
        area=reading.get_name(area),
        cases=place.cases,
        open=place.open,
        category=reading.categories.get(category, ""),
        category_cases=count,
        example=None if example is None else CaseNumber(case_id=example.case_id, number=example.number),
    )


def _select_problems(reading: Reading) -> Query:
    """Select the recurring problems with the most reports in the period, as rows for `_build_problem`.

    `new` counts a problem's reports in the period, and `cases` all of them up to the period's end. Its
    community, category and lead are the commonest among those. Private cases do not count.
    """
    members = select_members()
    member = members.c
    figures = models.cases.c
    count = sa.func.count()
    commonest = sa.func.mode().within_group
    # The limit makes PostgreSQL look each case up by its id.
    found = sa.select(ELIGIBLE).where(ELIGIBLE.c.case_id == member.case_id).limit(inline(1)).lateral("found")
    case = found.c
    is_new = case.reported_at >= sa.bindparam("since")
    new = count.filter(is_new)
    unit = build_group(models.cases, Scope.UNIT, reading.places)
    # The example is the period's earliest report, but a merged one only if there is no other.
    main_first = aggregate_order_by(case.case_id, case.aside_at.is_not(None), case.reported_at, case.case_id)
    examples = sa.func.array_agg(main_first).filter(is_new, case.category.is_not(None))
    # An estate that a single report names could point to its reporter.
    most_name_an_estate = sa.func.count(estates.c.name) * 2 > count
    page = (
        sa.select(
            member.problem_id,
            member.status,
            sa.case((most_name_an_estate, commonest(estates.c.name))).label("estate"),
            commonest(case.community).label("community"),
            commonest(case.category).label("category"),
            commonest(sa.func.nullif(unit, inline(REST))).label("lead"),
            sa.func.min(case.reported_at).label("first_at"),
            count.label("cases"),
            new.label("new"),
            count.filter(case.closed_at.is_(None), case.aside_at.is_(None)).label("open"),
            count.filter(figures.reworked > inline(0)).label("reworked"),
            sa.type_coerce(examples, sa.ARRAY(sa.Uuid))[1].label("example_id"),
            # The number of problems before the limit is applied.
            count.over().label("problem_count"),
        )
        .join_from(members, found, sa.true())
        .outerjoin(estates, estates.c.case_id == case.case_id)
        .outerjoin(models.cases, figures.case_id == case.case_id)
        .where(member.status.is_distinct_from(inline(ProblemStep.DISMISSED)))
        .where(member.problem_id == sa.any_(array_of(_select_recent_problems())))
        .where(~case.is_private, case.reported_at < sa.bindparam("until"))
        .group_by(member.problem_id, member.status)
        .having(count >= inline(MIN_CASES), new > inline(0))
        .order_by(new.desc(), count.desc(), member.problem_id)
        .limit(inline(_SHOWN))
        .subquery("page")
    )
    return (
        sa.select(page, cases.c.number)
        .outerjoin_from(page, cases, cases.c.case_id == page.c.example_id)
        .order_by(page.c.new.desc(), page.c.cases.desc(), page.c.problem_id)
    )


def _select_recent_problems() -> Query:
    """Select the problems with a report in the period, without looking up the older cases of any."""
    member = select_members().c
    at = cases.c.reported_at
    of_period = sa.select(cases.c.case_id).where(at >= sa.bindparam("since"), at < sa.bindparam("until"))
    has_report = sa.func.bool_or(member.case_id.in_(of_period.correlate(None)))
    return sa.select(member.problem_id).group_by(member.problem_id).having(has_report)


def _build_problem(reading: Reading, row: sa.Row[Any]) -> BulletinProblem:
    return BulletinProblem(
        problem_id=row.problem_id,
        place=row.estate or reading.names.get(row.community, ""),
        category=reading.categories.get(row.category, ""),
        lead=reading.get_name(row.lead),
        first_on=to_local_day(row.first_at),
        cases=row.cases,
        new=row.new,
        open=row.open,
        reworked=row.reworked,
        status=row.status and ProblemStep(row.status),
        example=row.number and CaseNumber(case_id=row.example_id, number=row.number),
    )
