"""Assembles a community's report 居务公开 from three services. If one fails, there is no report."""

from collections.abc import Iterator
from datetime import timedelta

import msgspec

from contracts.governance.queries import GetCivicSummary
from contracts.governance.views.community_reports import (
    CivicSummary,
    ReportContent,
    ReportLine,
    ReportSection,
    ReportSubject,
    format_money,
)
from contracts.intake.queries import GetFigures, GetProcedureCounts
from contracts.intake.views.figures import Figures
from contracts.registry.queries.rounds import GetCareCounts
from contracts.terms import TERMS
from contracts.vocabulary import Name
from gateway.app_services import send_query
from gateway.site.rates import FIGURES, MAIN_RATES, format_figure
from gateway.site.words import TEXTS

# Neighbours could tell whom a smaller count of care is about.
_SMALLEST_SHOWN = 5


def assemble_report(query: GetCivicSummary) -> ReportContent:
    """Return the draft of a report, with today's figures and the saved texts. Petitions are left out."""
    civic = send_query(query)
    figures = send_query(GetFigures(scope="community", since=civic.since, until=civic.until))
    matters = send_query(GetProcedureCounts(community=query.code, since=civic.since, until=civic.until))
    care = send_query(GetCareCounts(code=query.code, since=civic.since, until=civic.until))
    cared = {**msgspec.structs.asdict(care), "applications": matters.applications}
    lines = {
        ReportSubject.CASES: tuple(_build_case_lines(figures, query.code)),
        ReportSubject.DECISIONS: tuple(_build_decision_lines(civic)),
        ReportSubject.MONEY: tuple(
            ReportLine(label=_format_label(key), value=_repeat_in_both_languages(yuan))
            for key, yuan in format_money(civic.funds).items()
        ),
        ReportSubject.DISPUTES: (
            _build_line("disputes", matters.disputes),
            _build_line("disputes_settled", matters.disputes_settled),
            _build_line("agreements_kept", matters.agreements_kept),
        ),
        ReportSubject.CARE: tuple(
            _build_care_line(key, count) for key, count in cared.items() if count is not None
        ),
    }
    return ReportContent(
        title=_format_label("quarter" if query.quarter else "year", year=query.year, quarter=query.quarter),
        first_day=civic.since,
        last_day=civic.until - timedelta(days=1),
        sections=tuple(
            ReportSection(
                subject=each,
                title=_format_label(f"on_{each}"),
                lines=lines.get(each, ()),
                text=civic.texts.get(each, ""),
            )
            for each in ReportSubject
        ),
    )


def _build_case_lines(figures: Figures, community: str) -> Iterator[ReportLine]:
    """Yield the report's lines about the cases that count for a community."""
    own = {
        each.figure: each for group in figures.groups if group.group == community for each in group.figures
    }
    accepted, spot = own.get("acceptance"), own.get("spot")
    yield _build_line("reported", accepted.denominator if accepted else 0)
    yield _build_line("accepted", accepted.numerator if accepted else 0)
    yield _build_line("answered", own["rework"].denominator if "rework" in own else 0)
    yield _build_line("solved", own["resolution"].numerator if "resolution" in own else 0)
    yield _build_line("spot", spot.numerator if spot else 0)
    for name in MAIN_RATES:
        if (rate := own.get(name)) and rate.denominator:
            yield ReportLine(
                label=FIGURES[name].name,
                value=_repeat_in_both_languages(
                    f"{format_figure(rate)} ({rate.numerator}/{rate.denominator})"
                ),
            )


def _build_decision_lines(civic: CivicSummary) -> Iterator[ReportLine]:
    """Yield the report's lines about consultations, hearings and decisions."""
    for key in ("consultations", "hearings", "work_decided", "work_done"):
        yield _build_line(key, civic.counts[key])
    for each in civic.decisions:
        yield ReportLine(
            label=_format_label(each.kind, title=each.title),
            value=TERMS.life_cycles[each.kind].states[each.state],
        )


def _build_care_line(key: str, count: int) -> ReportLine:
    """Build a report line for a count of care work, showing a small count only as "fewer than" a limit.

    From an exact small count, neighbours could tell who received the care. Zero is shown as it is.
    """
    if 0 < count < _SMALLEST_SHOWN:
        return ReportLine(label=_format_label(key), value=_format_label("few", count=_SMALLEST_SHOWN))
    return _build_line(key, count)


def _build_line(key: str, number: int) -> ReportLine:
    return ReportLine(label=_format_label(key), value=_repeat_in_both_languages(f"{number:,}"))


def _format_label(key: str, **params: object) -> Name:
    found = TEXTS[f"affairs_{key}"]
    return Name(zh=found.zh.format(**params), en=found.en.format(**params))


def _repeat_in_both_languages(text: str) -> Name:
    return Name(zh=text, en=text)
