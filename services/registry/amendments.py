"""The changes that one cell makes to the reviewed reference data."""

from pathlib import Path

import msgspec

from services.registry.places.organisation.department import Department, check_departments
from services.registry.places.reference_data import ReferenceData


class Amendments(msgspec.Struct, frozen=True, omit_defaults=True):
    """`added` are departments that exist only in this cell; `removed` are codes of any departments.

    A removed department stays defined, because cases refer to it, but its users can no longer sign in. A demo
    may begin `before_reform`.
    """

    added: tuple[Department, ...] = ()
    removed: tuple[str, ...] = ()
    before_reform: bool = False

    def applied_to(self, data: ReferenceData) -> ReferenceData:
        """Return the reference data including the cell's own departments. Raises: UnfitDepartmentError."""
        check_departments(self.added, known={each.code for each in data.departments})
        return data._replace(departments=[*data.departments, *self.added])


def read(path: Path | None) -> Amendments:
    """Read a cell's file; without a file there are no amendments. Raises: msgspec.MsgspecError."""
    if path is None or not path.exists():
        return Amendments()
    return msgspec.json.decode(path.read_bytes(), type=Amendments)
