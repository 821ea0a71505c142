"""Commands on recurring problems."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import IntakeCommand
from contracts.intake.views.recurring import ProblemReceipt
from contracts.limits import described, limited, one_of

DECISIONS = ("referred", "resolved", "dismissed", "withdrawn")


class DecideProblem(IntakeCommand[ProblemReceipt]):
    """Refer a recurring problem to the joint conference, note its resolution, dismiss it, or undo that."""

    method: ClassVar[str] = "decide_problem"
    command_id: UUID
    problem_id: UUID
    step: Annotated[str, one_of(*DECISIONS)]
    result_id: Annotated[UUID, described("With `resolved`: the case of the certified resolution.")] | None = (
        None
    )


class LinkProblemTopic(IntakeCommand[ProblemReceipt]):
    """Record that a committee has raised a recurring problem as a topic."""

    method: ClassVar[str] = "link_problem_topic"
    command_id: UUID
    problem_id: UUID
    topic_id: UUID


class SplitProblem(IntakeCommand[ProblemReceipt]):
    """拆分: make some cases of a recurring problem a problem of their own."""

    method: ClassVar[str] = "split_problem"
    command_id: UUID
    problem_id: UUID
    part_id: UUID
    case_ids: Annotated[tuple[UUID, ...], limited(minItems=1, maxItems=1_000)]


class RejoinProblem(IntakeCommand[ProblemReceipt]):
    """撤销拆分: return the cases of a recurring problem to the one that it was split from."""

    method: ClassVar[str] = "rejoin_problem"
    command_id: UUID
    problem_id: UUID
