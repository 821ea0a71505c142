"""Why reference data is rejected. Pure."""

from collections.abc import Mapping

from contracts.row_faults import row_fault


class ReferenceDataError(ValueError):
    """The base class of errors in data files; the message is for the maintainer of the files."""

    def __init__(self, code: str, reason: str) -> None:
        super().__init__(f"{code} {reason}")
        self.code = code
        self.faults: Mapping[str, str] = {}


class UnreadableCellError(ReferenceDataError):
    """A cell of a file cannot be read; `fault` is the reason as a code word."""

    def __init__(self, row: int, column: str, fault: str) -> None:
        super().__init__(f"row {row}", f"cannot be read: {row_fault(column, fault, chinese=False)}")
        self.faults = {f"{row}.{column}": fault}


class MisplacedError(ReferenceDataError):
    """A place does not fit into the tree of places."""


class UnclassifiableError(ReferenceDataError):
    """A category lacks a required field, or refers to something that does not exist."""


class UnfitDepartmentError(ReferenceDataError):
    """A department has an invalid code or name, or a code that is already in use."""
