"""Refusals of work order commands: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, Invalid, Refusal


class UnknownOrder(Refusal):
    """There is no such order, or it does not concern this department."""

    code = "unknown_order"


class NotTheLead(Refusal):
    """Only the lead may do this."""

    code = "not_the_lead"


class NotACoHandler(Refusal):
    """Only a co-handler may do this."""

    code = "not_a_co_handler"


class PartNotOpen(Refusal):
    """The co-handler's part does not exist, or is done or excused; `department` names the co-handler."""

    code = "part_not_open"


class PartsOpen(Refusal):
    """A co-handler's part is still open."""

    code = "parts_open"


class PersonAbsent(Refusal):
    """The applicant or a party has died or left, so an officer has to record a conclusion."""

    code = "person_absent"


class Designated(Refusal):
    """The lead department was designated, and therefore cannot return the order."""

    code = "designated"


class ReturnedBefore(Refusal):
    """The department has returned this case before."""

    code = "returned_before"


class NotCurrent(Refusal):
    """The case has a newer order."""

    code = "not_current"


class CaseIsMerged(Refusal):
    """The case has been merged into another, so it gets no more orders."""

    code = "illegal_transition"


class NeverExtended(Refusal):
    """Urgent orders are never extended."""

    code = "never_extended"


class PastDue(Refusal):
    """An extension has to be requested before the due time."""

    code = "past_due"


class AskedBefore(Refusal):
    """Another request is still pending, or an extension has already been requested for this order."""

    code = "asked_before"


class TooManyDays(Refusal):
    """The extension is longer than the original limit; `at_most` says how many days are allowed."""

    code = "too_many_days"


class DaysInvalid(Invalid):
    """An extension is at least one day long."""


class NotAsked(Refusal):
    """No such request is pending."""

    code = "not_asked"


class ReviewTooFar(Refusal):
    """The review date of a suspension is too far ahead; `at_most` is the last day allowed."""

    code = "review_too_far"


class ReviewInvalid(Invalid):
    """The review date of a suspension must be later than today."""


class UnknownStatement(Refusal):
    """The department has not handed in such a statement for this order and step."""

    code = "unknown_statement"


class StatementDiffers(Refusal):
    """The given hash does not match the statement."""

    code = "statement_differs"


class StatementConflict(Conflict):
    """Another statement has this id."""


class LegalBasisInvalid(Invalid):
    """The legal basis is missing or too long; `field` names it."""


class NotTheSandbox(Refusal):
    """Only the sandbox department works with test orders."""

    code = "not_the_sandbox"


class OrderConflict(Conflict):
    """Another order has this id."""


class UnknownResult(Refusal):
    """The department has not handed in such a result for this order."""

    code = "unknown_result"


class ResultDiffers(Refusal):
    """The given hash does not match the result."""

    code = "result_differs"


class ResultConflict(Conflict):
    """Another result has this id."""


class ContactInvalid(Invalid):
    """The contact record is not valid; `field` says where."""


class EvidenceInvalid(Invalid):
    """The list of evidence is not valid; `field` says where."""
