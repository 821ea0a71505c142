"""Command handlers for recurring problems."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import command
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.intake.commands import recurring as commands
from contracts.intake.views.recurring import ProblemDecision, ProblemReceipt, ProblemStep
from contracts.vocabulary import Role
from services.intake.recurring import reads
from services.intake.recurring.problem import Problem, decide, rejoin, split
from services.intake.recurring.repository import Problems

_DECIDERS = (Role.DISPATCHER, Role.INSPECTOR)


def decide_problem(message: commands.DecideProblem, uow: UnitOfWork) -> ProblemReceipt:
    """Set a problem's status. Raises: Forbidden, NotFound, Invalid, Conflict."""
    is_resolved = message.step == ProblemStep.RESOLVED
    problem = _load(uow, message.problem_id, (Role.DISPATCHER,) if is_resolved else _DECIDERS)
    if message.step not in commands.DECISIONS:
        raise Invalid("not one of the choices", field="step")
    if is_resolved != (message.result_id is not None):
        raise Invalid("name the resolution's case with `resolved`, and only then", field="result_id")
    return _save(uow, decide(problem, _build_decision(uow, ProblemStep(message.step), message.result_id)))


def link_topic(message: commands.LinkProblemTopic, uow: UnitOfWork) -> ProblemReceipt:
    """Link a problem to a topic. A problem that waits for the joint conference keeps that status.

    Raises: Forbidden, NotFound.
    """
    problem = _load(uow, message.problem_id, (Role.COMMITTEE,))
    reads.get_summary(uow.connection, uow.principal, message.problem_id)
    linked = decide(problem, _build_decision(uow, ProblemStep.TOPIC, message.topic_id))
    return _save(
        uow, replace(linked, status=problem.status) if problem.status is ProblemStep.REFERRED else linked
    )


def split_problem(message: commands.SplitProblem, uow: UnitOfWork) -> ProblemReceipt:
    """拆分: move some cases to a problem of their own. Raises: Forbidden, NotFound, Invalid, Conflict."""
    problem = _load(uow, message.problem_id, _DECIDERS)
    decision = _build_decision(uow, ProblemStep.SPLIT)
    if uow.store(Problems).get(message.part_id) is not None:
        raise Conflict("this part exists already")
    rest, part = split(problem, decision, case_ids=message.case_ids, part_id=message.part_id)
    return _save(uow, part, rest)


def rejoin_problem(message: commands.RejoinProblem, uow: UnitOfWork) -> ProblemReceipt:
    """撤销拆分: undo a split. Raises: Forbidden, NotFound, Conflict."""
    part = _load(uow, message.problem_id, _DECIDERS)
    if part.split_from is None or not part.case_ids:
        raise Conflict("this problem is not split from another")
    origin = _load(uow, part.split_from, _DECIDERS)
    return _save(uow, *rejoin(origin, part, _build_decision(uow, ProblemStep.REJOINED)))


def _load(uow: UnitOfWork, problem_id: UUID, roles: tuple[Role, ...]) -> Problem:
    if not uow.principal.has(*roles):
        raise Forbidden
    problem = uow.store(Problems).get(problem_id)
    if problem is None:
        raise NotFound
    return problem


def _build_decision(uow: UnitOfWork, step: ProblemStep, result_id: UUID | None = None) -> ProblemDecision:
    return ProblemDecision(step=step, at=uow.now, by=require_account_id(uow.principal), result_id=result_id)


def _save(uow: UnitOfWork, problem: Problem, *others: Problem) -> ProblemReceipt:
    for each in (problem, *others):
        uow.store(Problems).put(each.problem_id, each)
    return ProblemReceipt(problem_id=problem.problem_id)


COMMANDS = (
    command(commands.DecideProblem, decide_problem),
    command(commands.LinkProblemTopic, link_topic),
    command(commands.SplitProblem, split_problem),
    command(commands.RejoinProblem, rejoin_problem),
)
