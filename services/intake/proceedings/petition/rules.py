"""Who reads a petition 信访, by when it is answered, and how it may end. Pure."""

from datetime import date, timedelta

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Conflict
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.petitions import Petition
from contracts.procedures import CENTRE, Procedure
from contracts.vocabulary import Urgency
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_petition, get_record
from services.intake.case.model.states import UNRESOLVED, State

# 信访工作条例 23 and 34 to 36.
NOTICE_WITHIN, ANSWER_WITHIN, REVIEW_WITHIN = timedelta(days=15), timedelta(days=60), timedelta(days=30)


def get_visible_part(case: Case, principal: Principal) -> Petition | None:
    """Return the petition as the caller may read it.

    Only the centre sees the linked dispute, which could reveal the petitioner.
    """
    petition = get_record(case).petition if case.procedure is Procedure.PETITION else None
    return petition if petition is None or principal.has(*CENTRE) else replace(petition, origin_case_id=None)


def compute_notice_day(case: Case) -> date:
    """Return the last day for the notice of acceptance."""
    return to_local_day(case.report.reported_at) + NOTICE_WITHIN


def get_next_due_day(case: Case) -> date | None:
    """Return the last day for the notice or the answer, whichever is owed next."""
    if case.state not in UNRESOLVED:
        return None
    petition = get_petition(case)
    return petition.answer_by if petition.accepted_on else compute_notice_day(case)


def check_conclusion(case: Case, _command: ConcludeCase) -> None:
    """Check that a petition was accepted before it is answered.

    The check is skipped if the case is urgent, is a danger, or has already been answered.

    Raises: Conflict.
    """
    if case.state is State.ANSWERED or case.danger.is_active or case.classification.urgency is Urgency.URGENT:
        return
    if get_petition(case).accepted_on is None:
        raise Conflict("accept the petition first, so that the petitioner gets the notice")
