"""What is a break of something that is sent, and of something that is answered."""

from typing import Any

import pytest

from tools.compatibility.inputs import Inputs
from tools.compatibility.outputs import Outputs
from tools.compatibility.schemas import Reader

STRING, NULL = {"type": "string"}, {"type": "null"}
UUID = {"type": "string", "format": "uuid"}
STATE = {"type": "string", "enum": ["open", "closed"]}


def an_object(*required: str, **fields: Any) -> dict[str, Any]:
    return {"type": "object", "properties": fields, "required": list(required)}


def found(by: type[Inputs | Outputs], released: Any, today: Any, **schemas: Any) -> list[str]:
    compared = by(Reader({}), Reader({"schemas": schemas}))
    return [f"{each.where}: {each.what}" for each in compared.find_breaks(released, today, "it")]


@pytest.mark.parametrize(
    ("released", "today", "said"),
    [
        (an_object(text=STRING), an_object(), "it.text: it is gone"),
        (an_object(text=STRING), an_object(words=STRING), "it.text: it is gone"),
        (an_object(text=STRING), an_object("text", text=STRING), "it.text: it has to be sent now"),
        (an_object(), an_object("text", text=STRING), "it.text: it has to be sent now"),
        (STATE, {**STATE, "enum": ["open"]}, "it: closed is not taken any more"),
        (STATE, {**STATE, "enum": ["open", "shut"]}, "it: closed is not taken any more"),
        (STRING, STATE, "it: only listed values are taken now"),
        (STRING, {"type": "integer"}, "it: string is not taken any more"),
        ({"type": ["string", "null"]}, STRING, "it: null is not taken any more"),
        ({"type": "number"}, {"type": "integer"}, "it: number is not taken any more"),
        (STRING, UUID, "it: the format was free and is uuid"),
        ({**STRING, "pattern": "a"}, {**STRING, "pattern": "aa"}, "it: the pattern was a and is aa"),
        ({**STRING, "maxLength": 9}, {**STRING, "maxLength": 8}, "it: 0 to 9 were taken, and 0 to 8 are"),
        (STRING, {**STRING, "minLength": 1}, "it: 0 to inf were taken, and 1 to inf are"),
        (
            {"type": "integer", "minimum": 0},
            {"type": "integer", "exclusiveMinimum": 0},
            "it: 0 to inf were taken, and 1 to inf are",
        ),
        (
            {"type": "array", "items": STRING},
            {"type": "array", "items": UUID},
            "it[]: the format was free and is uuid",
        ),
        (
            {"type": "array", "items": STRING},
            {"type": "array", "items": STRING, "maxItems": 2},
            "it: 0 to inf were taken, and 0 to 2 are",
        ),
        (
            {"type": "integer", "default": 100},
            {"type": "integer", "default": 50},
            "it: where nothing is sent, it was 100 and is 50",
        ),
        (
            {"type": "boolean", "default": False},
            {"type": "boolean", "default": True},
            "it: where nothing is sent, it was False and is True",
        ),
    ],
)
def test_an_input_that_is_narrowed_is_a_break(released: Any, today: Any, said: str) -> None:
    assert found(Inputs, released, today) == [said]


@pytest.mark.parametrize(
    ("released", "today"),
    [
        (an_object("text", text=STRING), an_object(text=STRING, more=STRING)),
        (STATE, {**STATE, "enum": ["open", "closed", "new"]}),
        (UUID, STRING),
        (STRING, {"anyOf": [{"type": "integer"}, STRING]}),
        ({"type": "integer"}, {"type": "number"}),
        ({**STRING, "maxLength": 9}, {**STRING, "maxLength": 10}),
        ({"type": "integer", "minimum": 1}, {"type": "integer", "exclusiveMinimum": 0}),
        ({"type": ["string", "null"], "default": None}, {"type": ["string", "null"]}),
    ],
)
def test_an_input_that_takes_more_is_none(released: Any, today: Any) -> None:
    assert found(Inputs, released, today) == []


@pytest.mark.parametrize(
    ("released", "today", "said"),
    [
        (an_object(text=STRING), an_object(), "it.text: it is gone"),
        (an_object("text", text=STRING), an_object(text=STRING), "it.text: it may be absent now"),
        (STRING, {"type": ["string", "null"]}, "it: it may be null now"),
        (STRING, {"type": "integer"}, "it: it may be integer now"),
        ({"type": "integer"}, {"type": "number"}, "it: it may be number now"),
        (UUID, STRING, "it: the format was uuid and is free"),
        (STATE, {**STATE, "enum": ["open", "shut"]}, "it: closed is not answered any more"),
        (
            {"type": "array", "items": STRING},
            {"type": "array", "items": {"type": "integer"}},
            "it[]: it may be integer now",
        ),
        (
            {"type": "array", "prefixItems": [STRING, STRING]},
            {"type": "array", "prefixItems": [STRING, NULL]},
            "it[1]: it may be null now",
        ),
        (
            {"type": "object", "additionalProperties": STRING},
            {"type": "object", "additionalProperties": NULL},
            "it{}: it may be null now",
        ),
    ],
)
def test_an_answer_that_is_not_what_it_was_is_a_break(released: Any, today: Any, said: str) -> None:
    assert found(Outputs, released, today) == [said]


@pytest.mark.parametrize(
    ("released", "today"),
    [
        (an_object(text=STRING), an_object("text", text=STRING, more=STRING)),
        (STATE, {**STATE, "enum": ["open", "closed", "new"]}),
        ({"type": ["string", "null"]}, STRING),
        ({"type": "number"}, {"type": "integer"}),
        (STRING, UUID),
    ],
)
def test_an_answer_that_says_more_is_none(released: Any, today: Any) -> None:
    assert found(Outputs, released, today) == []


@pytest.mark.parametrize("by", [Inputs, Outputs])
@pytest.mark.parametrize(
    "form",
    [
        {"type": ["string", "null"], "maxLength": 9},
        {"type": "string", "maxLength": 9, "nullable": True},
        {"anyOf": [{"type": "null"}, {"type": "string", "maxLength": 9}], "description": "Words."},
        {"oneOf": [{"$ref": "#/schemas/Text"}, NULL]},
        {"allOf": [{"$ref": "#/schemas/Text"}], "nullable": True},
        {"$ref": "#/schemas/Text", "type": ["string", "null"]},
    ],
)
def test_how_a_schema_is_written_does_not_matter(by: type[Inputs | Outputs], form: Any) -> None:
    released = {"anyOf": [{"type": "string", "maxLength": 9}, NULL], "title": "Text"}
    assert found(by, released, form, Text={"type": "string", "maxLength": 9}) == []


def test_a_schema_that_holds_itself_comes_to_an_end() -> None:
    tree = an_object(name=STRING, below={"type": "array", "items": {"$ref": "#/schemas/Tree"}})
    compared = Outputs(Reader({"schemas": {"Tree": tree}}), Reader({"schemas": {"Tree": tree}}))
    assert list(compared.find_breaks(tree, tree, "it")) == []
