"""Rebuilds cases from their published entries, by a second implementation of the rules."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from itertools import groupby
from operator import itemgetter
from typing import Any

Object = dict[str, Any]

BEGINNINGS = ("report", "settle_on_spot", "resolution.certified")
CLOSED = ("closed", "archived")
INVALID = ("merged", "cancelled")
REWORKS = ("fail_check", "record_dissatisfied", "reopen", "resolution.adopted")
VISITS = ("record_satisfied", "record_dissatisfied")
SATISFIED_FROM = 4
# Stands for the place of a case that is published without one.
WITHHELD = "-"
# For each step that corrects an earlier entry, the step of that entry.
AMENDS = {
    "correct_rating": "record_satisfied",
    "reopen": "record_satisfied",
    "rule_on_result_time": "work_order.completed",
}
# The first two formats tell how a case is counted by the beginning of its category.
COUNTED_BY_CODE = {"06": "dispute", "07": "petition"}


@dataclass(kw_only=True)
class Case:
    """The state of one case at the cut-off, reduced to the facts that the figures need."""

    case_id: str
    number: str
    begun_by: str
    role: str
    reported_at: datetime
    place: str
    category: str | None
    counted_as: str | None = None
    state: str = ""
    cycle: int = 0
    lead: str | None = None
    classified: bool = False
    offered: bool = False
    due_at: datetime | None = None
    answered: bool = False
    answered_in_time: bool = False
    contacted_in_time: bool = False
    reworked: bool = False
    unreachable: bool = False
    was_merged: bool = False
    confirmed: bool = False
    visits: int = 0
    resolved: int = 0
    satisfied: int = 0
    missed_by: set[str] = field(default_factory=set)
    faults: list[str] = field(default_factory=list)

    @property
    def valid(self) -> bool:
        """Whether the case counts in the figures, i.e. its state is not in `INVALID`."""
        return self.state not in INVALID

    @property
    def closed(self) -> bool:
        """Whether the case has been closed."""
        return self.state in CLOSED

    @property
    def count(self) -> str:
        """The group that the case is counted in: headline, others, spot, dispute or petition."""
        counted_as = self.counted_as or COUNTED_BY_CODE.get((self.category or "")[:2])
        if self.begun_by == "settle_on_spot":
            return "spot"
        if counted_as in ("dispute", "petition"):
            return counted_as
        return "headline" if self.role == "grid_worker" else "others"

    def fell_due(self, cut_off: datetime) -> bool:
        """Return whether the case counts as due at the cut-off.

        A closed case is due if it was answered. An open case is due if its due time has passed and it is not
        suspended.
        """
        if self.closed:
            return self.answered
        return self.due_at is not None and self.due_at < cut_off and self.state != "suspended"

    @property
    def on_time(self) -> bool:
        """Whether the accepted answer came in time."""
        return self.closed and self.answered and self.answered_in_time

    def take(self, entry: Object) -> None:
        """Apply the next entry of the case's timeline."""
        was_suspended, self.state = self.state == "suspended", entry["state"]
        if entry["late"]:
            return
        if entry["cycle"] != self.cycle:
            self.cycle, self.due_at = entry["cycle"], None
        step, facts = entry["step"], entry["facts"]
        if "ended_at" in facts and not was_suspended:
            self._record_ending(moment(facts["ended_at"]))
        self.category = facts.get("category", self.category)
        self.lead = facts.get("lead", self.lead)
        if "due_at" in facts:
            self.due_at = moment_or_none(facts["due_at"])
        self.classified |= step == "classify"
        self.offered |= step == "work_order.offered"
        self.reworked |= step in REWORKS
        self.unreachable |= step == "record_unreachable"
        self.was_merged |= self.state == "merged"
        self.confirmed |= step == "confirm_outcome"
        if step == "work_order.completed":
            self._record_answer(facts)
        if step in VISITS:
            self._record_return_visit(step, facts)

    def _record_ending(self, at: datetime) -> None:
        if self.lead is not None and not self._is_in_time(at):
            self.missed_by.add(self.lead)

    def _record_answer(self, facts: Object) -> None:
        self.answered = True
        self.answered_in_time = self._is_in_time(moment(facts["answered_at"]))
        is_kept = self.contacted_in_time and facts.get("rework") is True
        self.contacted_in_time = self._is_in_time(moment_or_none(facts["contacted_at"])) or is_kept

    def _is_in_time(self, at: datetime | None) -> bool:
        return at is not None and (self.due_at is None or at <= self.due_at)

    def _record_return_visit(self, step: str, facts: Object) -> None:
        self.visits += 1
        if step == "record_satisfied":
            self.resolved += facts["resolved"] is True
            self.satisfied += facts["score"] >= SATISFIED_FROM


def moment(text: str) -> datetime:
    """Parse a published timestamp. Raises: ValueError."""
    at = datetime.fromisoformat(text)
    if at.tzinfo is None:
        raise ValueError(f"a time without a zone: {text}")
    return at


def moment_or_none(text: str | None) -> datetime | None:
    """Parse a published timestamp; return None if it is missing."""
    return None if text is None else moment(text)


def read_cases(entries: Iterable[Object]) -> Iterator[Case]:
    """Yield the cases rebuilt from entries that are sorted by case number and position.

    Misordered, missing or contradictory entries are recorded in each case's `faults`.
    """
    seen: set[str] = set()
    before = ""
    for (number, case_id), group in groupby(entries, key=itemgetter("number", "case_id")):
        life = list(group)
        case = _rebuild_case(life)
        if case_id in seen or number <= before:
            case.faults.append("its entries do not stand where they belong")
        seen.add(case_id)
        before = number
        yield case


def _rebuild_case(life: list[Object]) -> Case:
    first = life[0]
    facts = first["facts"]
    case = Case(
        case_id=first["case_id"],
        number=first["number"],
        begun_by=first["step"],
        role=first["role"],
        reported_at=moment(first["at"]),
        place=facts.get("place") or WITHHELD,
        category=facts.get("category"),
        counted_as=facts.get("counted_as"),
    )
    if first["step"] not in BEGINNINGS:
        case.faults.append("it does not begin with a report")
    if [entry["position"] for entry in life] != list(range(1, len(life) + 1)):
        case.faults.append("its positions do not count from 1 without a gap")
    times = [moment(entry["at"]) for entry in life]
    if times != sorted(times):
        case.faults.append("its times run backwards")
    try:
        life = amend(life)
    except LookupError:
        case.faults.append("it corrects an entry that it does not have")
    for entry in life:
        case.take(entry)
    return case


def amend(life: list[Object]) -> list[Object]:
    """Return a case's entries with each correction applied to the latest entry of the step that it corrects.

    An entry that is marked `late` does not count. Raises: LookupError if there is no entry to correct.
    """
    counted = list(life)
    latest_index: dict[str, int] = {}
    for index, entry in enumerate(life):
        step, facts = entry["step"], entry["facts"]
        if facts and step in AMENDS:
            target = latest_index[AMENDS[step]]
            if step == "reopen":
                # The reopening has withdrawn the rating.
                counted[target] = life[target] | {"late": True, "facts": {}}
            else:
                counted[target] = life[target] | {"late": False, "facts": life[target]["facts"] | facts}
        elif not entry["late"]:
            latest_index[step] = index
    return counted
