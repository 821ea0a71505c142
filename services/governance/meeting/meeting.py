"""Meetings, agenda items and resolutions, and the steps that change them. Pure."""

from collections.abc import Iterable
from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID, uuid5

import msgspec

from chassis.lifecycle import Trigger
from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import Conflict, Forbidden
from contracts.governance.commands.conference import (
    AdoptResolution,
    ConveneMeeting,
    CorrectMeeting,
    DeclineItem,
    ReplyToMeeting,
)
from contracts.governance.events import ResolutionAdopted, ResolutionDeclined
from contracts.governance.views.conference import MeetingNote
from contracts.intake.events import CaseEscalated
from services.governance.decided_work.work import MAX_TEXT_LENGTH, MIN_TEXT_LENGTH
from services.governance.errors import AlreadyResolved, TooEarly
from services.governance.meeting.errors import UnknownItem
from services.governance.meeting.lifecycle import RESOLVED, By, GuardInput, State, Step, transition
from services.wording import fit_text

MIN_TITLE_LENGTH, MAX_TITLE_LENGTH = 2, 200


class Meeting(msgspec.Struct, frozen=True, kw_only=True):
    """One meeting of the conference; `deferred` items were undecided when it was closed."""

    id: UUID
    held_on: date
    title: str
    convened_at: datetime
    convened_by: str
    venue: str = ""
    communities: tuple[str, ...] = ()
    notes: tuple[MeetingNote, ...] = ()
    closed_at: datetime | None = None
    deferred: int = 0


class Item(msgspec.Struct, frozen=True, kw_only=True):
    """An escalated case on the agenda of the joint conference.

    `conference` is 1 the first time that the case comes before the conference, 2 the second time, and so on.
    `emitted` is the number of events published about this item.
    """

    id: UUID
    case_id: UUID
    number: str
    category: str
    community: str
    cycle: int
    conference: int
    escalated_at: datetime
    state: State
    meeting_id: UUID | None = None
    resolution_id: UUID | None = None
    emitted: int = 0
    version: int = 1
    is_complaint: bool


class Resolution(msgspec.Struct, frozen=True, kw_only=True):
    """The conference's decision on one item. Its text never leaves this database."""

    id: UUID
    item_id: UUID
    meeting_id: UUID
    outcome: State
    lead: str | None
    due_on: date | None
    text: str
    recorded_at: datetime
    recorded_by: str


class ResolutionOutcome(NamedTuple):
    """The updated item, its resolution, and the event to publish."""

    item: Item
    resolution: Resolution
    event: ResolutionAdopted | ResolutionDeclined


class Chair(NamedTuple):
    """The account and role that act for the conference."""

    account: str
    role: By


def derive_item_id(case_id: UUID, conference: int) -> UUID:
    """Derive the id of a case's agenda item for its nth conference deterministically."""
    return uuid5(case_id, f"conference {conference}")


def escalate(event: CaseEscalated, existing: Item | None) -> Item | None:
    """Return a new waiting item for an escalated case; None if it already exists."""
    state = None if existing is None else existing.state
    row = transition(state, Step.CASE_ESCALATED, GuardInput(by=By.INTAKE), kind=Trigger.FACT)
    if row is None:
        return None
    return Item(
        id=derive_item_id(event.case_id, event.conference),
        case_id=event.case_id,
        number=event.number,
        category=event.category,
        community=event.community,
        cycle=event.cycle,
        conference=event.conference,
        escalated_at=event.at,
        is_complaint=event.restriction.is_complaint,
        state=row.target,
    )


def convene(command: ConveneMeeting, *, by: Chair, now: datetime) -> Meeting:
    """召集: convene the meeting. Raises: TextTooShort, TextTooLong."""
    title = fit_text(command.title, "title", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH)
    return Meeting(
        id=command.meeting_id,
        held_on=command.held_on,
        title=title,
        convened_at=now,
        convened_by=by.account,
        venue=fit_text(command.venue, "venue", 0, MAX_TITLE_LENGTH),
    )


def invite(meeting: Meeting, communities: Iterable[str]) -> Meeting:
    """Return the meeting with these communities added to those invited."""
    return msgspec.structs.replace(meeting, communities=tuple(sorted({*meeting.communities, *communities})))


def correct(meeting: Meeting, command: CorrectMeeting, *, now: datetime) -> Meeting:
    """更正通知: correct the notice. Raises: Conflict, TextTooShort, TextTooLong."""
    refuse_if_closed(meeting)
    earlier = f"{meeting.title} {meeting.held_on} {meeting.venue}".strip()
    return msgspec.structs.replace(
        invite(note_correction(meeting, command.reason, earlier, now=now), command.communities),
        title=fit_text(command.title, "title", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH),
        held_on=command.held_on,
        venue=fit_text(command.venue, "venue", 0, MAX_TITLE_LENGTH),
    )


def note_correction(meeting: Meeting, reason: str, earlier: str, *, now: datetime) -> Meeting:
    """Add a note about a correction to the meeting. Raises: TextTooShort, TextTooLong."""
    note = MeetingNote(
        at=now, text=fit_text(reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH), earlier=earlier
    )
    return msgspec.structs.replace(meeting, notes=(*meeting.notes, note))


def reply(meeting: Meeting, command: ReplyToMeeting, *, of: tuple[str, ...], now: datetime) -> Meeting:
    """回复: add a committee's reply.

    `of` lists the committee's own community first, and then the communities that it has taken over.

    Raises: Forbidden, Conflict, TextTooLong.
    """
    if set(of).isdisjoint(meeting.communities):
        raise Forbidden("your community is not invited; ask the district centre to invite it")
    refuse_if_closed(meeting)
    text = fit_text(command.text, "text", 0, MAX_TEXT_LENGTH)
    note = MeetingNote(at=now, text=text, community=of[0], attends=command.attends)
    return msgspec.structs.replace(meeting, notes=(*meeting.notes, note))


def close(meeting: Meeting, *, deferred: int, now: datetime) -> Meeting:
    """闭会: close a meeting. Raises: Conflict."""
    refuse_if_closed(meeting)
    return msgspec.structs.replace(meeting, closed_at=now, deferred=deferred)


def defer(item: Item, *, by: Chair) -> Item:
    """Take an undecided item off the agenda, so that it waits for the next meeting.

    Raises: Forbidden, IllegalTransition.
    """
    row = transition(item.state, Step.CLOSE, GuardInput(by=by.role))
    return msgspec.structs.replace(item, state=row.target, meeting_id=None, version=item.version + 1)


def put_on_agenda(item: Item, meeting: Meeting, *, by: Chair) -> Item:
    """列入议程: put an item on a meeting's agenda. Raises: Forbidden, IllegalTransition."""
    row = transition(item.state, Step.CONVENE, GuardInput(by=by.role))
    return msgspec.structs.replace(item, state=row.target, meeting_id=meeting.id, version=item.version + 1)


def adopt(
    item: Item, meeting: Meeting, command: AdoptResolution, *, by: Chair, now: datetime
) -> ResolutionOutcome:
    """作出决议: adopt a resolution that names a lead department and a due date.

    Raises: Forbidden, IllegalTransition, AlreadyResolved, DueBeforeMeeting, TextTooShort, TextTooLong.
    """
    facts = GuardInput(by=by.role, due_on=command.due_on, held_on=meeting.held_on)
    resolution = Resolution(
        id=command.resolution_id,
        item_id=item.id,
        meeting_id=meeting.id,
        outcome=_find_target_state(item, Step.ADOPT, facts),
        lead=command.lead,
        due_on=command.due_on,
        text=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        recorded_at=now,
        recorded_by=by.account,
    )
    event = ResolutionAdopted(
        resolution_id=resolution.id,
        item_id=item.id,
        meeting_id=meeting.id,
        case_id=item.case_id,
        lead=command.lead,
        due_on=command.due_on,
        at=now,
    )
    return ResolutionOutcome(_apply_resolution(item, resolution), resolution, event)


def decline(
    item: Item, meeting: Meeting, command: DeclineItem, *, by: Chair, now: datetime
) -> ResolutionOutcome:
    """决定不再办理: decline further work on a case, with a reason.

    Raises: Forbidden, IllegalTransition, AlreadyResolved, TextTooShort, TextTooLong.
    """
    resolution = Resolution(
        id=command.resolution_id,
        item_id=item.id,
        meeting_id=meeting.id,
        outcome=_find_target_state(item, Step.DECLINE, GuardInput(by=by.role)),
        lead=None,
        due_on=None,
        text=fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        recorded_at=now,
        recorded_by=by.account,
    )
    event = ResolutionDeclined(
        resolution_id=resolution.id, item_id=item.id, meeting_id=meeting.id, case_id=item.case_id, at=now
    )
    return ResolutionOutcome(_apply_resolution(item, resolution), resolution, event)


def require_day_reached(meeting: Meeting, now: datetime) -> None:
    """Refuse to record what happened at a meeting before its day. Raises: TooEarly."""
    if to_local_day(now) < meeting.held_on:
        raise TooEarly(
            "the meeting's day has not come; if it was held earlier, correct the notice first",
            not_before=get_day_start(meeting.held_on).isoformat(),
        )


def require_on_agenda(item: Item | None, meeting: Meeting | None) -> tuple[Item, Meeting]:
    """Return the item and meeting if the item is on that meeting's agenda. Raises: UnknownItem."""
    if item is None or meeting is None or item.meeting_id != meeting.id:
        raise UnknownItem("not on this meeting's agenda")
    return item, meeting


def refuse_if_closed(meeting: Meeting) -> None:
    """Refuse a meeting that is closed. Raises: Conflict."""
    if meeting.closed_at is not None:
        raise Conflict("this meeting is closed; bring the matter to the next one")


def _find_target_state(item: Item, step: Step, facts: GuardInput) -> State:
    """Return the state to which a step takes an unresolved item. Raises: AlreadyResolved."""
    if item.state in RESOLVED:
        raise AlreadyResolved
    return transition(item.state, step, facts).target


def _apply_resolution(item: Item, resolution: Resolution) -> Item:
    return msgspec.structs.replace(
        item,
        state=resolution.outcome,
        resolution_id=resolution.id,
        emitted=item.emitted + 1,
        version=item.version + 1,
    )
