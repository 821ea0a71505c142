"""The messages between a cell and a department: CloudEvents without free text.

A department consumes the queue `department.<CODE>` and publishes to the exchange `qiaotou.replies`, with its
code as the routing key and its `user_id`, which the broker checks.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.vocabulary import Kind, SuspensionReason, Urgency


class Part(StrEnum):
    """A department's role in an order."""

    LEAD = "lead"  # 主办
    CO_HANDLER = "co_handler"  # 协办


class Change(StrEnum):
    """A change to an order that was not made by the department itself."""

    RECALLED = "recalled"  # 已收回
    EXTENDED = "extended"  # 准予延期
    EXTENSION_DENIED = "extension_denied"  # 不予延期
    SUSPENDED = "suspended"  # 准予挂起
    SUSPENSION_DENIED = "suspension_denied"  # 不予挂起
    RESUMED = "resumed"  # 恢复
    PART_EXCUSED = "part_excused"  # 协办免办
    CORRECTED = "corrected"  # 更正类别, 更改办理方式


class OrderOffered(msgspec.Struct, frozen=True, kw_only=True):
    """An order for this department. Fetch its details over HTTP from `/department/orders/{order_id}`.

    `due_at` is this department's due time. `again` is the number of earlier deliveries. `state` can be other
    than `offered` if the department asked for its open orders again. If `designated` is true, the order
    cannot be returned. `city_due_at` is the deadline of the city's 12345 platform, if it waits for the case.
    Work to the earlier of the two times. If `written` is true, answer in writing: the result needs no file.

    `community` and `grid` each hold the code of the narrowest known place at or above their level. If the
    place is unknown, that is the district's code. With `place_unconfirmed`, a danger could not wait for
    anybody to check the place, which was read from the report's words or is its reporter's home.
    """

    type: ClassVar[str] = "department.order.offered.v1"
    order_id: UUID
    case_id: UUID
    number: str
    cycle: int
    part: Part
    category: str
    kind: Kind
    urgency: Urgency
    community: str
    grid: str
    offered_at: datetime
    due_at: datetime | None = None
    provisional: bool = False
    designated: bool = False
    again: int = 0
    state: str = "offered"
    city_due_at: datetime | msgspec.UnsetType = msgspec.UNSET
    place_unconfirmed: bool | msgspec.UnsetType = msgspec.UNSET
    written: bool | msgspec.UnsetType = msgspec.UNSET


class OrderChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The district centre has changed an order of this department.

    A recall has `continues_under` if the case has joined an incident that this department leads. It is the
    `case_id` of the incident's order, under which the work goes on. `written` is as in the offer.
    """

    type: ClassVar[str] = "department.order.changed.v1"
    order_id: UUID
    case_id: UUID
    number: str
    change: Change
    state: str
    due_at: datetime | None = None
    review_on: date | None = None
    continues_under: UUID | msgspec.UnsetType = msgspec.UNSET
    written: bool | msgspec.UnsetType = msgspec.UNSET


class OrderUrged(msgspec.Struct, frozen=True, kw_only=True):
    """催办: somebody with this `role` has sent a reminder for the order.

    Software may ignore it, or answer over HTTP.
    """

    type: ClassVar[str] = "department.order.urged.v1"
    order_id: UUID
    case_id: UUID
    number: str
    role: str
    state: str
    due_at: datetime | None = None


class OrderSupervised(msgspec.Struct, frozen=True, kw_only=True):
    """督办: the case is under supervision and is to be done by `due_on`; None ends the supervision.

    The instruction is in the order's `supervision`, over HTTP. Software may ignore this message.
    """

    type: ClassVar[str] = "department.order.supervised.v1"
    order_id: UUID
    case_id: UUID
    number: str
    state: str
    due_at: datetime | None = None
    due_on: date | None = None


class OrderCityDeadlineChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The deadline of the city's 12345 platform for this order is now `city_due_at`; None removes it.

    The department's own `due_at` stays as it is. Software may ignore this message.
    """

    type: ClassVar[str] = "department.order.city_deadline_changed.v1"
    order_id: UUID
    case_id: UUID
    number: str
    state: str
    due_at: datetime | None = None
    city_due_at: datetime | None = None


class ReplyAccepted(msgspec.Struct, frozen=True, kw_only=True):
    """The department's message `in_reply_to` was carried out; `state` is the new state of the order.

    The answer to a `reconcile` has no order: `state` is `reconciled`, and `open_orders` is the number of
    orders that follow.
    """

    type: ClassVar[str] = "department.reply.accepted.v1"
    in_reply_to: UUID
    order_id: UUID | None
    state: str
    open_orders: int | None = None


class ReplyRefused(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The department's message `in_reply_to` was refused; `code` is a public error code.

    With `malformed_request`, `reason` is a code such as `missing` or `expected_uuid`, and `field` a path such
    as `data.order_id`, unless the message as a whole is wrong.
    """

    type: ClassVar[str] = "department.reply.refused.v1"
    in_reply_to: UUID
    order_id: UUID | None
    code: str
    field: str | None = None
    reason: str | None = None


class CellRestored(msgspec.Struct, frozen=True, kw_only=True):
    """The cell was restored from a backup: a new `epoch` begins, and every open order follows.

    The cell may have lost the messages after `known_until` in both directions; this is None if the time is
    unknown.
    """

    type: ClassVar[str] = "department.cell.restored.v1"
    epoch: int
    restored_at: datetime
    known_until: datetime | None = None


class SignOrder(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """签收: the department accepts the order."""

    type: ClassVar[str] = "department.order.sign.v1"
    order_id: UUID


class ReturnOrder(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """退回: return an order that is not this department's task.

    The reason is a statement that was submitted over HTTP. The message refers to the statement by its id and
    SHA-256 (hex).
    """

    type: ClassVar[str] = "department.order.return.v1"
    order_id: UUID
    statement_id: UUID
    statement_sha256: str
    suggested: str | None = None


class AskExtension(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """申请延期: request an extension by `days`, giving the reason in a statement.

    The days are working days if the order's limit is in working days.
    """

    type: ClassVar[str] = "department.order.ask_extension.v1"
    order_id: UUID
    days: int
    statement_id: UUID
    statement_sha256: str


class AskSuspension(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """申请挂起: request that the clock stop, until `review_on` at the latest.

    The reason must be one of the listed reasons. A statement can explain it.
    """

    type: ClassVar[str] = "department.order.ask_suspension.v1"
    order_id: UUID
    reason: SuspensionReason
    review_on: date
    statement_id: UUID | None = None
    statement_sha256: str = ""


class CompletePart(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """协办办结: a co-handler's part is done. The result was handed in over HTTP, see `CompleteOrder`."""

    type: ClassVar[str] = "department.order.complete_part.v1"
    order_id: UUID
    result_id: UUID
    result_sha256: str


class Reconcile(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """对账: the department asks to be sent all of its open orders again."""

    type: ClassVar[str] = "department.orders.reconcile.v1"


class CompleteOrder(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """办结: the order is done. The result was submitted over HTTP, which returned its SHA-256 (hex)."""

    type: ClassVar[str] = "department.order.complete.v1"
    order_id: UUID
    result_id: UUID
    result_sha256: str


TO_DEPARTMENT = (
    OrderOffered,
    OrderChanged,
    OrderUrged,
    OrderSupervised,
    OrderCityDeadlineChanged,
    ReplyAccepted,
    ReplyRefused,
    CellRestored,
)
FROM_DEPARTMENT = (
    SignOrder,
    ReturnOrder,
    AskExtension,
    AskSuspension,
    CompletePart,
    CompleteOrder,
    Reconcile,
)
