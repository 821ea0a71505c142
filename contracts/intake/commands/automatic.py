"""The switch of automatic dispatch 自动派单."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import IntakeCommand
from contracts.intake.views.automatic import DEFAULT_PRECISION_PERCENT, AutomaticReceipt
from contracts.limits import limited


class SetAutomaticDispatch(IntakeCommand[AutomaticReceipt]):
    """Switch automatic dispatch on or off for all later reports.

    The measurement of its precision starts again.
    """

    method: ClassVar[str] = "set_automatic_dispatch"
    command_id: UUID
    enabled: bool
    precision_percent: Annotated[int, limited(minimum=90, maximum=99)] = DEFAULT_PRECISION_PERCENT
