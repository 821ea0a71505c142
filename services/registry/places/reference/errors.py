"""Why a change of reference data is refused. Pure."""

from chassis.refusal import Refusal
from services.registry.places.organisation.errors import ReferenceDataError


class UnfitReference(Refusal):
    """A change contradicts other reference data; `item` names the code, or the row of a file.

    `why` gives the reason as a code word, and `row` the row in which the code stands.

    A cell that cannot be read is a field of its own, such as `4.valid_from`.
    """

    code = "unfit_reference"

    @classmethod
    def because(cls, error: ReferenceDataError) -> "UnfitReference":
        """Build the refusal for an error in reference data."""
        return cls(str(error), item=error.code, **error.faults)

    def in_row(self, row: int | None) -> "UnfitReference":
        """Return this refusal with the row of the file in which its item stands, if it does."""
        return self if row is None else UnfitReference(f"row {row}: {self.detail}", row=row, **self.fields)
