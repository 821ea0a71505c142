"""催办: urging an overdue case. A dispatcher may also urge an order that is not overdue. Pure."""

from datetime import datetime
from uuid import UUID

from chassis.principal import Principal, require_account_id
from contracts.intake.commands.nearby import UrgeCase
from services.intake.case.lifecycle.advancing import Outcome, advance
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.time_limits import CurrentDeadline, Wait, get_current_deadline
from services.intake.case.model.case import Case
from services.intake.case.model.states import State, Step
from services.intake.case.model.values import Urging
from services.intake.case.steps.merging import SupportedCase

# The reporter can end these by answering or by rating, so residents have nobody to urge.
_WITH_THE_REPORTER = frozenset({State.AWAITING_REPORTER, State.CHECKED})
_AT_WORK = frozenset({State.CLASSIFIED, State.IN_PROGRESS})


def get_deadline(case: Case, wait: Wait | None) -> CurrentDeadline:
    """Return the deadline of the case's current step."""
    return get_current_deadline(
        case.state, wait, due_at=case.work.due_at, provisional=case.work.due_provisional
    )


def is_overdue(case: Case, wait: Wait | None, now: datetime) -> bool:
    """Return whether a department or a member of staff is late with the case's current step."""
    due_at = get_deadline(case, wait).due_at
    return due_at is not None and due_at < now and case.state not in _WITH_THE_REPORTER


def add_timing(related: Related, case: Case, wait: Wait | None, now: datetime) -> Related:
    """Add whether the case is overdue, and whether a department has its order with the clock running."""
    is_with_department = case.state in _AT_WORK and get_deadline(case, wait).waits_for is None
    return related._replace(is_overdue=is_overdue(case, wait, now), is_with_department=is_with_department)


def may_urge(case: Case, wait: Wait | None, account: UUID | None, *, follows: bool, now: datetime) -> bool:
    """Return whether an account may urge the case now; `follows` is true for its reporter too."""
    return follows and is_overdue(case, wait, now) and account not in case.work.list_urgers_on_day(now)


def urge(
    joined: SupportedCase, wait: Wait | None, command: UrgeCase, principal: Principal, *, now: datetime
) -> Outcome:
    """催办: urge a case.

    The reporter, a follower, the hotline, a clerk, a dispatcher or an inspector may send this command.

    Raises: NotFound, NotOverdue, NotWithDepartment, UrgedToday, StaleVersion.
    """
    case = joined.case
    account = require_account_id(principal)
    related = add_timing(Related(caller_follows=joined.entry_of(account) is not None), case, wait, now)
    actor = authorize_actor(case, Step.URGE, principal, command.expected_version, now=now, related=related)
    row = check_step(case, Step.URGE, actor, related=related)
    earlier = case.work.list_urgers_on_day(now)
    waits_for = get_deadline(case, wait).waits_for
    departments = {} if waits_for else {"lead": case.work.lead, "co_handlers": case.work.co_handlers}
    return advance(
        case,
        row,
        actor,
        changes={"urging": Urging(times=case.work.times_urged + 1, at=now, by=(*earlier, account))},
        event_fields={"role": actor.by, "first_today": not earlier, "waits_for": waits_for, **departments},
    )
