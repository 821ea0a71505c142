"""Tickets that the city sends back (退回重办), and how a return is told from a repeat. Pure."""

import re
from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

# How the marks of a return's count and time begin.
COUNT_MARK, TIME_MARK = "count:", "at:"
AGAIN = "重办|重新办理|[二再]次办理|二次交办|重派"
RETURN_LABEL = re.compile(
    rf"[【\[(（](退回|发回)?({AGAIN})\d*[】\])）][:：]?|^(退回|发回)?({AGAIN})(原因)?([:：]|$)"
)


class ReturnOutcome(StrEnum):
    """What a return does to its ticket's case."""

    ADDED = "added"  # the work has no result yet, and gets the reason and the deadline
    REOPENED = "reopened"  # a case with a result goes back to its department
    RESTORED = "restored"  # a refused or withdrawn case goes back to the dispatcher
    SEPARATED = "separated"  # a merged case leaves a main case with a result, and goes to the dispatcher
    NEW_CASE = "new_case"  # the case is archived or its decision stands; a linked one goes to the dispatcher


class ReturnNotice(msgspec.Struct, frozen=True, kw_only=True):
    """What a row says of a return, apart from its reason.

    `marks` distinguish it from other returns of the ticket. There is one each for its reason, time, count and
    number: the field's name and a short hash. `is_explicit` is false if the row could also mean that the
    district has sent the ticket back.
    """

    marks: tuple[str, ...]
    due_at: datetime | None
    is_explicit: bool


class ReturnStanding(msgspec.Struct, frozen=True, kw_only=True):
    """How many `times` the city has returned a ticket, and the `outcome` that a further return would have.

    `has_ended` is true if there is a result, a refusal or a withdrawal to reply with. `marks` are those of
    all returns so far. `former_due_ats` are the deadlines of earlier rounds, and `latest_due_at` is the
    latest deadline that the ticket has ever had.
    """

    outcome: ReturnOutcome
    has_ended: bool
    times: int = 0
    marks: tuple[str, ...] = ()
    former_due_ats: tuple[datetime, ...] = ()
    latest_due_at: datetime | None = None

    def is_postponed(self, due_at: datetime | None) -> bool:
        """Return whether a deadline is later than any that the ticket has had."""
        return due_at is not None and (self.latest_due_at is None or due_at > self.latest_due_at)

    def is_unclear(self, notice: ReturnNotice) -> bool:
        """Return whether a notice would be a new return if it clearly came from the city."""
        as_explicit = msgspec.structs.replace(notice, is_explicit=True)
        return bool(notice.marks) and not self.is_new(notice) and self.is_new(as_explicit)

    def is_new(self, notice: ReturnNotice) -> bool:
        """Return whether a notice is a new return, rather than an old one that a later file repeats.

        A notice with a known count is old, whatever else has changed. If its time is known, a later deadline
        is only an extension.
        """
        is_postponed = self.is_postponed(notice.due_at)
        if self.outcome is ReturnOutcome.RESTORED and not (notice.is_explicit or is_postponed):
            return False
        known = set(notice.marks).intersection(self.marks)
        if any(each.startswith(COUNT_MARK) for each in known):
            return False
        is_dated = any(each.startswith(TIME_MARK) for each in known)
        has_new_mark = not known.issuperset(notice.marks)
        return not self.times or has_new_mark or (self.has_ended and is_postponed and not is_dated)


class CityReturn(msgspec.Struct, frozen=True, kw_only=True):
    """退回重办: the latest of the `times` that the city has sent a ticket back.

    `text` has the city's reason. It is empty if the caller may not read what is added to that report.
    """

    ticket: str
    at: datetime
    times: int
    text: str


class LinkedTicket(msgspec.Struct, frozen=True, kw_only=True):
    """The case of an earlier or a later ticket; `number` is that of the case.

    If `is_return`, the later case was started because the city returned the ticket. Otherwise the later
    ticket quotes the number of the earlier one.
    """

    case_id: UUID
    number: str
    ticket: str | None
    is_earlier: bool
    is_return: bool
