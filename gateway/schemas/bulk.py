"""The schema of a bulk request, with the same step for many cases."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Any

import marshmallow as ma
from marshmallow import fields, validate

from contracts.intake.commands.cases import (
    ArchiveCase,
    AskReporter,
    CaseCommand,
    ClassifyCase,
    MergeCase,
    RefuseCase,
)
from gateway.schemas.derived import body_of
from gateway.schemas.fields import OneOf, Strict

MAX_ITEMS = 100


class BulkStep(StrEnum):
    """The steps of bulk requests."""

    CLASSIFY = "classify"  # 分类
    REFUSE = "refuse"  # 不予受理
    MERGE = "merge"  # 并案
    ASK = "ask"  # 询问上报人
    ARCHIVE = "archive"  # 归档


COMMANDS: Mapping[BulkStep, type[CaseCommand]] = {
    BulkStep.CLASSIFY: ClassifyCase,
    BulkStep.REFUSE: RefuseCase,
    BulkStep.MERGE: MergeCase,
    BulkStep.ASK: AskReporter,
    BulkStep.ARCHIVE: ArchiveCase,
}
_ITEMS = {step: body_of(command, without=("command_id",)) for step, command in COMMANDS.items()}


def _describe_item() -> type[ma.Schema]:
    """Return the documented schema of an item, with the fields of all steps."""
    described: dict[str, Any] = {}
    for step, schema in _ITEMS.items():
        for name, field in schema().fields.items():
            if name not in ("case_id", "expected_version"):
                field.required, field.load_default = False, ma.missing
                field.metadata = {"description": step.value}
                if isinstance(field, fields.List):
                    # The released document has no limit, and later ones may not be stricter.
                    field.validators.clear()
            described[name] = field
    return Strict.from_dict(described, name="BulkItem")


class _RawItems(fields.List[Any]):
    """A list of unparsed items; they are validated later by the schema of the request's step."""

    def _deserialize(self, value: Any, attr: str | None, data: Any, **kwargs: Any) -> list[Any]:  # noqa: ARG002
        if not isinstance(value, list):
            raise self.make_error("invalid")
        return value


class Bulk(Strict):
    """A step and up to a hundred cases."""

    step = OneOf(BulkStep, required=True)
    items = _RawItems(
        fields.Nested(_describe_item()),
        required=True,
        validate=validate.Length(min=1, max=MAX_ITEMS, error="length"),
    )

    @ma.post_load
    def _read_items(self, data: dict[str, Any], **_options: Any) -> dict[str, Any]:
        schema = _ITEMS[data["step"]]()
        read, wrong = [], {}
        for index, item in enumerate(data["items"]):
            try:
                read.append(schema.load(item))
            except ma.ValidationError as error:
                wrong[index] = error.messages
        if wrong:
            raise ma.ValidationError({"items": wrong})
        return {**data, "items": read}
