"""How much of a report somebody may read. Pure. `list_terms.held` says the same for searches."""

from enum import Enum, auto
from typing import NamedTuple

import msgspec

from chassis.principal import Principal
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Urgency
from services.intake.case.authority import department_of, knows_the_place, visibility_of
from services.intake.case.case import Case, Stage
from services.intake.case.masking import masked

# A text, so that the software of departments shows it as it shows any other.
NOT_REDACTED_YET = (
    "保密件：内容由区指导中心转写后显示。 Confidential: the guidance centre will say here what it is about."
)


class Access(Enum):
    """Which version of a report somebody reads."""

    ORIGINAL = auto()
    MASKED = auto()  # departments: without phone and identity numbers
    REDACTED = auto()  # departments and most staff, of a confidential report
    PROGRESS = auto()  # other residents: category, grid, times and state


class Depth(NamedTuple):
    """How much of a case somebody sees. Without `exactly` neither address nor point."""

    exactly: bool = False
    access: Access = Access.ORIGINAL


OF_OTHER_RESIDENTS = Depth(access=Access.PROGRESS)


def may_read(principal: Principal, case: Case) -> bool:
    """Return whether somebody who sees a case reads its report itself."""
    if not case.confidential:
        return True
    return visibility_of(principal).confidential or case.is_reported_by(principal.account)


def depth_of(principal: Principal, case: Case) -> Depth | None:
    """Return how much the reporter or the staff see of a case; None for everybody else."""
    if not visibility_of(principal).sees(case.access_scope):
        return None
    exactly = knows_the_place(principal, case.access_scope)
    if not may_read(principal, case):
        return Depth(exactly and _place_is_passed_on(case), Access.REDACTED)
    return Depth(exactly)


def department_depth(principal: Principal, case: Case) -> Depth | None:
    """Return how much a department sees of a case; None unless it handles it."""
    department = department_of(principal)
    if department is None or not case.handled_by(department):
        return None
    if case.confidential:
        return Depth(_place_is_passed_on(case), Access.REDACTED)
    return Depth(exactly=True, access=Access.MASKED)


def disclosed(case: Case, depth: Depth) -> Case:
    """Return a copy of a case to be shown, without what may not be read at this depth."""
    if not depth.exactly:
        case = msgspec.structs.replace(case, address="", point=None)
    match depth.access:
        case Access.ORIGINAL:
            return case
        case Access.MASKED:
            return msgspec.structs.replace(
                case,
                text=masked(case.text),
                address=masked(case.address),
                question=case.question and masked(case.question),
                answer=case.answer and masked(case.answer),
            )
        case Access.REDACTED:
            return _redacted(case)
        case Access.PROGRESS:
            return msgspec.structs.replace(_without_words(case), documents=(), score=None, resolved=None)


def _redacted(case: Case) -> Case:
    redaction = case.redaction
    files = () if redaction is None else redaction.files
    return msgspec.structs.replace(
        _without_words(case),
        text=NOT_REDACTED_YET if redaction is None else redaction.text,
        address=masked(case.address),
        documents=tuple(
            each for each in case.documents if each.stage is not Stage.REPORT or each.media_id in files
        ),
    )


def _without_words(case: Case) -> Case:
    return msgspec.structs.replace(case, text="", question=None, answer=None, redaction=None)


def _place_is_passed_on(case: Case) -> bool:
    """The place of a report is often its reporter's home, but help has to find it at once."""
    is_doubtful = case.danger_status in {DangerStatus.SUSPECTED, DangerStatus.DISMISSED}
    is_emergency = (case.danger or case.urgency is Urgency.URGENT) and not is_doubtful
    return is_emergency or (case.redaction is not None and case.redaction.place)
