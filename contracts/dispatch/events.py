"""The events of work orders. Subject and ordering key are the case id.

All orders of a case share one sequence, so that the end of an order always arrives before the next order.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.procedures import Restriction
from contracts.vocabulary import Card, DeadlineReason, Evidence, Kind, Role, SuspensionReason, Urgency


class WorkOrderEvent(msgspec.Struct, frozen=True, kw_only=True):
    """The fields of every event of a work order. `department` is the lead 主办.

    `passed_to` is the community that does the work for a leading street 转派.
    """

    type: ClassVar[str]
    order_id: UUID
    case_id: UUID
    number: str
    cycle: int
    department: str
    category: str
    kind: Kind
    urgency: Urgency
    community: str
    grid: str
    at: datetime
    restriction: Restriction
    passed_to: str | UnsetType = UNSET


class WorkOrderOffered(WorkOrderEvent, frozen=True, kw_only=True):
    """派遣: the order is on the department's queue.

    `due_at` is the due time of the lead. It is `provisional` if a year has no published calendar yet. A
    `designated` order cannot be returned. `reason` says whether this is the first attempt, a rework or a
    reopening. `returned_by` is the department that returned the order which this one replaces. `danger` is
    true if a life may be in danger.
    """

    type: ClassVar[str] = "dispatch.work_order.offered.v1"
    co_handlers: tuple[str, ...] = ()
    due_at: datetime | None = None
    provisional: bool = False
    designated: bool = False
    reason: DeadlineReason = DeadlineReason.INITIAL
    returned_by: str | None = None
    danger: bool = False


class WorkOrderOfferedAgain(WorkOrderEvent, frozen=True, kw_only=True):
    """催签: the order was not signed in time and was delivered again. `again` counts the repeats from 1.

    `danger` is true if a life may be in danger.
    """

    type: ClassVar[str] = "dispatch.work_order.offered_again.v1"
    again: int
    danger: bool = False


class WorkOrderSigned(WorkOrderEvent, frozen=True, kw_only=True):
    """签收: the lead department has accepted the order.

    If the department signed offline, `done_at` is the actual time and `at` the time when the message arrived.
    """

    type: ClassVar[str] = "dispatch.work_order.signed.v1"
    done_at: datetime | None = None


class WorkOrderReturned(WorkOrderEvent, frozen=True, kw_only=True):
    """退回: the department has returned the order. `suggested` is the department that it proposes instead.

    An order that is `passed_on` goes to the supervising bureau without a dispatcher.
    """

    type: ClassVar[str] = "dispatch.work_order.returned.v1"
    suggested: str | None = None
    passed_on: bool | msgspec.UnsetType = msgspec.UNSET


class WorkOrderRecalled(WorkOrderEvent, frozen=True, kw_only=True):
    """收回: the dispatcher has taken the order back.

    `continues_under` is the incident that the case has joined, if the order's lead also leads that.
    """

    type: ClassVar[str] = "dispatch.work_order.recalled.v1"
    continues_under: UUID | UnsetType = UNSET


class WorkOrderExtensionAsked(WorkOrderEvent, frozen=True, kw_only=True):
    """申请延期: an extension by `days` was requested, in working or calendar days as in the limit."""

    type: ClassVar[str] = "dispatch.work_order.extension_asked.v1"
    days: int


class WorkOrderExtended(WorkOrderEvent, frozen=True, kw_only=True):
    """延期: the due time was extended."""

    type: ClassVar[str] = "dispatch.work_order.extended.v1"
    due_at: datetime
    provisional: bool = False


class WorkOrderCorrected(WorkOrderEvent, frozen=True, kw_only=True):
    """调整时限: the order has the corrected category of its case; `due_at` is the lead's due time now."""

    type: ClassVar[str] = "dispatch.work_order.corrected.v1"
    due_at: datetime
    provisional: bool = False


class WorkOrderExtensionDenied(WorkOrderEvent, frozen=True, kw_only=True):
    """不予延期: the due time does not change."""

    type: ClassVar[str] = "dispatch.work_order.extension_denied.v1"


class WorkOrderSuspensionAsked(WorkOrderEvent, frozen=True, kw_only=True):
    """申请挂起: a suspension was requested, for one of the listed reasons."""

    type: ClassVar[str] = "dispatch.work_order.suspension_asked.v1"
    reason: SuspensionReason


class WorkOrderSuspended(WorkOrderEvent, frozen=True, kw_only=True):
    """挂起: the clock is stopped until `review_on` at the latest."""

    type: ClassVar[str] = "dispatch.work_order.suspended.v1"
    review_on: date


class WorkOrderSuspensionDenied(WorkOrderEvent, frozen=True, kw_only=True):
    """不予挂起: the clock is not stopped."""

    type: ClassVar[str] = "dispatch.work_order.suspension_denied.v1"


class WorkOrderResumed(WorkOrderEvent, frozen=True, kw_only=True):
    """恢复: the clock runs again."""

    type: ClassVar[str] = "dispatch.work_order.resumed.v1"
    due_at: datetime
    provisional: bool = False


class WorkOrderPartCompleted(WorkOrderEvent, frozen=True, kw_only=True):
    """协办办结: the co-handler `party` has done its part."""

    type: ClassVar[str] = "dispatch.work_order.part_completed.v1"
    party: str
    result_id: UUID
    result_sha256: str
    evidence: tuple[Evidence, ...] = ()


class WorkOrderPartExcused(WorkOrderEvent, frozen=True, kw_only=True):
    """协办免办: the dispatcher has excused the co-handler `party`."""

    type: ClassVar[str] = "dispatch.work_order.part_excused.v1"
    party: str


class WorkOrderCardShown(WorkOrderEvent, frozen=True, kw_only=True):
    """黄牌, 红牌: the due time of `party` (the lead or a co-handler) is near, or has passed."""

    type: ClassVar[str] = "dispatch.work_order.card_shown.v1"
    party: str
    card: Card
    due_at: datetime


class WorkOrderCompleted(WorkOrderEvent, frozen=True, kw_only=True):
    """办结反馈: the order was completed. The event refers to the result and its evidence.

    `handler_id` is the account that handled the case, if known; that account may not check the result, nor
    may the other `workers`, whose staff roles are `worker_roles`. `contacted_at` is when the department spoke
    to the reporter; it is None if they spoke before the department had the order. If the work was reported
    offline, `done_at` is the time of that report, and `at` is the time when the report arrived. `claimed_at`
    replaces a `done_at` that needs a dispatcher's ruling. The author of an approved draft is the handler.
    """

    type: ClassVar[str] = "dispatch.work_order.completed.v1"
    result_id: UUID
    result_sha256: str
    evidence: tuple[Evidence, ...] = ()
    handler_id: UUID | None = None
    workers: tuple[UUID, ...] | UnsetType = UNSET
    worker_roles: tuple[Role, ...] | UnsetType = UNSET
    contacted_at: datetime | None = None
    done_at: datetime | None = None
    claimed_at: datetime | None = None


class WorkOrderUrged(WorkOrderEvent, frozen=True, kw_only=True):
    """催办: the case was urged, and the order's departments must answer."""

    type: ClassVar[str] = "dispatch.work_order.urged.v1"


class WorkOrderProgressReported(WorkOrderEvent, frozen=True, kw_only=True):
    """反馈进展: `party` has reported its progress.

    If `urged` is true, the report answers a reminder 催办. If `supervisor` is set, it answers that
    supervisor.
    """

    type: ClassVar[str] = "dispatch.work_order.progress_reported.v1"
    party: str
    urged: bool
    supervisor: UUID | None = None


class WorkOrderSupervised(WorkOrderEvent, frozen=True, kw_only=True):
    """督办: the case has an instruction, to be carried out by `due_on`.

    `co_handlers` are the co-handlers that have not finished their parts.
    """

    type: ClassVar[str] = "dispatch.work_order.supervised.v1"
    due_on: date
    co_handlers: tuple[str, ...] = ()


class WorkOrderSupervisionDue(WorkOrderEvent, frozen=True, kw_only=True):
    """督办提醒: the work is not done, and `due_on` is near or has `passed`.

    `co_handlers` are the co-handlers that have not finished their parts. If `at_centre` is true, the order is
    back with the guidance centre and no longer with the lead.
    """

    type: ClassVar[str] = "dispatch.work_order.supervision_due.v1"
    due_on: date
    passed: bool
    at_centre: bool = False
    supervisor: UUID
    co_handlers: tuple[str, ...] = ()


class WorkOrderSupervisionEnded(WorkOrderEvent, frozen=True, kw_only=True):
    """解除督办: the case is no longer under supervision."""

    type: ClassVar[str] = "dispatch.work_order.supervision_ended.v1"


class WorkOrderAssigned(WorkOrderEvent, frozen=True, kw_only=True):
    """指派: `party` has reassigned its part. `to` is the colleague who is to be notified.

    If the part is `released`, its assignee has left the unit, and the whole unit is notified.
    """

    type: ClassVar[str] = "dispatch.work_order.assigned.v1"
    party: str
    to: UUID | None = None
    released: bool | UnsetType = UNSET


class WorkOrderPassedDown(WorkOrderEvent, frozen=True, kw_only=True):
    """转派: a street office has passed its order down to the community `passed_to`, or has taken it back.

    `passed_to` is absent if it was taken back. `taken_from` is the community that had the work before, if
    any.
    """

    type: ClassVar[str] = "dispatch.work_order.passed_down.v1"
    taken_from: str | None = None


class WorkOrderDrafted(WorkOrderEvent, frozen=True, kw_only=True):
    """提交审核: a draft answer waits for review in the unit whose code is `party`.

    `approvers` are the accounts that may review it. If there are none, any of the unit's staff may.
    """

    type: ClassVar[str] = "dispatch.work_order.drafted.v1"
    party: str
    approvers: tuple[UUID, ...] = ()


class WorkOrderDraftSentBack(WorkOrderEvent, frozen=True, kw_only=True):
    """退回重办: a reviewer has sent a draft answer back to its author.

    `to` is the author's account. It is null if the draft goes back to the whole community `passed_to`.
    """

    type: ClassVar[str] = "dispatch.work_order.draft_sent_back.v1"
    to: UUID | None = None


class SupervisionChange(StrEnum):
    """What has happened to a supervision outside a department."""

    GIVEN = "given"
    PROGRESS = "progress"
    DATE_NEAR = "date_near"
    DATE_PASSED = "date_passed"
    ENDED = "ended"
    CASE_MERGED = "case_merged"
    CASE_DROPPED = "case_dropped"  # withdrawn or refused
    CASE_CLOSED = "case_closed"
    SUPERVISOR_LEFT = "supervisor_left"


class SupervisionChanged(msgspec.Struct, frozen=True, kw_only=True):
    """督办: a supervision has changed at the guidance centre, or has ended with its case.

    The case may have no order, so each of these events has a subject of its own.
    """

    type: ClassVar[str] = "dispatch.work_order.supervision_changed.v1"
    case_id: UUID
    number: str
    community: str
    grid: str
    at: datetime
    change: SupervisionChange
    supervisor: UUID
    restriction: Restriction


ALL = (
    WorkOrderOffered,
    WorkOrderOfferedAgain,
    WorkOrderSigned,
    WorkOrderReturned,
    WorkOrderRecalled,
    WorkOrderExtensionAsked,
    WorkOrderExtended,
    WorkOrderCorrected,
    WorkOrderExtensionDenied,
    WorkOrderSuspensionAsked,
    WorkOrderSuspended,
    WorkOrderSuspensionDenied,
    WorkOrderResumed,
    WorkOrderPartCompleted,
    WorkOrderPartExcused,
    WorkOrderCardShown,
    WorkOrderCompleted,
    WorkOrderUrged,
    WorkOrderProgressReported,
    WorkOrderSupervised,
    WorkOrderSupervisionDue,
    WorkOrderSupervisionEnded,
    WorkOrderAssigned,
    WorkOrderPassedDown,
    WorkOrderDrafted,
    WorkOrderDraftSentBack,
    SupervisionChanged,
)
