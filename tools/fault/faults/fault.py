"""The interface of a fault."""

from collections.abc import Mapping
from typing import Protocol

from tools.fault.target import Target

Measurements = Mapping[str, float | int | str]


class Fault(Protocol):
    """One fault, which is injected, lasts for `lasts_s`, and is healed."""

    @property
    def name(self) -> str:
        """A short description, e.g. `kill -9 intake`."""

    @property
    def component(self) -> str:
        """The affected component: gateway, service, relay, broker, link, postgres, message or department."""

    @property
    def lasts_s(self) -> float:
        """The seconds between injecting and healing."""

    def inject(self, target: Target) -> None:
        """Start the fault."""

    def heal(self, target: Target) -> Measurements:
        """End the fault; return measurements, e.g. `{"poison": 6, "parked": 6, "exits": 0}`."""
