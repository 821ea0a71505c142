"""Certification of a resolution that assigns an action to a department, creating a case. Pure."""

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from contracts.governance.commands.conference import CertifyResolution
from contracts.governance.events import ResolutionCertified
from services.governance.decided_work.work import MAX_TEXT_LENGTH, MIN_TEXT_LENGTH, derive_case_id
from services.governance.meeting.errors import DueBeforeMeeting
from services.governance.meeting.meeting import Meeting
from services.wording import fit_text


class Certification(msgspec.Struct, frozen=True, kw_only=True):
    """A certified resolution. Its text stays in this database; the case refers to it."""

    id: UUID
    meeting_id: UUID
    case_id: UUID
    grid: str
    category: str
    text: str
    recorded_at: datetime
    recorded_by: UUID
    due_on: date | None = None
    lead: str | None = None


class CertificationOutcome(NamedTuple):
    """A certified resolution and its event."""

    certification: Certification
    event: ResolutionCertified


def certify(meeting: Meeting, command: CertifyResolution, *, by: UUID, now: datetime) -> CertificationOutcome:
    """决议交办: certify a resolution, so that its action becomes a case.

    Raises: Invalid, TextTooShort, TextTooLong, DueBeforeMeeting.
    """
    if command.due_on < meeting.held_on:
        raise DueBeforeMeeting("the due date is before the meeting", field="due_on")
    certification = Certification(
        id=command.resolution_id,
        meeting_id=meeting.id,
        case_id=derive_case_id(command.resolution_id),
        grid=command.grid,
        category=command.category,
        text=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        recorded_at=now,
        recorded_by=by,
        due_on=command.due_on,
        lead=command.lead,
    )
    event = ResolutionCertified(
        resolution_id=certification.id,
        meeting_id=meeting.id,
        case_id=certification.case_id,
        grid=certification.grid,
        category=certification.category,
        owner_id=by,
        at=now,
        due_on=certification.due_on,
        lead=command.lead,
    )
    return CertificationOutcome(certification, event)
