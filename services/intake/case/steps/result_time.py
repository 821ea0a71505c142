"""认定办结时间: the ruling on a result that arrived long after it was said to be done. Pure."""

from datetime import datetime

from msgspec.structs import replace

from chassis.principal import Principal
from contracts.intake.commands.corrections import RuleOnResultTime
from services.intake.case.lifecycle.advancing import Outcome, advance
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.states import Step


def rule(case: Case, command: RuleOnResultTime, principal: Principal, *, now: datetime) -> Outcome:
    """Decide when the latest result counts as done: at the time the department claims, or on arrival."""
    actor = authorize_actor(case, Step.RULE_ON_RESULT_TIME, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.RULE_ON_RESULT_TIME, actor, text=reason)
    claim = case.work.time_claim
    assert claim is not None, "only a case with a claim has this row"
    answered_at = claim.done_at if command.accepted else claim.received_at
    return advance(
        case,
        row,
        actor,
        changes={"time_claim": replace(claim, accepted=command.accepted)},
        detail={
            "accepted": str(command.accepted).lower(),
            "answered_at": answered_at.isoformat(),
            "reason": reason,
        },
        event_fields={"order_id": case.work.order_id, "answered_at": answered_at},
    )


DECISIONS = {RuleOnResultTime: rule}
