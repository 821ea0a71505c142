"""Converts entries and figures to published lines, without free text or names. Pure."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import UTC, datetime
from types import MappingProxyType
from typing import NamedTuple

from services.intake.archive.log import format_time
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model.states import Step
from services.intake.figures.cohorts import CountedAs
from services.intake.figures.formulas import ALL_FIGURES, MERGED_COUNTERS, OVERALL, compute_ratio

Line = dict[str, object]
Facts = Callable[[Mapping[str, str], "Origin"], Line]


class Origin(NamedTuple):
    """The fields of a case that are published with its first entry; `district_only` hides its departments.

    `place` is None where it is withheld. `published_codes` has the published form of each category that is
    not published under its own code.
    """

    number: str
    place: str | None
    anonymous: bool
    district_only: bool = False
    published_codes: Mapping[object, str] = MappingProxyType({})
    counted_as: CountedAs = CountedAs.ORDINARY


def _build_report_fields(detail: Mapping[str, str], origin: Origin) -> Line:
    return {
        "place": origin.place,
        "category": detail.get("category"),
        "anonymous": origin.anonymous,
        "counted_as": origin.counted_as.value,
    }


def _build_deadline_fields(detail: Mapping[str, str], _: Origin) -> Line:
    return {"due_at": _format_optional_time(detail.get("due_at"))}


def _build_ending_fields(detail: Mapping[str, str], _: Origin) -> Line:
    return {"ended_at": _format_optional_time(detail["ended_at"])} if "ended_at" in detail else {}


def _build_carried_fields(detail: Mapping[str, str], origin: Origin) -> Line:
    due_at = _format_optional_time(detail.get("counted_due_at"))
    return {**_build_ending_fields(detail, origin), "lead": detail.get("counted_lead"), "due_at": due_at}


def _build_answer_fields(detail: Mapping[str, str], _: Origin) -> Line:
    times: Line = {
        "answered_at": _format_optional_time(detail["answered_at"]),
        "contacted_at": _format_optional_time(detail.get("contacted_at")),
    }
    return {**times, "rework": True} if "rework" in detail else times


def _build_rating_fields(detail: Mapping[str, str], _: Origin) -> Line:
    return {"resolved": detail["resolved"] == "true", "score": int(detail["score"])}


# The steps with details that a figure depends on. No other detail is published.
_FACTS: dict[Step, Facts] = {
    Step.REPORT: _build_report_fields,
    Step.SETTLE_ON_SPOT: _build_report_fields,
    Step.RESOLUTION_CERTIFIED: _build_report_fields,
    Step.CLASSIFY: lambda detail, _: {"category": detail["category"], "lead": detail["lead"]},
    Step.ORDER_OFFERED: lambda detail, _: {
        "lead": detail["department"],
        "due_at": _format_optional_time(detail.get("due_at")),
    },
    Step.ORDER_RETURNED: _build_ending_fields,
    Step.ORDER_RECALLED: _build_ending_fields,
    Step.MERGE: _build_ending_fields,
    Step.TAKE_OVER_LIMIT: _build_carried_fields,
    Step.KEEP_MISS: _build_carried_fields,
    Step.WITHDRAW: _build_ending_fields,
    Step.ORDER_EXTENDED: _build_deadline_fields,
    Step.ORDER_RESUMED: _build_deadline_fields,
    Step.ORDER_CORRECTED: _build_deadline_fields,
    Step.CORRECT_CATEGORY: lambda detail, _: {"category": detail["category"]},
    # A restored case has no order, and so no department's due time.
    Step.UNMERGE: _build_deadline_fields,
    Step.RESTORE: _build_deadline_fields,
    Step.ORDER_COMPLETED: _build_answer_fields,
    Step.RULE_ON_RESULT_TIME: lambda detail, _: {"answered_at": _format_optional_time(detail["answered_at"])},
    Step.RECORD_SATISFIED: _build_rating_fields,
    Step.CORRECT_RATING: _build_rating_fields,
    Step.REOPEN: lambda detail, _: {"rating_withdrawn": True} if "was_score" in detail else {},
}


def build_case_lines(entries: Iterable[Entry], origin: Origin) -> list[Line]:
    """Return the published lines of a case's timeline."""
    return [_build_entry_line(entry, origin) for entry in entries]


def _collect_facts(entry: Entry, origin: Origin) -> Line:
    fields = _FACTS.get(entry.step)
    facts = {} if fields is None or entry.late else fields(entry.detail, origin)
    if facts.get("category") in origin.published_codes:
        facts["category"] = origin.published_codes[facts["category"]]
    return facts | {"lead": None} if origin.district_only and "lead" in facts else facts


def _build_entry_line(entry: Entry, origin: Origin) -> Line:
    return {
        "case_id": str(entry.case_id),
        "number": origin.number,
        "position": entry.position,
        "at": format_time(entry.at),
        "kind": entry.kind.value,
        "step": entry.step.value,
        "state": entry.state.value,
        "cycle": entry.cycle,
        "role": entry.role.value,
        "late": entry.late,
        "facts": _collect_facts(entry, origin),
    }


def build_figure_lines(scope: str, counted: Mapping[str, Mapping[str, int]]) -> Iterator[Line]:
    """Yield the figures of one scope. The ratings of merged reports are published only as these sums."""
    for group, counts in sorted(counted.items()):
        for figure in sorted(ALL_FIGURES):
            ratio = compute_ratio(figure, counts)
            line: Line = {"scope": scope, "group": group, "figure": figure, **ratio._asdict()}
            merged = {name: counts.get(name, 0) for name in MERGED_COUNTERS if figure == OVERALL}
            yield line | {"value": ratio.value} | merged


def _format_optional_time(text: str | None) -> str | None:
    return None if text is None else format_time(datetime.fromisoformat(text).astimezone(UTC))
