"""The note value, and the rules for writing one. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal, require_account_id
from chassis.refusal import Invalid, NotFound
from contracts.intake.commands.notes import AddNote
from contracts.intake.events import CaseEvent, CaseHandedOver
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.case.access.authority import is_staff_for
from services.intake.case.lifecycle.advancing import build_event
from services.intake.case.model.case import Case
from services.intake.case.model.validation import clean_text


class Note(msgspec.Struct, frozen=True, kw_only=True):
    """An internal note on a case.

    `by` is the author's account. `to` is the receiving colleague's account if the note hands the case over.
    """

    note_id: UUID
    case_id: UUID
    at: datetime
    by: UUID
    to: UUID | None
    text: str


def write(case: Case, command: AddNote, principal: Principal, *, now: datetime) -> Note:
    """Validate and return a new note by a member of staff. Raises: NotFound, Invalid."""
    if not is_staff_for(principal, case.access_scope):
        raise NotFound
    text = clean_text(command.text, "text")
    writer = require_account_id(principal)
    if not 1 <= len(text) <= MAX_TEXT_LENGTH:
        raise Invalid(f"1 to {MAX_TEXT_LENGTH} characters", field="text")
    if command.to == writer:
        raise Invalid("choose a colleague", field="to")
    return Note(note_id=command.command_id, case_id=case.case_id, at=now, by=writer, to=command.to, text=text)


def hand_over(case: Case, to: UUID, *, now: datetime) -> tuple[Case, CaseEvent]:
    """Return the case with its event count increased, and the hand-over event."""
    updated = case.with_changes(emitted=case.emitted + 1)
    return updated, build_event(CaseHandedOver, case, now, {"to": to})
