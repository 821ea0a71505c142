"""Why a change of reference data is refused. Pure."""

import re
from collections.abc import Sequence

from chassis.refusal import Refusal
from services.registry.places.organisation.errors import ReferenceDataError


class InvalidReference(Refusal):
    """A change contradicts other reference data; `item` names the code, or the row of a file.

    `why` is a code for the reason, and `row` is the number of the row that contains the code. An unreadable
    cell is reported as a separate field, such as `4.valid_from`.
    """

    code = "unfit_reference"

    @classmethod
    def from_error(cls, error: ReferenceDataError) -> InvalidReference:
        """Build the refusal for an error in reference data."""
        return cls(str(error), item=error.code, **error.faults)

    def add_row(self, row: int | None) -> InvalidReference:
        """Return this refusal with the number of the file's row added, or unchanged if `row` is None."""
        return self if row is None else InvalidReference(f"row {row}: {self.detail}", row=row, **self.fields)

    @property
    def row(self) -> int:
        """The number of the file's row that is at fault, or 0."""
        named = re.fullmatch(r"row (\d+)", str(self.fields.get("item")))
        return int(named[1] if named else self.fields.get("row") or 0)


class InvalidRows(InvalidReference):
    """A refusal for several faults of a file. It has the fields of the first; `more` has the others.

    `unchecked` is true if the search for faults stopped before the end of the file.
    """

    def __init__(self, faults: Sequence[InvalidReference], *, unchecked: bool = False) -> None:
        first, *self.more = sorted(faults, key=lambda each: each.row)
        super().__init__(first.detail, **first.fields, **({"more": len(self.more)} if self.more else {}))
        self.unchecked = unchecked

    @classmethod
    def raise_any(cls, errors: Sequence[ReferenceDataError]) -> None:
        """Refuse a file if it has errors. Raises: InvalidRows."""
        if errors:
            raise cls([InvalidReference.from_error(each) for each in errors])
