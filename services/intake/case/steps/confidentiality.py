"""保密: marking a report confidential, lifting the mark, releasing it, and the redaction. Pure.

These steps have no rows in the life-cycle table. They change no state and are allowed in all of them, because
a refused or archived report can still be read.
"""

from collections.abc import Callable, Iterator
from datetime import datetime

import msgspec

from chassis.lifecycle import Trigger
from chassis.masking import masked
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, Refusal
from contracts.intake.commands.cases import LiftConfidentiality, MarkConfidential, RedactCase
from contracts.intake.events import CaseConfidentialityChanged, CaseEvent, CaseRedacted, ReadersChange
from contracts.intake.views.cases import CaseAction, KeptFor, Redaction
from contracts.procedures import CaseAudience
from contracts.vocabulary import MediaKind
from services.intake.case import guards, validation
from services.intake.case.advancing import Actor, Outcome, record_event
from services.intake.case.authority import authorize
from services.intake.case.case import Case
from services.intake.case.errors import MainCaseOfIncident
from services.intake.case.permissions import check_version
from services.intake.case.privacy.values import Inheritance
from services.intake.case.states import By, Step

_MARKING_STAFF = frozenset({By.GRID_WORKER, By.CLERK, By.DISPATCHER, By.INSPECTOR})
_DISPATCHER = frozenset({By.DISPATCHER})


def mark(case: Case, command: MarkConfidential, principal: Principal, *, now: datetime) -> Outcome:
    """设为保密: mark a case as confidential. Only the reporter's mark replaces an existing one.

    Raises: Forbidden, ForeignGrid, StaleVersion.
    """
    by = _authorize_mark(case, principal)
    check_version(case, command.expected_version)
    return apply_mark(case, Actor(by, now, principal.account))


def apply_mark(case: Case, actor: Actor) -> Outcome:
    """Mark a case as confidential, without checking permissions."""
    if case.confidential_by is not None and (actor.by is not By.REPORTER or case.confidential_by is actor.by):
        return Outcome(case, (), ())
    changed = msgspec.structs.replace(case, confidential_by=actor.by)
    return _record_step(changed, actor, Step.MARK_CONFIDENTIAL, CaseConfidentialityChanged, {})


def lift(case: Case, command: LiftConfidentiality, principal: Principal, *, now: datetime) -> Outcome:
    """取消保密: lift the mark. The reporter may lift any mark, a dispatcher only one set by staff.

    A case without a mark is released instead. Raises: Forbidden, Invalid, StaleVersion.
    """
    if not case.confidential and _is_releasable(case):
        by = _authorize_release(case, principal)
        check_version(case, command.expected_version)
        return _release(case, Actor(by, now, principal.account))
    by = _authorize_lift(case, principal)
    check_version(case, command.expected_version)
    changed = msgspec.structs.replace(case, confidential_by=None, redaction=None)
    actor = Actor(by, now, principal.account)
    return _record_step(changed, actor, Step.LIFT_CONFIDENTIALITY, CaseConfidentialityChanged, {})


def _release(case: Case, actor: Actor) -> Outcome:
    """交经办人查看: pass held words on, or else give the case the audience of its procedure."""
    if case.kept_for is KeptFor.LATER_WORDS:
        privacy, cause = msgspec.structs.replace(case.privacy, held=None), ReadersChange.WORDS_RELEASED
    else:
        shared = case.is_personal_danger or case.privacy.shared
        privacy = msgspec.structs.replace(case.privacy, shared=shared, inherited=Inheritance())
        cause = ReadersChange.AUDIENCE
    changed = msgspec.structs.replace(case, privacy=privacy, redaction=None)
    detail = {"kept_for": str(case.kept_for)}
    return _record_step(changed, actor, Step.RELEASE, CaseConfidentialityChanged, detail, cause=cause)


def redact(case: Case, command: RedactCase, principal: Principal, *, now: datetime) -> Outcome:
    """写转办稿: write or correct the redaction; the timeline records every version.

    Raises: Forbidden, Invalid, StaleVersion, TextTooShort, TextTooLong.
    """
    by = _authorize_redact(case, principal)
    check_version(case, command.expected_version)
    text = validation.cleaned(command.text, "text")
    guards.check_length(text)
    files = (
        each.media_id for each in case.report_files if command.with_files and each.kind is not MediaKind.SOUND
    )
    redaction = Redaction(text=masked(text), place=command.with_place, files=tuple(files))
    detail = {
        "text": redaction.text,
        "place": str(redaction.place).lower(),
        "files": str(len(redaction.files)),
    }
    changed = msgspec.structs.replace(case, redaction=redaction)
    return _record_step(changed, Actor(by, now, principal.account), Step.REDACT, CaseRedacted, detail)


def actions_of(case: Case, principal: Principal) -> Iterator[CaseAction]:
    """Yield the confidentiality steps that the caller may take now."""
    offered: list[tuple[Step, Callable[[Case, Principal], By], tuple[str, ...]]] = [
        (Step.REDACT, _authorize_redact, ("text",)),
        (Step.LIFT_CONFIDENTIALITY, _authorize_lift, ()),
    ]
    if not case.confidential:
        offered += [(Step.RELEASE, _authorize_release, ()), (Step.MARK_CONFIDENTIAL, _authorize_mark, ())]
    for step, role_of, needs in offered:
        try:
            role_of(case, principal)
        except Refusal:
            continue
        yield CaseAction(step=step, needs=needs)


def _authorize_mark(case: Case, principal: Principal) -> By:
    if case.is_reported_by(principal.account):
        return By.REPORTER
    by = authorize(principal, _MARKING_STAFF, case.access_scope)
    if case.is_incident:
        raise MainCaseOfIncident
    return by


def _authorize_lift(case: Case, principal: Principal) -> By:
    is_reporter = case.is_reported_by(principal.account)
    by = By.REPORTER if is_reporter else authorize(principal, _DISPATCHER, case.access_scope)
    _check_confidential(case)
    if case.is_complaint:
        raise Forbidden("a report of wrongdoing is always confidential")
    if case.confidential_by is By.REPORTER and not is_reporter:
        raise Forbidden("the reporter has asked for confidentiality; only the reporter can lift it")
    return by


def _authorize_redact(case: Case, principal: Principal) -> By:
    by = authorize(principal, _DISPATCHER, case.access_scope)
    if not (case.is_personal_danger or (case.danger and case.audience)):
        _check_confidential(case)
    return by


def _authorize_release(case: Case, principal: Principal) -> By:
    by = authorize(principal, _DISPATCHER, case.access_scope)
    if not _is_releasable(case):
        raise Forbidden
    return by


def _is_releasable(case: Case) -> bool:
    """Return whether a dispatcher's word can widen the audience; an unread report needs its category."""
    if case.kept_for is KeptFor.LATER_WORDS:
        return True
    is_from_hidden = case.privacy.inherited.audience is CaseAudience.HIDDEN
    return case.audience is not None and not (case.privacy.unread or is_from_hidden)


def _check_confidential(case: Case) -> None:
    if not case.confidential:
        raise Invalid("this case is not confidential")


def _record_step(
    case: Case, actor: Actor, step: Step, emits: type[CaseEvent], detail: dict[str, str], **more: object
) -> Outcome:
    fields = {"lead": case.lead, "co_handlers": case.co_handlers, **more}
    return record_event(
        case, actor, step=step, emits=emits, detail=detail, event_fields=fields, kind=Trigger.COMMAND
    )
