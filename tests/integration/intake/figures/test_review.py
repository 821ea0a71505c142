"""What an auditor and the public read is what the figures count."""

from datetime import UTC, date, datetime, timedelta
from uuid import uuid4

import pytest

from chassis.context import Context
from chassis.local_time import to_local_day
from chassis.refusal import Forbidden
from contracts.dispatch.events import WorkOrderOffered, WorkOrderReturned
from contracts.intake.queries import (
    CountReportedCases,
    GetFigures,
    ListFigureRows,
    ListStepActors,
)
from contracts.intake.table import GetTablePage
from contracts.intake.views.review import CaseTotals
from services.intake.archive.actors import list_step_actors
from services.intake.figures.projection import project_all
from services.intake.figures.queries import get_figures
from services.intake.figures.rows import count_reported_cases, list_figure_rows
from services.intake.table.queries import get_table_page
from tests.integration.intake.bulletin.reading import read_bulletin
from tests.integration.intake.district import (
    ARCHIVIST,
    DISPATCHER,
    WORKER,
    a_refusal,
    a_withdrawal,
    an_order,
    closed,
    move_clock,
    receipt,
    reported,
)
from tests.integration.intake.district import RESIDENT as REPORTER
from tests.integration.intake.running import Intake


def a_mixed_week(intake: Intake) -> dict[str, date]:
    """One case is closed, one overdue, one returned too late, one refused and one withdrawn."""
    now = datetime.now(UTC)
    closed(intake)
    overdue, pushed, first = reported(intake, WORKER), reported(intake), uuid4()
    soon = now + timedelta(hours=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, overdue, uuid4(), due_at=soon))
    intake.tell("dispatch", an_order(WorkOrderOffered, pushed, first, department="ZJJ", due_at=soon))
    receipt(intake.ask((a_refusal(reported(intake, category=None)), DISPATCHER))[0])
    receipt(intake.ask((a_withdrawal(reported(intake, category=None)), REPORTER))[0])
    move_clock(intake, timedelta(hours=3))
    intake.tell(
        "dispatch",
        an_order(WorkOrderReturned, pushed, first, department="ZJJ", at=now + timedelta(hours=2)),
        an_order(WorkOrderOffered, pushed, uuid4(), due_at=now + timedelta(days=3)),
    )
    project_all(intake.database)
    return {"since": to_local_day(now) - timedelta(days=3), "until": to_local_day(now) + timedelta(days=4)}


@pytest.mark.parametrize("scope", ["district", "community", "category", "department"])
def test_the_public_rows_add_up_to_the_public_figures(intake: Intake, scope: str) -> None:
    period = a_mixed_week(intake)
    table = list_figure_rows(intake.database, ListFigureRows(**period))
    rows = [dict(zip(table.columns, row, strict=True)) for row in table.rows]
    assert len(rows) == 4
    assert not {"number", "case_id", "grid"} & set(table.columns)
    # A report without a category names no community yet.
    (unclassified,) = (row for row in rows if not row["community"])
    assert not unclassified["category"]
    unclassified["community"] = "c01"
    asked = GetFigures(scope=scope, since=period["since"], until=period["until"])
    for group in get_figures(intake.database, Context(principal=None, correlation_id="rows"), asked).groups:
        own = [row for row in rows if row.get(scope, "*") == group.group]
        lost = sum(group.group in str(row["missed_by"]).split() for row in rows if row not in own)
        for each in (
            each for each in group.figures if each.figure not in {"intensity", "overall_satisfaction"}
        ):
            is_lead = (scope, each.figure) == ("department", "on_time")
            name = "lead_on_time" if is_lead else each.figure
            above, below = (
                sum(int(row[f"{name}_{part}"]) for row in own) for part in ("numerator", "denominator")
            )
            assert (above, below + lost * is_lead) == (each.numerator, each.denominator), each.figure


def test_the_headline_counts_the_cases_of_the_rates_whoever_reported_them(intake: Intake) -> None:
    totals = count_reported_cases(intake.database, CountReportedCases(**a_mixed_week(intake)))
    assert totals == CaseTotals(reported=4, closed=1, refused=1)


def test_an_audit_names_the_staff_but_no_resident_and_no_confidential_reporter(intake: Intake) -> None:
    def actors(query: ListStepActors) -> set[object]:
        return {each.account_id for each in list_step_actors(intake.database, ARCHIVIST, query).items}

    done = ListStepActors(case_id=closed(intake).case_id)
    assert WORKER.account in actors(done)
    assert REPORTER.account not in actors(done)
    assert actors(ListStepActors(case_id=reported(intake, WORKER).case_id)) == {WORKER.account}
    assert not actors(ListStepActors(case_id=reported(intake, WORKER, confidential=True).case_id))
    with pytest.raises(Forbidden):
        list_step_actors(intake.database, DISPATCHER, done)


def test_unclassified_cases_are_a_category_of_the_bulletin_and_can_be_listed(intake: Intake) -> None:
    waiting = reported(intake, category=None)
    week = a_mixed_week(intake)
    rest = read_bulletin(intake, week["since"], week["until"]).categories[-1]
    assert (rest.code, rest.reported) == ("-", 2)
    asked = GetTablePage(
        figure="reported", scope="category", group="-", since=week["since"], until=week["until"]
    )
    listed = [each.case_id for each in get_table_page(intake.database, DISPATCHER, asked).items]
    assert (len(listed), waiting.case_id in listed) == (2, True)
