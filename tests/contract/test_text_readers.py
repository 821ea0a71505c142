"""Every text that can be written on a case, an order or an incident declares who reads it."""

import re
from collections.abc import Iterator
from typing import Any

from contracts.intake.commands.cases import ClassifyCase, PassCheck, ReportCase
from contracts.readers import KEYWORD, Readers, get_readers
from gateway.openapi import describe_all_routes

# A diary entry that is made from a case belongs to the diary, which has its own readers.
OF_A_CASE = re.compile(
    r"/api/v1/(cases/{(?!.*/diary)|(department/)?orders/{|disputes|applications|incidents)"
)
MAX_CODE_LENGTH = 64
# The policy says who gets an address; the others are hashes, names from the catalogue and words to look for.
NOT_WRITTEN = {"address", "result_sha256", "statement_sha256", "paper", "received", "passage", "q"}


def iter_texts(api: dict[str, Any], schema: dict[str, Any], name: str = "") -> Iterator[tuple[str, Any]]:
    if "$ref" in schema:
        schema = api["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
    for each in (*schema.get("anyOf", ()), *filter(None, [schema.get("items")])):
        yield from iter_texts(api, each, name)
    for inner, each in schema.get("properties", {}).items():
        yield from iter_texts(api, each, inner)
    is_chosen = "enum" in schema or "format" in schema or schema.get("maxLength") == MAX_CODE_LENGTH
    if "string" in schema.get("type", ()) and not is_chosen and name not in NOT_WRITTEN:
        yield name, schema.get(KEYWORD)


def test_every_text_of_a_case_declares_its_readers() -> None:
    api = describe_all_routes()
    readers = {
        f"{path} {name}": declared
        for path, operations in api["paths"].items()
        if OF_A_CASE.match(path)
        for operation in (operations.get("post", {}), operations.get("put", {}))
        if (body := operation.get("requestBody", {}).get("content", {}).get("application/json"))
        for name, declared in iter_texts(api, body["schema"])
    }
    assert [field for field, declared in readers.items() if declared is None] == []
    assert set(readers.values()) == set(Readers)


def test_the_readers_of_a_text_are_staff_unless_it_declares_others() -> None:
    assert get_readers(ReportCase, "address") is Readers.STAFF
    assert get_readers(ClassifyCase, "heard") is Readers.REPORTER
    assert get_readers(PassCheck, "afar_reason") is Readers.HANDLERS
