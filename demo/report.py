"""The report of the half-year: figures of the public API, compared with the plan and with the verifier."""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import closing
from datetime import date
from pathlib import Path
from typing import Any

import msgspec

from contracts.intake.views.review import ProcedureCounts
from demo.http_client import Client
from demo.plans.case_builder import INSPECTOR
from demo.plans.plan import Plan
from demo.plans.volumes import REFORMED
from demo.users import API
from ops.admin.publication import publish
from ops.cell import REPOSITORY, Cell
from ops.errors import OperatorError
from services.registry.demo import PASSWORD

COMPLETION, REPORTING = "completion", "reporting"
_DISTRICT_FIGURES = ("on_time", "rework", "response", "resolution", "overall_satisfaction", "unreachable")
_RETRY_FOR_S = 60.0
_VERIFIER = REPOSITORY / "clients" / "verifier" / "src"
Ratio = tuple[int, int]


class CommunityFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of one community. A rank is None if the community has too few cases to be ranked."""

    code: str
    reported: int
    closed: int
    completion_rank: int | None
    found_by_others: int
    reporting_rank: int | None

    @property
    def open(self) -> int:
        """Cases that are still open."""
        return self.reported - self.closed


class Verification(msgspec.Struct, frozen=True, kw_only=True):
    """What the verifier recomputed from the published files, and whether the API agrees."""

    holds: bool
    agrees_with_api: bool
    cases: int
    events: int
    figures: int
    seals: int
    findings: tuple[str, ...]


class DemoReport(msgspec.Struct, frozen=True, kw_only=True):
    """The half-year's figures: for each reformed community, for all five together, and for the district."""

    seed: int
    scale: float
    communities_in_the_district: int
    reported: int
    closed: int
    open: int
    completion_percent: int | None
    disputes: Ratio
    petitions: Ratio
    spot: int
    procedures: ProcedureCounts
    communities: tuple[CommunityFigures, ...]
    district: dict[str, Ratio]
    as_planned: bool
    verified: Verification
    publication: str
    # Volunteer teams, and grids in which a diary is kept.
    teams: int = 0
    diaries: int = 0

    @property
    def is_consistent(self) -> bool:
        """Whether plan, API and verifier agree."""
        return self.as_planned and self.verified.holds and self.verified.agrees_with_api


def make_report(cell: Cell, plan: Plan, *, since: date, until: date) -> DemoReport:
    """Publish the period, verify it, and return the report. Raises: OperatorError."""
    folder = (cell.folder / "publication").resolve()
    shutil.rmtree(folder, ignore_errors=True)
    publish(cell, since=since, until=until, folder=folder)
    api = ApiFigures(cell, since=since, until=until)
    report = _verify(folder)
    return build_report(plan, api, compare_with_verifier(report, api), folder)


class ApiFigures:
    """The figures of the public API, and the reformed communities' procedures as the inspector reads them."""

    def __init__(self, cell: Cell, *, since: date, until: date) -> None:
        period = f"since={since.isoformat()}&until={until.isoformat()}"
        with closing(Client(*cell.gateway, retry_for_s=_RETRY_FOR_S)) as client:
            self.communities = _parse_groups(client.get(f"{API}/figures?scope=community&{period}"))
            self.district = _parse_groups(client.get(f"{API}/figures?scope=district&{period}"))["*"]
            self.ranks = {
                rate: {
                    each["community"]: each["rank"]
                    for each in client.get(f"{API}/figures/ranking?figure={rate}&{period}")["communities"]
                }
                for rate in (COMPLETION, REPORTING)
            }
            token = client.post(f"{API}/sessions", {"login": INSPECTOR, "password": PASSWORD})["token"]
            counts = [
                client.get(f"{API}/figures/procedures?community={code}&{period}", token=token)
                for code in REFORMED
            ]
        self.procedures = ProcedureCounts(**{name: sum(each[name] for each in counts) for name in counts[0]})


def _parse_groups(answer: dict[str, Any]) -> dict[str, dict[str, Ratio]]:
    return {group["group"]: dict(map(_parse_figure, group["figures"])) for group in answer["groups"]}


def _parse_figure(item: dict[str, Any]) -> tuple[str, Ratio]:
    return item["figure"], (item["numerator"], item["denominator"])


def build_report(plan: Plan, api: ApiFigures, verified: Verification, folder: Path) -> DemoReport:
    """Add up the figures of the API and compare them with the plan."""
    communities = tuple(_build_community_figures(code, api) for code in REFORMED)
    reported, closed = (sum(getattr(each, name) for each in communities) for name in ("reported", "closed"))
    disputes, petitions, spot = (
        _sum_over_reformed_communities(api.communities, name) for name in ("disputes", "petitions", "spot")
    )
    case_specs = plan.totals(REFORMED)
    counted = (reported, closed, *disputes, *petitions, spot[0])
    concluded = (api.procedures.disputes_settled, api.procedures.backlog_closed)
    planned = (
        case_specs.reported,
        case_specs.closed,
        case_specs.disputes_closed,
        case_specs.disputes,
        case_specs.petitions_closed,
        case_specs.petitions,
        case_specs.spot,
    )
    return DemoReport(
        seed=plan.seed,
        scale=plan.scale,
        communities_in_the_district=len(api.communities),
        reported=reported,
        closed=closed,
        open=reported - closed,
        completion_percent=to_percent((closed, reported)),
        disputes=disputes,
        petitions=petitions,
        spot=spot[0],
        procedures=api.procedures,
        communities=communities,
        district={name: api.district[name] for name in _DISTRICT_FIGURES},
        as_planned=counted == planned and concluded == (disputes[0], petitions[0]),
        verified=verified,
        publication=str(folder),
    )


def to_percent(ratio: Ratio) -> int | None:
    """Return a ratio in whole per cent, rounded half up; None if the denominator is zero."""
    above, below = ratio
    return (200 * above + below) // (2 * below) if below else None


def _build_community_figures(code: str, api: ApiFigures) -> CommunityFigures:
    figures = api.communities[code]
    closed, reported = figures[COMPLETION]
    headline, all_ = figures[REPORTING]
    return CommunityFigures(
        code=code,
        reported=reported,
        closed=closed,
        completion_rank=api.ranks[COMPLETION][code],
        found_by_others=all_ - headline,
        reporting_rank=api.ranks[REPORTING][code],
    )


def _sum_over_reformed_communities(communities: Mapping[str, Mapping[str, Ratio]], name: str) -> Ratio:
    pairs = [communities[code][name] for code in REFORMED]
    return sum(above for above, _ in pairs), sum(below for _, below in pairs)


def _verify(folder: Path) -> dict[str, Any]:
    """Run the verifier of this repository, whatever version is installed. Raises: OperatorError."""
    done = subprocess.run(
        [sys.executable, "-m", "qiaotou_verifier", "publication", folder, "--json"],
        check=False,
        capture_output=True,
        text=True,
        # The verifier gets its own package and the published files, and nothing of the services.
        cwd=folder,
        env={"PYTHONPATH": str(_VERIFIER)},
        stdin=subprocess.DEVNULL,
    )
    if not done.stdout:
        raise OperatorError(f"The verifier could not read {folder}: {done.stderr.strip()[-1000:]}")
    report: dict[str, Any] = json.loads(done.stdout)
    return report


def compare_with_verifier(report: dict[str, Any], api: ApiFigures) -> Verification:
    """Compare the verifier's report with the figures of the API."""
    return Verification(
        holds=report["holds"],
        agrees_with_api=not list(_find_differences(report, api)),
        cases=report["cases"],
        events=report["events"],
        figures=report["figures"],
        seals=report["seals"],
        findings=(
            *(f"{each['check']}: {each['text']}" for each in report["findings"][:10]),
            *list(_find_differences(report, api))[:10],
        ),
    )


def _find_differences(report: dict[str, Any], api: ApiFigures) -> Iterator[str]:
    """Yield every figure and rank in which the verifier and the API differ."""
    for code, figures in api.communities.items():
        for name, (above, below) in figures.items():
            own = report["communities"][code][name][:2]
            if own != [above, below]:
                yield f"{code} {name}: the API says {above}/{below}, the verifier {own[0]}/{own[1]}"
    for rank in report["ranks"]:
        said = api.ranks[rank["figure"]][rank["community"]]
        if said != rank["rank"]:
            yield f"{rank['community']} {rank['figure']}: ranks {said} (API) and {rank['rank']} (verifier)"
