"""Why reference data is rejected. Pure."""

from collections.abc import Mapping

from chassis.refusal import Refusal
from contracts.details import format_detail
from contracts.reference_faults import REASONS
from contracts.row_faults import describe_row_fault


class ReferenceDataError(ValueError):
    """The base class of errors in reference data. `why` is a key of `REASONS`, and `values` fill its text."""

    def __init__(self, code: str, why: str, /, **values: str | int) -> None:
        super().__init__(f"{code} {REASONS[why].en.format_map(values)}")
        self.code = code
        self.faults: Mapping[str, str | int] = {"why": why, **values}


class UnreadableCellError(ReferenceDataError):
    """A cell of a file cannot be read; `fault` is the reason as a code word."""

    def __init__(self, row: int, column: str, fault: str) -> None:
        super().__init__(f"row {row}", "unreadable", cause=describe_row_fault(column, fault, chinese=False))
        self.faults = {f"{row}.{column}": fault}


class UnreadableTableError(ReferenceDataError):
    """A whole table cannot be read."""

    def __init__(self, name: str, refusal: Refusal) -> None:
        cause, cause_zh = (
            format_detail(refusal.code, "", refusal.fields, chinese=each) for each in (False, True)
        )
        super().__init__(name, "unreadable", cause=cause, cause_zh=cause_zh)


class MisplacedError(ReferenceDataError):
    """A place does not fit into the tree of places."""


class UnclassifiableError(ReferenceDataError):
    """A category lacks a required field, or refers to something that does not exist."""


class InvalidDepartmentError(ReferenceDataError):
    """A department has an invalid code or name, or a code that is already in use."""
