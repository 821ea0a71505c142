"""The Prometheus that `./qiaotou up --prometheus` starts has every process and every alert."""

from pathlib import Path
from typing import Any

import pytest
import requests

from deploy.prometheus import targets
from gateway.operations.prometheus import Report, fetch_report
from gateway.operations.rules import read_rules
from ops.cell import PROCESSES, Cell
from ops.ports import is_listening
from ops.program import RunningProgram
from ops.runtime.display import Display
from ops.runtime.monitoring import apply_prometheus_choice
from ops.runtime.supervision import Supervisor
from ops.servers import prometheus
from ops.servers.servers import Servers
from tests.support.toy.process import eventually

pytestmark = pytest.mark.extended


def test_prometheus_knows_every_process_and_every_alert(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: with the rules left out of the configuration."""
    monkeypatch.setenv("QIAOTOU_ALERTMANAGER", "127.0.0.1:1")
    cell = Cell(tmp_path / "cell")
    started = RunningProgram(prometheus.prepare_program(cell, Servers(cell)), tmp_path / "log")

    def told(what: str) -> dict[str, Any]:
        try:
            answer = requests.get(f"{prometheus.get_url(cell)}/api/v1/{what}", timeout=10)
        except requests.ConnectionError:
            started.check()
            return {}
        found: dict[str, Any] = answer.json()["data"] if answer.ok else {}
        return found

    def report_with_alert() -> Report | None:
        found = fetch_report(prometheus.get_url(cell), ["up"])
        return found if found and found.alerts["ProcessDown"] else None

    try:
        assert eventually(lambda: told("targets").get("activeTargets"))
        managers = eventually(lambda: told("alertmanagers").get("activeAlertmanagers"))
        # No process runs, so the alert is pending after the first scrape and the next evaluation.
        report = eventually(report_with_alert, within_s=120, every_s=0.5)
        found = {each["labels"]["process"] for each in told("targets")["activeTargets"]}
    finally:
        started.stop()
    assert found == {*PROCESSES, targets.BROKER}
    assert [each["url"] for each in managers] == ["http://127.0.0.1:1/api/v2/alerts"]
    assert report.alerts.keys() == read_rules().keys()
    assert report.alerts["ProcessDown"][0].labels["process"] in found
    assert {(each.name, each.value) for each in report.samples} == {("up", 0)}
    assert fetch_report(prometheus.get_url(cell), ["up"]) is None


def test_prometheus_is_added_to_a_running_supervisor_and_removed_again(tmp_path: Path) -> None:
    cell = Cell(tmp_path)
    supervisor = Supervisor(cell)
    supervisor.start([])
    try:
        for wanted in (True, False, True):
            apply_prometheus_choice(cell, Display(), wanted=wanted)
            assert is_listening(cell.ports[prometheus.NAME]) is wanted
    finally:
        supervisor.shut_down([[prometheus.NAME]])
