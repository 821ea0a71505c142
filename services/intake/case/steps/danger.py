"""A danger to life 生命危险: how it is raised, confirmed and dismissed, and where it goes. Pure."""

from datetime import datetime, timedelta
from typing import NamedTuple

import msgspec

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Urgency
from services.intake.case.case import Case, Decided, Mover, advance, followed_by, mover_of
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import CASE, By, Row, State, Step, transition
from services.intake.case.steps.classification import classify_by_rule, waits_for_dispatcher
from services.intake.reference.values import Category

ANSWER_WITHIN = timedelta(minutes=5)
# With these the grid worker has been woken, and the department if there is one.
_IN_FORCE = frozenset({DangerStatus.ALERTED, DangerStatus.CONFIRMED})


class Destinations(NamedTuple):
    """The categories that a confirmed danger can go to; None where there is none in force."""

    of_rule: Category | None = None
    named: Category | None = None
    other: Category | None = None

    @property
    def first(self) -> Category | None:
        """The kind of emergency counts before what the reporter chose."""
        return self.of_rule or self.named or self.other


def of_report(case: Case, *, ticked: bool, recognised: bool, now: datetime) -> Case:
    """Return a new case with its danger. An urgent category bears out what the words suggest."""
    if not (ticked or recognised):
        return case
    is_urgent = case.urgency is Urgency.URGENT
    return msgspec.structs.replace(
        case,
        danger=True,
        danger_status=DangerStatus.ALERTED if ticked or is_urgent else DangerStatus.SUSPECTED,
        danger_due_at=None if is_urgent else now + ANSWER_WITHIN,
    )


def of_answer(case: Case, *, recognised: bool, now: datetime) -> dict[str, object]:
    """Return the changes by which a reporter's answer puts a danger before the dispatcher."""
    if not (case.danger or recognised):
        return {}
    if case.danger and case.lead is not None:
        return {}
    status = case.danger_status if case.danger else DangerStatus.SUSPECTED
    return {"danger": True, "danger_status": status, "danger_due_at": now + ANSWER_WITHIN}


def confirm(
    case: Case, command: ConfirmDanger, principal: Principal, to: Destinations, *, now: datetime
) -> Decided:
    """确认危险 by a dispatcher."""
    mover = mover_of(case, Step.CONFIRM_DANGER, principal, command.expected_version, now=now)
    row = transition(case.state, Step.CONFIRM_DANGER, _facts(case, mover))
    return _dispatched(_confirmed(case, row, mover, DangerStatus.CONFIRMED), to.first, now=now)


def time_out(case: Case, to: Destinations, *, now: datetime) -> Decided:
    """Count a danger as confirmed that nobody has answered in time; it stays on the dispatcher's desk."""
    mover = Mover(By.SYSTEM, now)
    row = transition(case.state, Step.CONFIRM_DANGER, _facts(case, mover), kind=Trigger.TIMER)
    if row is None:
        return Decided(msgspec.structs.replace(case, danger_due_at=None), (), ())
    status = DangerStatus.CONFIRMED if case.danger_status is DangerStatus.CONFIRMED else DangerStatus.ALERTED
    return _dispatched(_confirmed(case, row, mover, status), to.first, now=now)


def confirmed_by_step(case: Case, mover: Mover) -> Decided | None:
    """Confirm a danger because a dispatcher has acted on it; None if it is confirmed already."""
    facts = _facts(case, mover)
    if CASE.refusals(case.state, Step.CONFIRM_DANGER, facts) is None:
        return None
    return _confirmed(case, transition(case.state, Step.CONFIRM_DANGER, facts), mover, DangerStatus.CONFIRMED)


def dismiss(
    case: Case, command: DismissDanger, principal: Principal, named: Category | None, *, now: datetime
) -> Decided:
    """排除危险: the report goes the way that it would have gone without the alarm."""
    mover = mover_of(case, Step.DISMISS_DANGER, principal, command.expected_version, now=now)
    row = transition(case.state, Step.DISMISS_DANGER, _facts(case, mover))
    changes = {"danger": False, "danger_status": DangerStatus.DISMISSED, "danger_due_at": None}
    fields = {"lead": case.lead, "alerted": case.danger_status in _IN_FORCE}
    decided = advance(case, row, mover, changes=changes, detail={}, event_fields=fields)
    return decided if waits_for_dispatcher(decided.case) else _dispatched(decided, named, now=now)


def can_be_dispatched(case: Case) -> bool:
    """Return whether a case waits to be classified; a danger does so even while a question is open."""
    return case.state is State.REPORTED or (case.danger and case.state is State.AWAITING_REPORTER)


def _confirmed(case: Case, row: Row, mover: Mover, status: DangerStatus) -> Decided:
    changes = {"danger": True, "danger_status": status, "danger_due_at": None}
    fields = {"lead": case.lead, "alerted": case.danger_status in _IN_FORCE}
    return advance(case, row, mover, changes=changes, detail={}, event_fields=fields)


def _dispatched(decided: Decided, category: Category | None, *, now: datetime) -> Decided:
    if category is None or not can_be_dispatched(decided.case):
        return decided
    return followed_by(decided, lambda case: classify_by_rule(case, category, now=now))


def _facts(case: Case, mover: Mover) -> Facts:
    return Facts(
        by=mover.by,
        now=mover.now,
        danger=case.danger,
        danger_confirmed=case.danger_status is DangerStatus.CONFIRMED,
        due_at=case.danger_due_at,
    )
