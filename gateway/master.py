"""The metrics and the health of all workers, and the state of the cell, served by gunicorn's master."""

import json
import os
import time
import urllib.error
import urllib.request
from typing import Any

from prometheus_client import CollectorRegistry, multiprocess

from chassis.health_server import HealthServer
from gateway.operations.host import HostCollector
from gateway.operations.watch import FRESH_STATE, STATE, CellMonitor
from gateway.server.process_metrics import GunicornCollector
from gateway.settings import GatewaySettings

_CACHED_S = 0.5
_TIMEOUT_S = 5.0
CHECKS = ("http", "database", "broker")


class Master:
    """The health server in gunicorn's master process. It checks its own workers at `workers_at`."""

    def __init__(self, settings: GatewaySettings, *, workers_at: str, children: int) -> None:
        registry = CollectorRegistry()
        multiprocess.MultiProcessCollector(registry)  # type: ignore[no-untyped-call]
        self._pid = os.getpid()
        self._forks_left = children
        registry.register(GunicornCollector(self._pid))
        registry.register(HostCollector(settings.media_dir))
        self._url = f"http://{workers_at}/api/v1/healthz"
        self._seen: dict[str, bool] = {}
        self._until = 0.0
        checks = {name: self._make_worker_check(name) for name in CHECKS}
        self._watch = CellMonitor(settings)
        for collector in self._watch.metrics:
            registry.register(collector)
        self._health_server = HealthServer(
            settings.metrics_port,
            checks,
            registry=registry,
            host=settings.metrics_host,
            pages={STATE: self._watch.answer, FRESH_STATE: self._watch.answer_afresh},
        )

    def start(self) -> None:
        """Bind the port now, and start the server and the monitoring only after the workers are forked.

        A forked worker inherits any lock that a thread holds at that moment, such as the C library's lock for
        looking up a host name. The worker would then wait for that lock for ever.
        """
        self._health_server.listen()
        os.register_at_fork(after_in_parent=self._count_fork)

    def _count_fork(self) -> None:
        """Start the threads after the last of the first workers was forked."""
        self._forks_left -= 1
        if self._forks_left == 0 and os.getpid() == self._pid:
            self._health_server.start()
            self._watch.start()

    def stop(self) -> None:
        """Stop the server in this process."""
        self._health_server.stop()

    @staticmethod
    def remove_gauges(pid: int) -> None:
        """Remove the gauges of an ended worker."""
        multiprocess.mark_process_dead(pid)  # type: ignore[no-untyped-call]

    def _make_worker_check(self, name: str) -> Any:
        """Return a function that reports whether a worker passes the health check of this name."""
        return lambda: self._fetch_worker_checks().get(name, False)

    def _fetch_worker_checks(self) -> dict[str, bool]:
        """Return the health checks of a worker, requested over HTTP."""
        if self._until < time.monotonic():
            self._seen = _fetch_checks(self._url)
            self._until = time.monotonic() + _CACHED_S
        return self._seen


def _fetch_checks(url: str) -> dict[str, bool]:
    try:
        with urllib.request.urlopen(url, timeout=_TIMEOUT_S) as answer:  # noqa: S310 - our own address
            checks = json.load(answer)["checks"]
    except urllib.error.HTTPError as error:
        with error:
            checks = json.load(error).get("checks", {})
    except OSError, ValueError, KeyError:
        return {}
    return {"http": True, **checks}
