"""A department's deadline: granting, extending, pausing and resuming it. Pure."""

from datetime import date, datetime, timedelta
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis import working_time
from chassis.working_calendar import Calendar
from chassis.working_time import Due, Limit
from contracts.vocabulary import Card, DeadlineReason, Urgency

_SIGN_WITHIN = Limit.parse("4wh")
_SIGN_URGENT_WITHIN = Limit.parse("30min")


class Clock(NamedTuple):
    """The cell's current time, and the working calendar for computing deadlines."""

    now: datetime
    calendar: Calendar

    @property
    def today(self) -> date:
        """The current date in the district's time zone."""
        return self.now.astimezone(self.calendar.zone).date()


class Term(msgspec.Struct, frozen=True, kw_only=True):
    """A department's current deadline, copied into the order from the newest row of the ledger.

    `card` is the last reminder card issued for this deadline. `left_s` holds the remaining seconds while the
    deadline is paused, and is None while it runs.
    """

    due_at: datetime
    provisional: bool
    yellow_at: datetime
    card: Card | None = None
    left_s: float | None = None


class Deadline(msgspec.Struct, frozen=True, kw_only=True):
    """An immutable row of the deadline ledger; the latest for a case, cycle and party applies."""

    case_id: UUID
    cycle: int
    party: str
    order_id: UUID
    due_at: datetime
    reason: DeadlineReason
    calendar_version: str
    provisional: bool
    granted_at: datetime


def compute_due_time(limit: Limit, clock: Clock, *, due_on: date | None = None) -> Due:
    """Return the due time of a full `limit` starting now, or closing time on the day `due_on`.

    An explicit day applies even if it is not a working day, but is ignored if it has passed.
    """
    if due_on is None or due_on < clock.today:
        return working_time.compute_due(clock.now, limit, clock.calendar)
    end = clock.calendar.to_utc(due_on.toordinal(), clock.calendar.hours.closing)
    return Due(end, provisional=False, calendar_version=clock.calendar.version)


def extend_due_time(term: Term, limit: Limit, clock: Clock, *, days: int) -> Due:
    """Return the due time extended by `days`, which are working or calendar days as in `limit`."""
    return working_time.extend_due(term.due_at, days, limit, clock.calendar)


def pause(term: Term, limit: Limit, clock: Clock) -> Term:
    """挂起: return the term paused, with its remaining time stored."""
    left = working_time.compute_remaining(clock.now, term.due_at, limit, clock.calendar)
    return msgspec.structs.replace(term, left_s=left.total_seconds())


def resume_due_time(term: Term, limit: Limit, clock: Clock) -> Due:
    """恢复: return the new due time of a paused deadline: now plus the time that remained."""
    left = timedelta(seconds=term.left_s or 0)
    return working_time.resume_due(clock.now, left, limit, clock.calendar)


def start_term(due: Due, limit: Limit, clock: Clock) -> Term:
    """Return a running term for a new deadline; it turns yellow when a quarter of the time remains."""
    yellow_at = working_time.compute_yellow_at(clock.now, due.at, limit, clock.calendar)
    return Term(due_at=due.at, provisional=due.provisional, yellow_at=yellow_at)


def find_next_card(term: Term) -> tuple[Card, datetime] | None:
    """Return the next card and its time, or None; each card is issued once per deadline."""
    match term.card:
        case None:
            return Card.YELLOW, term.yellow_at
        case Card.YELLOW:
            return Card.RED, term.due_at
        case Card.RED:
            return None


def sign_by(urgency: Urgency, clock: Clock) -> datetime:
    """Return the deadline for signing an order. An order that misses this deadline is offered again."""
    limit = _SIGN_URGENT_WITHIN if urgency is Urgency.URGENT else _SIGN_WITHIN
    return working_time.compute_due(clock.now, limit, clock.calendar).at


def compute_answer_time(due_at: datetime, clock: Clock) -> datetime:
    """Return when a community has to answer a street whose own answer is due at `due_at`.

    It is the first of these times that is still ahead: one working day before `due_at`, `due_at` itself, and
    four working hours from now.
    """
    calendar = clock.calendar
    earlier = calendar.find_moment(calendar.measure_work_until(due_at) - calendar.hours.length)
    if earlier > clock.now:
        return earlier
    return due_at if due_at > clock.now else sign_by(Urgency.NORMAL, clock)


def compute_review_time(day: date, calendar: Calendar) -> datetime:
    """Return when a suspension is reviewed: at opening time on that day, working day or not.

    If the suspension ended at midnight instead, the deadlines would already run during the night.
    """
    return calendar.to_utc(day.toordinal(), calendar.hours.shifts[0].opens)
