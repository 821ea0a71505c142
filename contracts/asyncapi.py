"""Generates the AsyncAPI 3.0.0 document of the bus from the contracts and the topology.

`python -m contracts.asyncapi` writes `docs/api/asyncapi.json`; with `--check` it only checks that the file is
current. RPC is internal to a cell and is not described.
"""

import sys
from collections.abc import Iterable, Sequence
from datetime import datetime
from inspect import cleandoc
from pathlib import Path
from typing import Any, get_type_hints

import msgspec

from contracts import department, naming, topology
from contracts.envelope import CONTENT_TYPE, ORDERING_KEY_HEADER, CloudEvent, Payload
from contracts.events import ALL
from contracts.streams import STREAMS

Document = dict[str, Any]

PATH = Path(__file__).parents[1] / "docs" / "api" / "asyncapi.json"
BINDING_VERSION = "0.3.0"
DEPARTMENT_EXAMPLE = "CGJ"

Messages = Sequence[type[Payload]]


def build() -> Document:
    """Return the whole document."""
    messages = _sort_by_type((*ALL, *department.TO_DEPARTMENT, *department.FROM_DEPARTMENT))
    return {
        "asyncapi": "3.0.0",
        "info": _build_info(),
        "defaultContentType": CONTENT_TYPE,
        "servers": {"cell": _build_server()},
        "channels": dict(
            [
                *_build_stream_channels(),
                *_build_inbox_channels(),
                *_build_live_channels(),
                *_build_department_channels(),
            ]
        ),
        "operations": dict(
            [*_build_stream_operations(), *_build_inbox_operations(), *_build_department_operations()]
        ),
        "components": {
            "messages": {message.type: _build_message(message) for message in messages},
            "messageTraits": {"cloudevent": _build_cloudevent_trait()},
            "schemas": _build_component_schemas(messages),
        },
    }


def render() -> str:
    """Return the document as deterministic text."""
    return msgspec.json.format(msgspec.json.encode(build(), order="deterministic"), indent=2).decode() + "\n"


def _sort_by_type(messages: Iterable[type[Payload]]) -> Messages:
    return sorted(messages, key=lambda message: message.type)


def _build_info() -> Document:
    return {
        "title": "Qiaotou, the bus of a cell",
        "version": "1.0.0",
        "description": (
            "Every event between the services and every message between a cell and a department. "
            "CloudEvents 1.0 in structured JSON; no free text and no personal data. Delivery is at least "
            "once; (source, subject, sequence) numbers the events of an aggregate without gaps. Services "
            "also get several events in one message, as a JSON array (`application/cloudevents-batch+json`); "
            "departments never do."
        ),
        "license": {"name": "Apache-2.0", "url": "https://www.apache.org/licenses/LICENSE-2.0"},
    }


def _build_server() -> Document:
    return {
        "host": "{host}",
        "protocol": "amqp",
        "protocolVersion": "0.9.1",
        "description": "The virtual host of one cell on RabbitMQ 3.10 or later.",
        "variables": {"host": {"description": "Host and port of the broker.", "default": "127.0.0.1:5672"}},
    }


# Messages.


def _build_message(message: type[Payload]) -> Document:
    return {
        "name": message.type,
        "title": message.__name__,
        "summary": cleandoc(message.__doc__ or "").partition("\n")[0],
        "traits": [{"$ref": "#/components/messageTraits/cloudevent"}],
        "payload": {
            "allOf": [
                _build_schema_ref("CloudEvent"),
                {
                    "properties": {
                        "type": {"const": message.type},
                        "data": _build_schema_ref(message.__name__),
                    }
                },
            ]
        },
        "bindings": {"amqp": {"messageType": message.type, "bindingVersion": BINDING_VERSION}},
    }


def _build_cloudevent_trait() -> Document:
    return {
        "contentType": CONTENT_TYPE,
        "correlationId": {"location": "$message.payload#/correlationid"},
        "headers": {
            "type": "object",
            "required": [ORDERING_KEY_HEADER],
            "properties": {
                ORDERING_KEY_HEADER: {
                    "type": "string",
                    "description": "The case id; it selects the partition.",
                }
            },
        },
    }


def _build_schema_ref(name: str) -> Document:
    return {"$ref": f"#/components/schemas/{name}"}


def _build_component_schemas(messages: Messages) -> Document:
    structs: list[type[Any]] = [CloudEvent, *messages]
    _, schemas = msgspec.json.schema_components(structs, ref_template="#/components/schemas/{name}")
    for struct in structs:
        _add_date_time_formats(struct, schemas[struct.__name__])
    for schema in schemas.values():
        schema["description"] = cleandoc(schema.get("description", ""))
    return schemas


def _add_date_time_formats(struct: type[Any], schema: Document) -> None:
    """Add the `format` of each timestamp field to a schema, because msgspec omits the format."""
    for field, annotation in get_type_hints(struct).items():
        if annotation is datetime:
            schema["properties"][field]["format"] = "date-time"


# Channels.


def group_by_stream() -> dict[str, Messages]:
    """Return the messages of each stream, by the prefix of their routing keys."""
    followed = (*STREAMS.values(), topology.LIVE_STREAMS)
    prefixes = {pattern.removesuffix(".#") for patterns in followed for pattern in patterns}
    # A subscription to a part of a stream is no stream of its own.
    prefixes -= {each for each in prefixes for other in prefixes if each.startswith(f"{other}.")}
    return {
        prefix: _sort_by_type(message for message in ALL if message.type.startswith(f"{prefix}."))
        for prefix in sorted(prefixes)
    }


def _build_channel(address: str, messages: Messages, *, binding: Document, **more: object) -> Document:
    return {
        "address": address,
        "messages": {message.type: {"$ref": f"#/components/messages/{message.type}"} for message in messages},
        "bindings": {"amqp": {**binding, "bindingVersion": BINDING_VERSION}},
        **more,
    }


def _build_exchange_binding(name: str) -> Document:
    exchange = {"name": name, "type": "topic", "durable": True, "autoDelete": False}
    return {"is": "routingKey", "exchange": exchange}


def _build_queue_binding(name: str) -> Document:
    return {"is": "queue", "queue": {"name": name, "durable": True, "exclusive": False, "autoDelete": False}}


def _build_stream_channels() -> Iterable[tuple[str, Document]]:
    for prefix, messages in group_by_stream().items():
        names = [message.type.removeprefix(f"{prefix}.") for message in messages]
        yield (
            f"events.{prefix}",
            _build_channel(
                f"{prefix}.{{event}}",
                messages,
                binding=_build_exchange_binding(naming.EVENTS_EXCHANGE),
                title=f"Events {prefix}",
                parameters={"event": {"description": "Name and version of the event.", "enum": names}},
            ),
        )


def _filter_messages(patterns: Iterable[str]) -> Messages:
    prefixes = [pattern.removesuffix(".#") for pattern in patterns]
    return _sort_by_type(
        message for prefix in prefixes for message in ALL if message.type.startswith(f"{prefix}.")
    )


def _build_inbox_channels() -> Iterable[tuple[str, Document]]:
    partitions = [str(partition) for partition in range(naming.PARTITIONS)]
    for service, patterns in STREAMS.items():
        queue = f"{service}.inbox.{{partition}}"
        yield (
            f"{service}.inbox",
            _build_channel(
                queue,
                _filter_messages(patterns),
                binding=_build_queue_binding(queue),
                title=f"Inbox of {service}",
                description="Quorum queues. The ordering key selects the partition: a case stays in order.",
                parameters={"partition": {"description": "Number of the partition.", "enum": partitions}},
            ),
        )


def _build_live_channels() -> Iterable[tuple[str, Document]]:
    queue = naming.LIVE_QUEUE
    messages = _filter_messages(topology.LIVE_STREAMS)
    yield (
        "live",
        _build_channel(
            queue, messages, binding=_build_queue_binding(queue), title="What open pages are told of"
        ),
    )


def _build_department_channels() -> Iterable[tuple[str, Document]]:
    code = {"department": {"description": "Code of the department.", "examples": [DEPARTMENT_EXAMPLE]}}
    queue = naming.name_department_queue("{department}")
    replies = naming.name_reply_queue("{department}")
    to, back = department.TO_DEPARTMENT, department.FROM_DEPARTMENT
    yield (
        "departments",
        _build_channel(
            "{department}", to, binding=_build_exchange_binding(naming.DEPARTMENTS_EXCHANGE), parameters=code
        ),
    )
    yield (
        "department.queue",
        _build_channel(
            queue,
            to,
            binding=_build_queue_binding(queue),
            parameters=code,
            description="Do not declare it: that is not allowed. Acknowledge a message after handling it.",
        ),
    )
    yield (
        "replies",
        _build_channel(
            "{department}", back, binding=_build_exchange_binding(topology.REPLIES), parameters=code
        ),
    )
    yield (
        "dispatch.replies",
        _build_channel(replies, back, binding=_build_queue_binding(replies), parameters=code),
    )


# Operations.


def _build_operation(action: str, channel: str, messages: Messages, summary: str) -> Document:
    sending: Document = {"deliveryMode": 2, "mandatory": True}
    receiving: Document = {"ack": True}
    return {
        "action": action,
        "channel": {"$ref": f"#/channels/{channel}"},
        "summary": summary,
        "messages": [{"$ref": f"#/channels/{channel}/messages/{message.type}"} for message in messages],
        "bindings": {
            "amqp": {**(sending if action == "send" else receiving), "bindingVersion": BINDING_VERSION}
        },
    }


def _build_stream_operations() -> Iterable[tuple[str, Document]]:
    for prefix, messages in group_by_stream().items():
        source = prefix.partition(".")[0]
        summary = f"{source} publishes events through its outbox."
        yield f"{source}.tells.{prefix}", _build_operation("send", f"events.{prefix}", messages, summary)


def _build_inbox_operations() -> Iterable[tuple[str, Document]]:
    for service, patterns in STREAMS.items():
        summary = (
            f"{service} consumes the streams that it subscribes to, in batches, each aggregate in order."
        )
        yield (
            f"{service}.follows",
            _build_operation("receive", f"{service}.inbox", _filter_messages(patterns), summary),
        )
    summary = "live tells open pages what has changed, and ends the streams of accounts that have changed."
    yield (
        "live.follows",
        _build_operation("receive", "live", _filter_messages(topology.LIVE_STREAMS), summary),
    )


def _build_department_operations() -> Iterable[tuple[str, Document]]:
    to, back = department.TO_DEPARTMENT, department.FROM_DEPARTMENT
    signed = _build_operation(
        "send",
        "replies",
        back,
        "A department sends steps and requests, with its own code as the routing key.",
    )
    signed["bindings"]["amqp"]["userId"] = topology.name_department_user(DEPARTMENT_EXAMPLE)
    yield (
        "dispatch.offers",
        _build_operation(
            "send",
            "departments",
            to,
            "dispatch offers an order, reports a decision, or answers a department.",
        ),
    )
    yield (
        "department.takes",
        _build_operation(
            "receive", "department.queue", to, "A department consumes orders, decisions and answers."
        ),
    )
    yield "department.replies", signed
    yield (
        "dispatch.takes",
        _build_operation(
            "receive", "dispatch.replies", back, "dispatch consumes the messages of departments."
        ),
    )


def main(arguments: Sequence[str]) -> int:
    """Write the document, or with `--check` return 1 if the one on disk is outdated."""
    text = render()
    if "--check" in arguments:
        return 0 if PATH.exists() and PATH.read_text(encoding="utf-8") == text else 1
    PATH.parent.mkdir(parents=True, exist_ok=True)
    PATH.write_text(text, encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
