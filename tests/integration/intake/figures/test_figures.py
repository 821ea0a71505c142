"""The projection, the archive's log and a publication, over a real database."""

import threading
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import psycopg
import pytest
import sqlalchemy as sa
from qiaotou_verifier.check import verify

from chassis.context import Context
from chassis.crypto.signing import SigningKey
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.dispatch.events import WorkOrderOffered, WorkOrderRecalled, WorkOrderSigned
from contracts.intake.queries import GetFigures, ListLogLeaves, RankCommunities
from contracts.intake.table import GetTablePage
from contracts.intake.views.figures import Figures
from ops.servers.postgres import PostgresServer
from services.intake.archive import queries as archive
from services.intake.archive.keeping import append_all_seals, append_seals
from services.intake.figures import merged_misses, projection, queries
from services.intake.figures.held import OldestTransaction
from services.intake.figures.reads import Period
from services.intake.publication.writing import NotReadyError, publish
from services.intake.table.queries import get_table_page
from tests.integration.intake.bulletin.reading import read_bulletin
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    RESIDENT,
    WORKER,
    a_bad_answer,
    a_check,
    a_completion,
    a_correction,
    a_good_answer,
    a_merging,
    a_report,
    an_order,
    answered,
    archived,
    closed,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake

KEY = SigningKey("11" * 32, district="140303")
_BEGAN = datetime.now(UTC)
# Wide enough for a run that passes midnight.
PERIOD = Period(*(to_local_day(_BEGAN + timedelta(days=days)) for days in (-28, 3)))


def asking(principal: Principal | None) -> Context:
    return Context(principal=principal, correlation_id="t")


def found(intake: Intake, scope: str = "district") -> dict[tuple[str, str], tuple[int, int]]:
    """What the figures say after everything was counted."""
    projection.project_all(intake.database)
    return as_pairs(
        queries.get_figures(intake.database, asking(DISPATCHER), GetFigures(scope=scope, **PERIOD._asdict()))
    )


def as_pairs(figures: Figures) -> dict[tuple[str, str], tuple[int, int]]:
    return {
        (group.group, each.figure): (each.numerator, each.denominator)
        for group in figures.groups
        for each in group.figures
    }


def test_a_transaction_in_any_database_that_holds_up_the_figures_is_noticed(
    intake: Intake, postgres: PostgresServer
) -> None:
    clock = iter(range(0, 1000, 100))
    oldest = OldestTransaction(lambda: next(clock))
    assert (
        oldest.measure_delay_s(intake.database) == 100
    )  # the clock goes on by itself, a hundred at each look
    with psycopg.connect(postgres.url) as connection:
        connection.execute("SELECT pg_current_xact_id()")
        answered(intake, by=WORKER)
        assert found(intake)["*", "completion"] == (0, 0)
        assert [oldest.measure_delay_s(intake.database) for _ in range(3)] == [100, 200, 300]
    assert found(intake)["*", "completion"] == (0, 1)
    assert oldest.measure_delay_s(intake.database) == 100


def test_a_report_of_a_grid_worker_is_headline_and_closes(intake: Intake) -> None:
    assert found(intake)["*", "completion"] == (0, 0)
    case = answered(intake, by=WORKER)
    assert found(intake)["*", "completion"] == (0, 1)
    intake.ask((a_check(case), WORKER), (a_good_answer(case), CLERK))
    assert found(intake)["*", "completion"] == (1, 1)
    assert found(intake, "community")["c01", "completion"] == (1, 1)
    assert found(intake, "community")["c02", "completion"] == (0, 0)
    assert found(intake, "grid")["c01-g01", "reporting"] == (1, 1)
    assert found(intake, "department")["CGJ", "on_time"] == (1, 1)
    assert found(intake, "category")["0202", "resolution"] == (1, 1)


def test_what_others_found_lowers_the_reporting_rate(intake: Intake) -> None:
    reported(intake, by=WORKER)
    reported(intake, by=RESIDENT)
    assert found(intake)["*", "reporting"] == (1, 2)
    assert found(intake)["*", "acceptance"] == (2, 2)


def test_an_open_case_past_its_due_time_is_not_on_time_and_no_event_says_so(intake: Intake) -> None:
    case = reported(intake, by=WORKER)
    late = datetime.now(UTC) - timedelta(seconds=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), due_at=late))
    assert found(intake)["*", "on_time"] == (0, 1)


def test_a_reopened_case_takes_its_closing_back(intake: Intake) -> None:
    case = answered(intake, by=WORKER)
    intake.ask((a_check(case), WORKER), (a_bad_answer(case), CLERK))
    pairs = found(intake)
    assert pairs["*", "rework"] == (1, 1)
    assert pairs["*", "satisfaction"] == (0, 1)


def test_a_case_counts_where_it_was_put_right(intake: Intake) -> None:
    case = reported(intake, by=WORKER)
    assert found(intake, "grid")["c01-g01", "reporting"] == (1, 1)
    intake.ask((a_correction(case, grid="c02-g01"), DISPATCHER))
    assert found(intake, "grid").get(("c01-g01", "reporting"), (0, 0)) == (0, 0)
    assert found(intake, "grid")["c02-g01", "reporting"] == (1, 1)
    assert found(intake, "community")["c02", "reporting"] == (1, 1)


def test_a_department_that_a_case_has_left_is_no_group_any_more(intake: Intake) -> None:
    case = reported(intake, by=WORKER)
    assert ("CGJ", "completion") in found(intake, "department")
    intake.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), department="ZJJ"))
    groups = {group for group, _ in found(intake, "department")}
    assert groups == {"ZJJ"}


def publish_and_verify(intake: Intake, folder: Path) -> None:
    append_all_seals(intake.database, KEY)
    publish(intake.database, KEY, PERIOD, folder, minimum_volume=1)
    assert verify(folder, key=KEY.public).findings == []


def test_an_unanswered_call_in_a_rework_does_not_lower_the_response_rate(
    intake: Intake, tmp_path: Path
) -> None:
    def handle(cycle: int, contacted_at: datetime | None) -> None:
        order = uuid4()
        intake.tell(
            "dispatch",
            an_order(WorkOrderOffered, case, order, cycle=cycle),
            an_order(WorkOrderSigned, case, order, cycle=cycle),
            a_completion(case, order, cycle=cycle, contacted_at=contacted_at),
        )

    archived(intake)
    case = reported(intake, by=WORKER)
    handle(1, datetime.now(UTC))
    assert found(intake)["*", "response"] == (1, 2)
    publish_and_verify(intake, tmp_path / "before")

    intake.ask((a_check(case), WORKER), (a_bad_answer(case), CLERK))
    handle(2, None)
    assert found(intake)["*", "response"] == (1, 2)
    publish_and_verify(intake, tmp_path / "after")


def counted(intake: Intake, **asked: Any) -> dict[str, bool | None]:
    """Return whether each case behind a figure is in its numerator, by the case's number."""
    page = get_table_page(intake.database, DISPATCHER, GetTablePage(**asked, **PERIOD._asdict()))
    return {each.number: each.counts for each in page.items}


def test_a_limit_that_was_missed_before_a_recall_is_counted_listed_and_published(
    intake: Intake, tmp_path: Path
) -> None:
    def behind(scope: str, group: str) -> list[bool | None]:
        return sorted(counted(intake, scope=scope, group=group, figure="on_time").values(), key=bool)

    archived(intake)
    case, order, past = reported(intake, by=WORKER), uuid4(), datetime.now(UTC) - timedelta(hours=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, case, order, due_at=past))
    assert found(intake, "department")["CGJ", "on_time"] == (1, 2)
    publish_and_verify(intake, tmp_path / "before")

    intake.tell(
        "dispatch",
        an_order(WorkOrderRecalled, case, order),
        an_order(WorkOrderOffered, case, uuid4(), department="ZJJ", due_at=past),
    )
    departments = found(intake, "department")
    assert (departments["CGJ", "on_time"], behind("department", "CGJ")) == ((1, 2), [False, True])
    assert (departments["ZJJ", "on_time"], behind("department", "ZJJ")) == ((0, 1), [False])
    assert (found(intake)["*", "on_time"], behind("district", "*")) == ((1, 2), [False, True])
    publish_and_verify(intake, tmp_path / "after")


def test_a_merge_keeps_a_missed_limit_in_a_way_that_the_verifier_recomputes(
    intake: Intake, tmp_path: Path
) -> None:
    archived(intake)
    main, late, order, now = reported(intake), reported(intake), uuid4(), datetime.now(UTC)
    intake.tell(
        "dispatch",
        an_order(WorkOrderOffered, main, uuid4(), due_at=now + timedelta(days=1)),
        an_order(WorkOrderOffered, late, order, department="ZJJ", due_at=now - timedelta(hours=1)),
        an_order(WorkOrderSigned, late, order, department="ZJJ"),
    )
    intake.ask((a_merging(late, main), DISPATCHER))
    # A completion that crosses the merge changes nothing.
    intake.tell("dispatch", a_completion(late, order, department="ZJJ"))
    assert found(intake)["*", "on_time"] == (1, 1)
    merged_misses.carry_over_misses(intake.database)
    merged_misses.carry_over_misses(intake.database)
    departments = found(intake, "department")
    assert (departments["ZJJ", "on_time"], departments["CGJ", "on_time"]) == ((0, 1), (1, 1))
    assert found(intake)["*", "on_time"] == (1, 2)
    assert intake.rows("SELECT count(*) FROM case_timeline WHERE step = 'keep_miss'") == [(1,)]
    publish_and_verify(intake, tmp_path / "out")


def test_merged_reports_count_as_households_of_their_own_community(intake: Intake) -> None:
    main = reported(intake)
    for by, grid in ((RESIDENT, "c01-g01"), (somebody("resident"), "c02-g01")):
        intake.ask((a_merging(reported(intake, by, grid=grid, category=None), main), DISPATCHER))
    bulletin = read_bulletin(intake, *PERIOD)
    counts = {
        each.code: (each.reported, each.households) for each in (*bulletin.categories, *bulletin.communities)
    }
    assert counts == {"0202": (1, 2), "c01": (1, 1), "c02": (0, 1)}


def test_whole_months_count_what_their_days_do(intake: Intake) -> None:
    case = answered(intake, by=WORKER)
    ((reported_at,),) = intake.rows("SELECT reported_at FROM cases")
    day = to_local_day(reported_at)
    month = day.replace(day=1)
    following = (month + timedelta(days=31)).replace(day=1)
    periods = {
        "this day": Period(day, day + timedelta(days=1)),
        "this month": Period(month, following),
        "a year with days before and after it": Period(
            month - timedelta(days=200), following + timedelta(days=9)
        ),
        "the month before": Period((month - timedelta(days=1)).replace(day=1), month),
    }

    def counted() -> dict[str, list[tuple[int, int]]]:
        projection.project_all(intake.database)
        return {
            name: [
                as_pairs(
                    queries.get_figures(
                        intake.database, asking(None), GetFigures(scope=scope, **period._asdict())
                    )
                ).get((group, "completion"), (0, 0))
                for scope, group in (("district", "*"), ("community", "c01"), ("category", "0202"))
            ]
            for name, period in periods.items()
        }

    def everywhere(closed: int) -> dict[str, list[tuple[int, int]]]:
        there = dict.fromkeys(periods, [(closed, 1)] * 3)
        return there | {"the month before": [(0, 0)] * 3}

    assert counted() == everywhere(closed=0)
    intake.ask((a_check(case), WORKER), (a_good_answer(case), CLERK))
    assert counted() == everywhere(closed=1)
    projection.rebuild(intake.database)
    assert counted() == everywhere(closed=1)


def test_two_processes_count_nothing_twice(intake: Intake) -> None:
    for _ in range(5):
        answered(intake, by=WORKER)
    at_once = [threading.Thread(target=projection.project_all, args=(intake.database,)) for _ in range(4)]
    for each in at_once:
        each.start()
    for each in at_once:
        each.join()
    assert found(intake)["*", "completion"] == (0, 5)


def test_counted_anew_from_the_first_entry_everything_is_as_it_was(intake: Intake) -> None:
    for _ in range(3):
        archived(intake)
    answered(intake, by=WORKER)
    before = found(intake)
    projection.rebuild(intake.database)
    assert found(intake) == before


def test_figures_go_on_past_a_transaction_larger_than_a_batch(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    # One transaction, with more entries than are read at a time.
    intake.ask(*((a_report(), WORKER) for _ in range(4)))
    monkeypatch.setattr(projection, "BATCH_SIZE", 2)
    assert found(intake)["*", "completion"] == (0, 4)


def test_behind_each_figure_stand_its_cases(intake: Intake) -> None:
    closed(intake)
    case = reported(intake, by=WORKER)
    projection.project_all(intake.database)
    behind = counted(intake, figure="completion", scope="community", group="c01")
    assert behind[case.number] is False
    assert (sum(map(bool, behind.values())), len(behind)) == found(intake, "community")["c01", "completion"]
    assert counted(intake, figure="reported").keys() > behind.keys()


def test_the_overdue_stand_behind_the_figure_too(intake: Intake) -> None:
    case = reported(intake, by=WORKER)
    late = datetime.now(UTC) - timedelta(seconds=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, case, uuid4(), due_at=late))
    projection.project_all(intake.database)
    assert counted(intake, figure="on_time") == {case.number: False}


def test_who_may_not_look_is_refused_and_what_makes_no_sense_too(intake: Intake) -> None:
    with pytest.raises(Forbidden):
        queries.get_figures(intake.database, asking(None), GetFigures(scope="grid"))
    with pytest.raises(Forbidden):
        get_table_page(intake.database, RESIDENT, GetTablePage(figure="completion"))
    for wrong in ({"scope": "province"}, {"since": date(2020, 1, 2), "until": date(2020, 1, 1)}):
        with pytest.raises(Invalid):
            queries.get_figures(intake.database, asking(None), GetFigures(**wrong))  # type: ignore[arg-type]
    with pytest.raises(Invalid):
        queries.get_ranking(intake.database, RankCommunities(figure="satisfaction"))


def test_the_log_grows_by_every_seal_once_and_its_head_is_signed(intake: Intake) -> None:
    with pytest.raises(NotFound):
        archive.get_log_head(intake.database, KEY)
    archived(intake)
    assert append_seals(intake.database, KEY) == 1
    first = archive.get_log_head(intake.database, KEY)
    archived(intake)
    archived(intake)
    append_all_seals(intake.database, KEY)
    assert append_seals(intake.database, KEY) == 0
    head, leaves = (
        archive.get_log_head(intake.database, KEY),
        archive.list_log_leaves(intake.database, ListLogLeaves()),
    )
    assert (first.size, head.size) == (1, 3)
    assert [leaf.index for leaf in leaves.items] == [0, 1, 2]
    assert archive.list_log_leaves(intake.database, ListLogLeaves(limit=2)).next_index == 2


def test_a_publication_is_recomputed_by_the_verifier(intake: Intake, tmp_path: Path) -> None:
    archived(intake)
    answered(intake, by=WORKER)
    reported(intake, by=RESIDENT)
    case = answered(intake, by=WORKER)
    intake.ask((a_check(case), WORKER), (a_bad_answer(case), CLERK))
    elsewhere = answered(intake, by=WORKER)
    found(intake)
    done_at = datetime.now(UTC)
    intake.ask((a_correction(elsewhere, address="桥头街 18 号"), WORKER))
    intake.ask((a_check(elsewhere, done_at=done_at), WORKER))
    intake.ask((a_correction(elsewhere, grid="c02-g01"), DISPATCHER))
    folder = published(intake, tmp_path)
    report = verify(folder, key=KEY.public)
    assert report.findings == []
    assert (report.cases, report.seals) == (5, 1)
    mine = found(intake)
    assert {name: tuple(ratio) for name, ratio in report.totals.items()} == {
        name: pair for (_, name), pair in mine.items()
    }


def test_a_change_in_the_database_itself_does_not_pass_the_verifier(intake: Intake, tmp_path: Path) -> None:
    archived(intake)
    append_all_seals(intake.database, KEY)
    with intake.database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE case_seal SET seal = repeat('0', 64)"))
    folder = published(intake, tmp_path)
    assert {finding.check for finding in verify(folder).findings} == {"seals", "log"}


def test_figures_that_have_not_caught_up_are_not_published(intake: Intake, tmp_path: Path) -> None:
    archived(intake)
    append_all_seals(intake.database, KEY)
    with pytest.raises(NotReadyError, match="not counted"):
        publish(intake.database, KEY, PERIOD, tmp_path / "out", minimum_volume=1)


def published(intake: Intake, folder: Path) -> Path:
    projection.project_all(intake.database)
    append_all_seals(intake.database, KEY)
    publish(intake.database, KEY, PERIOD, folder / "out", minimum_volume=1)
    return folder / "out"


def assert_verified(folder: Path) -> None:
    assert verify(folder, key=KEY.public).findings == []
