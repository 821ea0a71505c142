"""`./qiaotou bench`: runs benchmarks, and prints their figures as the manual's table.

Their cells have every guarantee of a production cell: publisher confirms, quorum queues, fsync, synchronous
commit, order for each case, idempotency and authorization.
"""

import pkgutil
import sys
from pathlib import Path
from typing import Any

import click

from ops.errors import OperatorError
from ops.runtime.display import Display
from tools.bench.benchmark import Options

# Each is imported when it runs: the load's own memory and start would otherwise grow with all of them.
BENCHMARKS = {
    "loops": "tools.bench.throughput:run",
    "opening": "tools.bench.opening:run",
    "idle": "tools.bench.idle:run",
    "phone": "tools.bench.phone:run",
    "desk-pages": "tools.bench.desk_pages.running:run",
    "search": "tools.bench.lists.search:run",
    "register": "tools.bench.register.measuring:run",
    "figures": "tools.bench.figures:run",
    "bulletin": "tools.bench.figures:run_bulletin",
    "vote": "tools.bench.votes:run",
    "roster": "tools.bench.imports:run",
    "tickets": "tools.bench.tickets:run",
}


@click.command()
@click.argument("names", nargs=-1, type=click.Choice(list(BENCHMARKS)))
@click.option("--all", "everything", is_flag=True, help="Run every benchmark.")
@click.option("--against", metavar="REVISION", help="Compare loops, opening and idle with this revision.")
@click.option("--smoke", is_flag=True, help="Take fewer turns in loops and opening.")
@click.option("--cases", type=int, help="How many cases desk-pages, search, figures and bulletin have.")
@click.option("--persons", type=int, help="How many persons desk-pages, register and roster have.")
@click.option(
    "--cell",
    "cells",
    multiple=True,
    type=click.Path(file_okay=False, resolve_path=True, path_type=Path),
    help="A running cell for loops, several for idle, or where desk-pages keeps its own.",
)
def main(names: tuple[str, ...], *, everything: bool, **given: Any) -> None:
    """Run the named benchmarks, by default loops. Exit with 1 if one fails or misses its goal."""
    options, has_failed = Options(Display(), **given), False
    lines = ["", "| benchmark | measures | result |", "|---|---|---|"]
    for name in BENCHMARKS if everything else names or ("loops",):
        try:
            for row in pkgutil.resolve_name(BENCHMARKS[name])(options):
                remark = " (misses its goal)" if row.fails else ""
                lines.append(f"| `{name}` | {row.measures} | {row.result}{remark} |")
                has_failed |= row.fails
        except OperatorError as error:
            options.display.error(f"{name}: {error}")
            has_failed = True
    click.echo("\n".join(lines))
    sys.exit(has_failed)


if __name__ == "__main__":
    main(prog_name="./qiaotou bench")
