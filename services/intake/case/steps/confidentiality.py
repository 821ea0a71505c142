"""保密: marking a report confidential, lifting the mark, and the dispatcher's redaction. Pure.

These steps change no state and are possible in every one, so they have no rows in the life cycle's table:
a report that was refused or archived can still be read.
"""

from collections.abc import Iterator
from datetime import datetime

import msgspec

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, Refusal, StaleVersion
from contracts.intake.commands.cases import LiftConfidentiality, MarkConfidential, RedactCase
from contracts.intake.events import CaseConfidentialityChanged, CaseEvent, CaseRedacted
from contracts.intake.views.cases import CaseAction, Redaction
from services.intake.case import guards, validation
from services.intake.case.authority import acting
from services.intake.case.case import WRONGDOING, Case, Decided, Mover, Stage, tell
from services.intake.case.lifecycle import By, Step
from services.intake.case.masking import masked

_MARKING_STAFF = frozenset({By.GRID_WORKER, By.CLERK, By.DISPATCHER, By.INSPECTOR})
_DISPATCHER = frozenset({By.DISPATCHER})


def mark(case: Case, command: MarkConfidential, principal: Principal, *, now: datetime) -> Decided:
    """设为保密. A mark of the reporter replaces one of the staff; otherwise a second one changes nothing.

    Raises: Forbidden, ForeignGrid, StaleVersion.
    """
    by = _marker(case, principal)
    _check_version(case, command.expected_version)
    return marked(case, Mover(by, now, principal.account))


def marked(case: Case, mover: Mover) -> Decided:
    """Return a case that is confidential from now on."""
    if case.confidential_by is not None and (mover.by is not By.REPORTER or case.confidential_by is mover.by):
        return Decided(case, (), ())
    changed = msgspec.structs.replace(case, confidential_by=mover.by)
    return _recorded(changed, mover, Step.MARK_CONFIDENTIAL, CaseConfidentialityChanged, {})


def lift(case: Case, command: LiftConfidentiality, principal: Principal, *, now: datetime) -> Decided:
    """取消保密: by the reporter, or by a dispatcher if the staff have set the mark.

    Raises: Forbidden, Invalid, StaleVersion.
    """
    by = _lifter(case, principal)
    _check_version(case, command.expected_version)
    changed = msgspec.structs.replace(case, confidential_by=None, redaction=None)
    mover = Mover(by, now, principal.account)
    return _recorded(changed, mover, Step.LIFT_CONFIDENTIALITY, CaseConfidentialityChanged, {})


def redact(case: Case, command: RedactCase, principal: Principal, *, now: datetime) -> Decided:
    """写转办稿, or correct it; the timeline keeps every version.

    Raises: Forbidden, Invalid, StaleVersion, TextTooShort, TextTooLong.
    """
    by = _redactor(case, principal)
    _check_version(case, command.expected_version)
    text = validation.cleaned(command.text, "text")
    guards.check_length(text)
    files = (each.media_id for each in case.documents if command.with_files and each.stage is Stage.REPORT)
    redaction = Redaction(text=masked(text), place=command.with_place, files=tuple(files))
    detail = {
        "text": redaction.text,
        "place": str(redaction.place).lower(),
        "files": str(len(redaction.files)),
    }
    changed = msgspec.structs.replace(case, redaction=redaction)
    return _recorded(changed, Mover(by, now, principal.account), Step.REDACT, CaseRedacted, detail)


def actions_of(case: Case, principal: Principal) -> Iterator[CaseAction]:
    """Yield which of these steps somebody may take now."""
    offered = (
        [(Step.REDACT, _redactor, ("text",)), (Step.LIFT_CONFIDENTIALITY, _lifter, ())]
        if case.confidential
        else [(Step.MARK_CONFIDENTIAL, _marker, ())]
    )
    for step, role_of, needs in offered:
        try:
            role_of(case, principal)
        except Refusal:
            continue
        yield CaseAction(step=step, needs=needs)


def _marker(case: Case, principal: Principal) -> By:
    if case.is_reported_by(principal.account):
        return By.REPORTER
    return acting(principal, _MARKING_STAFF, case.access_scope)


def _lifter(case: Case, principal: Principal) -> By:
    is_reporter = case.is_reported_by(principal.account)
    by = By.REPORTER if is_reporter else acting(principal, _DISPATCHER, case.access_scope)
    _check_confidential(case)
    if case.category == WRONGDOING:
        raise Forbidden("a report of wrongdoing is always confidential")
    if case.confidential_by is By.REPORTER and not is_reporter:
        raise Forbidden("the reporter has asked for confidentiality; only the reporter can lift it")
    return by


def _redactor(case: Case, principal: Principal) -> By:
    by = acting(principal, _DISPATCHER, case.access_scope)
    _check_confidential(case)
    return by


def _check_confidential(case: Case) -> None:
    if not case.confidential:
        raise Invalid("this case is not confidential")


def _check_version(case: Case, expected: int | None) -> None:
    if expected is not None and expected != case.version:
        raise StaleVersion(expected=expected, actual=case.version)


def _recorded(
    case: Case, mover: Mover, step: Step, emits: type[CaseEvent], detail: dict[str, str]
) -> Decided:
    fields = {"lead": case.lead, "co_handlers": case.co_handlers}
    return tell(case, mover, step=step, emits=emits, detail=detail, event_fields=fields, kind=Trigger.COMMAND)
