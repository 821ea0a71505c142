"""Field types of requests, which check the form of a value.

The services check the rest, for example whether a code exists.
"""

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any, NamedTuple

import marshmallow as ma
from marshmallow import fields, validate

MAX_EVIDENCE_FILES = 20
_YEARS = (2000, 2100)
_UNSAFE = "unsafe_character"
_NO_CHOICE = "not_one_of_these"
# The options with which requests, and the objects in them, are loaded.
_USUAL: tuple[dict[str, Any], ...] = ({}, {"unknown": ma.RAISE}, {"unknown": None, "partial": None})


class _FieldSpec(NamedTuple):
    """An accepted field, with its default value."""

    name: str
    field: fields.Field[Any]
    default: Any


class Strict(ma.Schema):
    """A schema that refuses unknown fields.

    Valid input takes a fast path that only runs the fields. marshmallow's slower full load runs only to
    report errors.
    """

    class Meta:
        """Unknown fields are refused."""

        unknown = ma.RAISE

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        # By their names in what is sent. Other hooks than `_validate_schema` need marshmallow's machinery.
        self._expected: dict[str, _FieldSpec] | None = None
        self._hooked = [hook for hooks in self._hooks.values() for hook, *_ in hooks]

    def check(self, read: dict[str, Any]) -> None:
        """Check fields that depend on each other. Raises: ValidationError."""

    def load(self, data: Any, **options: Any) -> Any:
        """Return the values that were sent. Raises: ValidationError."""
        is_usual = self._hooked == ["_checked"] and options in _USUAL
        if is_usual and isinstance(data, Mapping):
            try:
                return self._fast_load(data)
            except ma.ValidationError:
                # What follows finds all errors.
                pass
        return super().load(data, **options)

    @ma.validates_schema
    def _validate_schema(self, data: dict[str, Any], **_options: Any) -> None:
        self.check(data)

    def _fast_load(self, data: Mapping[str, Any]) -> dict[str, Any]:
        if self._expected is None:
            self._expected = {
                field.data_key or name: _FieldSpec(name, field, field.load_default)
                for name, field in self.load_fields.items()
            }
        read = {}
        for key, (name, field, default) in self._expected.items():
            sent = data.get(key, ma.missing)
            if sent is not ma.missing or field.required:
                read[name] = field.deserialize(sent, key, data)
            elif default is not ma.missing:
                read[name] = default() if callable(default) else default
        if not data.keys() <= self._expected.keys():
            raise ma.ValidationError("unknown")
        self.check(read)
        return read


class Text(fields.String):
    """A string that PostgreSQL can store: without NUL characters."""

    def _deserialize(self, value: Any, attr: str | None, data: Any, **kwargs: Any) -> str:
        text = super()._deserialize(value, attr, data, **kwargs)
        if text is None or "\x00" in text:
            raise ma.ValidationError(_UNSAFE)
        return text


class Flag(fields.Boolean):
    """A JSON boolean. Numbers and strings are refused."""

    def _deserialize(self, value: Any, attr: str | None, data: Any, **kwargs: Any) -> bool:
        if not isinstance(value, bool):
            raise self.make_error("invalid", input=value)
        return super()._deserialize(value, attr, data, **kwargs)


class QueryFlag(fields.Boolean):
    """`true` or `false` in a query string."""

    truthy = {"true"}  # noqa: RUF012 - marshmallow's signature
    falsy = {"false"}  # noqa: RUF012


class Moment(fields.AwareDateTime):
    """A timestamp with a time zone, within this century, since the calendars cover no other."""

    def _deserialize(self, value: Any, attr: str | None, data: Any, **kwargs: Any) -> datetime:
        moment = super()._deserialize(value, attr, data, **kwargs)
        _check_century(moment)
        return moment


class Day(fields.Date):
    """A date in this century."""

    def _deserialize(self, value: Any, attr: str | None, data: Any, **kwargs: Any) -> date:
        day = super()._deserialize(value, attr, data, **kwargs)
        _check_century(day)
        return day


class OneOf(fields.String):
    """One value of a closed list."""

    def __init__(self, values: Iterable[str], **options: Any) -> None:
        self._allowed = {str(each): each for each in values}
        super().__init__(validate=validate.OneOf(list(self._allowed), error=_NO_CHOICE), **options)

    def _deserialize(self, value: Any, attr: str | None, data: Any, **kwargs: Any) -> str:  # noqa: ARG002
        if not isinstance(value, str) or value not in self._allowed:
            raise ma.ValidationError(_NO_CHOICE)
        return self._allowed[value]


class Position(Strict):
    """A position in WGS-84 degrees."""

    longitude_deg = fields.Float(required=True, validate=validate.Range(-180, 180, error="out_of_range"))
    latitude_deg = fields.Float(required=True, validate=validate.Range(-90, 90, error="out_of_range"))


class Nothing(Strict):
    """An empty body: `{}`, or no body at all."""


def evidence(**options: Any) -> fields.List[Any]:
    """Return a field for the ids of uploads. The service decides whether evidence is required."""
    return fields.List(
        fields.UUID(),
        load_default=tuple,
        validate=validate.Length(max=MAX_EVIDENCE_FILES, error="too_many"),
        metadata={"description": "Ids of your own uploads."},
        **options,
    )


def _check_century(day: date) -> None:
    if not _YEARS[0] <= day.year < _YEARS[1]:
        raise ma.ValidationError("out_of_range")
