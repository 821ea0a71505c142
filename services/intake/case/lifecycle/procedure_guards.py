"""Conditions of applications, mediations, petitions and their conclusions. Pure."""

import re
from collections.abc import Collection, Iterable

from msgspec.structs import replace

from chassis.refusal import Conflict, Invalid
from contracts.intake.events import Closure
from contracts.intake.views.petitions import PetitionStage
from contracts.procedures import Procedure, Remedy
from services.intake.case.lifecycle.guard_input import GuardInput, Meeting
from services.intake.case.lifecycle.guards import is_unsigned
from services.intake.case.model.absence import has_reporter_died, is_reporter_absent, is_secret
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_application, get_mediation, get_petition, get_record
from services.intake.case.model.states import UNRESOLVED, State
from services.intake.reference.values import Department
from services.refusals import OwnAnswer

_SEPARATORS = re.compile(r"[,，、;；\s]+")


def lacks_papers(facts: GuardInput) -> bool:
    """The case is an application for which a required document is missing, and none waits for its check."""
    application = get_application(facts.case)
    if application is None:
        return False
    return bool(application.missing) and not (application.voided or application.to_check)


def has_papers_to_check(facts: GuardInput) -> bool:
    """The window has not looked at what a resident has sent."""
    application = get_application(facts.case)
    return application is not None and application.to_check


def takes_papers(facts: GuardInput) -> bool:
    """The applicant is alive, and a paper is missing or the window has not checked the papers yet."""
    return not has_reporter_died(facts.case) and (lacks_papers(facts) or has_papers_to_check(facts))


def awaits_papers_of_the_dead(facts: GuardInput) -> bool:
    """The window waits for the papers of an applicant who has died, and may know of the death."""
    case = facts.case
    is_waiting = case.awaits_papers and get_application(case) is not None
    return is_waiting and has_reporter_died(case) and not is_secret(case)


def has_its_reporter_back(facts: GuardInput) -> bool:
    """The reporter is no longer absent, and still owes papers or an answer."""
    case = facts.case
    application = get_application(case)
    # An absence ends the wait for papers by marking the application as `to_check`.
    owes_papers = bool(application and application.missing and application.to_check)
    owes_something = case.report.question_open or owes_papers
    return owes_something and not (is_reporter_absent(case) or is_secret(case) or case.danger.is_active)


def has_lost_its_applicant(facts: GuardInput) -> bool:
    """The case is an application and no danger, and the window may know that its applicant is gone."""
    case = facts.case
    is_plain = get_application(case) is not None and not (is_secret(case) or case.danger.is_active)
    return is_plain and is_reporter_absent(case)


def is_undecided_application(facts: GuardInput) -> bool:
    """The case is an application that has never been decided."""
    case = facts.case
    return get_application(case) is not None and case.work.cycle == 1 and case.conclusion is None


def is_unsigned_or_undecided(facts: GuardInput) -> bool:
    """No department has signed for the report, or it is an application that has never been decided."""
    return is_unsigned(facts) or is_undecided_application(facts)


def has_valid_certificate(facts: GuardInput) -> bool:
    """The window has issued a certificate, and has not voided it."""
    application = get_application(facts.case)
    return application is not None and facts.case.ending.closure is Closure.SELF and not application.voided


def is_open_dispute(facts: GuardInput) -> bool:
    """The case is a dispute, and is not confidential."""
    return facts.case.procedure is Procedure.DISPUTE and not facts.case.confidential


def is_peaceful_meeting(facts: GuardInput) -> bool:
    """The meeting reveals no violence."""
    return not facts.get_request(Meeting).reveals_violence


def is_peaceful_mediation(facts: GuardInput) -> bool:
    """The case is a dispute that is not confidential, and the meeting reveals no violence."""
    return is_open_dispute(facts) and is_peaceful_meeting(facts)


def is_violent_mediation(facts: GuardInput) -> bool:
    """The case is a dispute that is not confidential, and the meeting reveals violence."""
    return is_open_dispute(facts) and not is_peaceful_meeting(facts)


def has_all_consents(facts: GuardInput) -> bool:
    """The parties are known, and all accept the mediation."""
    return _has_consent(facts.case)


def require_consent(facts: GuardInput) -> None:
    """All parties accept the mediation (人民调解法 17). Raises: Invalid."""
    check_consent(facts.case, field="text")


def check_consent(case: Case, *, field: str) -> None:
    """Check that the parties are known, and that all accept the mediation. Raises: Invalid."""
    if not _has_consent(case):
        raise Invalid(
            "mediation needs the consent of every party; record the parties and their consent first",
            field=field,
        )


def _has_consent(case: Case) -> bool:
    consents = get_mediation(case).consents
    return bool(consents) and all(each.agrees for each in consents)


def is_petition(facts: GuardInput) -> bool:
    """The case is a petition."""
    return facts.case.procedure is Procedure.PETITION


def is_unaccepted_petition(facts: GuardInput) -> bool:
    """The case is a petition that its lead has neither accepted nor returned."""
    return is_petition(facts) and not facts.case.work.returned and not get_petition(facts.case).accepted_on


def is_first_petition(facts: GuardInput) -> bool:
    """The case is an original petition, not the review of a petition."""
    return is_petition(facts) and get_petition(facts.case).review_of is None


def is_reviewable_petition(facts: GuardInput) -> bool:
    """The case is a petition that is not final, and has no review yet."""
    record = get_petition(facts.case)
    return is_petition(facts) and record.stage is not PetitionStage.FINAL and record.review_id is None


def has_order_to_conclude(facts: GuardInput) -> bool:
    """The procedure ends with a conclusion, and the case has an order."""
    return bool(facts.case.restriction.rules.findings) and facts.case.work.order_id is not None


def lacks_conclusion(facts: GuardInput) -> bool:
    """The procedure ends with a conclusion, and the case has none yet."""
    return bool(facts.case.restriction.rules.findings) and facts.case.conclusion is None


def has_conclusion(facts: GuardInput) -> bool:
    """The case has a conclusion, which the step corrects."""
    return bool(facts.case.restriction.rules.findings) and facts.case.conclusion is not None


def has_plain_result(facts: GuardInput) -> bool:
    """The case has no conclusion."""
    return not has_conclusion(facts)


def has_correctable_decision(facts: GuardInput) -> bool:
    """The case is a decided application, but not a certificate that the window issued on the spot."""
    case = facts.case
    is_on_the_spot = case.ending.closure is Closure.SELF
    return case.procedure is Procedure.APPLICATION and has_conclusion(facts) and not is_on_the_spot


def check_reviewers(case: Case, departments: Iterable[str | None]) -> None:
    """Check that none of these departments is recused from a case. Raises: OwnAnswer."""
    if any(map(case.restriction.recuses, departments)):
        raise OwnAnswer


def require_other_reviewer(facts: GuardInput) -> None:
    """The result of a petition's review is not from a department that answered before. Raises: OwnAnswer."""
    check_reviewers(facts.case, [facts.case.work.lead])


def add_successors(case: Case, departments: Collection[Department]) -> Case:
    """Return a review from which the successors of those who answered before are recused too.

    A review whose result has been checked stays as it is.
    """
    if case.state not in (*UNRESOLVED, State.ANSWERED):
        return case
    petition = get_petition(case)
    recused = petition.answered_before
    while successors := _list_successors(recused, departments):
        recused += successors
    if recused == petition.answered_before:
        return case
    record = replace(get_record(case), petition=replace(petition, answered_before=recused))
    return case.with_changes(proceeding=record)


def _list_successors(codes: tuple[str, ...], departments: Collection[Department]) -> tuple[str, ...]:
    """Return the other departments that have the name or code of one of these among their former names."""
    names = {*codes, *(each.name.removeprefix("区") for each in departments if each.code in codes)} - {""}
    return tuple(
        each.code
        for each in departments
        if each.code not in codes
        and any(name.removeprefix("区") in names for name in _SEPARATORS.split(each.former))
    )


def result_stands(case: Case) -> bool:
    """Return whether a case's result is a decision or a petition's answer.

    An ordinary report about a benefit that has ended without a decision leaves nothing to appeal against, so
    it can be sent back. So can any danger.
    """
    remedy = case.restriction.rules.remedy
    is_decision = case.conclusion is not None or get_application(case) is not None
    return not case.holds_danger and (remedy is Remedy.REVIEW or (remedy is Remedy.APPEAL and is_decision))


def require_revisable_result(facts: GuardInput) -> None:
    """The result is neither a decision on an application nor a petition's answer. Raises: Conflict."""
    if not result_stands(facts.case):
        return
    if facts.case.restriction.rules.remedy is Remedy.REVIEW:
        raise Conflict("an answered petition is not reopened; ask for a review, as the answer explains")
    raise Conflict("a decided application is not reopened; appeal as the decision explains, or apply again")
