"""Work items: an action that a decision assigns to a department, and its case's progress. Pure."""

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

MIN_TEXT_LENGTH, MAX_TEXT_LENGTH = 2, 5_000


class Origin(StrEnum):
    """The kind of decision that a work item comes from."""

    CONFERENCE = "conference"  # 联席会议
    HEARING = "hearing"  # 听证会
    SMALL_HEARING = "small_hearing"  # 楼院听证
    ASSEMBLY = "assembly"  # 居民会议, 居民代表会议
    VOTE = "vote"  # 表决


# The state of a case after each of its events, as intake names it.
STATE_AFTER: dict[type[CaseEvent], str] = {
    events.CaseReported: "reported",
    events.CaseReporterAsked: "awaiting_reporter",
    events.CaseReporterAnswered: "reported",
    events.CaseTriageResumed: "reported",
    events.CaseRestored: "reported",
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
CARRIED_OUT = frozenset({"closed", "archived"})
DONE = CARRIED_OUT | {"merged", "refused", "cancelled"}
ENDINGS = tuple(event for event, state in STATE_AFTER.items() if state in DONE)


class WorkItem(msgspec.Struct, frozen=True, kw_only=True):
    """One action of a decision, and the progress of the case created for it.

    `number` and `case_state` are None until intake's first event about the case. `owner_id` is the
    responsible account. `due_on` is the date in the decision, which becomes the department's deadline.
    `meaning` is the one that the category's code had when the work was decided.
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
    meaning: int = 1

    @property
    def done(self) -> bool:
        """Whether the case is closed or set aside."""
        return self.case_state in DONE


class Source(NamedTuple):
    """The decision behind work items: its kind, id, community, responsible account and time."""

    origin: Origin
    origin_id: UUID
    community: str
    owner_id: UUID
    at: datetime


class NewWork(NamedTuple):
    """A new work item, and the event that makes intake create its case."""

    item: WorkItem
    event: ResolutionCertified


def commission(
    action: Action, source: Source, *, number: int, added_by: UUID | None = None, meaning: int = 1
) -> NewWork:
    """交办: turn one action of a decision into a work item and its event.

    The ids are derived from the action's `number` and the id of the decision. For an action that is added
    later, the command id `added_by` replaces the decision's id. Raises: TextTooShort, TextTooLong.
    """
    resolution_id = uuid5(added_by or source.origin_id, f"{source.origin} {number}")
    item = WorkItem(
        case_id=derive_case_id(resolution_id),
        resolution_id=resolution_id,
        origin=source.origin,
        origin_id=source.origin_id,
        community=source.community,
        grid=action.grid,
        category=action.category,
        text=fit_text(action.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        owner_id=source.owner_id,
        due_on=action.due_on,
        certified_at=source.at,
        meaning=meaning,
    )
    event = ResolutionCertified(
        resolution_id=resolution_id,
        meeting_id=source.origin_id,
        case_id=item.case_id,
        grid=item.grid,
        category=item.category,
        owner_id=item.owner_id,
        at=source.at,
        due_on=item.due_on,
        meaning=msgspec.UNSET if meaning == 1 else meaning,
    )
    return NewWork(item, event)


def apply_case_event(item: WorkItem, event: CaseEvent) -> WorkItem:
    """Return a work item updated from an event of its case."""
    is_at_work = isinstance(event, events.CaseReporterAnswered) and event.lead is not None
    state = item.case_state if is_at_work else STATE_AFTER[type(event)]
    return msgspec.structs.replace(item, number=event.number, case_state=state, moved_at=event.at)


def derive_case_id(resolution_id: UUID) -> UUID:
    """Derive the id of a resolution's case deterministically."""
    return uuid5(resolution_id, "case")
