"""The bus: what a department, or whoever follows the events, loses by today's AsyncAPI document."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from devtools.compatibility.breaks import Break, gone
from devtools.compatibility.inputs import Inputs
from devtools.compatibility.outputs import Outputs
from devtools.compatibility.schemas import Reader, Schema

Document = Mapping[str, Any]

# Which events a service follows is its own business.
_READ_BY_SERVICES = (".inbox.", ".replies.")


def breaks(released: Document, today: Document, *, sent: Collection[str]) -> Iterator[Break]:
    """Yield everything that is lost; `sent` are the types of the messages that departments send."""
    readers = Reader(released), Reader(today)
    places = _places(today, readers[1])
    for place, messages in _places(released, readers[0]).items():
        yield from gone("message", messages, places.get(place, ()), "Send it as before", where=place)
    inputs, outputs = Inputs(*readers), Outputs(*readers)
    there = today["components"]["messages"]
    for name, message in released["components"]["messages"].items():
        if name in there:
            compared = inputs if name in sent else outputs
            yield from compared.breaks(message["payload"], there[name]["payload"], name)


def _places(document: Document, reader: Reader) -> dict[str, set[str]]:
    """Return the types of the messages at each exchange or queue, under each key."""
    return {
        _place(channel): {reader.resolved(each)["name"] for each in channel["messages"].values()}
        for channel in document["channels"].values()
        if not any(part in channel["address"] for part in _READ_BY_SERVICES)
    }


def _place(channel: Schema) -> str:
    bound = channel["bindings"]["amqp"]
    kind = "queue" if bound["is"] == "queue" else "exchange"
    return f"{kind} {bound[kind]['name']}, key {channel['address']}"
