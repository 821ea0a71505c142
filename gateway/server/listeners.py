"""Listening sockets for gateways that share a port; the kernel distributes connections among them."""

import socket

_LOOPBACK = "127.0.0.1"


def open_shared_listeners(address: str, *, backlog: int) -> tuple[list[str], str]:
    """Listen at a shared `host:port`, and at a port that leads to this gateway's own workers.

    Returns both for gunicorn's `bind`, and the address of the second.
    """
    host, _, port = address.rpartition(":")
    shared = socket.create_server((host, int(port)), backlog=backlog, reuse_port=True)
    own = socket.create_server((_LOOPBACK, 0), backlog=backlog)
    own_address = f"{_LOOPBACK}:{own.getsockname()[1]}"
    return [f"fd://{each.detach()}" for each in (shared, own)], own_address
