"""Guards for the steps of a work order. Pure."""

from datetime import date, datetime, timedelta
from uuid import UUID

import msgspec

from chassis.refusal import Conflict, Forbidden
from contracts.dispatch.commands import StatementKind
from contracts.dispatch.drafts import PassingRefusal
from contracts.states import PartState
from contracts.vocabulary import Kind, MediaKind, Urgency
from services.dispatch.work_order import errors
from services.dispatch.work_order.party import RequestKind
from services.dispatch.work_order.result import Result, Statement, check_length, check_storable
from services.refusals import EvidenceMissing, UnknownDepartment

MAX_SUSPENSION = timedelta(days=30)
MAX_PLAN = timedelta(days=366)
NEEDED_EVIDENCE = {
    Kind.EVENT: MediaKind.PHOTO,
    Kind.COMPONENT: MediaKind.PHOTO,
    Kind.SERVICE: MediaKind.DOCUMENT,
    Kind.DISPUTE: MediaKind.DOCUMENT,
}


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that guards inspect; each step fills in only the fields that it needs.

    `by` is the acting role, and `asking` is the caller's department. `named` is the department being
    suggested, assigned or excused. `part` is the state of the co-handler's part that the step concerns.
    `today` is the date in the district. `limit_days` is the length of the original time limit, in working or
    calendar days as `in_working_days` says.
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
    in_working_days: bool = False
    requested: RequestKind | None = None
    extension_asked: bool = False
    days: int = 0
    today: date | None = None
    review_on: date | None = None
    planned: bool = False
    falls_due_at: datetime | None = None
    reason: str = ""
    result: Result | None = None
    result_sha256: str = ""
    concluded: bool = False
    written: bool = False
    is_unattended: bool = False
    accuses_centre: bool = False
    is_street: bool = False
    passing_refusal: PassingRefusal | None = None
    needs_approval: bool = False
    has_waiting_draft: bool = False
    statement: Statement | None = None
    statement_kind: StatementKind | None = None
    statement_id: UUID | None = None
    statement_sha256: str = ""


def is_timer_due(facts: GuardInput) -> bool:
    """The state's time limit has passed, or the review date of a suspension has come."""
    return facts.falls_due_at is not None and facts.now is not None and facts.now > facts.falls_due_at


def require_lead(facts: GuardInput) -> None:
    """Only the lead 主办 may do this. Raises: NotTheLead."""
    if facts.asking != facts.lead:
        raise errors.NotTheLead


def require_co_handler(facts: GuardInput) -> None:
    """Only a co-handler 协办 may do this. Raises: NotACoHandler."""
    if facts.asking == facts.lead:
        raise errors.NotACoHandler


def require_open_part(facts: GuardInput) -> None:
    """The co-handler's part is open. Raises: PartNotOpen."""
    if facts.part is not PartState.OPEN:
        raise errors.PartNotOpen(department=facts.named or facts.asking)


def require_no_open_part(facts: GuardInput) -> None:
    """Every co-handler has done its part or has been excused. Raises: PartsOpen."""
    if facts.other_parts_open:
        raise errors.PartsOpen


def require_unattended_lead(facts: GuardInput) -> None:
    """The lead has neither an account nor software. Raises: Conflict."""
    if not facts.is_unattended:
        raise Conflict("this unit can answer for itself; urge it, or recall the order")


def require_street(facts: GuardInput) -> None:
    """The lead is a street office. Raises: Forbidden."""
    if not facts.is_street:
        raise Forbidden("only a street office can pass an order down")


def require_passable(facts: GuardInput) -> None:
    """The case is neither private nor a danger, and the community is not a co-handler. Raises: Conflict."""
    if facts.passing_refusal is PassingRefusal.PRIVATE:
        raise Conflict("this matter is private or concerns local staff; handle it yourselves")
    if facts.passing_refusal is PassingRefusal.DANGER:
        raise Conflict("a danger cannot wait to be passed down; handle it yourselves")
    if facts.passing_refusal is PassingRefusal.CO_HANDLER:
        raise Conflict("this community already has its own part of the order; wait for its result")


def require_approval_needed(facts: GuardInput) -> None:
    """The caller works for the street, or her unit has approvers and she is not one.

    The first means the staff of a community to which a street office has passed the order down.

    Raises: Conflict.
    """
    if not facts.needs_approval:
        raise Conflict("your answer needs no approval; complete the order")


def require_waiting_draft(facts: GuardInput) -> None:
    """The draft that the caller has read waits for review. Raises: Conflict."""
    if not facts.has_waiting_draft:
        raise Conflict("this answer has been replaced or reviewed; read the order again")


def require_approver(facts: GuardInput) -> None:
    """The caller is an approver, her unit has none, or the work is urgent. Raises: Forbidden."""
    if facts.needs_approval:
        raise Forbidden("only your unit's approvers may do this")


def require_second_person(facts: GuardInput) -> None:
    """Neither role of the centre is accused, so that one can check the other.

    An answer that a dispatcher enters for a unit needs somebody else to check it. If the case accuses the
    dispatchers or the inspectors, only one of these two roles is left.

    Raises: Conflict.
    """
    if facts.accuses_centre:
        raise Conflict("nobody else could check this answer; choose another unit, or have an account opened")


def require_not_designated(facts: GuardInput) -> None:
    """The lead was not designated. Raises: Designated."""
    if facts.designated:
        raise errors.Designated


def require_first_return(facts: GuardInput) -> None:
    """The department has not returned this case before. Raises: ReturnedBefore."""
    if facts.asking in facts.returned_by:
        raise errors.ReturnedBefore


def require_known_department(facts: GuardInput) -> None:
    """The department that is named exists. Raises: UnknownDepartment."""
    if facts.named is not None and not facts.named_is_known:
        raise UnknownDepartment(department=facts.named)


def require_latest_order(facts: GuardInput) -> None:
    """This is the case's newest order. Raises: NotCurrent."""
    if not facts.is_current:
        raise errors.NotCurrent


def require_not_merged(facts: GuardInput) -> None:
    """The case has not been merged into another. Raises: CaseIsMerged."""
    if facts.is_merged:
        raise errors.CaseIsMerged


def require_not_urgent(facts: GuardInput) -> None:
    """The order is not urgent, since urgent orders are never extended. Raises: NeverExtended."""
    if facts.urgency is Urgency.URGENT:
        raise errors.NeverExtended


def require_first_extension(facts: GuardInput) -> None:
    """No extension has been requested for this order before, granted or not. Raises: AskedBefore."""
    if facts.extension_asked:
        raise errors.AskedBefore


def require_no_open_request(facts: GuardInput) -> None:
    """No request of this order is waiting for the dispatcher. Raises: AskedBefore."""
    if facts.requested is not None:
        raise errors.AskedBefore


def require_time_left(facts: GuardInput) -> None:
    """The due time has not passed. Raises: PastDue."""
    if facts.now is None or facts.due_at is None or facts.now > facts.due_at:
        raise errors.PastDue


def check_extension_days(facts: GuardInput) -> None:
    """An extension is from one day to the length of the original limit. Raises: DaysInvalid, TooManyDays."""
    if facts.days < 1:
        raise errors.DaysInvalid("ask for at least one day", field="days")
    if facts.days > facts.limit_days:
        unit = "working_days" if facts.in_working_days else "calendar_days"
        raise errors.TooManyDays(at_most=facts.limit_days, unit=unit)


def require_extension_request(facts: GuardInput) -> None:
    """The lead has requested an extension. Raises: NotAsked."""
    if facts.requested is not RequestKind.EXTENSION:
        raise errors.NotAsked


def require_suspension_request(facts: GuardInput) -> None:
    """The lead has requested a suspension. Raises: NotAsked."""
    if facts.requested is not RequestKind.SUSPENSION:
        raise errors.NotAsked


def check_review_date(facts: GuardInput) -> None:
    """The review is between tomorrow and thirty days ahead, or a year for a plan.

    Raises: ReviewInvalid, ReviewTooFar.
    """
    if facts.review_on is None or facts.today is None or facts.review_on <= facts.today:
        raise errors.ReviewInvalid("choose tomorrow or a later day", field="review_on")
    if facts.planned and facts.review_on > facts.today + MAX_PLAN:
        raise errors.ReviewInvalid("a plan lasts a year at most; choose an earlier day", field="review_on")
    last = facts.today + MAX_SUSPENSION
    if not facts.planned and facts.review_on > last:
        raise errors.ReviewTooFar(at_most=last.isoformat())


def require_reason(facts: GuardInput) -> None:
    """The reason has 1 to 5,000 characters. Raises: Invalid, TextTooShort, TextTooLong."""
    check_storable({"reason": facts.reason})
    check_length(facts.reason)


def check_optional_reason(facts: GuardInput) -> None:
    """A reason, if there is one, has at most 5,000 characters. Raises: Invalid, TextTooLong."""
    if facts.reason:
        require_reason(facts)


def require_statement(facts: GuardInput) -> None:
    """The lead has handed in a statement for this order and this step.

    Raises: UnknownStatement; StatementDiffers if the hash does not match the receipt's.
    """
    stated = facts.statement
    wanted = (facts.order_id, facts.lead, facts.statement_kind)
    if stated is None or (stated.order_id, stated.department, stated.kind) != wanted:
        raise errors.UnknownStatement
    if stated.sha256 != facts.statement_sha256:
        raise errors.StatementDiffers


def check_optional_statement(facts: GuardInput) -> None:
    """If the command cites a statement, the lead has handed it in for this order and this step."""
    if facts.statement_id is not None:
        require_statement(facts)


def require_result(facts: GuardInput) -> None:
    """The caller has handed in a result for this order, with its text and contact record.

    Raises: UnknownResult; ResultDiffers if the hash does not match the receipt's.
    """
    result = facts.result
    if result is None or (result.order_id, result.department) != (facts.order_id, facts.asking):
        raise errors.UnknownResult
    if result.sha256 != facts.result_sha256:
        raise errors.ResultDiffers


def require_enough_evidence(facts: GuardInput) -> None:
    """The result has a photo or, for a service or a dispute, a document.

    A conclusion and a written answer need neither. Raises: EvidenceMissing.
    """
    needed = NEEDED_EVIDENCE[facts.kind]
    files = () if facts.result is None else facts.result.evidence
    if not (facts.concluded or facts.written) and all(
        piece.kind not in (needed, MediaKind.PHOTO) for piece in files
    ):
        raise EvidenceMissing(missing=needed.value)
