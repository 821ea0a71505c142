"""Supervision 督办, progress reports, duty numbers, and the work inside a department."""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.dispatch.commands import DispatchCommand, OrderCommand
from contracts.dispatch.queries import DispatchQuery
from contracts.limits import Code, described, words
from contracts.procedures import Restriction
from contracts.readers import Readers, read_by
from contracts.registry.views.duty import NightReach

MAX_TEXT_LENGTH, MAX_CREW_LENGTH, MAX_PHONE_LENGTH, MAX_NAME_LENGTH = 2_000, 30, 30, 60
_Text = Annotated[str, words(1, MAX_TEXT_LENGTH)]
_InstructedBy = Annotated[
    str,
    words(0, MAX_NAME_LENGTH),
    read_by(Readers.ORDER),
    described("Whose instruction 批示 it is."),
]
_Unit = Annotated[Code, described("A department, or a community for its own work.")]


class SuperviseOrder(OrderCommand):
    """督办: put the case of this order under supervision, or replace the instruction and the date.

    Supervision continues through redirects and rework, until it is ended or the case ends. The order's due
    time does not change.
    """

    method: ClassVar[str] = "supervise_order"
    text: Annotated[_Text, read_by(Readers.ORDER)]
    due_on: date
    instructed_by: _InstructedBy = ""


class EndSupervision(OrderCommand):
    """解除督办: end the supervision of this order's case."""

    method: ClassVar[str] = "end_supervision"


class ReportProgress(OrderCommand):
    """反馈进展: answer an urging or a supervision.

    The guidance centre can read the report, but the reporter of the case cannot.
    """

    method: ClassVar[str] = "report_progress"
    text: Annotated[_Text, read_by(Readers.ORDER)]


class SupervisionReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The case whose supervision has changed."""

    case_id: UUID


class SuperviseCase(DispatchCommand[SupervisionReceipt]):
    """督办: supervise a case with or without an order. The gateway checks that the case is open."""

    method: ClassVar[str] = "supervise_case"
    command_id: UUID
    case_id: UUID
    number: str
    community: str
    grid: str
    text: Annotated[_Text, read_by(Readers.ORDER)]
    due_on: date
    instructed_by: _InstructedBy = ""
    restriction: Restriction | UnsetType = UNSET


class EndCaseSupervision(DispatchCommand[SupervisionReceipt]):
    """解除督办: end the supervision of a case with or without an order."""

    method: ClassVar[str] = "end_case_supervision"
    command_id: UUID
    case_id: UUID


class ReportCentreProgress(DispatchCommand[SupervisionReceipt]):
    """反馈进展: report progress on a supervised case, in the name of the guidance centre.

    Only inspectors and dispatchers can read the report.
    """

    method: ClassVar[str] = "report_centre_progress"
    command_id: UUID
    case_id: UUID
    text: Annotated[_Text, read_by(Readers.CENTRE)]


class SupervisionEntry(msgspec.Struct, frozen=True, kw_only=True):
    """An instruction to the guidance centre or, if `due_on` is absent, the centre's report of progress.

    The gateway adds the author's `name` when one case is read.
    """

    at: datetime
    by: UUID
    role: str
    text: str
    due_on: date | None = None
    instructed_by: str = ""
    name: str | msgspec.UnsetType = msgspec.UNSET


class CentreSupervision(msgspec.Struct, frozen=True, kw_only=True):
    """A supervision. `at_centre` is true while it is active and no department has the case.

    `entries` are oldest first. In the list of all supervisions, the gateway adds the `excerpt` of the case's
    text.
    """

    case_id: UUID
    number: str
    text: str
    due_on: date
    at_centre: bool
    entries: tuple[SupervisionEntry, ...]
    instructed_by: str = ""
    excerpt: str = ""
    ended_at: datetime | None = None


class CentreSupervisions(msgspec.Struct, frozen=True, kw_only=True):
    """Supervisions, the earliest date first."""

    items: tuple[CentreSupervision, ...]


class ListCentreSupervisions(DispatchQuery[CentreSupervisions]):
    """The supervisions that wait for the guidance centre."""

    method: ClassVar[str] = "centre_supervisions"


class GetCaseSupervision(DispatchQuery[CentreSupervisions]):
    """The supervision of a case, even if it has ended; no item if there never was one."""

    method: ClassVar[str] = "case_supervision"
    case_id: UUID


class AssignOrder(OrderCommand):
    """指派: give your department's part to a colleague, a crew 班组 or both.

    Omit both to remove the assignment. Every officer of the department can still act on the order.
    """

    method: ClassVar[str] = "assign_order"
    assignee: Annotated[UUID, described("Somebody of `GET /department/colleagues`.")] | None = None
    crew: Annotated[str, words(0, MAX_CREW_LENGTH), read_by(Readers.DEPARTMENT)] = ""


class AddOrderNote(OrderCommand):
    """内部备注: write a note that only your own department can read.

    The note is shown on every order of this case.
    """

    method: ClassVar[str] = "add_order_note"
    text: Annotated[_Text, read_by(Readers.DEPARTMENT)]


class DutyPhone(msgspec.Struct, frozen=True, kw_only=True):
    """The duty number 值班电话 of a department or a community; empty once it is removed."""

    unit: str
    phone: str


class SetDutyPhone(DispatchCommand[DutyPhone]):
    """Set the phone number at which the guidance centre reaches your department or community.

    A mobile number also gets a text message about each danger and urgent order. A dispatcher may set the
    number of any department or community, and the centre's own, whose unit is `DDC`.
    """

    method: ClassVar[str] = "set_duty_phone"
    command_id: UUID
    unit: _Unit
    phone: Annotated[str, words(0, MAX_PHONE_LENGTH)]


class DutyPhones(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Duty numbers by the code of their department or community.

    `reach` says how each of them hears of a danger at night. It is absent while that cannot be found out.
    """

    phones: dict[str, str]
    reach: dict[str, NightReach] = {}


class ListDutyPhones(DispatchQuery[DutyPhones]):
    """The duty phone numbers that the caller may see.

    District staff get all numbers. Staff who handle orders get the number of their own department or
    community.
    """

    method: ClassVar[str] = "duty_phones"


class OrderNote(msgspec.Struct, frozen=True, kw_only=True):
    """A department's note, and the account that wrote it."""

    note_id: UUID
    at: datetime
    by: UUID | None
    text: str


class OrderNotes(msgspec.Struct, frozen=True, kw_only=True):
    """A department's notes on a case, latest first, and the `crews` of its latest orders."""

    items: tuple[OrderNote, ...]
    crews: tuple[str, ...]


class ListOrderNotes(DispatchQuery[OrderNotes]):
    """Your department's notes on the case of one of its orders."""

    method: ClassVar[str] = "order_notes"
    order_id: UUID
