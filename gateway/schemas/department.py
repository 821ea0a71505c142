"""Schemas for a department officer's steps, which carry a statement or a result, inline or by id."""

from typing import Any, ClassVar

import marshmallow as ma
from marshmallow import fields, validate
from msgspec import Struct

from contracts.dispatch.commands import (
    AskExtension,
    AskSuspension,
    CompleteOrder,
    ContactRecord,
    HandInResult,
    HandInStatement,
    ReturnOrder,
)
from contracts.limits import MAX_TEXT_LENGTH, length
from contracts.readers import KEYWORD, get_readers
from gateway.schemas.derived import body_of, nested_struct
from gateway.schemas.fields import Strict, Text, evidence

_OR_NAME = "Or name what was handed in before, by its id and SHA-256."
_NEVER_SENT = ("command_id", "order_id", "expected_version", "statement_id", "statement_sha256")
_RESULT = ("result_id", "result_sha256")


class _HandedIn(Strict):
    """A body with a statement or a result, given either inline or by id and hash.

    If `needed` is False, the body may have neither.
    """

    NAMES: ClassVar[tuple[str, ...]]
    CONTENT: ClassVar[tuple[str, ...]]
    needed: ClassVar[bool] = True

    def check(self, read: dict[str, Any]) -> None:
        """Check that there is either the content or its id and hash. Raises: ValidationError."""
        named = [name for name in self.NAMES if name in read]
        sent = [name for name in self.CONTENT if name in read]
        if named and sent:
            raise ma.ValidationError("not_both", field_name=named[0])
        content = self.CONTENT if sent or self.needed else ()
        wanted = self.NAMES if named else content
        missing = [name for name in wanted if name not in read]
        if missing:
            raise ma.ValidationError({name: ["required"] for name in missing})


def _make_text_field(message: type[Struct]) -> Text:
    description = f"1 to {MAX_TEXT_LENGTH:,} characters. {_OR_NAME}"
    readers = {KEYWORD: get_readers(message, "text").value}
    return Text(metadata={"description": description, **length(1, MAX_TEXT_LENGTH), **readers})


def _make_sha256_field() -> Text:
    return Text(validate=validate.Regexp("^[0-9a-f]{64}$", error="not_a_sha256"))


class _Statement(_HandedIn):
    NAMES = ("statement_id", "statement_sha256")
    CONTENT = ("text",)

    text = _make_text_field(HandInStatement)
    statement_id = fields.UUID()
    statement_sha256 = _make_sha256_field()


class _ReturnStatement(_Statement):
    legal_basis = Text(
        load_default="",
        metadata={
            "description": "Up to 500 characters.",
            **length(0, 500),
            KEYWORD: get_readers(HandInStatement, "legal_basis").value,
        },
    )


class _OptionalStatement(_Statement):
    needed = False


class _Result(_HandedIn):
    NAMES = _RESULT
    CONTENT = ("text", "contact")

    text = _make_text_field(HandInResult)
    contact = nested_struct(ContactRecord)
    evidence = evidence()
    result_id = fields.UUID()
    result_sha256 = _make_sha256_field()


Completion = body_of(
    CompleteOrder,
    without=(*_NEVER_SENT, *_RESULT, *CompleteOrder.worked_out),
    base=_Result,
    name="Completion",
)
OrderReturn = body_of(ReturnOrder, without=_NEVER_SENT, base=_ReturnStatement)
Extension = body_of(AskExtension, without=_NEVER_SENT, base=_Statement)
Suspension = body_of(AskSuspension, without=_NEVER_SENT, base=_OptionalStatement)
