"""Saves the steps that send or call off a rescuer, and copies a repair's changes to its rescue case."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Invalid, Refusal
from contracts.envelope import uuid7
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.danger import DangerStatus
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.case.lifecycle.advancing import Outcome, chain_step
from services.intake.case.model.case import Case
from services.intake.case.steps import alarms
from services.intake.case.steps.later_danger import is_live
from services.intake.case.steps.splitting import SecondCase
from services.intake.case.store.repository import CaseStore, MergedStore
from services.intake.case.store.saving import get_current_area, load_for_command, save, take_case_number
from services.intake.danger import rescue_plan
from services.intake.danger.directions import move_to_mention
from services.intake.danger.steps import confirm_at_once
from services.intake.recognition.recogniser import Recogniser, Recognition
from services.intake.recognition.repository import get_recogniser
from services.intake.reference.repository import find_category


def recognise_danger(case: Case, recogniser: Recogniser) -> Recognition | None:
    """Return the danger found in all the texts of a case's reporter, and in a transcript that raised it."""
    spoken = case.machine_words if case.current_alarm.transcribed else ()
    return recogniser.recognise(case.report.typed_text, case.place.address, *case.report.later_words, *spoken)


def send_rescuer(step: Outcome, uow: UnitOfWork, *, is_chosen: bool = False) -> Outcome:
    """Give a confirmed danger a rescuer, and return the extended step.

    If the rescue needs a second case, this function saves that case. If a dispatcher has chosen the category
    (`is_chosen`), any rescue category is accepted, whatever the text says. No rescuer is sent to a danger
    that lacks directions; it stays in the dispatchers' alarm.

    Raises: Invalid.
    """
    case = step.case
    if not (is_live(case) and alarms.is_confirmed(case)):
        return step
    before = uow.store(CaseStore).get(case.case_id)
    if case.lacks_directions and (before is None or before.danger.status is not DangerStatus.CONFIRMED):
        if case.danger.status is DangerStatus.CONFIRMED or is_chosen:
            raise Invalid(
                "the rescuer would learn neither the place nor the words; give the place or write a redaction"
            )
        return step
    step = move_to_mention(step, before, uow)
    case = step.case
    recogniser = get_recogniser(uow)
    is_rescue = recogniser.is_rescue(case.classification.category, None)
    if is_chosen and not is_rescue and case.danger.rescue_of is not None:
        raise Invalid(
            "a rescue needs a rescue category; to call it off, dismiss the danger", field="category"
        )
    found = None if is_chosen and is_rescue else recognise_danger(case, recogniser)
    plan = rescue_plan.plan_rescue(case, found, recogniser, partial(find_category, uow))
    if not plan.needs_second_case(case):
        return rescue_plan.rescue_in_own_case(step, plan, now=uow.now)
    grid = get_current_area(uow, case)
    # The latest words come first: they are likelier to tell of the danger.
    text = "\n".join((*reversed(case.report.later_words), case.report.text)).strip()[:MAX_TEXT_LENGTH]
    second = SecondCase(uuid7(), take_case_number(uow, grid.district), grid, text)
    outcome = rescue_plan.rescue_beside_repair(step, plan, second, now=uow.now)
    save(outcome.second, uow)
    return outcome.first


def resume_rescue(step: Outcome, before: Case | None, uow: UnitOfWork) -> Outcome:
    """Send the rescuer of a confirmed danger that nobody could find, once a step says where it is."""
    got_directions = before is not None and before.lacks_directions and not step.case.lacks_directions
    has_rescue_case = step.case.danger.rescue_id is not None
    return send_rescuer(step, uow) if got_directions and not has_rescue_case else step


def rescue_complainant(report: Outcome, uow: UnitOfWork) -> Outcome:
    """Send a rescuer at once if a complaint reports a certain danger.

    There may be nobody to confirm the danger, because a complaint is hidden from the grid worker and
    sometimes from the dispatchers. A guest's report gets no rescuer in this way.
    """
    if not (report.case.is_complaint and report.case.certain) or uow.principal.is_guest:
        return report
    return chain_step(report, lambda case: send_rescuer(confirm_at_once(case, now=uow.now), uow))


def merge_back(case: Case, uow: UnitOfWork) -> CaseReceipt | None:
    """If a case is a rescue that was called off and has ended, merge it into the repair that it came from."""
    if case.danger.rescue_of is None or not rescue_plan.is_called_off(case):
        return None
    repair = load_for_command(uow, case.danger.rescue_of)
    merged = uow.store(MergedStore)
    if repair.ending.aside_at:
        return None
    merged.put(repair.case_id, (*(merged.get(repair.case_id) or ()), case.case_id))
    return save(rescue_plan.merge_back(case, repair, now=uow.now), uow)


def repeat_on_rescue(repair: Case, step: Callable[[Case], Outcome], uow: UnitOfWork) -> None:
    """Copy new text or a corrected place from a repair to its rescue case, so that the rescuer sees it."""
    if repair.danger.rescue_id is not None and is_live(
        case := load_for_command(uow, repair.danger.rescue_id)
    ):
        # The rescue may have been corrected already, which is no reason to refuse the repair's step.
        with suppress(Refusal):
            save(step(case), uow)
