import re
from datetime import UTC, datetime, timedelta
from itertools import product
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.commands.cases import ClassifyCase
from contracts.intake.queries import GetFigures, GetOverview, GetWorkload
from contracts.intake.table import GetTablePage, ListExportedCases, TableFilters
from contracts.intake.views.table import ExportedCase, TablePage
from services.intake.case.access.disclosure import NOT_REDACTED_YET
from services.intake.case.queries.workload import get_workload
from services.intake.figures.queries import get_figures
from services.intake.overview.queries import get_overview
from services.intake.table.queries import get_table_page, list_case_ids, list_exported_cases
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    FOREIGN_OFFICER,
    NEIGHBOUR,
    OFFICER,
    WORKER,
    a_check,
    a_good_answer,
    an_order,
    answered,
    archived,
    closed,
    move_clock,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake

PHONE = "13812345678"


def page(intake: Intake, who: Principal = DISPATCHER, **view: Any) -> TablePage:
    return get_table_page(intake.database, who, GetTablePage(**view))


def ids(intake: Intake, who: Principal = DISPATCHER, **view: Any) -> list[UUID]:
    with intake.database.reading() as connection:
        return list_case_ids(connection, who, TableFilters(**view), limit=1000)


def exported(intake: Intake, who: Principal, *case_ids: UUID) -> tuple[ExportedCase, ...]:
    return list_exported_cases(intake.database, who, ListExportedCases(case_ids=case_ids)).items


def offered(intake: Intake, *, hours: int, **fields: Any) -> UUID:
    case, due_at = reported(intake), datetime.now(UTC) + timedelta(hours=hours)
    intake.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), due_at=due_at, **fields))
    return case.case_id


def test_a_view_is_sorted_by_any_column_and_its_totals_count_all_pages(intake: Intake) -> None:
    soon, later = offered(intake, hours=-2, department="ZJJ"), offered(intake, hours=-1)
    new = reported(intake, NEIGHBOUR, grid="c02-g01", category=None).case_id
    assert ids(intake) == ids(intake, sort="reported", descending=True) == [new, later, soon]
    assert ids(intake, sort="due") == [soon, later, new]
    assert ids(intake, sort="department") == [later, soon, new]
    assert ids(intake, sort="department", descending=True) == [soon, later, new]
    assert ids(intake, sort="place") == ids(intake, sort="category") == [later, soon, new]
    assert ids(intake, sort="step", descending=True) == [later, soon, new]
    closed(intake)
    second = page(intake, sort="due", offset=1, limit=1)
    assert ([row.case_id for row in second.items], second.total, second.open, second.late) == (
        [later],
        4,
        3,
        2,
    )


def test_every_number_of_the_overview_is_the_total_of_its_view(intake: Intake) -> None:
    done = answered(intake, by=WORKER)
    intake.ask(
        (a_check(done), somebody("grid_worker", community="c01", grid="c01-g01")),
        (a_good_answer(done), CLERK),
    )
    answered(intake, by=WORKER)
    offered(intake, hours=-1)
    offered(intake, hours=100)
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    seen = get_overview(intake.database, DISPATCHER, GetOverview())
    for step in seen.steps:
        assert page(intake, step=step.step).total == step.cases
    for name, groups in (
        ("community", seen.communities),
        ("grid", seen.grids),
        ("department", seen.departments),
    ):
        for each in groups:
            views = ({"open": True}, {"due": "late"}, {"due": "today"})
            totals = [page(intake, **view, **{name: each.group}).total for view in views]
            assert totals == [each.open, each.late, each.today]
    for figure, scope in (("completion", "community"), ("on_time", "department")):
        groups = get_figures(intake.database, Context(correlation_id="t"), GetFigures(scope=scope)).groups
        rates = {each.group: rate for each in groups for rate in each.figures if rate.figure == figure}
        assert any(rate.denominator > rate.numerator for rate in rates.values())
        for group, rate in rates.items():
            view = {"figure": figure, "scope": scope, "group": group}
            behind = page(intake, **view)
            assert behind.total == rate.denominator
            assert sum(bool(row.counts) for row in behind.items) == rate.numerator
            assert page(intake, **view, counts=True).total == rate.numerator


@pytest.mark.parametrize("days_later", [0, 5])
def test_every_number_of_a_week_is_the_total_of_its_view(intake: Intake, days_later: int) -> None:
    closed(intake)
    answered(intake)
    offered(intake, hours=-1)
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    until = to_local_day(datetime.now(UTC)) + timedelta(days=2)
    move_clock(intake, timedelta(days=days_later))
    reported(intake)
    week = get_workload(intake.database, DISPATCHER, GetWorkload(until=until))
    for name, groups in (("community", week.communities), ("lead", week.departments)):
        for each in groups:
            for work in ("reported", "closed", "open", "late"):
                view = {"work": work, "since": week.since, "until": until, name: each.group}
                assert page(intake, **view).total == getattr(each, work), view


@pytest.mark.parametrize("view", [{"figure": "completion"}, {"work": "open"}])
def test_the_cases_behind_figures_are_for_those_who_see_the_district(
    intake: Intake, view: dict[str, str]
) -> None:
    with pytest.raises(Forbidden):
        page(intake, CLERK, **view)


def test_a_community_lists_the_cases_behind_its_own_figures_only(intake: Intake) -> None:
    own = reported(intake).case_id
    get_overview(intake.database, DISPATCHER, GetOverview())
    assert ids(intake, CLERK, figure="reported", scope="community", group="c01") == [own]
    for view in ({"figure": "completion", "group": "c02"}, {"work": "open", "group": "c01"}):
        with pytest.raises(Forbidden):
            page(intake, CLERK, scope="community", **view)


def test_nobody_lists_finds_or_exports_more_than_they_may_read(intake: Intake) -> None:
    plain = reported(intake, text=f"路灯不亮，电话{PHONE}").case_id
    secret = reported(intake, text="有人私接电线", confidential=True).case_id
    foreign = reported(intake, NEIGHBOUR, grid="c02-g01", category=None).case_id
    everything = (plain, secret, foreign)

    assert [each.case_id for each in exported(intake, DISPATCHER, *everything)] == list(everything)
    assert ids(intake, q="私接") == [secret]
    assert ids(intake, q=PHONE) == [plain]

    assert set(ids(intake, CLERK)) == {plain, secret}
    assert page(intake, CLERK, q="私接").total == 0
    assert all("私接" not in row.excerpt for row in page(intake, CLERK).items)
    _, redacted = exported(intake, CLERK, *everything)
    assert (redacted.text, redacted.address) == (NOT_REDACTED_YET, "")

    assert [each.text for each in exported(intake, OFFICER, plain, foreign)] == ["路灯不亮，电话****"]
    assert (ids(intake, OFFICER, q="路灯"), ids(intake, OFFICER, q=PHONE)) == ([plain], [])
    assert (page(intake, FOREIGN_OFFICER).total, exported(intake, FOREIGN_OFFICER, *everything)) == (0, ())
    assert [each.address for each in exported(intake, somebody("archivist"), plain)] == [""]


def test_a_department_finds_the_cases_that_it_co_handles(intake: Intake) -> None:
    case = reported(intake, category=None)
    classify = ClassifyCase(command_id=uuid4(), case_id=case.case_id, category="0202", co_handlers=("ZJJ",))
    intake.ask((classify, DISPATCHER))
    for view in ({}, {"q": "路灯"}, {"q": "桥头街"}):
        assert [row.case_id for row in page(intake, FOREIGN_OFFICER, **view).items] == [case.case_id]


@pytest.mark.parametrize("descending", [False, True])
@pytest.mark.parametrize("sort", ["due", "step"])
def test_pages_sorted_by_progress_join_up_to_the_whole_view(
    intake: Intake, sort: str, *, descending: bool
) -> None:
    """A page looks at the newest archived cases only, and an export at all."""
    offered(intake, hours=1)
    for _ in range(3):
        archived(intake)
    closed(intake)
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    whole = ids(intake, sort=sort, descending=descending)
    pages = (page(intake, sort=sort, descending=descending, offset=each, limit=1) for each in range(6))
    assert [row.case_id for each in pages for row in each.items] == whole
    assert len(whole) == 6


def test_pages_sorted_by_a_column_with_few_values_join_up_to_the_whole_view(intake: Intake) -> None:
    for department in ("ZJJ", "CGJ", "ZJJ", "CGJ", "CGJ"):
        offered(intake, hours=1, department=department)
    for _ in range(2):
        reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    for sort, descending, limit in product(("department", "place", "category"), (False, True), (1, 2, 4)):
        view = {"sort": sort, "descending": descending}
        whole = ids(intake, **view)
        for offset in range(8):
            found = page(intake, offset=offset, limit=limit, **view)
            assert ([row.case_id for row in found.items], found.total) == (whole[offset:][:limit], 7)


@pytest.mark.parametrize("sort", ["department", "place", "category"])
def test_the_whole_district_is_sorted_and_counted_from_an_index_alone(intake: Intake, sort: str) -> None:
    """A condition on a column that the index lacks would make each page read every case."""
    reported(intake)
    with intake.database.autocommitting() as connection:
        connection.exec_driver_sql("VACUUM (ANALYZE) cases")
    plans = []

    @sa.event.listens_for(intake.database.engine, "before_cursor_execute")
    def explain(_connection: Any, cursor: Any, statement: str, parameters: Any, *_: Any) -> None:
        if "FROM cases" in statement:
            cursor.execute("SET LOCAL enable_seqscan = off")
            plans.append(str(cursor.execute(f"EXPLAIN {statement}", parameters).fetchall()))

    page(intake, sort=sort)
    counting, sorting, *_ = plans
    assert "Index Only Scan using cases_for_table" in counting
    assert re.search("Index Only Scan (Backward )?using cases_for_table", sorting)


def test_the_gateway_can_read_a_page_whose_cases_have_no_deadline_of_the_city(intake: Intake) -> None:
    reported(intake)
    (row,) = msgspec.json.decode(msgspec.json.encode(page(intake)), type=TablePage).items
    assert row.city_due_at is msgspec.UNSET
