"""Commands with which a community arranges cover for its grids."""

from datetime import date
from typing import ClassVar
from uuid import UUID

from contracts.limits import Code
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.accounts import CoverReceipt


class ArrangeCover(RegistryCommand[CoverReceipt]):
    """安排代管: have a grid worker of your community look after another of its grids, for up to a year."""

    method: ClassVar[str] = "arrange_cover"
    command_id: UUID
    grid: Code
    account_id: UUID
    first_day: date
    last_day: date


class EndCover(RegistryCommand[CoverReceipt]):
    """End or cancel the cover of a grid that was arranged until `last_day`."""

    method: ClassVar[str] = "end_cover"
    command_id: UUID
    grid: Code
    account_id: UUID
    last_day: date
