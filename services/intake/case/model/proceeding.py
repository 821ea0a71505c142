"""The record of a case's application, mediation or petition, and how the loop's steps affect it. Pure."""

from datetime import timedelta

from msgspec.structs import replace

from chassis.principal import Principal
from contracts.intake.views.applications import Application
from contracts.intake.views.mediation import Mediation
from contracts.intake.views.petitions import Petition
from contracts.intake.views.proceedings import CaseProceeding, Conclusion
from contracts.procedures import AGREEMENTS, STAFF, Procedure
from services.intake.case.model.case import Case
from services.intake.case.model.states import SIX_STEPS, State

TIME_FOR_PAPERS = timedelta(days=30)


def get_record(case: Case) -> CaseProceeding:
    """Return a case's record, or an empty one."""
    return case.proceeding or CaseProceeding()


def get_application(case: Case) -> Application | None:
    """Return a case's application; None if its category has turned the case into another kind of matter."""
    return get_record(case).application if case.procedure is Procedure.APPLICATION else None


def get_decision(case: Case) -> Conclusion | None:
    """Return the decision of an application, once it is valid: when the case has been answered."""
    is_answered = SIX_STEPS[case.state] >= SIX_STEPS[State.ANSWERED]
    return case.conclusion if is_answered and get_application(case) is not None else None


def get_mediation(case: Case) -> Mediation:
    """Return a case's mediation, or an empty one."""
    return get_record(case).mediation or Mediation()


def get_petition(case: Case) -> Petition:
    """Return a case's petition, or an empty one."""
    return get_record(case).petition or Petition()


def add_worker(case: Case, principal: Principal) -> Case:
    """Record the caller as having worked on a case. Such a person may not approve the case's result."""
    workers = {*case.interests.workers, *filter(None, [principal.account])}
    roles = {*case.interests.worker_roles, *(each for each in STAFF if principal.has(each))}
    interests = replace(case.interests, workers=tuple(sorted(workers)), worker_roles=tuple(sorted(roles)))
    return case.with_changes(interests=interests)


def clear_outdated(before: Case, after: Case) -> Case:
    """Clear the parts of a case's record that a step has made obsolete.

    The conclusion and `waits_until` are cleared if the cycle, lead or procedure changes, or the order is
    returned. `waits_until` is also cleared if the state changes. Nothing is cleared if the step itself has
    written the record.
    """
    record = after.proceeding
    if record is None or record is not before.proceeding:
        return after
    is_reassigned = before.procedure != after.procedure or before.work.lead != after.work.lead
    has_changed_hands = after.work.returned or is_reassigned
    if has_changed_hands or after.work.cycle != before.work.cycle:
        return after.with_changes(proceeding=replace(record, waits_until=None, conclusion=None))
    if before.waits_until is not None and after.state is not before.state:
        return after.with_changes(proceeding=replace(record, waits_until=None))
    return after


def judge_agreement(before: Case, after: Case) -> Case:
    """Record whether a mediated agreement was kept.

    A passed check marks the agreement as kept, and a failed check as broken. Reopening the case makes it
    undecided again.
    """
    agreement = before.conclusion
    is_redone = after.work.cycle != before.work.cycle
    is_check = before.state is State.ANSWERED
    if agreement is None or agreement.finding not in AGREEMENTS or not (is_check or is_redone):
        return after
    kept = not is_redone if is_check else None
    mediation = replace(get_mediation(after), kept=kept)
    broken = agreement if kept is False else None
    return after.with_changes(
        proceeding=replace(get_record(after), mediation=mediation, broken_agreement=broken)
    )
