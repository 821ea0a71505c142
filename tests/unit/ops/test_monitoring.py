"""When `up` starts Prometheus."""

from pathlib import Path

import pytest

from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.monitoring import apply_prometheus_choice
from ops.runtime.supervision import Supervisor
from ops.servers import debian


@pytest.mark.parametrize(
    "case",
    [
        ("demo", {}, None, True),
        ("production", {}, None, True),
        ("test", {}, None, False),
        ("demo", {}, False, False),
        ("demo", {"QIAOTOU_PROMETHEUS": "off"}, None, False),
        ("demo", {"QIAOTOU_PROMETHEUS_URL": "http://monitor.example"}, None, False),
        ("test", {"QIAOTOU_PROMETHEUS": "off"}, True, True),
    ],
)
def test_prometheus_is_the_default_and_a_failed_installation_only_a_warning(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    case: tuple[str, dict[str, str], bool | None, bool],
) -> None:
    def fail() -> None:
        raise OperatorError("No network.")

    mode, variables, wanted, is_tried = case
    monkeypatch.setattr(debian, "install_prometheus", fail)
    monkeypatch.setattr(Supervisor, "processes", lambda _: {})
    for name in ("QIAOTOU_PROMETHEUS", "QIAOTOU_PROMETHEUS_URL"):
        monkeypatch.setenv(name, variables.get(name, ""))
    cell = Cell(tmp_path)
    cell.save_mode(mode)
    apply_prometheus_choice(cell, Display(), wanted=wanted)
    assert ("and departments. No network." in capsys.readouterr().out) == is_tried
