"""The form fields with which every import chooses its sheet and columns."""

from typing import Any

import msgspec
from marshmallow import fields, validate

from chassis.refusal import Invalid
from contracts.tables import TableChoice
from gateway.schemas.fields import QueryFlag, Strict, Text


class SheetForm(Strict):
    """The sheet of a file to read, and its column headings if they are not the usual or saved ones."""

    columns = Text(
        load_default="{}",
        metadata={"description": 'JSON with the heading of each field: `{"number": "工单号", "phone": ""}`.'},
    )
    sheet = fields.Integer(
        load_default=None,
        validate=validate.Range(0, 10_000, error="out_of_range"),
        metadata={"description": "An index into `match.sheets`; needed if several sheets fit."},
    )
    ask = QueryFlag(
        load_default=False,
        metadata={"description": "Answer with `match` instead of refusing an unclear sheet or column."},
    )


class ImportForm(SheetForm):
    """The sheet and columns of a file, and whether it is only checked."""

    dry_run = QueryFlag(load_default=False)


def pop_choice(form: dict[str, Any]) -> TableChoice:
    """Take the fields of `SheetForm` out of a form. Raises: Invalid."""
    columns = pop_json(form, "columns", dict[str, str])
    return TableChoice(sheet=form.pop("sheet"), columns=columns, ask=form.pop("ask"))


def pop_json[T](form: dict[str, Any], name: str, type_: type[T]) -> T:
    """Take a field with a JSON object out of a form; a missing one is empty. Raises: Invalid."""
    try:
        # PostgreSQL cannot store a null character.
        return msgspec.json.decode(form.pop(name, "{}").replace(r"\u0000", ""), type=type_)
    except msgspec.DecodeError as error:
        raise Invalid("a JSON object of the documented form is expected", field=name) from error
