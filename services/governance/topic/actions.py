"""What a residents' committee may do with a topic, by its life cycle. Pure."""

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.governance.views.actions import DecisionAction
from services.governance.authority import acting_in
from services.governance.topic.lifecycle import TOPIC, Step, roles_of
from services.governance.topic.topic import Topic

# `hear` is taken by the report of a hearing, which is drafted for it. A decision is taken elsewhere too.
_OFFERED = (Step.ADMIT, Step.DECLINE, Step.HEAR)


def actions_of(topic: Topic, principal: Principal, *, under_way: bool = False) -> tuple[DecisionAction, ...]:
    """Return the steps in the order of the table. `under_way` says that its hearing is being held."""
    steps = [step for step in TOPIC.commands_in(topic.state) if step in _OFFERED]
    if under_way or not topic.hearing_required or topic.hearing_id is not None:
        steps = [step for step in steps if step is not Step.HEAR]
    return tuple(DecisionAction(step=step) for step in steps if _may(topic, step, principal))


def _may(topic: Topic, step: Step, principal: Principal) -> bool:
    try:
        acting_in(principal, topic.community, *roles_of(step, topic.state))
    except Forbidden:
        return False
    return True
