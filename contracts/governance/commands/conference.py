"""Commands on the joint conference 联席会议."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.conference import (
    AttendanceReceipt,
    CertifiedReceipt,
    MeetingReceipt,
    ResolutionReceipt,
)
from contracts.limits import Code, limited, words

_Title = Annotated[str, words(2, 200)]
_Text = Annotated[str, words(2, 5_000)]
_Venue = Annotated[str, words(0, 200)]
_Codes = Annotated[tuple[Code, ...], limited(maxItems=100)]


class ConveneMeeting(GovernanceCommand[MeetingReceipt]):
    """Convene a joint conference; the waiting items are put on its agenda.

    The committees of the items' communities are invited, as are the committees of `communities`. `venue` says
    where and at what hour the conference meets.
    """

    method: ClassVar[str] = "convene_meeting"
    command_id: UUID
    meeting_id: UUID
    held_on: date
    title: _Title
    venue: _Venue = ""
    communities: _Codes = ()


class CorrectMeeting(GovernanceCommand[MeetingReceipt]):
    """更正通知: correct the notice of a meeting that is not closed; `communities` are invited as well."""

    method: ClassVar[str] = "correct_meeting"
    command_id: UUID
    meeting_id: UUID
    held_on: date
    title: _Title
    reason: _Text
    venue: _Venue = ""
    communities: _Codes = ()


class ReplyToMeeting(GovernanceCommand[MeetingReceipt]):
    """Reply to the chair: whether your committee will attend, and any opinion or matter to raise."""

    method: ClassVar[str] = "reply_to_meeting"
    command_id: UUID
    meeting_id: UUID
    attends: bool
    text: Annotated[str, words(0, 5_000)] = ""


class CloseMeeting(GovernanceCommand[MeetingReceipt]):
    """闭会: close a meeting and publish its result. Undecided items wait for the next meeting.

    A meeting that is closed without attendance and decisions is called off, and is not published.
    """

    method: ClassVar[str] = "close_meeting"
    command_id: UUID
    meeting_id: UUID


class TakeAttendance(GovernanceCommand[AttendanceReceipt]):
    """登记到会: record who attends, once, from the meeting's day on.

    Nothing can be decided unless more than half of the members are present.
    """

    method: ClassVar[str] = "take_attendance"
    command_id: UUID
    meeting_id: UUID
    members: Annotated[int, limited(minimum=1, maximum=1_000)]
    present: Annotated[int, limited(minimum=0, maximum=1_000)]
    departments: _Codes = ()
    communities: _Codes = ()


class CorrectAttendance(GovernanceCommand[AttendanceReceipt]):
    """更正到会情况: replace the attendance. The earlier numbers and the reason stay on the record."""

    method: ClassVar[str] = "correct_attendance"
    command_id: UUID
    meeting_id: UUID
    members: Annotated[int, limited(minimum=1, maximum=1_000)]
    present: Annotated[int, limited(minimum=0, maximum=1_000)]
    reason: _Text
    departments: _Codes = ()
    communities: _Codes = ()


class AdoptResolution(GovernanceCommand[ResolutionReceipt]):
    """Decide on an item: name a lead department and a date."""

    method: ClassVar[str] = "adopt_resolution"
    command_id: UUID
    resolution_id: UUID
    meeting_id: UUID
    item_id: UUID
    lead: Code
    due_on: date
    text: _Text


class DeclineItem(GovernanceCommand[ResolutionReceipt]):
    """Close an item without a resolution; the reason is published."""

    method: ClassVar[str] = "decline_item"
    command_id: UUID
    resolution_id: UUID
    meeting_id: UUID
    item_id: UUID
    reason: _Text


class CertifyResolution(GovernanceCommand[CertifiedReceipt]):
    """Certify a resolution that a department has to carry out in a grid: it becomes a case.

    The text is published with the `lead` department and the agreed date. The account that records the
    resolution is asked about the result.
    """

    method: ClassVar[str] = "certify_resolution"
    command_id: UUID
    resolution_id: UUID
    meeting_id: UUID
    grid: Code
    category: Code
    lead: Code
    text: _Text
    due_on: date
