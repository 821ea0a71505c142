"""The overview over a real database: where cases stand, what is late, and that it agrees with the figures."""

from datetime import UTC, datetime, timedelta
from itertools import pairwise
from uuid import uuid4

import pytest

from chassis.refusal import Forbidden
from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.commands.cases import ArchiveCase
from contracts.intake.queries import GetOverview, GetWorkload
from contracts.intake.table import GetTablePage
from contracts.intake.views.figures import GroupCount, Overview
from services.intake.case.queries.workload import get_workload
from services.intake.overview.queries import get_overview
from services.intake.table.queries import get_table_page
from tests.integration.intake.district import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    WORKER,
    a_check,
    a_good_answer,
    an_order,
    answered,
    closed,
    move_clock,
    receipt,
    reported,
)
from tests.integration.intake.running import Intake


def seen(intake: Intake) -> Overview:
    return get_overview(intake.database, DISPATCHER, GetOverview())


def steps(found: Overview) -> list[tuple[int, int, int]]:
    return [(each.cases, each.late, each.today) for each in found.steps]


def test_every_case_stands_at_one_step_as_soon_as_it_has_moved(intake: Intake) -> None:
    assert steps(seen(intake)) == [(0, 0, 0)] * 6

    answered(intake)
    handled = reported(intake)
    due_at = datetime.now(UTC) + timedelta(days=9)
    intake.tell("dispatch", an_order(WorkOrderOffered, handled, uuid4(), due_at=due_at))
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    finished = closed(intake)
    found = seen(intake)
    assert [each.cases for each in found.steps] == [1, 1, 0, 1, 1, 0]
    assert found.communities == (
        GroupCount(group="c01", open=2, late=0, today=found.communities[0].today),
        GroupCount(group="c02", open=1, late=0, today=found.communities[1].today),
    )
    assert [(each.group, each.open) for each in found.departments] == [("CGJ", 1)]
    assert sum(each.open for each in found.grids) == 3
    assert found.moved[0].case_id == finished.case_id
    assert len({each.case_id for each in found.moved}) == 4

    (last,) = intake.ask((ArchiveCase(command_id=uuid4(), case_id=finished.case_id), ARCHIVIST))
    assert receipt(last).state == "archived"
    assert [each.cases for each in seen(intake).steps] == [1, 1, 0, 1, 0, 1]


def test_what_is_due_today_becomes_late_by_time_alone(intake: Intake) -> None:
    handled = reported(intake)
    intake.tell(
        "dispatch",
        an_order(WorkOrderOffered, handled, uuid4(), due_at=datetime.now(UTC) + timedelta(seconds=1)),
    )
    before = seen(intake)
    move_clock(intake, timedelta(days=30))
    after = seen(intake)
    assert before.departments == (GroupCount(group="CGJ", open=1, late=0, today=1),)
    assert after.departments == (GroupCount(group="CGJ", open=1, late=1, today=0),)
    assert after.steps[1].late == 1


def test_an_overview_agrees_with_the_figures_and_with_the_weekly_report(intake: Intake) -> None:
    for _ in range(2):
        case = answered(intake, by=WORKER)
        intake.ask((a_check(case), WORKER), (a_good_answer(case), CLERK))
    answered(intake, by=WORKER)
    reported(intake, WORKER)
    reported(intake)
    found = seen(intake)

    for periods in (found.days, found.months):
        last = periods[-1]
        assert (last.reported, last.headline, last.headline_closed) == (5, 4, 2)
        assert all(one.until == other.since for one, other in pairwise(periods))

    week = get_workload(intake.database, DISPATCHER, GetWorkload())
    assert [(each.group, each.open, each.late) for each in found.communities] == [
        (each.group, each.open, each.late) for each in week.communities
    ]


def test_every_number_opens_its_cases(intake: Intake) -> None:
    for _ in range(3):
        answered(intake)
    handled = reported(intake)
    intake.tell(
        "dispatch",
        an_order(WorkOrderOffered, handled, uuid4(), due_at=datetime.now(UTC) + timedelta(days=9)),
    )
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    closed(intake)
    move_clock(intake, timedelta(days=8))
    found = seen(intake)
    numbers = [
        *((each.cases, {"step": each.step}) for each in found.steps[:5]),
        *((each.late, {"step": each.step, "due": "late"}) for each in found.steps[:5]),
        *((each.open, {"community": each.group}) for each in found.communities),
        *((each.open, {"grid": each.group}) for each in found.grids),
        *((each.open, {"department": each.group}) for each in found.departments),
        *((each.today, {"department": each.group, "due": "today"}) for each in found.departments),
        (sum(each.late for each in found.communities), {"due": "late"}),
    ]
    pages = [
        get_table_page(intake.database, DISPATCHER, GetTablePage(open="step" not in each, **each))
        for _, each in numbers
    ]
    assert [each.total for each in pages] == [number for number, _ in numbers]
    assert len({number for number, _ in numbers}) > 2


def test_an_overview_is_for_those_who_work_for_the_district(intake: Intake) -> None:
    with pytest.raises(Forbidden):
        get_overview(intake.database, CLERK, GetOverview())
    with pytest.raises(Forbidden):
        get_overview(intake.database, CLERK, GetOverview(community="c02"))


def test_a_community_counts_its_own_cases_but_no_complaint_that_is_hidden_from_it(intake: Intake) -> None:
    reported(intake)
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    reported(intake, NEIGHBOUR, category=None, complaint=True)
    own = get_overview(intake.database, CLERK, GetOverview(community="c01"))
    assert [(each.group, each.open) for each in own.communities] == [("c01", 1)]
    assert sum(each.cases for each in own.steps) == own.days[-1].reported == 1
    assert [(each.group, each.open) for each in seen(intake).communities] == [("c01", 2), ("c02", 1)]
