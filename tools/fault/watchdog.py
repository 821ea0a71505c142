"""Checks the health of every process, and the gateway's API, once a second."""

import http.client
import threading
import time
from typing import Self

from ops.cell import PROCESSES
from ops.ports import LOOPBACK
from tools.fault.load.recording_client import LongestWait
from tools.fault.target import Target

EVERY_S = 1.0
# Longer than any allowed wait, so that a block is measured in full.
TIMEOUT_S = 30.0


class Watchdog:
    """Records the longest wait for a response; a refusal or a broken connection counts as a response."""

    def __init__(self, target: Target, token: str) -> None:
        self._cell = target.cell
        self._frozen_until = target.frozen_until
        self._token = token
        self._stopped = threading.Event()
        self.longest = LongestWait()
        names = (*PROCESSES, "api")
        self._threads = [threading.Thread(target=self._watch, args=(name,), daemon=True) for name in names]

    def __enter__(self) -> Self:
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._stopped.set()
        for thread in self._threads:
            thread.join(timeout=TIMEOUT_S + EVERY_S)

    def _watch(self, name: str) -> None:
        """Probe one process, or the API, until the watchdog stops; record the response times."""
        while not self._stopped.wait(EVERY_S):
            began = time.monotonic()
            self._probe(name)
            # A process under SIGSTOP cannot answer; those that depend on it have to.
            if self._frozen_until.get(name, 0.0) >= began:
                continue
            self.longest.record(time.monotonic() - began, f"watchdog, {name}")

    def _probe(self, name: str) -> None:
        """Request a process's health, or a list of cases if `name` is `api`. The answer is ignored."""
        port = self._cell.ports["gateway" if name == "api" else f"{name}-metrics"]
        path = "/api/v1/cases?limit=1" if name == "api" else "/health"
        connection = http.client.HTTPConnection(LOOPBACK, port, timeout=TIMEOUT_S)
        try:
            connection.request("GET", path, headers={"Authorization": f"Bearer {self._token}"})
            connection.getresponse().read()
        except OSError, http.client.HTTPException:
            # A refused connection is an immediate answer, not a block.
            pass
        finally:
            connection.close()
