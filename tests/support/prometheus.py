"""Runs Debian's Prometheus on a private port with a temporary folder."""

import shutil
import subprocess
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Self

import requests

from deploy.prometheus import targets
from ops.ports import pick_free
from ops.servers import debian


def promtool(*arguments: str, given: str | None = None) -> subprocess.CompletedProcess[str]:
    """Run promtool, installing Debian's package where it is absent."""
    debian.install_for_tests()
    program = shutil.which("promtool") or ""
    return subprocess.run(
        [program, *arguments], input=given, capture_output=True, text=True, check=False, timeout=60
    )


class Prometheus:
    """Scrapes every process of a cell once a second."""

    def __init__(self, folder: Path, ports: Mapping[str, int]) -> None:
        debian.install_for_tests()
        configuration = targets.write(folder, ports)
        slow = configuration.read_text("utf-8")
        assert slow.count(": 15s") == 2
        configuration.write_text(slow.replace(": 15s", ": 1s"), "utf-8")
        self._address = f"127.0.0.1:{pick_free()}"
        self._log = (folder / "prometheus.log").open("wb")
        self._process = subprocess.Popen(
            [
                shutil.which("prometheus") or "",
                f"--config.file={configuration}",
                f"--storage.tsdb.path={folder / 'data'}",
                f"--web.listen-address={self._address}",
            ],
            stdout=self._log,
            stderr=subprocess.STDOUT,
            stdin=subprocess.DEVNULL,
        )

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.terminate()
        try:
            self._process.wait(20)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._log.close()

    def url(self) -> str:
        """Return the address of its HTTP API."""
        return f"http://{self._address}"

    def wait_for_targets(self, number: int, *, within_s: float = 120) -> None:
        """Wait until this number of processes is up."""
        until = time.monotonic() + within_s
        while len(self.query("up == 1")) < number:
            assert self._process.poll() is None, "Prometheus has ended; see its log"
            assert time.monotonic() < until, self._targets()
            time.sleep(0.2)

    def query(self, expression: str) -> list[dict[str, Any]]:
        """Return the current result of an expression; nothing while Prometheus is starting."""
        try:
            answer = requests.get(
                f"http://{self._address}/api/v1/query", params={"query": expression}, timeout=60
            )
        except requests.ConnectionError:
            return []
        if answer.status_code == requests.codes.service_unavailable:
            return []
        content = answer.json()
        assert content["status"] == "success", content
        found: list[dict[str, Any]] = content["data"]["result"]
        return found

    def alerts(self) -> list[str]:
        """Return the names of all pending and firing alerts."""
        answer = requests.get(f"http://{self._address}/api/v1/alerts", timeout=60)
        return sorted({each["labels"]["alertname"] for each in answer.json()["data"]["alerts"]})

    def _targets(self) -> list[tuple[str, str]]:
        found = requests.get(f"http://{self._address}/api/v1/targets", timeout=60).json()
        return [(each["scrapeUrl"], each["lastError"]) for each in found["data"]["activeTargets"]]
