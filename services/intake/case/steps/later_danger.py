"""Reports a danger found in later text as a new case, if no order of the original case covers it. Pure."""

from datetime import datetime

from msgspec.structs import replace

from chassis.principal import Principal
from contracts.intake.commands.cases import Allowance
from contracts.intake.events import CaseTextAdded
from contracts.intake.views.danger import DangerStatus
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Evidence
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.lifecycle.permissions import find_role
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED, By, State, Step
from services.intake.case.steps import alarms, guests, inheritance, splitting
from services.intake.case.steps.splitting import SecondCase, SplitOutcome
from services.intake.recognition.recogniser import Recognition


def is_live(case: Case) -> bool:
    """Return whether a case is a danger that a dispatcher or a department is still handling."""
    return case.holds_danger and case.state in UNRESOLVED


def is_disputed(case: Case, principal: Principal) -> bool:
    """Return whether an addition by this caller objects to the unchecked result of a danger.

    Such an addition is treated as a danger, because no rule would recognise one in a text like "still not
    fixed". Raises: ForeignGrid, Forbidden.
    """
    is_answered = case.holds_danger and case.state is State.ANSWERED
    return is_answered and find_role(case, principal, Step.ADD_TEXT) is not By.DISPATCHER


def report(
    step: Outcome, second: SecondCase, found: Recognition, evidence: tuple[Evidence, ...], *, now: datetime
) -> SplitOutcome:
    """Create a new danger case from the text of a step, and link the two cases."""
    case = step.case
    second = second._replace(text=_append_first_report(second.text, case))
    new = splitting.build_second_case(case.with_changes(reported_at=now, occurred_at=now), second)
    new = inheritance.restrict_if_quoting(alarms.flag_report(new, found, now=now), case)
    if case.danger.beyond_limit:
        new = guests.hold_for_dispatcher(new, Allowance.FLOODED, now=now)
    first = add_link(step, new)._replace(
        case=case.with_changes(split_with=(*case.split_with, new.case_id)),
        # The new report wakes the dispatchers.
        events=tuple(
            replace(each, suspected=False) if isinstance(each, CaseTextAdded) else each
            for each in step.events
        ),
    )
    return SplitOutcome(first, splitting.record_second(new, case, second.grid, evidence, now=now))


def add_link(step: Outcome, to: Case) -> Outcome:
    """Add to a step's timeline entries a link to the case that handles its danger."""
    link = {"danger_id": str(to.case_id), "danger_number": to.number}
    return step._replace(entries=tuple(replace(each, detail=each.detail | link) for each in step.entries))


def _append_first_report(text: str, case: Case) -> str:
    """Return the new text followed by the earlier text, which may say what and where the danger is."""
    said = (case.report.typed_text, *case.report.later_words)
    earlier = "\n".join(each for each in said if each and each != text)
    label = "First report: " if text.isascii() else "原上报："
    return f"{text}\n{label}{earlier}"[:MAX_TEXT_LENGTH] if earlier else text


def was_dismissed(case: Case, found: Recognition) -> bool:
    """Return whether a dispatcher has dismissed this danger in a transcript that nobody has accepted yet."""
    alarm = case.current_alarm
    is_dismissed = case.danger.status is DangerStatus.DISMISSED
    return is_dismissed and case.unheard and alarm.transcribed and alarm.kind == found.rule
