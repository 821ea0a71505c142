"""The base class of governance's commands."""

from typing import ClassVar

from contracts.rpc import A, Command


class GovernanceCommand(Command[A]):
    """A command that the governance service handles."""

    service: ClassVar[str] = "governance"
