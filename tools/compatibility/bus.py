"""Finds breaking changes in the AsyncAPI document, for departments' software."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from tools.compatibility.breaks import Break, find_removed_names
from tools.compatibility.inputs import Inputs
from tools.compatibility.outputs import Outputs
from tools.compatibility.schemas import Reader, Schema

Document = Mapping[str, Any]

# The addresses at which departments receive and send. The other channels never leave the cell.
_OF_DEPARTMENTS = ("department.{department}", "{department}")


def find_breaks(released: Document, today: Document, *, sent: Collection[str]) -> Iterator[Break]:
    """Yield every breaking change; `sent` lists the message types that departments send."""
    readers = Reader(released), Reader(today)
    places = _group_types_by_channel(today, readers[1])
    promised = _group_types_by_channel(released, readers[0])
    for place, messages in promised.items():
        yield from find_removed_names(
            "message", messages, places.get(place, ()), "Send it as before", where=place
        )
    inputs, outputs = Inputs(*readers), Outputs(*readers)
    there = today["components"]["messages"]
    for name, message in released["components"]["messages"].items():
        if name in there and any(name in messages for messages in promised.values()):
            compared = inputs if name in sent else outputs
            yield from compared.find_breaks(message["payload"], there[name]["payload"], name)


def _group_types_by_channel(document: Document, reader: Reader) -> dict[str, set[str]]:
    """Return the message types for each exchange or queue and routing key."""
    return {
        _describe_channel(channel): {reader.resolve(each)["name"] for each in channel["messages"].values()}
        for channel in document["channels"].values()
        if channel["address"] in _OF_DEPARTMENTS
    }


def _describe_channel(channel: Schema) -> str:
    bound = channel["bindings"]["amqp"]
    kind = "queue" if bound["is"] == "queue" else "exchange"
    return f"{kind} {bound[kind]['name']}, key {channel['address']}"
