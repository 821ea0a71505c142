"""The events of incidents. They contain no free text."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID, uuid5

import msgspec

from contracts.intake.views.incidents import IncidentState, Supply
from contracts.limits import described


class IncidentNews(StrEnum):
    """The kind of news about an incident for staff."""

    PROPOSED = "proposed"
    PLANNED = "planned"
    HELD = "held"
    OPENED = "opened"
    UPDATED = "updated"
    ESTIMATE_PASSED = "estimate_passed"
    ANSWERED = "answered"
    ENDED = "ended"
    DISMISSED = "dismissed"
    SILENT = "silent"
    PROPOSAL_OVERDUE = "proposal_overdue"
    UPDATE_OVERDUE = "update_overdue"
    END_OVERDUE = "end_overdue"
    ROLL_CALL_MISSING = "roll_call_missing"
    OBJECTED = "objected"
    OBJECTION_OVERDUE = "objection_overdue"


class IncidentChanged(msgspec.Struct, frozen=True, kw_only=True):
    """News of an incident for the centre, its lead and local staff; the account `by` has caused it."""

    type: ClassVar[str] = "intake.incident.changed.v1"
    incident_id: UUID
    news: IncidentNews
    lead: str
    communities: tuple[str, ...]
    grids: tuple[str, ...]
    at: datetime
    by: UUID | None = None


class IncidentTold(msgspec.Struct, frozen=True, kw_only=True):
    """An incident is to be announced to the residents of its places and to its reporters.

    `position` identifies the entry in the incident's log. Several events have the same position if there are
    more than 1,000 reporters. If `partial`, `state` is that of these places only, and the incident's other
    places keep their announcement.
    """

    type: ClassVar[str] = "intake.announcement.requested.v1"
    incident_id: UUID
    position: int
    state: IncidentState
    category: str
    supply: Supply = Supply.NONE
    places: tuple[str, ...]
    partial: bool = False
    starts_at: datetime
    estimate: datetime | None
    urgent: bool
    reporters: tuple[UUID, ...]
    at: datetime
    absorbed: Annotated[bool, described("Another incident has taken it over, so nobody is told.")] = False


class HelpRequested(msgspec.Struct, frozen=True, kw_only=True):
    """A report calls for a dispatcher and, if it has a `building`, for a visit in its incident's roll call.

    `door_id` stands for the report's household; see `derive_door_id`.
    """

    type: ClassVar[str] = "intake.incident.help_requested.v1"
    case_id: UUID
    incident_id: UUID | None
    building: str | None
    door_id: UUID | None
    calls_dispatchers: bool
    at: datetime


def derive_door_id(case_id: UUID, household: str) -> UUID:
    """Return an opaque id for a report's household, because the household's code reveals the flat."""
    return uuid5(case_id, household)
