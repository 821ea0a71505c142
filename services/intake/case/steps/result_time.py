"""认定办结时间: the ruling on a result that arrived long after it was said to be done. Pure.

The step has no row in the life-cycle table, because it changes no state.
"""

from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import IllegalTransition, Refusal
from contracts.intake.commands.corrections import RuleOnResultTime
from contracts.intake.events import CaseResultTimeRuled
from contracts.intake.views.cases import CaseAction, TimeClaim
from services.intake.case import validation
from services.intake.case.advancing import Actor, Outcome, record_event
from services.intake.case.authority import authorize
from services.intake.case.case import Case
from services.intake.case.guards import check_length
from services.intake.case.permissions import check_version
from services.intake.case.states import By, State, Step


def rule(case: Case, command: RuleOnResultTime, principal: Principal, *, now: datetime) -> Outcome:
    """Count the latest result from the time that its department claims, or from its arrival."""
    claim = _claim_to_rule_on(case, principal)
    check_version(case, command.expected_version)
    reason = validation.cleaned(command.reason, "reason")
    check_length(reason)
    answered_at = claim.done_at if command.accepted else claim.received_at
    return record_event(
        replace(case, time_claim=replace(claim, accepted=command.accepted)),
        Actor(By.DISPATCHER, now, principal.account),
        step=Step.RULE_ON_RESULT_TIME,
        emits=CaseResultTimeRuled,
        detail={
            "accepted": str(command.accepted).lower(),
            "answered_at": answered_at.isoformat(),
            "reason": reason,
        },
        event_fields={"order_id": case.order_id, "answered_at": answered_at},
        kind=Trigger.COMMAND,
    )


def actions_of(case: Case, principal: Principal) -> Iterator[CaseAction]:
    """Yield the ruling if the caller may give it now."""
    with suppress(Refusal):
        _claim_to_rule_on(case, principal)
        yield CaseAction(step=Step.RULE_ON_RESULT_TIME, needs=("text",))


def _claim_to_rule_on(case: Case, principal: Principal) -> TimeClaim:
    """Return the case's claim. Raises: Forbidden, IllegalTransition."""
    authorize(principal, frozenset({By.DISPATCHER}), case.access_scope)
    if case.time_claim is None or case.state is State.ARCHIVED:
        raise IllegalTransition(case.state, Step.RULE_ON_RESULT_TIME)
    return case.time_claim
