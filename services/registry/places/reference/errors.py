"""Why a change of reference data is refused. Pure."""

from chassis.refusal import Refusal
from services.registry.places.organisation.errors import ReferenceDataError


class InvalidReference(Refusal):
    """A change contradicts other reference data; `item` names the code, or the row of a file.

    `why` is a code for the reason, and `row` is the number of the row that contains the code. An unreadable
    cell is reported as a separate field, such as `4.valid_from`.
    """

    code = "unfit_reference"

    @classmethod
    def from_error(cls, error: ReferenceDataError) -> "InvalidReference":
        """Build the refusal for an error in reference data."""
        return cls(str(error), item=error.code, **error.faults)

    def add_row(self, row: int | None) -> "InvalidReference":
        """Return this refusal with the number of the file's row added, or unchanged if `row` is None."""
        return self if row is None else InvalidReference(f"row {row}: {self.detail}", row=row, **self.fields)
