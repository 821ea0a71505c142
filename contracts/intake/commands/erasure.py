"""Commands by which two people black out a passage or a file of a case."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import IntakeCommand
from contracts.intake.views.erasure import ErasureReceipt
from contracts.limits import described, limited, one_of

MIN_PASSAGE_LENGTH, MAX_PASSAGE_LENGTH = 2, 200
CAUSES = ("requested", "third_party", "mistake")


class ProposeErasure(IntakeCommand[ErasureReceipt]):
    """申请删除敏感信息: propose to black out a passage or a file.

    The erasure applies to the case and to the cases that were split from it.
    """

    method: ClassVar[str] = "propose_erasure"
    secrets: ClassVar[tuple[str, ...]] = ("passage",)
    command_id: UUID
    erasure_id: UUID
    case_id: UUID
    cause: Annotated[str, one_of(*CAUSES)]
    passage: Annotated[str, limited(maxLength=MAX_PASSAGE_LENGTH)] = ""
    media: Annotated[UUID, described("A file of the case.")] | None = None


class DecideErasure(IntakeCommand[ErasureReceipt]):
    """复核删除敏感信息: confirm or decline somebody else's proposal, or withdraw your own.

    Only a dispatcher or an inspector confirms. The erasure follows within seconds, and cannot be undone.
    """

    method: ClassVar[str] = "decide_erasure"
    command_id: UUID
    erasure_id: UUID
    agreed: bool
