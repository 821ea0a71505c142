"""The same cases give the same numbers to the cockpit and its wall, the report and the public site."""

from datetime import date

import pytest

from chassis.context import Context
from contracts.intake.queries import CountReportedCases, GetFigures, GetOverview, GetWorkload
from contracts.intake.views.figures import FigureView
from contracts.vocabulary import Kind
from gateway.site.rates import split_valid_reports
from services.intake.bulletin.scores import RATES
from services.intake.case.queries.workload import get_workload
from services.intake.figures.queries import get_figures
from services.intake.figures.rows import count_reported_cases
from services.intake.overview.queries import get_overview
from tests.integration.intake.bulletin.reading import read_bulletin
from tests.integration.intake.district import (
    DISPATCHER,
    NEIGHBOUR,
    WORKER,
    a_merging,
    a_settlement,
    answered,
    categories,
    receipt,
    reported,
)
from tests.integration.intake.figures.test_review import a_mixed_week
from tests.integration.intake.running import Intake
from tests.support.traits import redefine

DISPUTE = "0601"


@pytest.fixture
def period(intake: Intake) -> dict[str, date]:
    """Give the days of eleven reports: of a mixed week, and one of each kind that some list leaves out."""
    _, lamp = next(categories())
    intake.tell(
        "registry", (f"category:{DISPUTE}", redefine(lamp, code=DISPUTE, parent="06", kind=Kind.DISPUTE))
    )
    answered(intake)
    reported(intake, category=DISPUTE)
    reported(intake, WORKER, confidential=True)
    waiting = reported(intake, NEIGHBOUR, grid="c02-g01", category=None)
    receipt(intake.ask((a_merging(reported(intake, NEIGHBOUR), waiting), DISPATCHER))[0])
    receipt(intake.ask((a_settlement(), WORKER))[0])
    return a_mixed_week(intake)


def read_public(intake: Intake, period: dict[str, date], scope: str) -> dict[str, tuple[FigureView, ...]]:
    asked = GetFigures(scope=scope, since=period["since"], until=period["until"])
    found = get_figures(intake.database, Context(principal=None, correlation_id="site"), asked)
    return {each.group: each.figures for each in found.groups}


def test_every_group_has_the_same_figures_in_the_bulletin_and_in_public(
    intake: Intake, period: dict[str, date]
) -> None:
    bulletin = read_bulletin(intake, period["since"], period["until"])
    for scope, groups in (("category", bulletin.categories), ("community", bulletin.communities)):
        public = read_public(intake, period, scope)
        for each in (each for each in groups if each.code != "-"):
            assert sum(split_valid_reports(public[each.code]).values()) == each.reported, each
    public = read_public(intake, period, "district") | read_public(intake, period, "department")
    shown = {"*": bulletin.results} | {each.code: each.results for each in bulletin.units.bureaus.rows}
    assert shown.keys() == public.keys()
    for code, results in shown.items():
        assert sum(split_valid_reports(public[code]).values()) == results.reported
        for rate in (each for each in public[code] if each.figure in RATES):
            share = getattr(results, rate.figure)
            assert (rate.numerator, rate.denominator) == (share.numerator, share.denominator), code


def test_each_count_of_reports_is_a_part_of_the_one_before(intake: Intake, period: dict[str, date]) -> None:
    overview = get_overview(intake.database, DISPATCHER, GetOverview())
    workload = get_workload(intake.database, DISPATCHER, GetWorkload(**period))
    kinds = split_valid_reports(read_public(intake, period, "district")["*"])
    assert sum(each.reported for each in workload.communities) == 11
    # One is merged and one withdrawn.
    assert sum(each.reported for each in overview.days) == sum(kinds.values()) == 9
    assert kinds == {"ordinary": 7, "disputes": 1, "petitions": 0, "spot": 1}
    assert count_reported_cases(intake.database, CountReportedCases(**period)).reported == 7


def test_only_the_confidential_report_is_missing_from_the_public_communities(
    intake: Intake, period: dict[str, date]
) -> None:
    communities = read_public(intake, period, "community").values()
    assert sum(sum(split_valid_reports(each).values()) for each in communities) == 8


def test_the_cockpit_and_the_report_have_the_same_open_and_overdue_cases(
    intake: Intake, period: dict[str, date]
) -> None:
    overview = get_overview(intake.database, DISPATCHER, GetOverview())
    workload = get_workload(intake.database, DISPATCHER, GetWorkload(**period))
    for scope in ("communities", "departments"):
        cockpit, report = (
            {each.group: (each.open, each.late) for each in getattr(source, scope) if each.open}
            for source in (overview, workload)
        )
        assert cockpit == report
    at_steps = [sum(getattr(each, count) for each in overview.steps[:4]) for count in ("cases", "late")]
    for groups in (overview.communities, overview.grids):
        assert [sum(getattr(each, count) for each in groups) for count in ("open", "late")] == at_steps
    assert at_steps[0] == 6
    assert at_steps[1] > 0
