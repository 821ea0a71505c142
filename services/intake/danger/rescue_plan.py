"""救援: a confirmed danger gets a rescuer, in its own case or in a second one beside a repair. Pure."""

from collections.abc import Callable
from datetime import datetime
from typing import NamedTuple

from msgspec.structs import replace

from contracts.intake.views.cases import Redaction
from contracts.intake.views.danger import DangerStatus
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guard_input import MainCase
from services.intake.case.lifecycle.permissions import check_step
from services.intake.case.model.case import Case
from services.intake.case.model.danger import Danger
from services.intake.case.model.states import By, State, Step
from services.intake.case.steps import alarms, inheritance, later_danger, splitting
from services.intake.case.steps.classification import waits_for_dispatcher
from services.intake.case.steps.splitting import SecondCase, SplitOutcome
from services.intake.recognition.recogniser import Recogniser, Recognition
from services.intake.recognition.routing import was_rescue
from services.intake.reference.values import Category


class RescuePlan(NamedTuple):
    """The case's own category, and the rescuer's category if it differs. Each is None if not in force."""

    named: Category | None = None
    rescuer: Category | None = None

    def needs_second_case(self, case: Case) -> bool:
        """Return whether the case is a repair that goes on beside the rescue."""
        return self.rescuer is not None and (
            self.named is not None or case.work.lead is not None or case.is_complaint or bool(case.recused)
        )


def plan_rescue(
    case: Case,
    found: Recognition | None,
    recogniser: Recogniser,
    category: Callable[[str], Category | None],
) -> RescuePlan:
    """Choose who rescues: the case's department, the danger rule's department, or the district's fallback."""
    codes = (
        case.classification.category,
        found and found.category,
        recogniser.other_category,
        recogniser.general_rescue,
    )
    named, of_rule, other, last_resort = (category(code) if code else None for code in codes)
    if named is not None and named.traits.meaning != case.traits.meaning:
        named = None
    # The community answers a neighbour watch, whose address registry shows beside this case alone.
    is_made_for_it = case.report.reported_by is By.SYSTEM or case.danger.rescue_of is not None
    is_rescue = (
        recogniser.is_rescue(named.code, found) if named else was_rescue(case.traits, found and found.rule)
    )
    if case.recused:
        # The department of a review's category has usually answered before.
        return RescuePlan(named, of_rule or other or last_resort)
    if named is None and case.work.lead is None:
        return RescuePlan(None, of_rule or other or last_resort)
    return RescuePlan(named, None if is_made_for_it or is_rescue else of_rule or other)


def rescue_in_own_case(step: Outcome, plan: RescuePlan, *, now: datetime) -> Outcome:
    """Make the case itself the rescue."""
    if step.case.is_complaint:
        return step
    if plan.rescuer is not None:
        alarm = replace(step.case.current_alarm, routed_to=plan.rescuer.code)
        step = step._replace(case=step.case.with_danger(alarm=alarm))
    return alarms.mark_as_rescue(alarms.dispatch_if_possible(step, plan.rescuer or plan.named, now=now))


def rescue_beside_repair(
    step: Outcome, plan: RescuePlan, second: SecondCase, *, now: datetime
) -> SplitOutcome:
    """Dispatch the rescue as a second case, and let the repair proceed as if it had no danger."""
    case, rescuer = step.case, plan.rescuer
    assert rescuer is not None, "the plan needs a second case"
    new = splitting.build_second_case(
        case.with_changes(reported_at=now, occurred_at=now), second
    ).with_changes(
        category=rescuer.code,
        stated_traits=rescuer.traits,
        danger=Danger(
            is_active=True,
            status=DangerStatus.CONFIRMED,
            alarm=replace(case.current_alarm, possible=False, denied=False),
            rescue_of=case.case_id,
        ),
    )
    new = inheritance.restrict_if_quoting(new, case)
    evidence = splitting.list_report_evidence(case)
    if case.is_complaint:
        # Kind and place, without the accusation.
        kind = case.current_alarm.kind or rescuer.name
        new = new.with_changes(text=kind, redaction=Redaction(text=kind), accusation=None)
        evidence = ()
    reported = splitting.record_second(new, case, second.grid, evidence, now=now)
    repair = later_danger.add_link(step, new)._replace(
        case=case.with_danger(rescue_id=new.case_id).with_changes(split_with=(*case.split_with, new.case_id))
    )
    if case.state is State.REPORTED and not waits_for_dispatcher(case.with_danger(is_active=False)):
        repair = alarms.dispatch_if_possible(repair, plan.named, now=now)
    return SplitOutcome(
        repair, alarms.mark_as_rescue(alarms.dispatch_if_possible(reported, rescuer, now=now))
    )


def is_called_off(case: Case) -> bool:
    """Return whether a rescue case is finished because its danger was dismissed and its order has ended."""
    return (
        case.danger.rescue_of is not None
        and not case.danger.is_active
        and case.work.returned
        and case.state is State.CLASSIFIED
    )


def merge_back(case: Case, repair: Case, *, now: datetime) -> Outcome:
    """并案: merge a rescue that was called off into the report from which it came."""
    return advance(
        case,
        check_step(case, Step.MERGE, Actor(By.RULE, now), request=MainCase(is_open=True)),
        Actor(By.SYSTEM, now),
        changes={
            "master_id": repair.case_id,
            "aside_at": now,
            "danger": replace(case.danger, rescue_of=None),
        },
        detail={"master_id": str(repair.case_id), "master": repair.number},
        event_fields={"master_id": repair.case_id},
    )
