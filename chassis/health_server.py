"""An HTTP server for operators: `/metrics` for Prometheus, `/health`, and `/alive` for the watchdog."""

import json
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from socketserver import ThreadingMixIn
from types import MappingProxyType
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer, make_server

from prometheus_client import REGISTRY, CollectorRegistry, make_wsgi_app

from chassis.version import read_version

Check = Callable[[], bool]
# Returns a JSON document.
Page = Callable[[], bytes]
# Needs neither the database nor the broker, because restarting this process would not fix their outages.
ALIVE = "/alive"
_JSON = "application/json"
# How often the server checks for shutdown. It can be long, because the thread ends with its process.
_POLL_S = 5.0


class _ThreadingServer(ThreadingMixIn, WSGIServer):
    daemon_threads = True


class _QuietRequestHandler(WSGIRequestHandler):
    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the base class names it so
        """Do not log scrapes."""


class HealthServer:
    """A small HTTP server in its own thread, by default on the loopback address. Port 0 disables it."""

    def __init__(
        self,
        port: int,
        checks: Mapping[str, Check],
        *,
        registry: CollectorRegistry = REGISTRY,
        host: str = "127.0.0.1",
        pages: Mapping[str, Page] = MappingProxyType({}),
    ) -> None:
        self._port = port
        self._host = host
        self._checks = checks
        self._metrics = make_wsgi_app(registry, disable_compression=True)
        self._pages: Mapping[str, Page] = {ALIVE: lambda: b"{}", **pages}
        self._about = {"version": read_version(), "started_at": time.time()}
        self._server: WSGIServer | None = None

    def listen(self) -> None:
        """Take the port; requests wait for `start`. Raises: OSError if the port is in use."""
        if self._port and self._server is None:
            self._server = make_server(
                self._host, self._port, self._app, _ThreadingServer, _QuietRequestHandler
            )

    def start(self) -> None:
        """Start answering. Raises: OSError if the port is in use."""
        self.listen()
        if self._server is not None:
            serve = partial(self._server.serve_forever, poll_interval=_POLL_S)
            threading.Thread(target=serve, name="observer", daemon=True).start()

    def stop(self) -> None:
        """Stop listening."""
        if self._server is not None:
            self._server.server_close()

    def _app(self, environ: dict[str, Any], start_response: Callable[..., Any]) -> Iterable[bytes]:
        """Serve `/health`, the additional JSON pages and, at every other path, the metrics."""
        path = environ.get("PATH_INFO", "")
        if path in self._pages:
            return _send_json(start_response, "200 OK", self._pages[path]())
        if path != "/health":
            answer: Iterable[bytes] = self._metrics(environ, start_response)
            return answer
        checks = {name: _run_check(check) for name, check in self._checks.items()}
        healthy = all(checks.values())
        report = {"status": "ok" if healthy else "failing", "checks": checks, **self._about}
        status = "200 OK" if healthy else "503 Service Unavailable"
        return _send_json(start_response, status, json.dumps(report).encode())


def _send_json(start_response: Callable[..., Any], status: str, body: bytes) -> Iterable[bytes]:
    start_response(status, [("Content-Type", _JSON), ("Content-Length", str(len(body)))])
    return [body]


def _run_check(check: Check) -> bool:
    try:
        return bool(check())
    except Exception:  # noqa: BLE001 - a check that fails in any way is a failing check
        return False
