"""Hands a client connection over from the gateway to the live-changes process."""

import errno
import socket
from collections.abc import Iterator
from typing import Any

import msgspec

from chassis.principal import Principal
from chassis.refusal import Unavailable
from gateway.live.streams import StreamHandoff

_HEAD = b"""HTTP/1.1 200 OK\r
Content-Type: text/event-stream\r
Cache-Control: no-store\r
X-Content-Type-Options: nosniff\r
X-Accel-Buffering: no\r
Connection: close\r
\r
retry: 3000

"""


def build_handoff_body(
    environ: dict[str, Any], principal: Principal, *, address: str, overview: bool = False
) -> Iterator[bytes]:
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
    return _hand_over(connection, sender, msgspec.json.encode(StreamHandoff(principal, overview)))


def _hand_over(connection: Any, sender: socket.socket, handoff: bytes) -> Iterator[bytes]:
    with sender:
        connection.sendall(_HEAD)
        socket.send_fds(sender, [handoff], [connection.fileno()])
    connection.is_passed_on = True
    # gunicorn treats this as a closed connection: it sends nothing more and logs nothing.
    raise OSError(errno.EPIPE, "passed on")
    yield b""  # makes this a generator, which runs when gunicorn sends the response
