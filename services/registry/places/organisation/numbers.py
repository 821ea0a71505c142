"""The district's own numbers for its departments, communities and grids. Pure."""

import re
from collections.abc import Iterable
from typing import Protocol

from chassis.tables.cells import compact
from services.registry.places.organisation.errors import ReferenceDataError

_NUMBER = re.compile(r"[^\W_][\w./-]{0,31}")
_ROUNDED = re.compile(r"\d(\.\d+)?e\+\d+|\d\.\d+e\d+", re.IGNORECASE)
_WRAPPED = re.compile(r"""^['‘’`]|^="|"$""")
_WHOLE = re.compile(r"(\d+)\.0")


class Numbered(Protocol):
    """A department or a place."""

    @property
    def name_zh(self) -> str:
        """Its name."""

    @property
    def number(self) -> str | None:
        """The district's own number for it."""


def normalise_own_number(typed: str) -> str:
    """Return a number without what spreadsheets put around it. Leading zeros count."""
    plain = _WRAPPED.sub("", compact(typed)).upper()
    return whole[1] if (whole := _WHOLE.fullmatch(plain)) else plain


def is_own_number(number: str) -> bool:
    """Return whether a normalised number is well-formed, and has not lost digits in a spreadsheet."""
    return _NUMBER.fullmatch(number) is not None and _ROUNDED.fullmatch(number) is None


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
