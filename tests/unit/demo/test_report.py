"""The report compares the API's figures with the plan and with the verifier, and is shown as a table."""

import io
from typing import Any

import msgspec
import pytest
from rich.console import Console

from contracts.intake.views.review import ProcedureCounts
from demo import report_view
from demo.plans.volumes import REFORMED
from demo.report import DemoReport, build_report, compare_with_verifier, to_percent
from demo.report_view import map_community_names
from tests.unit.demo.plans import DATA, planned

PLAN = planned(2012)
COMMUNITIES = sorted({case.community for case in PLAN.cases})


class ApiFigures:
    """What the API would say, were it to say what the plan foresees."""

    def __init__(self) -> None:
        self.communities = {code: self._figures(code) for code in COMMUNITIES}
        self.district = dict.fromkeys(
            ("on_time", "rework", "response", "resolution", "overall_satisfaction", "unreachable"), (9, 10)
        )
        self.procedures = ProcedureCounts(
            disputes=205,
            disputes_settled=203,
            agreements_kept=203,
            became_petitions=0,
            backlog=9,
            backlog_closed=8,
            applications=0,
            applications_approved=0,
        )
        self.ranks = {rate: dict.fromkeys(COMMUNITIES, 1) for rate in ("completion", "reporting")}

    @staticmethod
    def _figures(code: str) -> dict[str, tuple[int, int]]:
        api = PLAN.totals({code})
        return {
            "completion": (api.closed, api.reported),
            "reporting": (api.reported, api.reported + api.others),
            "disputes": (api.disputes_closed, api.disputes),
            "petitions": (api.petitions_closed, api.petitions),
            "spot": (api.spot, api.spot + api.reported),
        }

    def report(self) -> dict[str, Any]:
        """What the verifier would say."""
        return {
            "holds": True,
            "findings": [],
            "cases": 3319,
            "events": 31000,
            "figures": 2900,
            "seals": 2300,
            "communities": {
                code: {name: [*ratio, None] for name, ratio in figures.items()}
                for code, figures in self.communities.items()
            },
            "ranks": [
                {"figure": rate, "community": code, "rank": rank, "few": False}
                for rate, ranks in self.ranks.items()
                for code, rank in ranks.items()
            ],
        }


def reported(asked: ApiFigures, report: dict[str, Any] | None = None) -> DemoReport:
    verified = compare_with_verifier(report or asked.report(), asked)  # type: ignore[arg-type]
    return build_report(PLAN, asked, verified, "published")  # type: ignore[arg-type]


def test_the_figures_of_the_five_are_added_up() -> None:
    api = reported(ApiFigures())
    assert (api.reported, api.closed, api.open, api.completion_percent) == (1151, 1116, 35, 97)
    assert (api.disputes, api.petitions) == ((203, 205), (8, 9))
    assert [each.code for each in api.communities] == list(REFORMED)
    assert api.communities_in_the_district == 38
    assert api.is_consistent


def test_a_dispute_that_is_closed_without_an_agreement_is_not_as_planned() -> None:
    asked = ApiFigures()
    asked.procedures = msgspec.structs.replace(asked.procedures, disputes_settled=202)
    assert not reported(asked).as_planned


def test_a_count_that_differs_from_the_plan_makes_the_report_inconsistent() -> None:
    asked = ApiFigures()
    closed, number = asked.communities["c01"]["completion"]
    asked.communities["c01"]["completion"] = (closed - 1, number)
    api = reported(asked)
    assert not api.as_planned
    assert not api.is_consistent


@pytest.mark.parametrize("community", ["c01", "c38"])
def test_a_figure_that_the_verifier_counts_otherwise_is_named(community: str) -> None:
    asked = ApiFigures()
    report = asked.report()
    report["communities"][community]["completion"][0] += 1
    api = reported(asked, report)
    assert not api.is_consistent
    assert f"{community} completion" in api.verified.findings[0]


def test_a_rank_that_the_verifier_gives_otherwise_is_named() -> None:
    asked = ApiFigures()
    report = asked.report()
    report["ranks"][0]["rank"] = 7
    assert not reported(asked, report).verified.agrees_with_api


def test_a_finding_of_the_verifier_makes_the_report_inconsistent() -> None:
    asked = ApiFigures()
    report = asked.report() | {"holds": False, "findings": [{"check": "seals", "text": "one is missing"}]}
    api = reported(asked, report)
    assert not api.is_consistent
    assert api.verified.findings == ("seals: one is missing",)


@pytest.mark.parametrize(
    ("ratio", "expected"), [((1116, 1151), 97), ((1, 200), 1), ((1, 201), 0), ((0, 0), None), ((2, 2), 100)]
)
def test_per_cent_are_rounded_half_up_and_of_nothing_there_are_none(
    ratio: tuple[int, int], expected: int | None
) -> None:
    assert to_percent(ratio) == expected


def test_the_table_says_it_in_chinese_and_english_beside_the_article() -> None:
    shown = _shown(reported(ApiFigures()))
    for words in ("桥头 Qiaotou", "段南沟", "1151", "1116", "97.0%", "办结率", "completion", "of 38"):
        assert words in shown
    assert "✗" not in shown
    assert max(map(len, shown.splitlines())) <= 110


def test_the_table_says_where_the_article_is_not_met() -> None:
    api = msgspec.structs.replace(reported(ApiFigures()), closed=1115)
    assert "✗ 共上报反映各类问题1151件" in _shown(api)


def _shown(api: DemoReport) -> str:
    stream = io.StringIO()
    report_view.show(api, map_community_names(DATA), Console(file=stream, width=110, highlight=False))
    return stream.getvalue()
