"""Counts one case from its timeline, as defined in docs/reference/publication.md. Pure."""

from collections.abc import Iterator
from datetime import date, datetime
from enum import StrEnum
from typing import NamedTuple, Self
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from contracts.vocabulary import SATISFIED_FROM
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model.states import By, State, Step
from services.intake.figures.cohorts import CountedAs

_BEGINNINGS = frozenset({Step.REPORT, Step.SETTLE_ON_SPOT, Step.RESOLUTION_CERTIFIED})
_REWORKS = frozenset({Step.FAIL_CHECK, Step.RECORD_DISSATISFIED, Step.REOPEN, Step.RESOLUTION_ADOPTED})
_RESTORATIONS = frozenset({Step.UNMERGE, Step.RESTORE})
_ENDINGS = frozenset({Step.ORDER_RETURNED, Step.ORDER_RECALLED, Step.MERGE, Step.WITHDRAW, Step.KEEP_MISS})
_VISITS = frozenset({Step.RECORD_SATISFIED, Step.RECORD_DISSATISFIED})
_CLOSED = frozenset({State.CLOSED, State.ARCHIVED})
_INVALID = frozenset({State.MERGED, State.CANCELLED})


class Cohort(StrEnum):
    """The cohort in which a case is counted; cohorts do not overlap."""

    HEADLINE = "headline"  # 网格员上报
    OTHERS = "others"  # 其他人上报
    DISPUTE = "dispute"  # 矛盾纠纷
    PETITION = "petition"  # 信访
    SPOT = "spot"  # 当场解决


_APART = {CountedAs.DISPUTE: Cohort.DISPUTE, CountedAs.PETITION: Cohort.PETITION}


# The community and the grid of a confidential case, which counts for no place.
NO_PLACE = "-"


class Attribution(NamedTuple):
    """What a case is counted for, as far as its timeline does not say it.

    A `district_only` case is not counted for its department either. A complaint about staff counts for the
    `common_category` of all complaints, because its own may tell which department it is about.
    """

    community: str
    grid: str
    district_only: bool = False
    counted_as: CountedAs = CountedAs.ORDINARY
    common_category: str | None = None


class Tally(msgspec.Struct, frozen=True, kw_only=True):
    """The state of one case for the figures; `position` is the last timeline entry counted.

    `missed_by` lists the departments that were overdue when they returned the case or it was recalled.
    `taken_from` is the first street office from which a reorganisation took the case.
    """

    case_id: UUID
    day: date
    community: str
    grid: str
    begun_by: Step
    role: By
    position: int = 0
    cycle: int = 0
    state: State = State.REPORTED
    category: str | None = None
    lead: str | None = None
    due_at: datetime | None = None
    classified: bool = False
    offered: bool = False
    answered: bool = False
    answered_in_time: bool = False
    contacted_in_time: bool = False
    reworked: bool = False
    unreachable: bool = False
    visits: int = 0
    resolved: int = 0
    satisfied: int = 0
    missed_by: tuple[str, ...] = ()
    taken_from: str | None = None
    district_only: bool = False
    counted_as: CountedAs = CountedAs.ORDINARY

    @classmethod
    def start(cls, entry: Entry, *, community: str, grid: str) -> Self:
        """Return the empty tally for a case's first entry, before that entry is counted."""
        return cls(
            case_id=entry.case_id,
            day=to_local_day(entry.at),
            community=community,
            grid=grid,
            begun_by=entry.step,
            role=entry.role,
        )

    def with_entry(self, entry: Entry) -> Self:
        """Return the tally with one more entry counted; a late fact only advances the position."""
        changes = {} if entry.late else self._compute_changes(entry)
        return msgspec.structs.replace(self, position=entry.position, state=entry.state, **changes)

    def with_attribution(self, attribution: Attribution) -> Self:
        """Return the tally with what its case is counted for now."""
        changes = attribution._asdict()
        common = changes.pop("common_category")
        if self.category is None:
            changes["counted_as"] = CountedAs.ORDINARY
        elif common is not None:
            changes["category"] = common
        return msgspec.structs.replace(self, **changes)

    def _compute_changes(self, entry: Entry) -> dict[str, object]:
        """Return the changes that a timeline entry makes to the tally's fields."""
        due_at = self.due_at if entry.cycle == self.cycle and entry.step not in _RESTORATIONS else None
        new_due = entry.detail.get("due_at") if entry.step in _TELL_DUE else None
        due_at = due_at if new_due is None else datetime.fromisoformat(new_due)
        changes: dict[str, object] = {
            "cycle": entry.cycle,
            "due_at": due_at,
            "reworked": self.reworked or entry.step in _REWORKS,
            "unreachable": self.unreachable or entry.step is Step.RECORD_UNREACHABLE,
            "taken_from": self.taken_from or entry.detail.get("taken_from"),
        }
        if entry.step in _BEGINNINGS or entry.step is Step.CORRECT_CATEGORY:
            changes["category"] = entry.detail.get("category")
        elif entry.step is Step.CLASSIFY:
            named = {name: entry.detail[name] for name in ("category", "lead")}
            changes |= named | {"classified": True}
        elif entry.step is Step.ORDER_OFFERED:
            changes |= {"lead": entry.detail["department"], "offered": True}
        elif entry.step is Step.ORDER_COMPLETED:
            changes |= self._count_answer(entry, due_at)
        elif entry.step in _VISITS:
            changes |= self._count_visit(entry)
        elif "was_score" in entry.detail:
            changes |= self._count_rating(entry)
        elif entry.step is Step.RULE_ON_RESULT_TIME:
            changes["answered_in_time"] = _is_in_time(entry.detail["answered_at"], due_at)
        elif entry.step in _ENDINGS and self._was_overdue(entry.detail.get("ended_at"), due_at):
            changes["missed_by"] = tuple(dict.fromkeys((*self.missed_by, self.lead)))
        return changes | _read_carried_limit(entry)

    def _was_overdue(self, ended_at: str | None, due_at: datetime | None) -> bool:
        """Return whether the lead had missed its limit when its order ended; older entries omit this fact."""
        is_running = self.lead is not None and self.state is not State.SUSPENDED
        return is_running and ended_at is not None and not _is_in_time(ended_at, due_at)

    def _count_answer(self, entry: Entry, due_at: datetime | None) -> dict[str, object]:
        """Return the changes that a department's result makes to the tally's fields."""
        contacted_at = entry.detail.get("contacted_at")
        is_contacted = contacted_at is not None and _is_in_time(contacted_at, due_at)
        is_kept = not is_contacted and self.contacted_in_time and "rework" in entry.detail
        return {
            "answered": True,
            "answered_in_time": _is_in_time(entry.detail["answered_at"], due_at),
            "contacted_in_time": is_contacted or is_kept,
        }

    def _count_visit(self, entry: Entry) -> dict[str, object]:
        """Return the changes that a return visit makes to the tally's fields."""
        good = entry.step is Step.RECORD_SATISFIED
        return {
            "visits": self.visits + 1,
            "resolved": self.resolved + (good and entry.detail["resolved"] == "true"),
            "satisfied": self.satisfied + (good and int(entry.detail["score"]) >= SATISFIED_FROM),
        }

    def _count_rating(self, entry: Entry) -> dict[str, object]:
        """Return the changes that replace the last rating, or withdraw it if the entry has no new one."""
        detail = entry.detail
        resolved, was_resolved = (detail.get(name) == "true" for name in ("resolved", "was_resolved"))
        good, was_good = (int(detail.get(name, 0)) >= SATISFIED_FROM for name in ("score", "was_score"))
        return {
            "visits": self.visits - ("score" not in detail),
            "resolved": self.resolved + resolved - was_resolved,
            "satisfied": self.satisfied + good - was_good,
        }

    @property
    def department(self) -> str | None:
        """The department for which the case counts."""
        return None if self.district_only else self.lead

    @property
    def valid(self) -> bool:
        """Whether the case counts towards the figures; merged and cancelled cases do not."""
        return self.state not in _INVALID

    @property
    def closed(self) -> bool:
        """Whether the case has been closed."""
        return self.state in _CLOSED

    @property
    def count(self) -> Cohort:
        """The cohort in which the case is counted."""
        if self.begun_by is Step.SETTLE_ON_SPOT:
            return Cohort.SPOT
        if self.counted_as in _APART:
            return _APART[self.counted_as]
        return Cohort.HEADLINE if self.role is By.GRID_WORKER else Cohort.OTHERS

    @property
    def runs(self) -> bool:
        """Whether the lead's deadline is running, and the lead has not yet missed a limit in this case."""
        is_running = not self.closed and self.due_at is not None and self.state is not State.SUSPENDED
        return self.is_timed and is_running and self.lead not in self.missed_by

    @property
    def is_timed(self) -> bool:
        """Whether the case counts in the on-time rate."""
        return self.valid and self.count in (Cohort.HEADLINE, Cohort.OTHERS)

    @property
    def misses(self) -> tuple[str, ...]:
        """The departments whose missed limit counts in the on-time rate."""
        return self.missed_by if self.is_timed else ()


_TELL_DUE = frozenset({Step.ORDER_OFFERED, Step.ORDER_EXTENDED, Step.ORDER_CORRECTED, Step.ORDER_RESUMED})


def _read_carried_limit(entry: Entry) -> dict[str, object]:
    """Return the lead and the due time that count after a step of `merged_misses`."""
    if entry.step not in {Step.TAKE_OVER_LIMIT, Step.KEEP_MISS}:
        return {}
    due_at = entry.detail.get("counted_due_at")
    return {"lead": entry.detail.get("counted_lead"), "due_at": due_at and datetime.fromisoformat(due_at)}


def _is_in_time(at: str, due_at: datetime | None) -> bool:
    return due_at is None or datetime.fromisoformat(at) <= due_at


# The counters that are added up. Overdue cases have none, because a case becomes overdue without a step.
COUNTERS = (
    "headline",
    "headline_closed",
    "others",
    "classified",
    "fell_due",
    "on_time",
    "answered",
    "reworked",
    "offered",
    "contacted",
    "visits",
    "resolved",
    "satisfied",
    "unreachable",
    "disputes",
    "disputes_closed",
    "petitions",
    "petitions_closed",
    "spot",
)


def compute_counters(tally: Tally | None) -> dict[str, int]:
    """Return what a case adds to each counter, except missed limits; nothing if it is merged or cancelled."""
    if tally is None or not tally.valid:
        return {}
    closed = int(tally.closed)
    match tally.count:
        case Cohort.SPOT:
            return {"spot": 1}
        case Cohort.DISPUTE:
            return {"disputes": 1, "disputes_closed": closed}
        case Cohort.PETITION:
            return {"petitions": 1, "petitions_closed": closed}
        case Cohort.HEADLINE:
            return {"headline": 1, "headline_closed": closed} | _compute_common_counters(tally)
        case Cohort.OTHERS:
            return {"others": 1} | _compute_common_counters(tally)


def _compute_common_counters(tally: Tally) -> dict[str, int]:
    accepted = tally.closed and tally.answered
    return {
        "classified": int(tally.classified),
        "fell_due": int(accepted),
        "on_time": int(accepted and tally.answered_in_time),
        "answered": int(tally.answered),
        "reworked": int(tally.answered and tally.reworked),
        "offered": int(tally.offered),
        "contacted": int(tally.offered and tally.contacted_in_time),
        "visits": tally.visits,
        "resolved": tally.resolved,
        "satisfied": tally.satisfied,
        "unreachable": int(tally.unreachable),
    }


class Scope(StrEnum):
    """The dimension by which figures are grouped."""

    DISTRICT = "district"  # 全区
    STREET = "street"  # 街道、镇: added up from the communities, by today's tree
    COMMUNITY = "community"  # 社区
    GRID = "grid"  # 网格
    DEPARTMENT = "department"  # 部门
    CATEGORY = "category"  # 类别
    UNIT = "unit"  # 承办单位: as DEPARTMENT, but each community stands for its own work


WHOLE_DISTRICT = "*"


MISSED = {"fell_due": 1, "on_time": 0}


def list_contributions(tally: Tally) -> Iterator[tuple[Scope, str, dict[str, int]]]:
    """Yield what a case adds to the counters of each group.

    A missed limit counts for the department that missed it, and for the case's places and category. A
    department that takes the case over is judged by its own limit.
    """
    counters = compute_counters(tally)
    misses = tally.misses
    for scope, group in _list_groups(tally):
        is_missed = group in misses if scope is Scope.DEPARTMENT else bool(misses)
        yield scope, group, counters | MISSED if is_missed else counters
    yield from ((Scope.DEPARTMENT, each, MISSED) for each in misses if each != tally.lead)


def _list_groups(tally: Tally) -> Iterator[tuple[Scope, str]]:
    """Yield every group that a case belongs to."""
    yield Scope.DISTRICT, WHOLE_DISTRICT
    yield Scope.COMMUNITY, tally.community
    yield Scope.GRID, tally.grid
    if tally.department is not None:
        yield Scope.DEPARTMENT, tally.department
    if tally.category is not None:
        yield Scope.CATEGORY, tally.category
