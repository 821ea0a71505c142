"""Builds the plan of one case, action by action. Pure."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from random import Random
from typing import Any, NamedTuple

from chassis import working_time
from chassis.working_time import Limit
from demo.plans.locations import Location
from demo.plans.matters import Matter
from demo.plans.planned_case import Action, ActionKind, CountedAs, FinalState, PlannedCase
from demo.plans.slots import DAY, Slots

RESIDENT, HOTLINE = "resident", "hotline"
DISPATCHER, ARCHIVIST, INSPECTOR = "dispatcher", "archivist", "inspector"
# No answer is planned this close to its due time: whether it is late must not depend on a second.
_MARGIN = timedelta(minutes=30)
_LATE_CHOICES = 6


class ReportDetails(NamedTuple):
    """The reporter, subject and location of a report.

    `categorised` is true if the reporter chooses the category.
    """

    key: str
    matter: Matter
    community: str
    grid: str
    spot: Location
    reporter: str
    counted_as: CountedAs
    categorised: bool = True
    anonymous: bool = False

    @property
    def worker(self) -> str:
        """The login of the grid worker."""
        return f"worker-{self.grid}"

    @property
    def clerk(self) -> str:
        """The login of the clerk."""
        return f"clerk-{self.community}"

    @property
    def verifier(self) -> str:
        """The login of whoever checks the result."""
        return self._get_login(self.matter.rules.verifier)

    @property
    def caller(self) -> str:
        """The login of whoever makes the return visit; no clerk does for her own report."""
        usual = self._get_login(self.matter.rules.caller)
        return DISPATCHER if usual == self.reporter else usual

    def _get_login(self, role: str) -> str:
        return {"grid_worker": self.worker, "clerk": self.clerk}.get(role, str(role))

    @property
    def by_worker(self) -> bool:
        """Whether the reporter is the grid worker."""
        return self.reporter == self.worker

    @property
    def channel(self) -> str:
        """The channel of the report."""
        return {RESIDENT: "web", HOTLINE: "hotline", self.clerk: "counter"}.get(self.reporter, "app")


class CaseBuilder:
    """Collects the actions of one case. `slot` is the number of the slot for the next action."""

    def __init__(self, details: ReportDetails, start: int, slots: Slots, rng: Random) -> None:
        self.details = details
        self.slot = start
        self.slots = slots
        self.rng = rng
        self.lead = details.matter.department
        self.cycle = 1
        self.escalation = 0
        self._due: datetime | None = None
        self._acts: list[Action] = []

    @property
    def matter(self) -> Matter:
        """The matter that is reported."""
        return self.details.matter

    @property
    def today(self) -> date:
        """The day of the current slot."""
        return self.slots[min(self.slot, len(self.slots) - 1)].day

    @property
    def now(self) -> str:
        """The current slot's time in ISO format; past the end of the plan, the last slot's time."""
        return self.slots[min(self.slot, len(self.slots) - 1)].at.isoformat()

    @property
    def fits(self) -> bool:
        """Whether all actions of the case take place before the plan ends."""
        return all(action.slot < len(self.slots) for action in self._acts)

    def build(self, scenario: str, end: FinalState) -> PlannedCase:
        """Return the case without the actions that would come after the end of the plan."""
        return PlannedCase(
            key=self.details.key,
            community=self.details.community,
            grid=self.details.grid,
            category=self.matter.code,
            scenario=scenario,
            counted_as=self.details.counted_as,
            final_state=end if self.fits else FinalState.OPEN,
            actions=tuple(action for action in self._acts if action.slot < len(self.slots)),
        )

    def add(
        self,
        kind: ActionKind,
        by: str,
        *,
        body: dict[str, Any] | None = None,
        evidence: Sequence[str] = (),
        evidence_before: Sequence[str] = (),
        case: str | None = None,
    ) -> None:
        """Add an action at the current slot."""
        self._acts.append(
            Action(
                slot=self.slot,
                kind=kind,
                by=by,
                cycle=self.cycle,
                lead=self.lead,
                body=body or {},
                evidence=tuple(evidence),
                evidence_before=tuple(evidence_before),
                case=case,
            )
        )

    def wait(self, minimum: int = 1, maximum: int = 1) -> None:
        """Advance by a random number of slots."""
        self.slot = self.slots.after(self.slot, self.rng.randint(minimum, maximum))

    def wait_for_working_slots(self, minimum: int = 1, maximum: int = 1) -> None:
        """Advance by a random number of slots in working hours."""
        self.slot = self.slots.working_after(self.slot, self.rng.randint(minimum, maximum))

    def wait_until(self, day: date) -> None:
        """Advance to the first slot of a day."""
        after = self.slots.between(day, day + DAY)
        self.slot = after[0] if after else len(self.slots)

    def choose(self, texts: Sequence[str]) -> str:
        """Return one of the texts at random."""
        return self.rng.choice(texts)

    def start_next_cycle(self, limit: Limit) -> None:
        """Begin the next cycle with its own time limit."""
        self.cycle += 1
        self.start_limit(limit)

    def start_limit(self, limit: Limit | None = None) -> None:
        """Start the time limit of an order that is offered now."""
        if self.slot < len(self.slots):
            at = self.slots[self.slot].at
            self._due = working_time.compute_due(at, limit or self.matter.limit, self.slots.calendar).at

    def set_due_on(self, day: date) -> None:
        """Set the order's due date explicitly."""
        self._due = self.slots.calendar.to_utc(day.toordinal(), self.slots.calendar.hours.closing)

    def extend_due(self, days: int) -> None:
        """Extend the time limit."""
        if self._due is not None:
            self._due = working_time.extend_due(self._due, days, self.matter.limit, self.slots.calendar).at

    def wait_until_done(self, *, late: bool) -> None:
        """Advance to a slot within the time limit or, if `late`, soon after it."""
        due = self._due
        if due is None or self.slot >= len(self.slots):
            return
        # A slot within the margin is neither in time nor late.
        first, last = self.slots.first_from(due - _MARGIN), self.slots.first_from(due + _MARGIN)
        fitting = [
            each
            for each in (range(max(last, self.slot), len(self.slots)) if late else range(self.slot, first))
            if self.matter.urgent or self.slots[each].works
        ]
        fitting = fitting[:_LATE_CHOICES] if late else fitting
        # Work that may take days is not completed in the slot in which it is signed for.
        fitting = fitting[1:] or fitting
        self.slot = self.rng.choice(fitting) if fitting else len(self.slots)
