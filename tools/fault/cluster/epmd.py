"""Tells an Erlang port mapper where a node listens, so that its peers connect to a proxy instead.

See "EPMD Protocol" in the Erlang manual, chapter "Distribution Protocol".
"""

import socket
import struct

from ops.errors import OperatorError
from ops.ports import LOOPBACK

_ALIVE2_REQ, _NORMAL_NODE, _TCP_IPV4 = 120, 77, 0
_HIGHEST_VERSION, _LOWEST_VERSION = 6, 5
_ACCEPTED = b"\0"
_TIMEOUT_S = 30


def register(epmd_port: int, *, node: str, port: int) -> socket.socket:
    """Register `name@host` at a port, for as long as the returned socket is open. Raises: OperatorError."""
    name = node.partition("@")[0].encode()
    request = struct.pack(
        f">BHBBHHH{len(name)}sH",
        *(_ALIVE2_REQ, port, _NORMAL_NODE, _TCP_IPV4, _HIGHEST_VERSION, _LOWEST_VERSION),
        *(len(name), name, 0),
    )
    connection = socket.create_connection((LOOPBACK, epmd_port), timeout=_TIMEOUT_S)
    connection.sendall(struct.pack(">H", len(request)) + request)
    # The whole answer is a few bytes: its kind, the result, and a number that is not needed.
    if connection.recv(16)[1:2] != _ACCEPTED:
        connection.close()
        raise OperatorError(f"epmd on port {epmd_port} has refused the name {node}.")
    return connection
