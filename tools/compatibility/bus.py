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
    """Yield every breaking change of the messages that departments send or receive.

    The types in `sent` come from departments and must still be accepted; the others must keep their fields.
    """
    released_reader, today_reader = Reader(released), Reader(today)
    offered = _group_types_by_channel(today, today_reader)
    promised = _group_types_by_channel(released, released_reader)
    for channel, types in promised.items():
        yield from find_removed_names(
            "message", types, offered.get(channel, ()), "Send it as before", where=channel
        )
    inputs, outputs = Inputs(released_reader, today_reader), Outputs(released_reader, today_reader)
    messages_today = today["components"]["messages"]
    for name, message in released["components"]["messages"].items():
        if name in messages_today and any(name in types for types in promised.values()):
            comparison = inputs if name in sent else outputs
            yield from comparison.find_breaks(message["payload"], messages_today[name]["payload"], name)


def _group_types_by_channel(document: Document, reader: Reader) -> dict[str, set[str]]:
    """Return the message types of each channel that departments use, keyed by the channel's description."""
    return {
        _describe_channel(channel): {reader.resolve(each)["name"] for each in channel["messages"].values()}
        for channel in document["channels"].values()
        if channel["address"] in _OF_DEPARTMENTS
    }


def _describe_channel(channel: Schema) -> str:
    bound = channel["bindings"]["amqp"]
    kind = "queue" if bound["is"] == "queue" else "exchange"
    return f"{kind} {bound[kind]['name']}, key {channel['address']}"
