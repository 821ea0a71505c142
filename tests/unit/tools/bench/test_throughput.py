"""`./qiaotou bench loops` judges the measured turn, and shows every error."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from tools.bench import against, throughput
from tools.bench.benchmark import Options
from tools.bench.measure import Figures


def turn(loops, *errors):
    speed = {"in_flight": 64, "seconds": 20.0, "loops_per_s": 30.0, "cpu_ms_per_loop": {"total": 40.0}}
    return Figures(loops=loops, errors=len(errors), first_errors=errors, **speed)


@pytest.mark.parametrize(
    ("warm_up", "measured", "fails"),
    [
        pytest.param(turn(149, "504"), turn(601), False, id="a case of the warm-up ends late"),
        pytest.param(turn(150), turn(600, "504"), True, id="a request fails"),
        pytest.param(turn(150), turn(599), True, id="a case stays open"),
    ],
)
def test_only_the_measured_turn_fails_the_benchmark(monkeypatch, tmp_path, warm_up, measured, fails):
    monkeypatch.setattr(
        against, "Runner", lambda _: SimpleNamespace(run=Mock(side_effect=[warm_up, measured]))
    )
    monkeypatch.setattr(throughput, "refuse_production", Mock())
    display = Mock()
    (row,) = throughput.run(Options(display, smoke=True, cells=(tmp_path,)))
    assert row.fails == fails
    assert display.error.call_count == warm_up.errors + measured.errors
