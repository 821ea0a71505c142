"""What the steps of a work order depend on. Pure."""

from datetime import date, datetime, timedelta
from uuid import UUID

import msgspec

from contracts.dispatch.commands import StatementKind
from contracts.vocabulary import Kind, MediaKind, Urgency
from services.dispatch.work_order import errors
from services.dispatch.work_order.party import PartState, RequestKind
from services.dispatch.work_order.result import Result, Statement, check_fit, check_length
from services.refusals import EvidenceMissing, UnknownDepartment

LONGEST_SUSPENSION = timedelta(days=30)
NEEDED_EVIDENCE = {
    Kind.EVENT: MediaKind.PHOTO,
    Kind.COMPONENT: MediaKind.PHOTO,
    Kind.SERVICE: MediaKind.DOCUMENT,
    Kind.DISPUTE: MediaKind.DOCUMENT,
}


class Facts(msgspec.Struct, frozen=True, kw_only=True):
    """What the guards look at; a decision fills in what its step needs.

    `by` is who acts, as the table names it; `asking` the department of the caller; `named` the one that
    is suggested, given the order or excused; `part` the state of the co-handler's part that the step is
    about; `today` the district's day; `limit_days` the original limit in days of its own kind.
    """

    by: str
    order_id: UUID
    lead: str
    kind: Kind
    urgency: Urgency
    now: datetime | None = None
    asking: str = ""
    designated: bool = False
    returned_by: tuple[str, ...] = ()
    is_current: bool = True
    is_merged: bool = False
    named: str | None = None
    named_is_known: bool = True
    part: PartState | None = None
    other_parts_open: bool = False
    due_at: datetime | None = None
    limit_days: int = 0
    requested: RequestKind | None = None
    extension_asked: bool = False
    days: int = 0
    today: date | None = None
    review_on: date | None = None
    falls_due_at: datetime | None = None
    reason: str = ""
    result: Result | None = None
    result_sha256: str = ""
    statement: Statement | None = None
    statement_kind: StatementKind | None = None
    statement_id: UUID | None = None
    statement_sha256: str = ""


def time_has_come(facts: Facts) -> bool:
    """The limit of the state has passed, or the day of review has begun."""
    return facts.falls_due_at is not None and facts.now is not None and facts.now > facts.falls_due_at


def by_the_lead(facts: Facts) -> None:
    """Only the lead 主办 may do this. Raises: NotTheLead."""
    if facts.asking != facts.lead:
        raise errors.NotTheLead


def by_a_co_handler(facts: Facts) -> None:
    """Only a co-handler 协办 may do this. Raises: NotACoHandler."""
    if facts.asking == facts.lead:
        raise errors.NotACoHandler


def part_open(facts: Facts) -> None:
    """The co-handler's part is open. Raises: PartNotOpen."""
    if facts.part is not PartState.OPEN:
        raise errors.PartNotOpen(department=facts.named or facts.asking)


def no_part_open(facts: Facts) -> None:
    """Every co-handler has done its part or has been excused. Raises: PartsOpen."""
    if facts.other_parts_open:
        raise errors.PartsOpen


def not_designated(facts: Facts) -> None:
    """The lead was not designated. Raises: Designated."""
    if facts.designated:
        raise errors.Designated


def not_returned_before(facts: Facts) -> None:
    """A department returns a case once. Raises: ReturnedBefore."""
    if facts.asking in facts.returned_by:
        raise errors.ReturnedBefore


def named_known(facts: Facts) -> None:
    """The department that is named exists. Raises: UnknownDepartment."""
    if facts.named is not None and not facts.named_is_known:
        raise UnknownDepartment(department=facts.named)


def current(facts: Facts) -> None:
    """This is the case's newest order. Raises: NotCurrent."""
    if not facts.is_current:
        raise errors.NotCurrent


def not_merged(facts: Facts) -> None:
    """The case has not been merged into another. Raises: CaseIsMerged."""
    if facts.is_merged:
        raise errors.CaseIsMerged


def not_urgent(facts: Facts) -> None:
    """Urgent orders are never extended. Raises: NeverExtended."""
    if facts.urgency is Urgency.URGENT:
        raise errors.NeverExtended


def no_extension_asked(facts: Facts) -> None:
    """An extension is requested once per order, whatever the answer. Raises: AskedBefore."""
    if facts.extension_asked:
        raise errors.AskedBefore


def nothing_requested(facts: Facts) -> None:
    """No request of this order is waiting for the dispatcher. Raises: AskedBefore."""
    if facts.requested is not None:
        raise errors.AskedBefore


def before_due(facts: Facts) -> None:
    """The due time has not passed. Raises: PastDue."""
    if facts.now is None or facts.due_at is None or facts.now > facts.due_at:
        raise errors.PastDue


def days_fit(facts: Facts) -> None:
    """An extension is from one day to the length of the original limit. Raises: DaysInvalid, TooManyDays."""
    if facts.days < 1:
        raise errors.DaysInvalid(field="days")
    if facts.days > facts.limit_days:
        raise errors.TooManyDays(at_most=facts.limit_days)


def extension_requested(facts: Facts) -> None:
    """The lead has requested an extension. Raises: NotAsked."""
    if facts.requested is not RequestKind.EXTENSION:
        raise errors.NotAsked


def suspension_requested(facts: Facts) -> None:
    """The lead has requested a suspension. Raises: NotAsked."""
    if facts.requested is not RequestKind.SUSPENSION:
        raise errors.NotAsked


def review_within_reach(facts: Facts) -> None:
    """The review is between tomorrow and thirty days ahead. Raises: ReviewInvalid, ReviewTooFar."""
    if facts.review_on is None or facts.today is None or facts.review_on <= facts.today:
        raise errors.ReviewInvalid(field="review_on")
    last = facts.today + LONGEST_SUSPENSION
    if facts.review_on > last:
        raise errors.ReviewTooFar(at_most=last.isoformat())


def reason_given(facts: Facts) -> None:
    """A reason of 1 to 5,000 characters. Raises: Invalid, TextTooShort, TextTooLong."""
    check_fit({"reason": facts.reason})
    check_length(facts.reason)


def statement_handed_in(facts: Facts) -> None:
    """The lead has handed in a statement for this order and this step.

    Raises: UnknownStatement, StatementDiffers where the hash is not the one that was answered.
    """
    stated = facts.statement
    wanted = (facts.order_id, facts.lead, facts.statement_kind)
    if stated is None or (stated.order_id, stated.department, stated.kind) != wanted:
        raise errors.UnknownStatement
    if stated.sha256 != facts.statement_sha256:
        raise errors.StatementDiffers


def statement_if_named(facts: Facts) -> None:
    """A statement that is named has been handed in by the lead, for this order and this step."""
    if facts.statement_id is not None:
        statement_handed_in(facts)


def result_handed_in(facts: Facts) -> None:
    """The caller has handed in a result for this order, with its text and contact record.

    Raises: UnknownResult, ResultDiffers where the hash is not the one that was answered.
    """
    result = facts.result
    if result is None or (result.order_id, result.department) != (facts.order_id, facts.asking):
        raise errors.UnknownResult
    if result.sha256 != facts.result_sha256:
        raise errors.ResultDiffers


def evidence_suffices(facts: Facts) -> None:
    """Kinds E and C need a photo, kinds S and D a document. Raises: EvidenceMissing."""
    needed = NEEDED_EVIDENCE[facts.kind]
    given = () if facts.result is None else facts.result.evidence
    if all(piece.kind is not needed for piece in given):
        raise EvidenceMissing(missing=needed.value)
