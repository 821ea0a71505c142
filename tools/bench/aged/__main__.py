"""`python -m tools.bench.aged`: every timer, erasures, the screens and a backup in a ten-year-old cell."""

import shutil
import sys
from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import NamedTuple

import click

from chassis.local_time import to_local_day
from ops.backup.setup import set_up
from ops.backup.target import Target
from ops.backup.upload import back_up
from ops.cell import DATABASES, REPOSITORY, Cell
from ops.runtime import first_cases
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from ops.servers import debian
from ops.servers.servers import Servers
from tools.bench.aged import erasures, reports, screens, timers
from tools.bench.aged.past import Past
from tools.bench.aged.timing import Timing, time_work
from tools.bench.cells import run_cell

MAX_ERASURE_S, MAX_COST_RATIO = 60.0, 1.2
_SHOWN = 12


class Reading(NamedTuple):
    """What was measured at one size."""

    report: reports.ReportCost
    timers: list[Timing]
    screens: list[Timing]
    erasures: list[Timing]
    gigabytes: float


@click.command()
@click.option(
    "--cases", default=500_000, show_default=True, help="In the old cell; each needs 25 KB of disk."
)
@click.option("--young", default=50_000, show_default=True, help="The cases with which it is compared.")
@click.option("--reports", "per_round", default=40, show_default=True, help="In each of six rounds.")
@click.option(
    "--cell",
    "folder",
    default=REPOSITORY / "var" / "bench-aged",
    type=click.Path(file_okay=False, resolve_path=True, path_type=Path),
    help="A new folder for the cell and its backup.",
)
@click.option("--keep", is_flag=True, help="Do not delete the folder at the end.")
def main(cases: int, young: int, per_round: int, folder: Path, *, keep: bool) -> None:
    """Exit with 1 if anything fails, an erasure takes over a minute, or a report 1.2 times the CPU."""
    if not 0 < young < cases or per_round < 1:
        raise click.UsageError("--young must be above 0 and below --cases, and --reports at least 1.")
    if folder.exists():
        raise click.UsageError(f"{folder} exists. Delete it, or name a new folder with --cell.")
    debian.install_restic()
    cell, display = Cell(folder / "cell"), Display()
    try:
        with run_cell(cell, display):
            first_cases.request(cell)
            first_cases.load(cell, display)
            first_cases.load_present(cell, display)
            past = Past(Servers(cell).databases.url, cases=cases)
            before, after = (_measure(cell, display, past, size, per_round) for size in (young, cases))
            display.table("Ten years old", ("", f"{young:,} cases", f"{cases:,}"), _list_rows(before, after))
            backup = time_work("the first backup", partial(_back_up, cell, display, folder))
    finally:
        if not keep:
            delete_data(cell)
            shutil.rmtree(folder)
    display.print(f"Seconds for {backup.name}: {_format(backup)}")
    misses = list_misses(before, after, backup)
    for each in misses:
        display.error(each)
    sys.exit(1 if misses else 0)


def _measure(cell: Cell, display: Display, past: Past, cases: int, per_round: int) -> Reading:
    with display.stage(f"Copying cases until there are {cases:,}"):
        past.extend_to(cases)
    with display.stage("Running every timer"):
        ran = timers.measure(cell)
    with display.stage("Reporting"):
        cost = reports.measure(cell, reports=per_round)
    display.print(f"  {cost.cpu_ms:.0f} ms of CPU each, {cost.relative:.2f} times the yardstick's")
    with display.stage("Erasing"):
        erased = erasures.measure(cell)
    with display.stage("Asking for the screens"):
        asked = screens.measure(cell, today=to_local_day(datetime.now(UTC)))
    return Reading(cost, ran, asked, erased, sum(map(Servers(cell).databases.size, DATABASES)) / 1e9)


def _back_up(cell: Cell, display: Display, folder: Path) -> None:
    set_up(cell, Target(repository=str(folder / "repository"), keys=str(folder / "keys")))
    back_up(cell, display)


def list_misses(young: Reading, old: Reading, backup: Timing) -> list[str]:
    """Return a sentence for each failure, and for each goal that the old cell misses."""
    timings = [each for at in (young, old) for each in (*at.timers, *at.screens, *at.erasures)]
    misses = [f"Failed: {each.name}: {each.error}" for each in (*timings, backup) if each.error]
    misses += [f"Too slow: erasing {each.name}." for each in old.erasures if each.seconds > MAX_ERASURE_S]
    if (ratio := old.report.relative / young.report.relative) > MAX_COST_RATIO:
        misses.append(f"Too costly: a report takes {ratio:.2f} times the CPU.")
    return misses


def _list_rows(young: Reading, old: Reading) -> list[tuple[str, ...]]:
    both = (young, old)
    return [
        ("databases, GB", *(f"{each.gigabytes:.1f}" for each in both)),
        ("a report, ms of CPU", *(f"{each.report.cpu_ms:.1f}" for each in both)),
        ("  in PostgreSQL", *(f"{each.report.postgres_ms:.1f}" for each in both)),
        ("  at equal speed", *(f"{each.report.relative / young.report.relative:.2f}" for each in both)),
        *_list_slowest("erasures", young.erasures, old.erasures),
        *_list_slowest("timers", young.timers, old.timers),
        *_list_slowest("requests", young.screens, old.screens),
    ]


def _list_slowest(title: str, young: Sequence[Timing], old: Sequence[Timing]) -> list[tuple[str, ...]]:
    earlier = {each.name: _format(each) for each in young}
    slowest = sorted(old, key=lambda each: -each.seconds)[:_SHOWN]
    return [
        (f"{len(old)} {title}, slowest first, s", "", ""),
        *((f"  {each.name}", earlier.get(each.name, ""), _format(each)) for each in slowest),
    ]


def _format(timing: Timing) -> str:
    return "FAILED" if timing.error else f"{timing.seconds:.2f}"


if __name__ == "__main__":
    main()
