"""One cell's local additions to, and removals from, the bundled reference data."""

from pathlib import Path

import msgspec

from services.registry.places.organisation.department import Department, check_departments
from services.registry.places.reference_data import ReferenceData


class Amendments(msgspec.Struct, frozen=True, omit_defaults=True):
    """The departments that this cell has added, and the codes of those that it has removed.

    A removed department stays defined, because cases refer to it, but its users can no longer sign in. With
    `before_reform`, a demo starts with the structure from before the reform.
    """

    added: tuple[Department, ...] = ()
    removed: tuple[str, ...] = ()
    before_reform: bool = False

    def apply_to(self, data: ReferenceData) -> ReferenceData:
        """Return the reference data including the cell's own departments. Raises: InvalidDepartmentError."""
        check_departments(self.added, known={each.code for each in data.departments})
        return data._replace(departments=[*data.departments, *self.added])


def read(path: Path | None) -> Amendments:
    """Read a cell's file; without a file there are no amendments. Raises: msgspec.MsgspecError."""
    if path is None or not path.exists():
        return Amendments()
    return msgspec.json.decode(path.read_bytes(), type=Amendments)
