"""Commands on the updates to the register that grid workers hand in."""

from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.limits import described, limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.updates import RegisterUpdateReceipt, UpdateDetails

MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 200
_Reason = Annotated[str, limited(minLength=MIN_REASON_LENGTH, maxLength=MAX_REASON_LENGTH)]


class SubmitRegisterUpdate(RegistryCommand[RegisterUpdateReceipt]):
    """Report a change in a household that you look after, such as a move, a death or the sale of its flat.

    The register changes only when the service centre confirms the update. Until then, a reported death pauses
    routine visits if nobody else lives there.
    """

    method: ClassVar[str] = "submit_register_update"
    secrets: ClassVar[tuple[str, ...]] = ("details",)
    command_id: UUID
    update_id: UUID
    details: UpdateDetails
    confirm: Annotated[bool | UnsetType, described("For a clerk: enter it in the register at once.")] = UNSET


class ConfirmRegisterUpdate(RegistryCommand[RegisterUpdateReceipt]):
    """Enter an update in your community's register. Corrected `details` need a `reason`.

    A newcomer with namesakes on record needs `same_as` or `is_another_person`. Without either, corrected
    details are saved and the update keeps waiting.
    """

    method: ClassVar[str] = "confirm_register_update"
    secrets: ClassVar[tuple[str, ...]] = ("details", "reason")
    command_id: UUID
    update_id: UUID
    details: UpdateDetails | None = None
    reason: _Reason | None = None
    same_as: UUID | None = None
    is_another_person: bool = False


class DeclineRegisterUpdate(RegistryCommand[RegisterUpdateReceipt]):
    """Decline an update, for a reason that the grid worker reads."""

    method: ClassVar[str] = "decline_register_update"
    secrets: ClassVar[tuple[str, ...]] = ("reason",)
    command_id: UUID
    update_id: UUID
    reason: _Reason


class WithdrawRegisterUpdate(RegistryCommand[RegisterUpdateReceipt]):
    """Withdraw an update of your grid that still waits."""

    method: ClassVar[str] = "withdraw_register_update"
    command_id: UUID
    update_id: UUID


class UndoRegisterUpdate(RegistryCommand[RegisterUpdateReceipt]):
    """Undo a confirmed update to the register, unless the record has changed since."""

    method: ClassVar[str] = "undo_register_update"
    secrets: ClassVar[tuple[str, ...]] = ("reason",)
    command_id: UUID
    update_id: UUID
    reason: _Reason
