"""Asks every process for its health."""

import json
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from http.client import HTTPConnection, HTTPException

import msgspec

BROKER = "rabbitmq"
# A process that checks its database while that hangs takes 4 s.
_TIMEOUT_S = 5.0


class Target(msgspec.Struct, frozen=True):
    """The address at which a process serves its health and its metrics."""

    process: str
    host: str
    port: int


class Probe(msgspec.Struct, frozen=True, kw_only=True):
    """The health of one process; empty if it does not answer."""

    process: str
    up: bool
    health: Mapping[str, bool] = {}
    version: str | None = None
    since: datetime | None = None


def parse_targets(text: str) -> tuple[Target, ...]:
    """Parse `intake=127.0.0.1:9101,rabbitmq=127.0.0.1:15692`."""
    return tuple(_parse_target(each) for each in text.split(",") if each)


def _parse_target(text: str) -> Target:
    """Parse `process=host:port`."""
    process, _, address = text.partition("=")
    host, _, port = address.rpartition(":")
    return Target(process, host, int(port))


def probe_all(targets: Sequence[Target]) -> list[Probe]:
    """Ask all processes concurrently, so that hanging ones cost only one timeout."""
    with ThreadPoolExecutor(max(1, len(targets)), thread_name_prefix="probe") as pool:
        return list(pool.map(_probe, targets))


def _probe(target: Target) -> Probe:
    try:
        with closing(HTTPConnection(target.host, target.port, timeout=_TIMEOUT_S)) as connection:
            connection.request("GET", "/health")
            report = json.loads(connection.getresponse().read())
    except OSError, HTTPException, ValueError:
        return Probe(process=target.process, up=False)
    checks = report["checks"]
    return Probe(
        process=target.process,
        up=True,
        # A gateway whose workers do not answer knows nothing of its database and the broker.
        health=checks if checks.get("http", True) else {"http": False},
        version=report["version"],
        since=datetime.fromtimestamp(report["started_at"], UTC),
    )
