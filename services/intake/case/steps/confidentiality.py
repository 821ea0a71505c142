"""保密: marking a report confidential, lifting the mark, releasing it, and the redaction. Pure."""

from datetime import datetime

import msgspec

from chassis.masking import mask_numbers
from chassis.principal import Principal
from contracts.intake.commands.cases import LiftConfidentiality, MarkConfidential, RedactCase
from contracts.intake.events import ReadersChange
from contracts.intake.views.cases import KeptFor, Redaction
from contracts.vocabulary import MediaKind
from services.intake.case.lifecycle import side_guards
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guard_input import GuardInput
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.table import Row
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.privacy import Inheritance
from services.intake.case.model.states import By, Step


def mark(case: Case, command: MarkConfidential, principal: Principal, *, now: datetime) -> Outcome:
    """设为保密: mark a case as confidential. Only the reporter's mark replaces an existing one.

    Raises: Forbidden, ForeignGrid, StaleVersion.
    """
    return apply_mark(
        case, authorize_actor(case, Step.MARK_CONFIDENTIAL, principal, command.expected_version, now=now)
    )


def apply_mark(case: Case, actor: Actor) -> Outcome:
    """Mark a case as confidential, for an actor who is already authorized."""
    row = check_step(case, Step.MARK_CONFIDENTIAL, actor)
    if case.confidential_by is not None and (actor.by is not By.REPORTER or case.confidential_by is actor.by):
        return Outcome(case, (), ())
    return advance(
        case, row, actor, changes={"confidential_by": actor.by}, event_fields=_name_departments(case)
    )


def lift(case: Case, command: LiftConfidentiality, principal: Principal, *, now: datetime) -> Outcome:
    """取消保密: lift the confidential mark.

    The reporter may lift any mark. A dispatcher may lift only a mark that staff have set. If the case has no
    mark, the command releases its held text or widens its audience instead.

    Raises: Forbidden, Invalid, StaleVersion.
    """
    is_release = side_guards.is_releasable(GuardInput(Actor(By.DISPATCHER, now), case))
    step = Step.RELEASE if is_release else Step.LIFT_CONFIDENTIALITY
    actor = authorize_actor(case, step, principal, command.expected_version, now=now)
    row = check_step(case, step, actor)
    if is_release:
        return _release(case, row, actor)
    changes = {"confidential_by": None, "redaction": None}
    return advance(case, row, actor, changes=changes, event_fields=_name_departments(case))


def _release(case: Case, row: Row, actor: Actor) -> Outcome:
    """交经办人查看: release the held text. If there is none, give the case its procedure's usual audience."""
    if case.kept_for is KeptFor.LATER_WORDS:
        privacy = msgspec.structs.replace(case.privacy, held=None, unread=False)
        cause = ReadersChange.WORDS_RELEASED
    else:
        shared = case.is_personal_danger or case.privacy.shared
        privacy = msgspec.structs.replace(case.privacy, shared=shared, inherited=Inheritance())
        cause = ReadersChange.AUDIENCE
    return advance(
        case,
        row,
        actor,
        changes={"privacy": privacy, "redaction": None},
        detail={"kept_for": str(case.kept_for)},
        event_fields=_name_departments(case) | {"cause": cause},
    )


def redact(case: Case, command: RedactCase, principal: Principal, *, now: datetime) -> Outcome:
    """写转办稿: write or correct the redaction; the timeline records every version.

    Raises: Forbidden, Invalid, StaleVersion, TextTooShort, TextTooLong.
    """
    actor = authorize_actor(case, Step.REDACT, principal, command.expected_version, now=now)
    text = validation.clean_text(command.text, "text")
    row = check_step(case, Step.REDACT, actor, text=text)
    files = (
        each.media_id for each in case.report_files if command.with_files and each.kind is not MediaKind.SOUND
    )
    redaction = Redaction(text=mask_numbers(text), place=command.with_place, files=tuple(files))
    detail = {
        "text": redaction.text,
        "place": str(redaction.place).lower(),
        "files": str(len(redaction.files)),
    }
    changes = {"redaction": redaction}
    return advance(case, row, actor, changes=changes, detail=detail, event_fields=_name_departments(case))


def _name_departments(case: Case) -> dict[str, object]:
    """Return the event fields that name the departments whose access changes."""
    return {"lead": case.work.lead, "co_handlers": case.work.co_handlers}


DECISIONS = {MarkConfidential: mark, LiftConfidentiality: lift, RedactCase: redact}
