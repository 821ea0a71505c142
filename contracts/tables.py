"""Which sheet of an imported file is read, and what its columns mean."""

import msgspec


class TableChoice(msgspec.Struct, frozen=True, kw_only=True):
    """The user's choice of a sheet, counted from 0, and of the column heading for each field.

    A field with an empty heading is skipped. With `ask`, a file whose sheet or columns are unclear is not
    refused; the answer shows how they were matched.
    """

    sheet: int | None = None
    columns: dict[str, str] = {}
    ask: bool = False


NO_CHOICE = TableChoice()


class MatchedColumn(msgspec.Struct, frozen=True, kw_only=True):
    """A column's heading, and the field that is read from it, if any."""

    heading: str
    field: str | None


class TableMatch(msgspec.Struct, frozen=True, kw_only=True):
    """How a file is read. Nothing is imported while `sheet` is null or one of the `fields` is `missing`.

    `sheets` names the sheets that have rows, and `sheet` is an index into `sheets`.
    """

    sheets: tuple[str, ...]
    sheet: int | None
    columns: tuple[MatchedColumn, ...]
    fields: tuple[str, ...]
    missing: tuple[str, ...]
