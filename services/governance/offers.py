"""Turns the refusals of a step's guards into the action that a page offers. Pure."""

from collections.abc import Callable, Sequence
from datetime import datetime

from chassis.refusal import Refusal
from contracts.governance.views.actions import DecisionAction, DecisionLack


def _describe_by_code(refusal: Refusal) -> DecisionLack:
    return DecisionLack(code=refusal.code)


def build_action(
    step: str, refusals: Sequence[Refusal], describe: Callable[[Refusal], DecisionLack] = _describe_by_code
) -> DecisionAction:
    """Return a step as a page offers it, given the refusals of its guards.

    Refusals that say when the step will be allowed give `not_before`, the latest of those times. `describe`
    turns each other refusal into one of the `lacks`, the conditions that are still unmet.
    """
    times = [each.fields.get("not_before") for each in refusals]
    return DecisionAction(
        step=step,
        not_before=max((datetime.fromisoformat(str(each)) for each in times if each), default=None),
        lacks=tuple(describe(each) for each, time in zip(refusals, times, strict=True) if not time),
    )
