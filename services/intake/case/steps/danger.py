"""Danger to life 生命危险: raising, confirming and dismissing it, and routing the case. Pure."""

from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

import msgspec

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Urgency
from services.intake.case.case import Actor, Case, Outcome, Routing, actor_for, advance, followed_by
from services.intake.case.guards import GuardInput
from services.intake.case.lifecycle import CASE, UNRESOLVED, By, Row, State, Step, transition
from services.intake.case.steps.classification import classify_by_rule, correct_by_rule, waits_for_dispatcher
from services.intake.reference.values import Category

ANSWER_WITHIN = timedelta(minutes=5)
# With these the grid worker has been woken, and the department if there is one.
_IN_FORCE = frozenset({DangerStatus.ALERTED, DangerStatus.CONFIRMED})


class DangerCategories(NamedTuple):
    """The candidate categories for a confirmed danger; a category that is not in force is None."""

    of_rule: Category | None = None
    named: Category | None = None
    other: Category | None = None

    @property
    def first(self) -> Category | None:
        """The first available of: the matching rule's category, the reporter's choice, the fallback."""
        return self.of_rule or self.named or self.other


def flag_report(case: Case, *, ticked: bool, recognised: bool, now: datetime) -> Case:
    """Flag a new case as a danger if the reporter ticked the box or the danger rules matched.

    If the category is urgent, the alert is raised at once.
    """
    if not (ticked or recognised):
        return case
    is_urgent = case.urgency is Urgency.URGENT
    return msgspec.structs.replace(
        case,
        danger=True,
        danger_status=DangerStatus.ALERTED if ticked or is_urgent else DangerStatus.SUSPECTED,
        danger_due_at=None if is_urgent else now + ANSWER_WITHIN,
    )


def changes_for_answer(case: Case, *, recognised: bool, now: datetime) -> dict[str, object]:
    """Return the field changes that send a danger in the reporter's answer to the dispatcher."""
    if not (case.danger or recognised):
        return {}
    if case.danger and case.lead is not None:
        return {}
    status = case.danger_status if case.danger else DangerStatus.SUSPECTED
    return {"danger": True, "danger_status": status, "danger_due_at": now + ANSWER_WITHIN}


def changes_for_addition(case: Case, *, recognised: bool, now: datetime) -> dict[str, object]:
    """Return the field changes that send a new danger in added words to the dispatcher."""
    is_new = recognised and not case.danger and case.state in UNRESOLVED
    return changes_for_answer(case, recognised=True, now=now) if is_new else {}


def confirm(
    case: Case, command: ConfirmDanger, principal: Principal, categories: DangerCategories, *, now: datetime
) -> Outcome:
    """确认危险: a dispatcher confirms the danger, and the case goes to the department for it."""
    actor = actor_for(case, Step.CONFIRM_DANGER, principal, command.expected_version, now=now)
    row = transition(case.state, Step.CONFIRM_DANGER, _guard_input(case, actor))
    return _route_danger(_apply_confirmation(case, row, actor, DangerStatus.CONFIRMED), categories, now=now)


def time_out(case: Case, categories: DangerCategories, *, now: datetime) -> Outcome:
    """Treat an unanswered danger as confirmed after its timeout; it stays on the dispatcher's desk."""
    actor = Actor(By.SYSTEM, now)
    row = transition(case.state, Step.CONFIRM_DANGER, _guard_input(case, actor), kind=Trigger.TIMER)
    if row is None:
        return Outcome(msgspec.structs.replace(case, danger_due_at=None), (), ())
    status = DangerStatus.CONFIRMED if case.danger_status is DangerStatus.CONFIRMED else DangerStatus.ALERTED
    return _route_danger(_apply_confirmation(case, row, actor, status), categories, now=now)


def confirm_implicitly(case: Case, actor: Actor) -> Outcome | None:
    """Confirm a danger because a dispatcher has acted on the case; None if already confirmed."""
    facts = _guard_input(case, actor)
    if CASE.refusals(case.state, Step.CONFIRM_DANGER, facts) is None:
        return None
    return _apply_confirmation(
        case, transition(case.state, Step.CONFIRM_DANGER, facts), actor, DangerStatus.CONFIRMED
    )


def dismiss(
    case: Case, command: DismissDanger, principal: Principal, named: Category | None, *, now: datetime
) -> Outcome:
    """排除危险: dismiss the danger, so that the case continues as an ordinary report.

    `named` is its category as an ordinary report. If the danger had sent it elsewhere, it goes back there.
    """
    actor = actor_for(case, Step.DISMISS_DANGER, principal, command.expected_version, now=now)
    row = transition(case.state, Step.DISMISS_DANGER, _guard_input(case, actor))
    changes = {
        "danger": False,
        "danger_status": DangerStatus.DISMISSED,
        "danger_due_at": None,
        "before_danger": None,
    }
    fields = {"lead": case.lead, "alerted": case.danger_status in _IN_FORCE}
    outcome = advance(case, row, actor, changes=changes, detail={}, event_fields=fields)
    before = case.before_danger
    if before is not None and named is not None and named.code != case.category:
        return followed_by(outcome, partial(correct_by_rule, category=named, lead=before.lead, now=now))
    return outcome if waits_for_dispatcher(outcome.case) else _dispatch_if_possible(outcome, named, now=now)


def reroute_to(case: Case, categories: DangerCategories) -> Category | None:
    """Return the category for a danger in a case that a department is handling as routine work."""
    to = categories.of_rule
    is_routine = case.lead is not None and case.urgency is not Urgency.URGENT
    return to if is_routine and to is not None and to.code != case.category else None


def can_be_dispatched(case: Case) -> bool:
    """Return whether a case can be classified now; an open question does not hold up a danger."""
    return case.state is State.REPORTED or (case.danger and case.state is State.AWAITING_REPORTER)


def _apply_confirmation(case: Case, row: Row, actor: Actor, status: DangerStatus) -> Outcome:
    changes = {"danger": True, "danger_status": status, "danger_due_at": None}
    fields = {"lead": case.lead, "alerted": case.danger_status in _IN_FORCE}
    return advance(case, row, actor, changes=changes, detail={}, event_fields=fields)


def _route_danger(confirmed: Outcome, categories: DangerCategories, *, now: datetime) -> Outcome:
    """Send a confirmed danger to its department, and remember where the case was going before."""
    case, to = confirmed.case, reroute_to(confirmed.case, categories)
    if to is None:
        outcome = _dispatch_if_possible(confirmed, categories.first, now=now)
    else:
        # The department that is about to lose the order is not woken.
        told = tuple(msgspec.structs.replace(each, lead=None) for each in confirmed.events)
        outcome = followed_by(confirmed._replace(events=told), partial(correct_by_rule, category=to, now=now))
    if case.category is None or case.category == outcome.case.category:
        return outcome
    before = Routing(category=case.category, lead=case.lead)
    return outcome._replace(case=msgspec.structs.replace(outcome.case, before_danger=before))


def _dispatch_if_possible(outcome: Outcome, category: Category | None, *, now: datetime) -> Outcome:
    if category is None or not can_be_dispatched(outcome.case):
        return outcome
    return followed_by(outcome, lambda case: classify_by_rule(case, category, now=now))


def _guard_input(case: Case, actor: Actor) -> GuardInput:
    return GuardInput(
        by=actor.by,
        now=actor.now,
        danger=case.danger,
        danger_confirmed=case.danger_status is DangerStatus.CONFIRMED,
        due_at=case.danger_due_at,
    )
