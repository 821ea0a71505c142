"""Turns the refusals of a step's guards into the action that a page offers. Pure."""

from collections.abc import Callable, Sequence
from datetime import datetime

from chassis.refusal import Refusal
from contracts.governance.views.actions import DecisionAction, DecisionLack


def _name_lack(refusal: Refusal) -> DecisionLack:
    return DecisionLack(code=refusal.code)


def build_action(
    step: str, refusals: Sequence[Refusal], describe: Callable[[Refusal], DecisionLack] = _name_lack
) -> DecisionAction:
    """Return an action with the earliest time at which it is allowed, and its other unmet conditions."""
    times = [each.fields.get("not_before") for each in refusals]
    return DecisionAction(
        step=step,
        not_before=max((datetime.fromisoformat(str(each)) for each in times if each), default=None),
        lacks=tuple(describe(each) for each, time in zip(refusals, times, strict=True) if not time),
    )
