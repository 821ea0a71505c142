"""The base class of governance's commands."""

from typing import ClassVar

from contracts.rpc import Command


class GovernanceCommand[A](Command[A]):
    """A command that the governance service handles."""

    service: ClassVar[str] = "governance"
