"""The components of a work order: its parties, a pending request, and its ending. Pure."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.department import Part
from contracts.states import PartState
from contracts.vocabulary import SuspensionReason
from services.dispatch.deadline.deadline import Term


class Passing(msgspec.Struct, frozen=True, kw_only=True):
    """转派: the community that does a street's work, with the street's instruction and its own due time."""

    community: str
    text: str
    answer_by: datetime


class Draft(msgspec.Struct, frozen=True, kw_only=True):
    """A result that needs approval before it counts as a party's answer.

    It waits for review while `reason` is None; a reviewer who sends it back sets the `reason`. `by` is its
    author, and `earlier_by` has the authors of the drafts that it has replaced. `community` is set if the
    author works for the community that the order was passed down to.
    """

    result_id: UUID
    at: datetime
    by: UUID | None
    community: str | None = None
    reason: str | None = None
    earlier_by: tuple[UUID, ...] = ()

    @property
    def authors(self) -> tuple[UUID, ...]:
        """Everybody who has written this draft or an earlier one."""
        return tuple(sorted(filter(None, {self.by, *self.earlier_by})))


class Party(msgspec.Struct, frozen=True, kw_only=True):
    """A department in an order, with its own deadline. `result_id` is a co-handler's own result.

    `urged_at` is the time of an urging without an answer, and `progress` the latest answer. `assignee` and
    `crew` name the colleague and the crew who do the work.
    """

    department: str
    part: Part
    term: Term
    state: PartState = PartState.OPEN
    result_id: UUID | None = None
    urged_at: datetime | None = None
    progress: str | None = None
    progress_at: datetime | None = None
    assignee: UUID | None = None
    crew: str | None = None
    passing: Passing | None = None
    draft: Draft | None = None

    @property
    def waiting_draft(self) -> Draft | None:
        """The draft, if it waits for review."""
        return self.draft if self.is_open and self.draft and self.draft.reason is None else None

    @property
    def is_open(self) -> bool:
        """Whether the part is still to be done."""
        return self.state is PartState.OPEN


class FormerLead(msgspec.Struct, frozen=True, kw_only=True):
    """A department that has led the case in this cycle, with the deadline that it had at the end."""

    department: str
    term: Term
    extension_asked: bool


class RequestKind(StrEnum):
    """The kind of request that a lead can make to the dispatcher."""

    EXTENSION = "extension"  # 延期
    SUSPENSION = "suspension"  # 挂起


class Request(msgspec.Struct, frozen=True, kw_only=True):
    """A lead's request that awaits the dispatcher's decision.

    `days` is the length of a requested extension. `review_on` is the review date of a requested suspension.
    """

    kind: RequestKind
    asked_at: datetime
    statement_id: UUID | None = None
    days: int | None = None
    reason: SuspensionReason | None = None
    review_on: date | None = None
    planned: bool = False


class Ending(msgspec.Struct, frozen=True, kw_only=True):
    """The reason why an order ended: the statement for a return, or the dispatcher's text for a recall.

    `continues_under` is the incident under whose order the same lead goes on.
    """

    at: datetime
    statement_id: UUID | None = None
    suggested: str | None = None
    text: str | None = None
    continues_under: UUID | None = None


class Waiting(StrEnum):
    """The action that an order needs from the dispatcher."""

    APPROVAL = "approval"  # 待审批
    REDIRECT = "redirect"  # 待改派
    SIGNATURE = "signature"  # 逾时未签收
