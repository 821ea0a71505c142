"""Hooks let one feature call others that it may not import, within its own transaction."""

from importlib import import_module
from typing import Any, NamedTuple


class Attachment(NamedTuple):
    """What one feature has attached to one hook."""

    hook: Hook[Any]
    values: tuple[Any, ...]


class Hook[T]:
    """A place to which the features of a service attach values of type `T`, such as functions to call.

    `service_module` names the module that lists the service's `FEATURES`. It is imported on first use, so a
    program that loads only a part of the service still reaches every feature.
    """

    def __init__(self, service_module: str) -> None:
        self._service_module = service_module
        self._values: list[T] | None = None

    def attach(self, *values: T) -> Attachment:
        """Return an entry for a feature's `hooks`."""
        return Attachment(self, values)

    def collect(self) -> list[T]:
        """Return all attached values, in the order in which the service lists its features."""
        if self._values is None:
            features = import_module(self._service_module).FEATURES
            attachments = (each for feature in features for each in feature.hooks if each.hook is self)
            self._values = [value for each in attachments for value in each.values]
        return self._values
