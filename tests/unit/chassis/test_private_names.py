"""The private names of libraries that we use are still what we take them for, and there are no others."""

import ast
import inspect
import pkgutil
import re
import socket
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import amqp
import marshmallow as ma
import psycopg
import pytest
from amqp.basic_message import Message
from amqp.spec import Basic
from amqp.transport import SSLTransport, TCPTransport
from prometheus_client import Counter
from psycopg import waiting
from psycopg._preparing import PrepareManager

from chassis.bus.amqp_internals import CancellingChannel
from chassis.data import psycopg_internals

ROOT = Path(__file__).parents[3]
PACKAGES = ("chassis", "contracts", "demo", "gateway", "ops", "services", "tools")
USED = {
    "chassis/bus/amqp_internals.py": {"_on_basic_cancel_ok", "_quick_recv"},
    "chassis/data/psycopg_internals.py": {"_WaitTimeout", "_deallocate", "_get_tx_start_command"},
    "gateway/schemas/fields.py": {"_hooks"},
}
# Public in spite of their spelling: of named tuples, enums, `os`, and marshmallow's fields.
DOCUMENTED = {
    "_asdict",
    "_fields",
    "_field_defaults",
    "_make",
    "_replace",
    "_value_",
    "_exit",
    "_deserialize",
}
PRIVATE = re.compile(r"_[A-Za-z]\w*")


@pytest.mark.parametrize("kind", [TCPTransport, SSLTransport])
def test_amqp_reads_the_socket_through_quick_recv(kind: Any) -> None:
    transport = kind("localhost")
    pieces = iter([b"\x08\x00\x00\x00\x00\x00\x00", b"\xce"])
    transport._quick_recv = lambda _size: next(pieces)
    assert transport.read_frame() == (8, 0, b"")


def test_amqp_passes_the_confirmation_of_a_cancel_to_our_channel() -> None:
    connection = amqp.Connection()
    frames: list[tuple[Any, ...]] = []
    connection.frame_writer = lambda *frame: frames.append(frame)
    channel = CancellingChannel(connection)
    channel.callbacks["tag"] = print
    channel.request_cancel("tag")
    assert frames == [(1, channel.channel_id, Basic.Cancel, b"\x03tag\x00", None)]
    channel.dispatch_method(Basic.CancelOk, b"\x00\x3c\x00\x1f\x03tag", None)
    assert channel.cancelled == {"tag"}
    assert "tag" in channel.callbacks


def test_amqp_decodes_headers_with_our_functions() -> None:
    def properties(encoded: bytes) -> Any:
        message = Message()
        message.inbound_header(b"\x00\x3c" + bytes(10) + encoded)
        return message.properties

    assert properties(b"\x04\x00\x01\xff") == {"correlation_id": "\ufffd"}
    assert properties(b"\x20\x00\x00\x00\x00\x06\x04what?") == {}


def test_psycopg_raises_wait_timeout_when_a_wait_expires() -> None:
    def never_ready() -> Any:
        while True:
            yield waiting.WAIT_R

    near, far = socket.socketpair()
    with near, far, pytest.raises(psycopg_internals.WaitTimeout):
        waiting.wait(never_ready(), near.fileno(), interval=0.01, timeout=0.01)


def test_psycopg_tells_our_connection_when_it_drops_prepared_statements() -> None:
    assert [*inspect.signature(psycopg.Connection._deallocate).parameters] == ["self", "name"]
    dropped: list[bytes | None] = []
    manager = PrepareManager()
    manager._names[b"SELECT 1", ()] = b"prepared"
    manager.clear()
    connection: Any = SimpleNamespace(_deallocate=lambda name: dropped.append(name) or ())  # type: ignore[func-returns-value]
    list(manager.maintain_gen(connection))
    assert dropped == [None]


def test_psycopg_builds_the_begin_statement() -> None:
    connection: Any = SimpleNamespace(
        _begin_statement=b"",
        isolation_level=psycopg.IsolationLevel.REPEATABLE_READ,
        read_only=None,
        deferrable=None,
    )
    assert psycopg.Connection._get_tx_start_command(connection) == b"BEGIN ISOLATION LEVEL REPEATABLE READ"


def test_marshmallow_lists_the_hooks_of_a_schema() -> None:
    class Hooked(ma.Schema):
        @ma.post_load
        def build(self, data: Any, **_options: Any) -> Any:
            return data

    assert [name for hooks in Hooked()._hooks.values() for name, *_ in hooks] == ["build"]


def test_prometheus_client_keeps_the_label_names_of_a_metric() -> None:
    assert Counter("counted", "", ["a", "b"], registry=None)._labelnames == ("a", "b")


def test_no_other_code_uses_a_private_name_of_a_library() -> None:
    found = {
        str(path.relative_to(ROOT)): names
        for package in PACKAGES
        for path in (ROOT / package).rglob("*.py")
        if (names := {name for name in _foreign_names(path) if PRIVATE.fullmatch(name)} - DOCUMENTED)
    }
    assert found == USED


def _foreign_names(path: Path) -> Iterator[str]:
    """Yield what a module imports from libraries, reads on other objects, and shares with their classes."""
    imported: dict[str, str] = {}
    classes = []
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            for alias in node.names:
                if (prefix + alias.name).split(".")[0] not in PACKAGES:
                    imported[alias.asname or alias.name] = prefix + alias.name
                    yield from (prefix + alias.name).split(".")
        elif isinstance(node, ast.ClassDef):
            classes.append(node)
        elif isinstance(node, ast.Attribute) and node.attr[0] == "_" and not _is_own(node):
            yield node.attr
    for each in classes:
        yield from _inherited_names(each, imported)


def _is_own(node: ast.Attribute) -> bool:
    return ast.unparse(node.value) in ("self", "cls", "super()")


def _inherited_names(node: ast.ClassDef, imported: dict[str, str]) -> Iterator[str]:
    """Yield the names that a subclass of a library's class overrides, or reads without having set them."""
    written = [ast.unparse(base).partition("[")[0].partition(".") for base in node.bases]
    bases = [imported[first] + dot + rest for first, dot, rest in written if first in imported]
    if set(bases) <= {"typing.Generic"}:
        return
    attributes = [each for each in ast.walk(node) if isinstance(each, ast.Attribute) and _is_own(each)]
    methods = {each.name for each in node.body if isinstance(each, ast.FunctionDef)}
    assigned = {each.attr for each in attributes if isinstance(each.ctx, ast.Store)}
    declared = {each.id for each in ast.walk(node) if isinstance(each, ast.Name)}
    yield from {each.attr for each in attributes} - methods - assigned - declared
    for name in filter(PRIVATE.fullmatch, methods):
        if any(hasattr(pkgutil.resolve_name(base), name) for base in bases):
            yield name
