"""A note as a value, and what writing one does. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal, own_account
from chassis.refusal import Invalid, NotFound
from contracts.intake.commands.notes import AddNote
from contracts.intake.events import CaseEvent, CaseHandedOver
from contracts.limits import LONGEST_TEXT
from services.intake.case.authority import works_at
from services.intake.case.case import Case, event_of
from services.intake.case.validation import cleaned


class Note(msgspec.Struct, frozen=True, kw_only=True):
    """A note, with the accounts of its writer and, if the case was handed over, of the colleague."""

    note_id: UUID
    case_id: UUID
    at: datetime
    by: UUID
    to: UUID | None
    text: str


def write(case: Case, command: AddNote, principal: Principal, *, now: datetime) -> Note:
    """Return the note that somebody of the staff writes. Raises: NotFound, Invalid."""
    if not works_at(principal, case.access_scope):
        raise NotFound
    text, writer = cleaned(command.text, "text"), own_account(principal)
    if not 1 <= len(text) <= LONGEST_TEXT:
        raise Invalid(f"1 to {LONGEST_TEXT} characters", field="text")
    if command.to == writer:
        raise Invalid("choose a colleague", field="to")
    return Note(note_id=command.command_id, case_id=case.case_id, at=now, by=writer, to=command.to, text=text)


def handed_over(case: Case, to: UUID, *, now: datetime) -> tuple[Case, CaseEvent]:
    """Return the case, which only counts the event, and the event."""
    told = msgspec.structs.replace(case, emitted=case.emitted + 1)
    return told, event_of(CaseHandedOver, case, now, {"to": to})
