"""Finds, checks and reserves TCP ports on the loopback address."""

import fcntl
import os
import random
import socket
import tempfile
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

LOOPBACK = "127.0.0.1"
_RANGE = Path("/proc/sys/net/ipv4/ip_local_port_range")
# Within this time, whoever picked a port listens on it.
_RESERVED_S = 600.0
# The descriptors of the locks that this process holds, by port.
_CLAIMED: dict[int, int] = {}
_LOWEST, _USUAL_FIRST_EPHEMERAL = 10_000, 32_768


def is_free(port: int) -> bool:
    """Return whether no program listens on this port."""
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((LOOPBACK, port))
        except OSError:
            return False
    return True


def is_listening(port: int, *, host: str = LOOPBACK) -> bool:
    """Return whether a program accepts connections on this port."""
    try:
        socket.create_connection((host, port), timeout=1).close()
    except OSError:
        return False
    return True


def claim(port: int) -> bool:
    """Reserve a port until this process exits; return False if another cell of this user has it.

    Without this, two cells that start at once would both find it free.
    """
    if port not in _CLAIMED:
        lock = _open_private(f"port-{port}")
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            os.close(lock)
            return False
        _CLAIMED[port] = lock
    return True


def pick_free(taken: Iterable[int] = ()) -> int:
    """Return a free port below the range of ephemeral ports.

    A port in that range is unsafe. A client that keeps connecting to a stopped server may get the server's
    port as its own source port, connect to itself, and keep the server from starting again. The chosen port
    is reserved for ten minutes against this user's other cells, which gives its server time to start.
    """
    avoid = set(taken)
    with _open_reservations() as reserved:
        while True:
            port = random.SystemRandom().randrange(_LOWEST, _read_first_ephemeral())
            if port not in avoid and port not in reserved and is_free(port):
                reserved[port] = time.time() + _RESERVED_S
                return port


@contextmanager
def _open_reservations() -> Iterator[dict[int, float]]:
    """Yield the ports that cells of this user have picked, with the time until which they are reserved."""
    with open(_open_private("ports"), "r+", encoding="ascii") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        lines = [line.split() for line in file]
        reserved = {int(port): float(until) for port, until in lines if float(until) > time.time()}
        yield reserved
        file.seek(0)
        file.truncate()
        file.writelines(f"{port} {until}\n" for port, until in reserved.items())


def _open_private(name: str) -> int:
    """Open a file of this user in the temporary folder; return its descriptor."""
    path = Path(tempfile.gettempdir()) / f"qiaotou-{name}-{os.geteuid()}"
    # Not by a link that somebody else has put there.
    return os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)


def _read_first_ephemeral() -> int:
    if not _RANGE.exists():
        return _USUAL_FIRST_EPHEMERAL
    first = int(_RANGE.read_text().split()[0])
    # A range that starts this low leaves no ports below it.
    return first if first > _LOWEST + 1_000 else _USUAL_FIRST_EPHEMERAL
