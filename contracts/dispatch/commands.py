"""Commands on work orders, their deadlines and the responsibility matrix."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.dispatch.views import OrderReceipt, ResultReceipt, StatementReceipt
from contracts.intake.views.cases import CaseReceipt
from contracts.limits import Code, DoneAt, Version, described, limited, words
from contracts.readers import Readers, read_by
from contracts.rpc import Command
from contracts.vocabulary import Evidence, SuspensionReason

_Reason = Annotated[str, words(1, 5_000)]
# The `channel` of a contact that was tried in vain.
NO_ANSWER = "no_answer"


class StatementKind(StrEnum):
    """The purpose of a department's statement."""

    RETURN = "return"  # 退回理由
    EXTENSION = "extension"  # 延期理由
    SUSPENSION = "suspension"  # 挂起理由


class DispatchCommand[A](Command[A]):
    """A command that the dispatch service handles."""

    service: ClassVar[str] = "dispatch"


class OrderCommand(DispatchCommand[OrderReceipt]):
    """A command on one order."""

    command_id: UUID
    order_id: UUID


class ContactRecord(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """When and how the department contacted the reporter about the result.

    The `channel` `no_answer` means that the department called and nobody answered, which is not a contact.
    """

    at: datetime
    channel: Code
    note: Annotated[str, read_by(Readers.HANDLERS)] = ""


class HandInResult(DispatchCommand[ResultReceipt]):
    """Submit the result of an order, without changing the order's state.

    The command that completes the order then refers to the result by its id and hash.
    """

    method: ClassVar[str] = "hand_in_result"
    command_id: UUID
    result_id: UUID
    order_id: UUID
    text: Annotated[str, words(1, 5_000), read_by(Readers.REPORTER)]
    contact: ContactRecord
    evidence: tuple[Evidence, ...] = ()


class HandInStatement(DispatchCommand[StatementReceipt]):
    """Submit a statement of reasons, without changing the order's state.

    A later return or request refers to the statement by its id and hash. A statement for a return needs its
    legal basis 职责依据.
    """

    method: ClassVar[str] = "hand_in_statement"
    command_id: UUID
    statement_id: UUID
    order_id: UUID
    kind: StatementKind
    text: Annotated[_Reason, read_by(Readers.ORDER)]
    legal_basis: Annotated[str, described("Up to 500 characters."), read_by(Readers.ORDER)] = ""


# The steps of a department. Its officer 经办人 takes them over HTTP, its software on the bus.


class SignOrder(OrderCommand):
    """签收: accept an order."""

    method: ClassVar[str] = "sign_order"
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET


class ReturnOrder(OrderCommand):
    """退回: return an offered or signed order. `suggested` is the department that should have it."""

    method: ClassVar[str] = "return_order"
    statement_id: UUID
    statement_sha256: str
    suggested: Code | None = None
    expected_version: Version | None = None


class AskExtension(OrderCommand):
    """申请延期: request more time, in working or calendar days according to the order's limit."""

    method: ClassVar[str] = "ask_extension"
    days: Annotated[int, limited(minimum=1, maximum=365)]
    statement_id: UUID
    statement_sha256: str
    expected_version: Version | None = None


class AskSuspension(OrderCommand):
    """申请挂起: request that the clock stop, for one of the listed reasons, until `review_on` at the latest.

    A statement is optional. `planned` asks for a plan 列入计划, under which the work may wait up to 366 days
    for a season or a budget.
    """

    method: ClassVar[str] = "ask_suspension"
    reason: SuspensionReason
    review_on: date
    statement_id: UUID | None = None
    statement_sha256: str = ""
    expected_version: Version | None = None
    planned: bool | UnsetType = UNSET


class CompletePart(OrderCommand):
    """协办办结: complete the part of a co-handler, with the result that it handed in."""

    method: ClassVar[str] = "complete_part"
    result_id: UUID
    result_sha256: str
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET


class CompleteOrder(OrderCommand):
    """办结: complete an order as its lead, with the result that was handed in.

    If your unit has to approve your answers, the result waits as a draft, and the order stays signed.
    """

    method: ClassVar[str] = "complete_order"
    worked_out: ClassVar[tuple[str, ...]] = ("concluded",)
    result_id: UUID
    result_sha256: str
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET
    # Intake has recorded a conclusion, which takes the place of a document.
    concluded: bool | UnsetType = UNSET


class ConcludeOrder(OrderCommand):
    """Sign for an order if necessary, store a conclusion as its result, and complete the order.

    `case` is the receipt with which intake has recorded the conclusion. Nothing changes if the order has
    ended, or belongs to another cycle of the case.
    """

    method: ClassVar[str] = "conclude_order"
    text: Annotated[str, words(1, 5_000)]
    evidence: tuple[Evidence, ...] = ()
    case: CaseReceipt | None = None


# The decisions of the guidance centre.


class RedirectOrder(OrderCommand):
    """改派: create a new order for another department.

    After the second return, the new order is designated, which means that it cannot be returned. The returned
    or recalled order is left unchanged. A department that has had the case in this cycle keeps its due time.
    The new lead reads `reason` in the `history` of its order.
    """

    method: ClassVar[str] = "redirect_order"
    department: Code
    expected_version: Version | None = None
    reason: Annotated[str, words(0, 5_000), read_by(Readers.ORDER)] | UnsetType = UNSET


class RecallOrder(OrderCommand):
    """收回: take an order back from its department."""

    method: ClassVar[str] = "recall_order"
    reason: Annotated[_Reason, read_by(Readers.ORDER)]
    expected_version: Version | None = None


class GrantExtension(OrderCommand):
    """准予延期: grant an extension; the reporter is informed of the later due time."""

    method: ClassVar[str] = "grant_extension"
    expected_version: Version | None = None


class DenyExtension(OrderCommand):
    """不予延期: deny an extension; the due time stays."""

    method: ClassVar[str] = "deny_extension"
    reason: Annotated[_Reason, read_by(Readers.ORDER)]
    expected_version: Version | None = None


class GrantSuspension(OrderCommand):
    """准予挂起: stop the clock until the review date at the latest, thirty days ahead at most.

    With a `public_reason`, which the reporter reads, the suspension is a plan 列入计划. A case can have only
    one plan. Under a plan, ordinary work may wait up to 366 days for a season or a budget.
    """

    method: ClassVar[str] = "grant_suspension"
    review_on: date
    expected_version: Version | None = None
    public_reason: Annotated[str, words(0, 5_000), read_by(Readers.REPORTER)] | UnsetType = UNSET


class DenySuspension(OrderCommand):
    """不予挂起: deny a suspension; the clock keeps running."""

    method: ClassVar[str] = "deny_suspension"
    reason: Annotated[_Reason, read_by(Readers.ORDER)]
    expected_version: Version | None = None


class ResumeOrder(OrderCommand):
    """恢复: restart the clock before the review date, with the time that was left."""

    method: ClassVar[str] = "resume_order"
    expected_version: Version | None = None


class ExcusePart(OrderCommand):
    """协办免办: excuse a co-handler from its part."""

    method: ClassVar[str] = "excuse_part"
    department: Code
    reason: Annotated[_Reason, read_by(Readers.ORDER)]
    expected_version: Version | None = None


class AnswerForUnit(OrderCommand):
    """代录答复: a dispatcher records the result on behalf of the lead department, which completes the order.

    This is for a lead that has neither an account nor software. `evidence` must have the files that the
    lead's own result would need. `contact` is when and how the reporter was told.
    """

    method: ClassVar[str] = "answer_for_unit"
    text: Annotated[str, words(1, 5_000), read_by(Readers.REPORTER)]
    contact: ContactRecord
    evidence: tuple[Evidence, ...] = ()
    expected_version: Version | None = None


class MakeSandboxOrder(OrderCommand):
    """演练工单: make an order for the sandbox department `SBX`, to test a department's software.

    The order belongs to no case, and only that department and dispatchers can see it.
    """

    method: ClassVar[str] = "make_sandbox_order"
    category: Code
