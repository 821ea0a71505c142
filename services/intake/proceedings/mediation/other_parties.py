"""What the parties of a mediation other than its reporter may know, and when they are told. Pure."""

from datetime import datetime
from uuid import UUID

from msgspec.structs import replace

from contracts.intake.events import CasePartiesInformed, PartyNews
from contracts.intake.views.mediation import Mediation
from contracts.intake.views.proceedings import CaseProceeding, Conclusion, PersonPart
from contracts.procedures import AGREEMENTS, Procedure
from services.intake.case.lifecycle.advancing import Outcome, build_event
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_mediation, get_record
from services.intake.case.model.states import SIX_STEPS, State


def list_informed(case: Case) -> tuple[UUID, ...]:
    """Return the other parties who may know of a mediation.

    Nobody may if it is confidential, violent or dangerous, or withheld from the window for another reason.
    """
    if case.proceeding is None or case.procedure is not Procedure.DISPUTE:
        return ()
    mediation = get_mediation(case)
    is_unsafe = mediation.violence or mediation.danger or case.holds_danger
    if is_unsafe or case.confidential or case.audience is not None:
        return ()
    parties = (each.person_id for each in case.proceeding.persons if each.part is PersonPart.PARTY)
    return tuple(each for each in parties if each != case.report.reporter_id)


def build_record(case: Case, account: UUID | None) -> CaseProceeding | None:
    """Return what another party may read of a mediation: the days of its meetings, and its agreement.

    Returns None if there are none yet, because a party should learn of a dispute from the mediator.
    """
    mediation = get_mediation(case)
    agreement = _get_agreement(case)
    meetings = mediation.meetings if mediation.consents else ()
    broken = get_record(case).broken_agreement
    if account not in list_informed(case) or not (meetings or agreement or broken):
        return None
    return CaseProceeding(
        conclusion=agreement, broken_agreement=broken, mediation=Mediation(meetings=meetings)
    )


def mark_danger(step: Outcome) -> Outcome:
    """Return a step whose dispute is marked, so that it stays closed to the other parties."""
    case = step.case
    record = replace(get_record(case), mediation=replace(get_mediation(case), danger=True))
    return step._replace(case=case.with_changes(proceeding=record))


def inform(step: Outcome, before: Case | None, *, now: datetime) -> Outcome:
    """Add an event if a step has news for the other parties, or if one of them may no longer know of it."""
    if step.case.procedure is Procedure.DISPUTE and _tells_of_danger(step):
        step = mark_danger(step)
    case = step.case
    parties = list_informed(step.case)
    news = _find_news(case, before) if parties else None
    excluded = tuple(each for each in (list_informed(before) if before else ()) if each not in parties)
    if news is None and not excluded:
        return step
    case = case.with_changes(emitted=case.emitted + 1)
    event = build_event(
        CasePartiesInformed, case, now, {"parties": parties, "news": news, "excluded": excluded}
    )
    return step._replace(case=case, events=(*step.events, event))


def _tells_of_danger(step: Outcome) -> bool:
    is_own = step.case.proceeding is not None and step.case.holds_danger
    return is_own or any("danger_id" in each.detail for each in step.entries)


def _find_news(case: Case, before: Case | None) -> PartyNews | None:
    agreement = _get_agreement(case)
    if agreement is not None and (before is None or agreement != _get_agreement(before)):
        return PartyNews.AGREEMENT
    broken = get_record(case).broken_agreement
    if broken is not None and before is not None and broken != get_record(before).broken_agreement:
        return PartyNews.BROKEN
    # A talk that is recorded together with the report is the reporter's account, not a meeting.
    has_met = before is not None and len(get_mediation(case).meetings) > len(get_mediation(before).meetings)
    return PartyNews.MEETING if has_met else None


def _get_agreement(case: Case) -> Conclusion | None:
    """Return the agreement once it is valid, which is when the case is answered."""
    conclusion = case.conclusion
    is_answered = SIX_STEPS[case.state] >= SIX_STEPS[State.ANSWERED]
    return conclusion if is_answered and conclusion and conclusion.finding in AGREEMENTS else None
