"""What a client may send follows from the command or the query alone."""

from collections.abc import Callable
from datetime import date, datetime
from enum import StrEnum
from functools import partial
from typing import Annotated, Any, ClassVar
from uuid import UUID

import marshmallow as ma
import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from contracts.limits import Code, limited, one_of
from contracts.rpc import Command
from contracts.vocabulary import Evidence, Point
from gateway.schemas.derived import body_of, query_of
from gateway.schemas.fields import Nothing


class Colour(StrEnum):
    RED = "red"
    GREEN = "green"


class Part(msgspec.Struct, frozen=True):
    name: Code


class Paint(Command[Part]):
    service: ClassVar[str] = "house"
    method: ClassVar[str] = "paint"
    command_id: UUID
    colour: Colour
    other: Annotated[Colour, one_of(Colour.GREEN)] = Colour.GREEN
    coats: Annotated[int, limited(minimum=1, maximum=3)] = 1
    on: date | None = None
    at: datetime | None = None
    dry: bool = False
    words: str = ""
    parts: Annotated[tuple[Part, ...], limited(maxItems=2)] = ()
    tools: Annotated[tuple[Code, ...], limited(minItems=1, maxItems=2)] = ("brush",)
    point: Point | None = None
    evidence: tuple[Evidence, ...]


BODY = body_of(Paint, without=("command_id",))
QUERY = query_of(Paint, without=("command_id", "parts", "tools", "point", "evidence"))


def test_what_is_sent_becomes_the_fields_of_the_command() -> None:
    sent = {"colour": "red", "parts": [{"name": "door"}], "point": {"longitude_deg": 1, "latitude_deg": 2}}
    read = BODY().load(sent)
    command = Paint(command_id=UUID(int=1), **read)
    assert (command.colour, command.parts) == (Colour.RED, (Part("door"),))
    assert command.point == Point(longitude_deg=1.0, latitude_deg=2.0)
    assert (command.coats, command.on, command.evidence) == (1, None, ())


@pytest.mark.parametrize(
    ("sent", "wrong"),
    [
        ({}, {"colour": ["Missing data for required field."]}),
        ({"colour": "blue"}, {"colour": ["not_one_of_these"]}),
        ({"other": "red"}, {"other": ["not_one_of_these"]}),
        ({"coats": 4}, {"coats": ["out_of_range"]}),
        ({"coats": "3"}, {"coats": ["Not a valid integer."]}),
        ({"dry": "true"}, {"dry": ["Not a valid boolean."]}),
        ({"on": "1949-10-01"}, {"on": ["out_of_range"]}),
        ({"at": "2026-03-02T19:30:00"}, {"at": ["Not a valid aware datetime."]}),
        ({"words": "a\x00b"}, {"words": ["unsafe_character"]}),
        ({"parts": [{"name": "a"}] * 3}, {"parts": ["too_many"]}),
        ({"parts": [{"name": ""}]}, {"parts": {0: {"name": ["length"]}}}),
        ({"tools": []}, {"tools": ["length"]}),
        ({"command_id": str(UUID(int=1))}, {"command_id": ["Unknown field."]}),
    ],
)
def test_the_limits_of_a_field_are_those_of_its_type(sent: dict[str, Any], wrong: dict[str, Any]) -> None:
    with pytest.raises(ma.ValidationError) as refused:
        BODY().load({"colour": "red", **sent} if sent else sent)
    assert refused.value.messages == wrong


def test_a_query_string_has_numbers_and_flags_as_text_and_no_null() -> None:
    assert QUERY is not None
    read = QUERY().load({"colour": "red", "coats": "3", "dry": "true"})
    assert (read["coats"], read["dry"], "on" in read) == (3, True, False)
    assert QUERY().validate({"colour": "red", "dry": "1"}) == {"dry": ["Not a valid boolean."]}


def test_a_command_without_fields_of_its_own_needs_no_body() -> None:
    assert body_of(Part, without=("name",)) is Nothing
    assert query_of(Part, without=("name",)) is None


def _read(load: Callable[[Any], Any], sent: Any) -> Any:
    try:
        return load(sent)
    except ma.ValidationError as refused:
        return refused.messages


_TEXTS = ("", "red", "green", "3", "a\x00", "2026-03-02", "2026-03-02T19:30:00+08:00", str(UUID(int=1)))
_OTHERS = (None, True, 1, 2.0, -1, {}, {"name": "a"}, {"name": 1}, {"longitude_deg": 1, "latitude_deg": 2})
_ANY = st.sampled_from((*_TEXTS, *_OTHERS)) | st.lists(st.sampled_from((*_TEXTS, *_OTHERS)), max_size=3)


@given(st.dictionaries(st.sampled_from([*BODY().fields, "other_name"]), _ANY))
def test_what_is_read_by_the_fields_alone_is_what_marshmallow_reads(sent: dict[str, Any]) -> None:
    for body in (sent, {"colour": "red", **sent}):
        assert _read(BODY().load, body) == _read(partial(ma.Schema.load, BODY()), body)
