"""Hands a client connection over from the gateway to the live-changes process."""

import errno
import socket
import threading
from collections.abc import Iterator
from typing import Any

import msgspec
from werkzeug import Response

from chassis.refusal import Unavailable
from gateway.live.streams import StreamHandoff

_WAIT_S = 1.0
# Set while the live process takes no connections, so that request threads do not block on it.
_is_stuck = threading.Event()


def encode_refusal(problem: Response) -> bytes:
    """Return a response as it is sent on a connection that is closed afterwards."""
    fields = [*problem.headers, ("X-Content-Type-Options", "nosniff"), ("Connection", "close")]
    head = "".join(f"{name}: {value}\r\n" for name, value in fields)
    return f"HTTP/1.1 {problem.status}\r\n{head}\r\n".encode("latin-1") + problem.get_data()


def build_handoff_body(environ: dict[str, Any], handoff: StreamHandoff, *, address: str) -> Iterator[bytes]:
    """Return a response body that, when iterated, hands the connection over instead of sending data.

    Raises: Unavailable if the live-changes process is not running.
    """
    connection = environ.get("gunicorn.socket")
    sender = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    try:
        sender.connect(address)
    except OSError as error:
        sender.close()
        raise Unavailable("no live changes now") from error
    if connection is None:
        sender.close()
        raise Unavailable("this server cannot pass connections on")
    return _hand_over(connection, sender, handoff)


def _hand_over(connection: Any, sender: socket.socket, handoff: StreamHandoff) -> Iterator[bytes]:
    with sender:
        sender.settimeout(0 if _is_stuck.is_set() else _WAIT_S)
        try:
            socket.send_fds(sender, [msgspec.json.encode(handoff)], [connection.fileno()])
        except OSError:
            _is_stuck.set()
            connection.sendall(handoff.refusal)
        else:
            _is_stuck.clear()
    connection.is_passed_on = True
    # gunicorn treats this as a closed connection: it sends nothing more and logs nothing.
    raise OSError(errno.EPIPE, "passed on")
    yield b""  # makes this a generator, which runs when gunicorn sends the response
