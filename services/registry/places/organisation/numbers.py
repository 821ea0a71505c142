"""The district's own numbers for its departments and places. Pure."""

from collections.abc import Iterable
from typing import Protocol

from chassis.tables.own_numbers import is_own_number
from services.registry.places.organisation.errors import ReferenceDataError


class Numbered(Protocol):
    """A department or a place."""

    @property
    def name_zh(self) -> str:
        """Its name."""

    @property
    def number(self) -> str | None:
        """The district's own number for it."""


def check_numbers(changed: Iterable[Numbered], others: Iterable[Numbered]) -> None:
    """Check that each changed item has a well-formed number of its own. Raises: ReferenceDataError."""
    taken = {each.number: each for each in others}
    for each in changed:
        if each.number is None:
            continue
        if not is_own_number(each.number):
            raise ReferenceDataError(each.name_zh, "unfit_number", number=each.number[:40])
        if (other := taken.setdefault(each.number, each)) is not each:
            raise ReferenceDataError(each.name_zh, "number_taken", number=each.number, other=other.name_zh)
