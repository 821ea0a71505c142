"""A recurring problem, and what people decide about it. Pure."""

from collections.abc import Collection
from datetime import timedelta
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Conflict, Invalid
from contracts.intake.views.recurring import ProblemDecision, ProblemStep

MIN_CASES = 3
# Growth compares two such periods, and reports count as stopped after one without any.
PERIOD = timedelta(days=30)


class Problem(msgspec.Struct, frozen=True, kw_only=True):
    """A group of cases.

    `pinned` are the cases that the problem had at its latest decision. Regrouping never moves them.
    """

    problem_id: UUID
    place: str
    case_ids: tuple[UUID, ...]
    pinned: tuple[UUID, ...] = ()
    status: ProblemStep | None = None
    split_from: UUID | None = None
    decisions: tuple[ProblemDecision, ...] = ()


def decide(problem: Problem, decision: ProblemDecision) -> Problem:
    """Record a decision that sets the status. Raises: Conflict."""
    status = None if decision.step is ProblemStep.WITHDRAWN else decision.step
    if status is problem.status and status is not ProblemStep.TOPIC:
        raise Conflict("this has been done already; reload the page")
    return replace(_record_decision(problem, decision, problem.case_ids), status=status)


def split(
    problem: Problem, decision: ProblemDecision, *, case_ids: Collection[UUID], part_id: UUID
) -> tuple[Problem, Problem]:
    """Return what remains of a problem, and the part that leaves it. Raises: Invalid."""
    leaving = set(case_ids)
    if not leaving or not leaving < set(problem.case_ids):
        raise Invalid("choose some of the problem's cases, but not all", field="case_ids")
    part = Problem(problem_id=part_id, place=problem.place, case_ids=(), split_from=problem.problem_id)
    return _record_decision(problem, decision, set(problem.case_ids) - leaving), _record_decision(
        part, decision, leaving
    )


def rejoin(origin: Problem, part: Problem, decision: ProblemDecision) -> tuple[Problem, Problem]:
    """Undo a split. The split-off part is kept without cases, so that its decisions stay on record."""
    joined = _record_decision(origin, decision, {*origin.case_ids, *part.case_ids})
    emptied = _record_decision(part, decision, ())
    return joined, emptied


def _record_decision(problem: Problem, decision: ProblemDecision, case_ids: Collection[UUID]) -> Problem:
    """Return a problem with one more decision, and with these cases pinned to it."""
    cases = tuple(sorted(case_ids))
    return replace(problem, case_ids=cases, pinned=cases, decisions=(*problem.decisions, decision))
