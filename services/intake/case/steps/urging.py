"""催办: urging an overdue case, or as dispatcher any order. It changes no state and has no row. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.lifecycle import Trigger
from chassis.local_time import local_day
from chassis.principal import Principal, own_account
from chassis.refusal import NotFound
from contracts.intake.commands.nearby import UrgeCase
from contracts.intake.events import CaseUrged
from services.intake.case.advancing import Actor, Outcome, record_event
from services.intake.case.case import Case, Urging
from services.intake.case.errors import NotOverdue, NotWithDepartment, UrgedToday
from services.intake.case.permissions import check_version
from services.intake.case.states import By, State, Step
from services.intake.case.steps.merging import SupportedCase
from services.intake.case.time_limits import CurrentDeadline, Wait, current_deadline
from services.restrictions import acting_on

# The reporter can end these by answering or by rating, so residents have nobody to urge.
_WITH_THE_REPORTER = frozenset({State.AWAITING_REPORTER, State.CHECKED})
_AT_WORK = frozenset({State.CLASSIFIED, State.IN_PROGRESS})


def deadline_of(case: Case, wait: Wait | None) -> CurrentDeadline:
    """Return the deadline of the case's current step."""
    return current_deadline(case.state, wait, due_at=case.due_at, provisional=case.due_provisional)


def is_overdue(case: Case, wait: Wait | None, now: datetime) -> bool:
    """Return whether a department or a member of staff is late with the case's current step."""
    due_at = deadline_of(case, wait).due_at
    return due_at is not None and due_at < now and case.state not in _WITH_THE_REPORTER


def urged_today_by(case: Case, now: datetime) -> tuple[UUID, ...]:
    """Return the accounts that have urged the case on the district's present day."""
    urging = case.urging
    return urging.by if urging is not None and local_day(urging.at) == local_day(now) else ()


def is_with_department(case: Case, wait: Wait | None) -> bool:
    """Return whether a department has the case's order, and its clock runs."""
    return case.state in _AT_WORK and deadline_of(case, wait).waits_for is None


def may_urge(case: Case, wait: Wait | None, account: UUID | None, *, follows: bool, now: datetime) -> bool:
    """Return whether an account may urge the case now; `follows` is true for its reporter too."""
    return follows and is_overdue(case, wait, now) and account not in urged_today_by(case, now)


def _desk_of(case: Case, principal: Principal) -> By | None:
    """Return the role in which the caller urges for somebody who rings again or comes to the window."""
    if principal.has(By.HOTLINE) and case.access_scope.is_call:
        return By.HOTLINE
    serves = principal.has(By.CLERK) and case.community in principal.communities
    return By.CLERK if serves and not case.confidential else None


def staff_may_urge(case: Case, wait: Wait | None, principal: Principal, now: datetime) -> bool:
    """Return whether the caller may urge: a dispatcher any order, other staff overdue cases."""
    watches = principal.has(By.INSPECTOR) or _desk_of(case, principal) is not None
    is_open = principal.has(By.DISPATCHER) and is_with_department(case, wait)
    is_open = is_open or (watches and is_overdue(case, wait, now))
    return is_open and principal.account not in urged_today_by(case, now)


def urge(
    joined: SupportedCase, wait: Wait | None, command: UrgeCase, principal: Principal, *, now: datetime
) -> Outcome:
    """催办: urge as reporter, follower, hotline, clerk, dispatcher or inspector.

    Raises: NotFound, NotOverdue, NotWithDepartment, UrgedToday, StaleVersion.
    """
    principal = acting_on(joined.case.restriction, principal)
    case, account, inspects = joined.case, own_account(principal), principal.has(By.INSPECTOR)
    dispatches = principal.has(By.DISPATCHER) and not (inspects and is_overdue(case, wait, now))
    staff = By.DISPATCHER if dispatches else By.INSPECTOR if inspects else None
    staff = staff or _desk_of(case, principal)
    if not staff and not case.is_reported_by(account) and not joined.entry_of(account):
        raise NotFound
    check_version(case, command.expected_version)
    if dispatches and not is_with_department(case, wait):
        raise NotWithDepartment
    if not dispatches and not is_overdue(case, wait, now):
        raise NotOverdue
    earlier = urged_today_by(case, now)
    if account in earlier:
        raise UrgedToday
    follower = By.GRID_WORKER if principal.has(By.GRID_WORKER) else By.RESIDENT
    by = staff or (By.REPORTER if case.is_reported_by(account) else follower)
    urging = Urging(times=case.times_urged + 1, at=now, by=(*earlier, account))
    waits_for = deadline_of(case, wait).waits_for
    departments = {} if waits_for else {"lead": case.lead, "co_handlers": case.co_handlers}
    return record_event(
        msgspec.structs.replace(case, urging=urging),
        Actor(by, now, account),
        step=Step.URGE,
        emits=CaseUrged,
        detail={},
        event_fields={"role": by, "first_today": not earlier, "waits_for": waits_for, **departments},
        kind=Trigger.COMMAND,
    )
