"""How often a problem came back, and whether its reports have stopped. Pure."""

from collections.abc import Sequence
from datetime import datetime
from itertools import pairwise

from contracts.intake.views.recurring import ProblemEffect, ProblemStep
from services.intake.recurring.problem import PERIOD, Problem


def count_recurrences(reported: Sequence[datetime], closed: Sequence[datetime]) -> int:
    """Count how often a closure was directly followed by a new report."""
    moments = sorted([*((at, False) for at in reported), *((at, True) for at in closed)])
    return sum(was_closure and not is_closure for (_, was_closure), (_, is_closure) in pairwise(moments))


def measure_effect(problem: Problem, reported: Sequence[datetime], *, now: datetime) -> ProblemEffect | None:
    """Count a problem's reports before and after the latest decision; None if undecided or dismissed."""
    if problem.status in {None, ProblemStep.DISMISSED}:
        return None
    since = max(each.at for each in problem.decisions if each.step is problem.status)
    return ProblemEffect(
        since=since,
        before=sum(since - PERIOD < at <= since for at in reported),
        after=sum(at > since for at in reported),
        stopped=now - max([since, *reported]) >= PERIOD,
    )
