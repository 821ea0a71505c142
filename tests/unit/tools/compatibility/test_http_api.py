"""What is a break of an operation."""

from collections.abc import Callable
from copy import deepcopy
from typing import Any

import pytest

from tools.compatibility.http_api import find_breaks

Change = Callable[[dict[str, Any]], object]
STRING = {"type": "string"}
PROBLEM = {"content": {"application/problem+json": {"examples": {"stale_version": {}}}}}
DOCUMENT: dict[str, Any] = {
    "paths": {
        "/cases/{case_id}": {
            "parameters": [{"in": "path", "name": "case_id", "required": True, "schema": STRING}],
            "post": {
                "parameters": [
                    {"in": "query", "name": "limit", "schema": {"type": "integer", "maximum": 500}},
                    {"in": "header", "name": "If-Match", "required": False, "schema": STRING},
                ],
                "requestBody": {"content": {"application/json": {"schema": {"$ref": "#/components/Text"}}}},
                "responses": {
                    "201": {
                        "headers": {"ETag": {}},
                        "content": {"application/json": {"schema": {"$ref": "#/components/Text"}}},
                    },
                    "412": PROBLEM,
                },
                "security": [{"bearer": []}, {"cookie": []}],
            },
        }
    },
    "components": {"Text": {"type": "object", "properties": {"text": STRING}}},
}
PATH = "/cases/{case_id}"


def after(change: Change) -> list[str]:
    today = deepcopy(DOCUMENT)
    change(today)
    return [f"{each.where}: {each.what}" for each in find_breaks(DOCUMENT, today)]


def operation(document: dict[str, Any]) -> dict[str, Any]:
    return document["paths"][PATH]["post"]  # type: ignore[no-any-return]


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (lambda d: d["paths"].pop(PATH), ": the operation is gone"),
        (lambda d: d["paths"].update({"/files/{case_id}": d["paths"].pop(PATH)}), ": the operation is gone"),
        (lambda d: d["paths"][PATH].update(put=d["paths"][PATH].pop("post")), ": the operation is gone"),
        (lambda d: operation(d)["parameters"].pop(0), " query limit: the parameter is gone"),
        (
            lambda d: operation(d)["parameters"][1].update(required=True),
            " header if-match: it has to be sent now",
        ),
        (
            lambda d: operation(d)["parameters"].append(
                {"in": "query", "name": "scope", "required": True, "schema": STRING}
            ),
            " query scope: it has to be sent now",
        ),
        (
            lambda d: operation(d)["parameters"][0]["schema"].update(maximum=100),
            " query limit: -inf to 500 were taken, and -inf to 100 are",
        ),
        (
            lambda d: d["paths"][PATH]["parameters"][0].update(schema={"type": "integer"}),
            " path 1: string is not taken any more",
        ),
        (lambda d: operation(d)["requestBody"].update(required=True), " body: it has to be sent now"),
        (
            lambda d: operation(d)["requestBody"].update(content={"text/csv": {"schema": STRING}}),
            " body: application/json is not taken any more",
        ),
        (
            lambda d: operation(d)["responses"].update({"200": operation(d)["responses"].pop("201")}),
            " 201: the status is gone",
        ),
        (lambda d: operation(d)["responses"]["201"]["headers"].pop("ETag"), " 201 ETag: the header is gone"),
        (
            lambda d: operation(d)["responses"]["201"]["content"].clear(),
            " 201 application/json: the type is gone",
        ),
        (
            lambda d: operation(d)["responses"].update({"409": operation(d)["responses"].pop("412")}),
            " 412 stale_version: the refusal is gone",
        ),
        (lambda d: operation(d)["security"].pop(), " cookie: the session is gone"),
    ],
)
def test_what_a_client_loses_is_a_break(change: Change, said: str) -> None:
    assert after(change) == [f"POST /cases/{{}}{said}"]


def test_a_field_that_is_gone_is_a_break_of_what_is_sent_and_of_what_is_answered() -> None:
    said = after(lambda document: document["components"]["Text"]["properties"].clear())
    assert said == [
        "POST /cases/{} body.text: it is gone",
        "POST /cases/{} 201.text: it is gone",
    ]


def test_what_everybody_might_ask_stays_open() -> None:
    released = deepcopy(DOCUMENT)
    operation(released)["security"] = []
    assert [each.what for each in find_breaks(released, DOCUMENT)] == ["one has to sign in now"]
    assert list(find_breaks(DOCUMENT, released)) == []


def test_an_operation_that_everybody_may_use_now_refuses_nobody_for_their_session() -> None:
    released = deepcopy(DOCUMENT)
    refusals = {"content": {"application/problem+json": {"examples": {"unauthenticated": {}}}}}
    operation(released)["responses"]["401"] = refusals
    assert [each.what for each in find_breaks(released, DOCUMENT)] == ["the refusal is gone"]
    today = deepcopy(DOCUMENT)
    operation(today)["security"] = []
    assert list(find_breaks(released, today)) == []


@pytest.mark.parametrize(
    "change",
    [
        lambda d: d["paths"].update({"/cases": {"get": operation(d)}}),
        lambda d: operation(d)["parameters"].append({"in": "query", "name": "scope", "schema": STRING}),
        lambda d: operation(d)["responses"].update({"202": {}, "409": PROBLEM}),
        lambda d: d["paths"].update({"/cases/{id}": _renamed(d["paths"].pop(PATH))}),
        lambda d: operation(d)["requestBody"]["content"]["application/json"].update(
            schema=deepcopy(d["components"]["Text"])
        ),
        lambda d: operation(d).update(summary="Other words.", operationId="other"),
    ],
)
def test_what_is_added_or_only_written_otherwise_is_none(change: Change) -> None:
    assert after(change) == []


def _renamed(item: dict[str, Any]) -> dict[str, Any]:
    item["parameters"][0]["name"] = "id"
    return item
