"""A decision's action for a department, and how far its case has come. Pure."""

from datetime import date, datetime
from enum import StrEnum
from typing import NamedTuple
from uuid import UUID, uuid5

import msgspec

from contracts.governance.commands.assemblies import Action
from contracts.governance.events import ResolutionCertified
from contracts.intake import events
from contracts.intake.events import CaseEvent
from services.wording import fit_text

SHORTEST_TEXT, LONGEST_TEXT = 2, 5_000


class Origin(StrEnum):
    """The kind of decision that a work item comes from."""

    CONFERENCE = "conference"  # 联席会议
    HEARING = "hearing"  # 听证会
    ASSEMBLY = "assembly"  # 居民会议, 居民代表会议
    VOTE = "vote"  # 表决


# The state of a case after each of its events, as intake names it.
STATE_AFTER: dict[type[CaseEvent], str] = {
    events.CaseReported: "reported",
    events.CaseReporterAsked: "awaiting_reporter",
    events.CaseReporterAnswered: "reported",
    events.CaseCancelled: "cancelled",
    events.CaseMerged: "merged",
    events.CaseRefused: "refused",
    events.CaseClassified: "classified",
    events.CaseStarted: "in_progress",
    events.CaseStopped: "classified",
    events.CaseSuspended: "suspended",
    events.CaseResumed: "in_progress",
    events.CaseAnswered: "answered",
    events.CaseChecked: "checked",
    events.CaseReworked: "classified",
    events.CaseReopened: "classified",
    events.CaseEscalated: "awaiting_conference",
    events.CaseClosed: "closed",
    events.CaseArchived: "archived",
}
DONE = frozenset({"closed", "archived", "merged", "refused", "cancelled"})


class WorkItem(msgspec.Struct, frozen=True, kw_only=True):
    """One action and its case; `number` and `case_state` are None until intake's first event.

    `owner_id` is the account that is responsible for it; `due_on` is the date that was decided, not the
    department's limit.
    """

    case_id: UUID
    resolution_id: UUID
    origin: Origin
    origin_id: UUID
    community: str
    grid: str
    category: str
    text: str
    owner_id: UUID
    due_on: date | None
    certified_at: datetime
    number: str | None = None
    case_state: str | None = None
    moved_at: datetime | None = None

    @property
    def done(self) -> bool:
        """Whether the case is closed or set aside."""
        return self.case_state in DONE


class Source(NamedTuple):
    """The decision that work items come from, its community, who is responsible, and when it was made."""

    origin: Origin
    origin_id: UUID
    community: str
    owner_id: UUID
    at: datetime


class Commissioned(NamedTuple):
    """A work item and its event."""

    item: WorkItem
    event: ResolutionCertified


def commission(action: Action, source: Source, *, number: int, added_by: UUID | None = None) -> Commissioned:
    """交办: the `number`-th action of a decision, or of a command that adds some, becomes a case.

    Raises: a text's length.
    """
    resolution_id = uuid5(added_by or source.origin_id, f"{source.origin} {number}")
    item = WorkItem(
        case_id=case_id_of(resolution_id),
        resolution_id=resolution_id,
        origin=source.origin,
        origin_id=source.origin_id,
        community=source.community,
        grid=action.grid,
        category=action.category,
        text=fit_text(action.text, "text", SHORTEST_TEXT, LONGEST_TEXT),
        owner_id=source.owner_id,
        due_on=action.due_on,
        certified_at=source.at,
    )
    event = ResolutionCertified(
        resolution_id=resolution_id,
        meeting_id=source.origin_id,
        case_id=item.case_id,
        grid=item.grid,
        category=item.category,
        owner_id=item.owner_id,
        at=source.at,
    )
    return Commissioned(item, event)


def followed(item: WorkItem, event: CaseEvent) -> WorkItem:
    """Return a work item after an event of its case."""
    state = STATE_AFTER[type(event)]
    return msgspec.structs.replace(item, number=event.number, case_state=state, moved_at=event.at)


def case_id_of(resolution_id: UUID) -> UUID:
    """Return the id of the case that a resolution becomes: always the same."""
    return uuid5(resolution_id, "case")
