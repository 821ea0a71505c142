"""The four-eyes rule: who may check a result and ask the reporter without a conflict of interest. Pure."""

from msgspec.structs import replace

from chassis.principal import COMMUNITY_WORK, Principal
from contracts.procedures import CENTRE
from contracts.vocabulary import Role
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, State, Step

CHECKS = frozenset({Step.PASS_CHECK, Step.FAIL_CHECK})
# These lead to closing a case; anybody concerned may pass an objection on.
APPROVALS = frozenset({Step.RECORD_ATTEMPT, Step.RECORD_SATISFIED, Step.RECORD_UNREACHABLE})
VISITS = APPROVALS | {Step.RECORD_DISSATISFIED}


def list_verifiers(case: Case) -> tuple[By, ...]:
    """Return the roles that may check the result. The last role is responsible for the time limit.

    An unread report is treated as read, because the centre will have read it before the check.
    """
    if case.privacy.unread:
        case = case.with_changes(privacy=replace(case.privacy, unread=False))
    restriction = case.restriction
    at_centre = restriction.keeps_result_at_centre(case.classification.urgency)
    usual = _choose_usual_role(restriction.rules.verifier, at_centre=at_centre)
    return _add_stand_ins(usual, case, case.interests.worker_roles)


def list_callers(case: Case) -> tuple[By, ...]:
    """Return the roles that may make the return visit. The last role is responsible for the time limit."""
    restriction, interests = case.restriction, case.interests
    usual = _choose_usual_role(restriction.rules.caller, at_centre=restriction.confidential)
    return _add_stand_ins(usual, case, (*interests.worker_roles, *interests.reporter_roles))


def list_next_roles(case: Case) -> tuple[By, ...]:
    """Return the roles that may make the check or return visit that the case is waiting for, if any."""
    if case.state is State.ANSWERED:
        return list_verifiers(case)
    return list_callers(case) if case.state is State.CHECKED else ()


def is_work_of_own_street(case: Case, principal: Principal) -> bool:
    """Return whether the case was led by the caller's street office, or by one of its communities."""
    return case.place.community in principal.area and case.work.lead in {principal.department, COMMUNITY_WORK}


def _choose_usual_role(role: Role, *, at_centre: bool) -> Role:
    return Role.DISPATCHER if at_centre and role not in CENTRE else role


def _add_stand_ins(usual: Role, case: Case, interested: tuple[Role, ...]) -> tuple[By, ...]:
    """Return the usual role, followed by the centre's roles that may stand in for it.

    `interested` are the roles of those who did the work or made the report. Such a person may not take this
    step and may have no colleague who could, so the next role is added. Vacant roles are left out.
    """
    roles = list(dict.fromkeys(map(case.restriction.acting, (usual, Role.DISPATCHER, Role.INSPECTOR))))
    held = [each for each in roles if each not in case.interests.vacant_roles] or roles
    first_impartial = next((each for each in held if each not in interested), None)
    # If all may be barred, the step also waits for whoever gets a vacant post.
    allowed = roles if first_impartial is None else held[: held.index(first_impartial) + 1]
    return tuple(map(By, allowed))
