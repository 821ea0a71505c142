"""What may be done in a petition 信访, by when, and how it may end. Pure."""

from datetime import date, timedelta

from msgspec.structs import replace

from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.refusal import Conflict
from contracts.intake.commands.petitions import (
    AcceptPetition,
    LinkPetition,
    NamePetitionLeader,
    RequestPetitionReview,
)
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.cases import CaseAction
from contracts.intake.views.petitions import Petition, PetitionStage
from contracts.procedures import CENTRE, Procedure
from contracts.vocabulary import Urgency
from services.intake.case.case import Case
from services.intake.case.states import STILL_OPEN, UNRESOLVED, By, State
from services.intake.proceedings.common.record import is_lead, proceeding_of

# 信访工作条例 23 and 34 to 36.
NOTICE_WITHIN, ANSWER_WITHIN, REVIEW_WITHIN = timedelta(days=15), timedelta(days=60), timedelta(days=30)
_WITH_LEAD = frozenset({State.CLASSIFIED, State.IN_PROGRESS, State.SUSPENDED})
_ANSWERED = frozenset(
    {State.ANSWERED, State.CHECKED, State.AWAITING_CONFERENCE, State.CLOSED, State.ARCHIVED}
)
# Who takes each step besides the centre.
_OTHER_ROLES = {
    AcceptPetition.method: By.DEPARTMENT,
    NamePetitionLeader.method: By.DEPARTMENT,
    LinkPetition.method: None,
    RequestPetitionReview.method: By.REPORTER,
}


def petition_of(case: Case) -> Petition:
    """Return a petition's record, or an empty one."""
    return proceeding_of(case).petition or Petition()


def visible_part(case: Case, principal: Principal) -> Petition | None:
    """Return a petition's record for a reader; its dispute could show who has petitioned."""
    petition = proceeding_of(case).petition if case.procedure is Procedure.PETITION else None
    return petition if petition is None or principal.has(*CENTRE) else replace(petition, origin_case_id=None)


def notice_by(case: Case) -> date:
    """Return the last day for the notice of acceptance."""
    return local_day(case.reported_at) + NOTICE_WITHIN


def next_due(case: Case) -> date | None:
    """Return the last day for the notice or the answer, whichever is owed next."""
    if case.state not in UNRESOLVED:
        return None
    petition = petition_of(case)
    return petition.answer_by if petition.accepted_on else notice_by(case)


def role_for(case: Case, principal: Principal, step: str) -> By | None:
    """Return the role in which the caller takes a step, if any."""
    held = {By.DEPARTMENT: is_lead(case, principal), By.REPORTER: case.is_reported_by(principal.account)}
    if (other := _OTHER_ROLES[step]) is not None and held[other]:
        return other
    return next((By(each) for each in sorted(CENTRE) if principal.has(each)), None)


def is_possible(case: Case, step: str) -> bool:
    """Return whether a case is a petition whose state and record allow a step."""
    petition = petition_of(case)
    has_next_stage = petition.stage is not PetitionStage.FINAL and petition.review_id is None
    allowed = {
        AcceptPetition.method: case.state in _WITH_LEAD and not case.returned and not petition.accepted_on,
        NamePetitionLeader.method: case.state in STILL_OPEN,
        LinkPetition.method: case.state is not State.ARCHIVED and petition.review_of is None,
        RequestPetitionReview.method: case.state in _ANSWERED and has_next_stage,
    }
    return case.procedure is Procedure.PETITION and allowed[step]


def actions_of(case: Case, principal: Principal) -> tuple[CaseAction, ...]:
    """Return the procedure's own steps that the caller may take now."""
    steps = (each for each in _OTHER_ROLES if is_possible(case, each) and role_for(case, principal, each))
    return tuple(CaseAction(step=each) for each in steps)


def check_reviewer(case: Case) -> None:
    """Check that no department reviews its own answer. Raises: Conflict."""
    if case.lead in petition_of(case).answered_before:
        raise Conflict("no department reviews its own answer; have the order redirected")


def check_conclusion(case: Case, _command: ConcludeCase) -> None:
    """Check that an answer follows the notice, unless it is urgent or already given. Raises: Conflict."""
    if case.state is State.ANSWERED or case.danger or case.urgency is Urgency.URGENT:
        return
    check_reviewer(case)
    if petition_of(case).accepted_on is None:
        raise Conflict("accept the petition first, so that the petitioner gets the notice")
