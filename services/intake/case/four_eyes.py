"""The four-eyes rule: who may check a result and ask the reporter without a conflict of interest. Pure."""

from uuid import UUID

import msgspec

from contracts.procedures import CENTRE, Restriction
from contracts.vocabulary import Role, Urgency
from services.intake.case.states import By, Step

CHECKS = frozenset({Step.PASS_CHECK, Step.FAIL_CHECK})
# These lead to closing a case; anybody concerned may pass an objection on.
APPROVALS = frozenset({Step.RECORD_ATTEMPT, Step.RECORD_SATISFIED, Step.RECORD_UNREACHABLE})
VISITS = APPROVALS | {Step.RECORD_DISSATISFIED}


class Interests(msgspec.Struct, frozen=True, kw_only=True):
    """Who has an interest in a case.

    These are the accounts that did the work in any cycle, the staff roles of these accounts, and the staff
    roles of the reporter.
    """

    workers: tuple[UUID, ...] = ()
    worker_roles: tuple[Role, ...] = ()
    reporter_roles: tuple[Role, ...] = ()


def list_verifiers(restriction: Restriction, urgency: Urgency | None, interests: Interests) -> tuple[By, ...]:
    """Return the roles that may check the result. The last role is responsible for the time limit."""
    usual = _choose_usual_role(
        restriction.rules.verifier, at_centre=restriction.keeps_result_at_centre(urgency)
    )
    return _add_stand_ins(usual, restriction, interests.worker_roles)


def list_callers(restriction: Restriction, interests: Interests) -> tuple[By, ...]:
    """Return the roles that may make the return visit. The last role is responsible for the time limit."""
    usual = _choose_usual_role(restriction.rules.caller, at_centre=restriction.confidential)
    return _add_stand_ins(usual, restriction, (*interests.worker_roles, *interests.reporter_roles))


def _choose_usual_role(role: Role, *, at_centre: bool) -> Role:
    return Role.DISPATCHER if at_centre and role not in CENTRE else role


def _add_stand_ins(usual: Role, restriction: Restriction, interested: tuple[Role, ...]) -> tuple[By, ...]:
    """Return the usual role, followed by the centre's roles that may stand in for it.

    A stand-in is added if somebody in the role did the work or made the report, because that person may not
    do this step and may have no colleague who could.
    """
    roles = []
    for role in dict.fromkeys(map(restriction.acting, (usual, Role.DISPATCHER, Role.INSPECTOR))):
        roles.append(By(role))
        if role not in interested:
            break
    return tuple(roles)
