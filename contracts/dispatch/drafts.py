"""Passing an order down 转派, and the review 审核 of an answer before it leaves its unit."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.dispatch.commands import DispatchCommand, OrderCommand
from contracts.dispatch.queries import DispatchQuery
from contracts.dispatch.steering import MAX_TEXT_LENGTH
from contracts.limits import Code, described, words
from contracts.readers import Readers, read_by


class PassDownOrder(OrderCommand):
    """转派: pass the work on your street office's order down to one of the street's communities.

    An order that is not signed for yet is signed for in the same step. The street office stays responsible,
    and its time limit does not change. Leave out `community` to take the work back.
    """

    method: ClassVar[str] = "pass_down_order"
    community: Code | None = None
    text: Annotated[str, words(0, MAX_TEXT_LENGTH), read_by(Readers.DEPARTMENT)] = ""


class PassingRefusal(StrEnum):
    """Why an order cannot be passed down.

    The case is `private`, it is a `danger`, or the chosen community is already a `co_handler` of the order.
    """

    PRIVATE = "private"
    DANGER = "danger"
    CO_HANDLER = "co_handler"


class PassingTerms(msgspec.Struct, frozen=True, kw_only=True):
    """The communities to which a street office can pass an order, and when their answer would be due.

    `communities` are those that lie in the office's `streets`. `vacant` lists those of them in which no
    account handles orders. `refusal` says why the order cannot be passed down; it is null if it can.
    """

    streets: tuple[str, ...]
    communities: tuple[str, ...] = ()
    vacant: tuple[str, ...]
    answer_by: datetime
    refusal: PassingRefusal | None = None


class GetPassingTerms(DispatchQuery[PassingTerms]):
    """What a street needs to know before it passes an order down."""

    method: ClassVar[str] = "passing_terms"
    order_id: UUID


class ApproveDraft(OrderCommand):
    """审核通过: approve the draft answer `result_id`, which completes your unit's part of the order.

    Give `text` to replace the draft's wording.
    """

    method: ClassVar[str] = "approve_draft"
    result_id: UUID
    text: Annotated[str, words(1, 5_000), read_by(Readers.REPORTER)] | None = None


class SendDraftBack(OrderCommand):
    """退回重办: send the draft `result_id` back to whoever wrote it. The time limit does not change."""

    method: ClassVar[str] = "send_draft_back"
    result_id: UUID
    reason: Annotated[str, words(1, MAX_TEXT_LENGTH), read_by(Readers.DEPARTMENT)]


class Approvers(msgspec.Struct, frozen=True, kw_only=True):
    """The members of a unit who approve its answers. Without any, every member completes orders directly."""

    accounts: tuple[UUID, ...]


class SetApprovers(DispatchCommand[Approvers]):
    """Choose who approves your unit's answers. Once there are approvers, only they may change this."""

    method: ClassVar[str] = "set_approvers"
    command_id: UUID
    accounts: Annotated[tuple[UUID, ...], described("People of `GET /department/colleagues`.")]


class GetApprovers(DispatchQuery[Approvers]):
    """Those who approve your unit's answers today."""

    method: ClassVar[str] = "approvers"
