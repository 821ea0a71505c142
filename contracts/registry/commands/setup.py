"""The command on the checklist with which a district goes live."""

from typing import ClassVar
from uuid import UUID

from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.setup import SetupStep, SetupTick


class TickSetupStep(RegistryCommand[SetupTick]):
    """Tick off a step of the checklist as checked or not needed, or untick it."""

    method: ClassVar[str] = "tick_setup_step"
    command_id: UUID
    step: SetupStep
    ticked: bool
