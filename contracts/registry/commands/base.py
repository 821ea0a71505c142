"""The base class of registry's commands."""

from typing import ClassVar

from contracts.rpc import Command


class RegistryCommand[A](Command[A]):
    """A command that the registry service handles."""

    service: ClassVar[str] = "registry"
