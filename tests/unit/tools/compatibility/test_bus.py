"""What is a break of the bus."""

from collections.abc import Callable
from copy import deepcopy
from typing import Any

import pytest

from tools.compatibility.bus import find_breaks

STRING = {"type": "string"}


def a_message(name: str) -> dict[str, Any]:
    data = {"type": "object", "properties": {"number": STRING}, "required": ["number"]}
    return {"name": name, "payload": {"type": "object", "properties": {"data": data}}}


def a_channel(address: str, kind: str, *messages: str) -> dict[str, Any]:
    return {
        "address": address,
        "bindings": {"amqp": {"is": "queue" if kind == "queue" else "routingKey", kind: {"name": kind}}},
        "messages": {name: {"$ref": f"#/components/messages/{name}"} for name in messages},
    }


DOCUMENT: dict[str, Any] = {
    "channels": {
        "orders": a_channel("department.{department}", "exchange", "told"),
        "replies": a_channel("{department}", "exchange", "sent"),
        "inbox": a_channel("intake.inbox.{partition}", "queue", "internal"),
    },
    "components": {"messages": {name: a_message(name) for name in ("told", "sent", "internal")}},
}


def after(change: Callable[[dict[str, Any]], object]) -> list[str]:
    today = deepcopy(DOCUMENT)
    change(today)
    return [f"{each.where}: {each.what}" for each in find_breaks(DOCUMENT, today, sent={"sent"})]


def data(document: dict[str, Any], name: str) -> dict[str, Any]:
    return document["components"]["messages"][name]["payload"]["properties"]["data"]  # type: ignore[no-any-return]


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (
            lambda d: d["channels"]["orders"]["messages"].clear(),
            "exchange exchange, key department.{department} told: the message is gone",
        ),
        (
            lambda d: d["channels"]["replies"].update(address="replies"),
            "exchange exchange, key {department} sent: the message is gone",
        ),
        (lambda d: data(d, "told").update(required=[]), "told.data.number: it may be absent now"),
        (
            lambda d: data(d, "sent").update(required=["number", "seal"]),
            "sent.data.seal: it has to be sent now",
        ),
    ],
)
def test_what_a_department_loses_is_a_break(change: Any, said: str) -> None:
    assert after(change) == [said]


@pytest.mark.parametrize(
    "change",
    [
        lambda d: data(d, "sent").update(required=[]),
        lambda d: data(d, "told")["properties"].update(more=STRING),
        lambda d: data(d, "internal").update(required=[]),
        lambda d: d["channels"].pop("inbox"),
        lambda d: d["channels"]["orders"].update(description="Other words."),
    ],
)
def test_what_nobody_misses_is_none(change: Any) -> None:
    assert after(change) == []
