"""Checks a step on a case against the life-cycle table: the caller's role, and the row's guards. Pure."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import datetime
from uuid import UUID

from msgspec import UnsetType

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound, Refusal, StaleVersion
from contracts.procedures import CENTRE, STAFF
from contracts.vocabulary import Evidence
from services.intake.case.access import four_eyes
from services.intake.case.access.authority import REPORTERS_STEPS, authorize
from services.intake.case.access.four_eyes import list_callers, list_verifiers
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.lifecycle.guard_input import UNRELATED, GuardInput, Related
from services.intake.case.lifecycle.table import Row, roles_of, transition
from services.intake.case.model.case import Case
from services.intake.case.model.errors import JoinedByReport, MainCaseOfIncident, OwnMatter
from services.intake.case.model.states import VERIFIERS, By, State, Step
from services.visibility import adjust_roles

_TAKE_CALLS = frozenset({By.HOTLINE, By.CLERK})
# In these, staff who made the report themselves act as its reporter.
_REPORTER_FIRST = REPORTERS_STEPS | {Step.MARK_CONFIDENTIAL, Step.LIFT_CONFIDENTIALITY, Step.WITHDRAW_PICTURE}
_NOT_FOR_INCIDENTS = frozenset({Step.MERGE, Step.SPLIT, Step.RESTORE, Step.MARK_CONFIDENTIAL})


def list_roles(case: Case, step: Step, account: UUID | None = None) -> frozenset[By]:
    """Return the table's roles for a step, without those that this case excludes for the account."""
    roles = roles_of(step, case.state)
    restriction = case.restriction_for(account)
    if step in four_eyes.CHECKS | four_eyes.VISITS:
        allowed = list_verifiers(case) if step in four_eyes.CHECKS else list_callers(case)
        return roles - VERIFIERS.difference(allowed)
    readers = () if restriction.confidential else restriction.rules.reads
    # Nobody overwrites an address that they cannot read.
    if step is Step.CORRECT_PLACE and By.GRID_WORKER.value not in readers:
        return roles - {By.GRID_WORKER}
    if step not in REPORTERS_STEPS:
        return roles
    # The hotline and clerks act for a caller only if their role took the report and may read it.
    taker = case.report.reported_by
    excluded = _TAKE_CALLS - {taker} if taker.value in readers else _TAKE_CALLS
    return roles - excluded


def find_role(case: Case, principal: Principal, step: Step, related: Related = UNRELATED) -> By:
    """Return the role in which the caller takes a step.

    Raises: ForeignGrid, Forbidden, NotFound, OwnMatter.
    """
    roles = list_roles(case, step, principal.account)
    if (list_held := _HELD_ROLES.get(step)) is not None:
        by = next((each for each in list_held(case, principal, related) if each in roles), None)
        if by is None:
            raise Forbidden
        return by
    if step is Step.CORRECT_PLACE and not _may_narrow_as_lead(case, principal):
        roles -= {By.DEPARTMENT}
    if step in _REPORTER_FIRST and By.REPORTER in roles and case.is_reported_by(principal.account):
        return By.REPORTER
    by = authorize(principal, roles, case.access_scope)
    if case.is_incident and step in _NOT_FOR_INCIDENTS:
        raise MainCaseOfIncident
    if case.is_incident and step is Step.SUPPORT:
        raise JoinedByReport
    # A committee rates the work that its meeting has ordered.
    is_own = case.is_reported_by(principal.account) and case.report.reported_by is not By.GOVERNANCE
    is_interested = (is_own and principal.has(*STAFF)) or principal.account in case.workers
    if step in four_eyes.APPROVALS and is_interested:
        raise OwnMatter
    if step in four_eyes.CHECKS | four_eyes.APPROVALS and four_eyes.is_work_of_own_street(case, principal):
        raise OwnMatter
    return by


def _may_narrow_as_lead(case: Case, principal: Principal) -> bool:
    """Return whether the caller may narrow down a case's place as its lead department.

    That holds for an ordinary case that came without a grid. It is false for a dispatcher, who may correct
    the place anyway.
    """
    # A case without a grid has the same code in both fields. Once it is given one, it has `narrowed_from`.
    came_without_grid = case.place.grid == case.place.community or case.place.narrowed_from is not None
    is_ordinary = not (case.is_private_matter or case.privacy.held or case.is_incident)
    return came_without_grid and is_ordinary and is_lead(case, principal) and not principal.has(By.DISPATCHER)


def authorize_actor(
    case: Case,
    step: Step,
    principal: Principal,
    expected_version: int | None,
    *,
    now: datetime,
    done_at: datetime | UnsetType | None = None,
    related: Related = UNRELATED,
) -> Actor:
    """Authorize the caller for a step, check the expected version, and return the actor.

    Raises: ForeignGrid, Forbidden, StaleVersion.
    """
    by = find_role(case, principal, step, related)
    check_version(case, expected_version)
    return Actor(by, now, principal.account, roles=principal.roles).since(done_at, case)


def check_version(case: Case, expected: int | None) -> None:
    """Check that the case has the version that the caller expects, if any. Raises: StaleVersion."""
    if expected is not None and expected != case.version:
        raise StaleVersion(expected=expected, actual=case.version)


def check_step(
    case: Case | None,
    step: Step,
    actor: Actor,
    *,
    text: str = "",
    evidence: tuple[Evidence, ...] = (),
    request: object = None,
    related: Related = UNRELATED,
) -> Row:
    """Return the row that allows a command; `case` is None if the step creates it.

    Raises: IllegalTransition, Forbidden, and the refusals of the row's guards.
    """
    facts = GuardInput(actor, case, text, evidence, request, related)
    return transition(None if case is None else case.state, step, facts)


def find_timer_row(
    case: Case, step: Step, now: datetime, *, request: object = None, related: Related = UNRELATED
) -> Row | None:
    """Return the row that lets a timer take a step now, or None."""
    facts = GuardInput(Actor(By.SYSTEM, now), case, request=request, related=related)
    return transition(case.state, step, facts, kind=Trigger.TIMER)


def check_timer_step(case: Case, step: Step, now: datetime) -> Row:
    """Return the row for a timer that has already selected its cases by their state."""
    row = find_timer_row(case, step, now)
    assert row is not None, f"{step} is not possible in {case.state}"
    return row


def is_lead(case: Case, principal: Principal) -> bool:
    """Return whether the caller acts for the case's lead department, and that has not returned the order."""
    return (
        case.work.lead is not None
        and principal.department_at(case.place.community) == case.work.lead
        and not case.work.returned
    )


def is_window(case: Case, principal: Principal) -> bool:
    """Return whether the caller is a clerk of the case's community, and may read the case."""
    return (
        principal.has(By.CLERK)
        and principal.working_community == case.place.community
        and not case.confidential
    )


def find_verifier_role(case: Case, principal: Principal) -> By | None:
    """Return the role in which the caller follows up the answer to an application, dispute or petition."""
    is_answered = bool(case.restriction.rules.findings) and case.state is State.ANSWERED
    if is_answered and principal.account not in case.workers:
        with suppress(Refusal):
            return find_role(case, principal, Step.PASS_CHECK)
    return None


def _list_window_roles(case: Case, principal: Principal, _related: Related) -> Iterator[By]:
    if is_window(case, principal):
        yield By.CLERK


def _list_checking_roles(case: Case, principal: Principal, related: Related) -> Iterator[By]:
    """Yield the window's role, unless the clerk is the applicant or has applied for them."""
    if not case.is_reported_by(principal.account):
        yield from _list_window_roles(case, principal, related)


def _list_lead_roles(case: Case, principal: Principal, _related: Related) -> Iterator[By]:
    if is_lead(case, principal):
        yield By.DEPARTMENT


def _list_petition_roles(case: Case, principal: Principal, related: Related) -> Iterator[By]:
    yield from _list_lead_roles(case, principal, related)
    if case.is_reported_by(principal.account):
        yield By.REPORTER
    yield from (By(each) for each in sorted(CENTRE) if principal.has(each))


def _list_concluding_roles(case: Case, principal: Principal, related: Related) -> Iterator[By]:
    """Yield the roles in which the caller may record a conclusion: first as verifier, then as lead.

    The verifier may not record one if the lead has already written its own conclusion.
    """
    if (case.conclusion is None or case.conclusion.copied) and (by := find_verifier_role(case, principal)):
        yield by
    yield from _list_lead_roles(case, principal, related)


def _list_speaker_roles(case: Case, principal: Principal, _related: Related) -> Iterator[By]:
    """Yield the role in which the caller may speak for the reporter, even in a confidential case.

    The reporter may do so, and so may the hotline or clerk role that entered the report.
    """
    if case.is_reported_by(principal.account):
        yield By.REPORTER
    elif case.report.is_relayed:
        yield authorize(principal, frozenset({case.report.reported_by}), case.access_scope)


def _list_urging_roles(case: Case, principal: Principal, related: Related) -> Iterator[By]:
    """Yield the role in which the caller may urge a case.

    Staff who oversee the case or serve its caller may urge it, and so may its followers.

    Raises: NotFound.
    """
    principal = adjust_roles(case.restriction, principal)
    if principal.has(By.DISPATCHER) and not (principal.has(By.INSPECTOR) and related.is_overdue):
        yield By.DISPATCHER
    elif principal.has(By.INSPECTOR):
        yield By.INSPECTOR
    elif principal.has(By.HOTLINE) and case.report.reported_by is By.HOTLINE:
        yield By.HOTLINE
    elif principal.has(By.CLERK) and case.place.community in principal.communities and not case.confidential:
        yield By.CLERK
    elif case.is_reported_by(principal.account):
        yield By.REPORTER
    elif related.caller_follows:
        yield By.GRID_WORKER if principal.has(By.GRID_WORKER) else By.RESIDENT
    else:
        raise NotFound


# For most steps, a caller holds a role by working at the case's place. For these, it depends on the caller's
# part in the case. Each function yields the roles held, and the first that the table allows is taken.
_HELD_ROLES: dict[Step, Callable[[Case, Principal, Related], Iterator[By]]] = {
    **dict.fromkeys((Step.SUPPLY_PAPERS, Step.VOID_CERTIFICATE), _list_window_roles),
    **dict.fromkeys((Step.OPEN_MEDIATION, Step.RECORD_MEDIATION_MEETING), _list_lead_roles),
    **dict.fromkeys(
        (Step.ACCEPT_PETITION, Step.NAME_PETITION_LEADER, Step.LINK_PETITION, Step.REQUEST_PETITION_REVIEW),
        _list_petition_roles,
    ),
    Step.CHECK_PAPERS: _list_checking_roles,
    Step.CONCLUDE: _list_concluding_roles,
    Step.STATE_DANGER: _list_speaker_roles,
    Step.URGE: _list_urging_roles,
}
