"""The steps that the caller may take on a topic now. Pure."""

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.governance.views.actions import DecisionAction
from services.governance.authority import authorize
from services.governance.topic.lifecycle import TOPIC, Step, roles_of
from services.governance.topic.topic import Topic

# `hear` is taken by the report of a hearing, which is drafted for it. A decision is taken elsewhere too.
_OFFERED = (Step.ADMIT, Step.DECLINE, Step.HEAR, Step.WITHDRAW)


def list_actions(
    topic: Topic, principal: Principal, *, under_way: bool = False
) -> tuple[DecisionAction, ...]:
    """Return the available steps in table order; `under_way` means the topic has an open hearing."""
    steps = [step for step in TOPIC.commands_in(topic.state) if step in _OFFERED]
    if under_way or not topic.hearing_required or topic.hearing_id is not None:
        steps = [step for step in steps if step is not Step.HEAR]
    return tuple(DecisionAction(step=step) for step in steps if _is_permitted(topic, step, principal))


def _is_permitted(topic: Topic, step: Step, principal: Principal) -> bool:
    try:
        authorize(principal, topic.community, *roles_of(step, topic.state))
    except Forbidden:
        return False
    return step is not Step.WITHDRAW or principal.subject == str(topic.raised_by)
