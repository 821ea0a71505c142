"""Finds the role in which a caller takes a step on a case, according to the life-cycle table. Pure."""

from datetime import datetime
from uuid import UUID

from msgspec import UnsetType

from chassis.principal import Principal
from chassis.refusal import StaleVersion
from contracts.procedures import (
    STAFF,
)
from services.intake.case import four_eyes
from services.intake.case.advancing import Actor
from services.intake.case.authority import REPORTERS_STEPS, authorize
from services.intake.case.case import Case
from services.intake.case.errors import JoinedByReport, MainCaseOfIncident, OwnMatter
from services.intake.case.lifecycle import roles_of
from services.intake.case.states import VERIFIERS, By, Step

_TAKE_CALLS = frozenset({By.HOTLINE, By.CLERK})


def list_roles(case: Case, step: Step, account: UUID | None = None) -> frozenset[By]:
    """Return the table's roles for a step, without those that this case excludes for the account."""
    roles, restriction = roles_of(step, case.state), case.restriction_for(account)
    if step in four_eyes.CHECKS | four_eyes.VISITS:
        return roles - VERIFIERS.difference(case.verifiers if step in four_eyes.CHECKS else case.callers)
    readers = () if restriction.confidential else restriction.rules.reads
    # Nobody overwrites an address that they cannot read.
    if step is Step.CORRECT_PLACE and By.GRID_WORKER.value not in readers:
        return roles - {By.GRID_WORKER}
    if step not in REPORTERS_STEPS:
        return roles
    # The hotline and clerks act for a caller only if their role took the report and may read it.
    return roles - (_TAKE_CALLS - {case.reported_by} if case.reported_by.value in readers else _TAKE_CALLS)


def find_role(case: Case, principal: Principal, step: Step) -> By:
    """Return the role in which the caller takes a step; staff act as the reporter of their own reports.

    Raises: ForeignGrid, Forbidden, OwnMatter.
    """
    roles = list_roles(case, step, principal.account)
    if step in REPORTERS_STEPS and By.REPORTER in roles and case.is_reported_by(principal.account):
        return By.REPORTER
    by = authorize(principal, roles, case.access_scope)
    if case.is_incident and step in {Step.MERGE, Step.SPLIT, Step.RESTORE}:
        raise MainCaseOfIncident
    if case.is_incident and step is Step.SUPPORT:
        raise JoinedByReport
    # A committee rates the work that its meeting has ordered.
    is_own = case.is_reported_by(principal.account) and case.reported_by is not By.GOVERNANCE
    if step in four_eyes.APPROVALS and (
        (is_own and principal.has(*STAFF)) or principal.account in case.workers
    ):
        raise OwnMatter
    return by


def actor_for(
    case: Case,
    step: Step,
    principal: Principal,
    expected_version: int | None,
    *,
    now: datetime,
    done_at: datetime | UnsetType | None = None,
) -> Actor:
    """Authorize the caller for a step, check the expected version, and return the actor.

    Raises: ForeignGrid, Forbidden, StaleVersion.
    """
    by = find_role(case, principal, step)
    check_version(case, expected_version)
    return Actor(by, now, principal.account).since(done_at, case)


def check_version(case: Case, expected: int | None) -> None:
    """Check that the case has the version that the caller expects, if any. Raises: StaleVersion."""
    if expected is not None and expected != case.version:
        raise StaleVersion(expected=expected, actual=case.version)
