"""`./qiaotou bench` prints the manual's table."""

import pkgutil
import re
from collections.abc import Iterator

import pytest
from click.testing import CliRunner

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from tools.bench.__main__ import BENCHMARKS, main
from tools.bench.benchmark import Options, Row


def test_each_benchmark_can_be_loaded_and_has_a_row_in_the_manual() -> None:
    manual = (REPOSITORY / "docs/developer/benchmarks.md").read_text("utf-8")
    assert set(re.findall(r"^\| `([\w-]+)` \|", manual, re.MULTILINE)) == set(BENCHMARKS)
    assert all(callable(pkgutil.resolve_name(each)) for each in BENCHMARKS.values())


def test_a_benchmark_that_breaks_fails_the_command_and_the_next_still_runs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def run(options: Options) -> Iterator[Row]:
        yield Row(f"{options.cases} cases", "1 s")
        raise OperatorError("no browser")

    monkeypatch.setattr(pkgutil, "resolve_name", lambda _: run)
    ran = CliRunner().invoke(main, ["phone", "vote", "--cases", "5"])
    assert ran.exit_code == 1
    assert ran.output.splitlines()[-2:] == ["| `phone` | 5 cases | 1 s |", "| `vote` | 5 cases | 1 s |"]
