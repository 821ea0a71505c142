"""`./qiaotou bench`: measures closed loops, queries or ballots in a cell of its own.

The cell has every guarantee of a production cell: publisher confirms, quorum queues, fsync, synchronous
commit, order for each case, idempotency and authorization.
"""

import json
import sys
from collections.abc import Callable
from pathlib import Path

import click
import msgspec

from ops.cell import REPOSITORY, Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.runtime.display import Display
from ops.runtime.mode import refuse_production
from ops.runtime.startup import delete_data
from ops.runtime.status import list_components
from ops.servers.servers import Servers
from services.registry.demo import PASSWORD
from tools.bench import against as against_bench
from tools.bench import figures as figure_bench
from tools.bench import imports as import_bench
from tools.bench import opening as opening_bench
from tools.bench import phone as phone_bench
from tools.bench import tables
from tools.bench import tickets as ticket_bench
from tools.bench import votes as vote_bench
from tools.bench.cells import run_cell
from tools.bench.lists import search as search_bench
from tools.bench.measure import Figures, measure
from tools.bench.participants import DEPARTMENT, sign_in_participants

SMOKE_LOOPS, LOOPS = 600, 3000
WARM_UP = 150
FOLDER = REPOSITORY / "var" / "bench"
SEARCH_FOLDER = REPOSITORY / "var" / "bench-search"
FIGURES_FOLDER = REPOSITORY / "var" / "bench-figures"
PHONE_FOLDER = REPOSITORY / "var" / "bench-phone"
VOTE_FOLDER = REPOSITORY / "var" / "bench-vote"
ROSTER_FOLDER = REPOSITORY / "var" / "bench-roster"
TICKETS_FOLDER = REPOSITORY / "var" / "bench-tickets"


@click.command()
@click.option(
    "--smoke",
    is_flag=True,
    help=f"{SMOKE_LOOPS} loops instead of {LOOPS}; with --against, short turns at 64 in flight.",
)
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
@click.option("--search", is_flag=True, help="Measure lists and searches instead.")
@click.option("--phone", is_flag=True, help="Measure a first report on a slow phone instead.")
@click.option("--figures", is_flag=True, help="Measure figures, rankings and the cases behind them instead.")
@click.option("--vote", is_flag=True, help="Measure the ballots of 3,050 households instead.")
@click.option("--roster", is_flag=True, help="Measure the import of a roster by address instead.")
@click.option("--tickets", is_flag=True, help="Measure the import of the city's tickets instead.")
@click.option("--persons", default=import_bench.PERSONS, show_default=True, help="How many with --roster.")
@click.option(
    "--against",
    metavar="REVISION",
    help="Measure this checkout and another revision in turn, and show the ratio.",
)
@click.option("--opening", is_flag=True, help="With --against: measure how soon a new demo opens instead.")
@click.option(
    "--cases",
    type=int,
    help=f"How many there are: {search_bench.CASES:,} with --search, {figure_bench.CASES:,} with --figures.",
)
@click.option("--in-flight", default=64, show_default=True, help="Number of loops at a time.")
@click.option(
    "--cell", "folder", type=click.Path(file_okay=False, path_type=Path), help="A running cell to measure."
)
def main(
    folder: Path | None,
    in_flight: int,
    cases: int | None,
    against: str | None,
    *,
    persons: int,
    opening: bool,
    roster: bool,
    tickets: bool,
    smoke: bool,
    search: bool,
    phone: bool,
    figures: bool,
    vote: bool,
    as_json: bool,
) -> None:
    """Measure closed loops (loops per second, CPU milliseconds per loop), or how long queries take."""
    if opening:
        _print_results(
            _compare_openings(against, smoke=smoke, quiet=as_json), tables.print_openings, as_json=as_json
        )
    elif against is not None:
        _print_results(
            _compare_with_revision(against, smoke=smoke, quiet=as_json),
            tables.print_comparison,
            as_json=as_json,
        )
    elif vote:
        voted = _measure_vote(quiet=as_json)
        _print_results(voted, tables.print_vote, as_json=as_json)
        sys.exit(0 if voted.counted == voted.households else 1)
    elif roster:
        imported = _measure_roster(persons, quiet=as_json)
        _print_results(imported, import_bench.show, as_json=as_json)
        sys.exit(0 if imported.meets_goals else 1)
    elif tickets:
        taken = _measure_tickets(quiet=as_json)
        _print_results(taken, ticket_bench.show, as_json=as_json)
        sys.exit(0 if taken.meets_goals else 1)
    elif search:
        found = _measure_search(cases or search_bench.CASES, quiet=as_json)
        _print_results(found, tables.print_search, as_json=as_json)
    elif phone:
        visited = _measure_phone(quiet=as_json)
        _print_results(visited, tables.print_phone, as_json=as_json)
        sys.exit(0 if visited.meets_goal else 1)
    elif figures:
        _print_results(
            _measure_figures(cases or figure_bench.CASES, quiet=as_json),
            tables.print_figures,
            as_json=as_json,
        )
    else:
        _measure_loops(folder, in_flight, smoke=smoke, as_json=as_json)


def _measure_loops(folder: Path | None, in_flight: int, *, smoke: bool, as_json: bool) -> None:
    loops = SMOKE_LOOPS if smoke else LOOPS
    cell = Cell(folder or FOLDER)
    if folder is not None:
        _refuse_production(cell)
        found = _measure(cell, loops=loops, in_flight=in_flight)
    else:
        with run_cell(cell, Display(quiet=as_json)):
            found = _measure(cell, loops=loops, in_flight=in_flight)
    _print_results(found, tables.print_loops, as_json=as_json)
    sys.exit(0 if found.loops == loops else 1)


def _compare_with_revision(revision: str, *, smoke: bool, quiet: bool) -> against_bench.ComparisonReport:
    plan = against_bench.SHORT if smoke else against_bench.FULL
    title = f"Both checkouts have taken {plan.loops} cases round, {plan.pairs} times in turn"
    try:
        with Display(quiet=quiet).stage(title):
            return against_bench.compare(revision, plan)
    except OperatorError as error:
        sys.exit(str(error))


def _compare_openings(revision: str | None, *, smoke: bool, quiet: bool) -> opening_bench.OpeningReport:
    if revision is None:
        raise click.UsageError("--opening needs --against REVISION.")
    pairs = opening_bench.SMOKE_PAIRS if smoke else opening_bench.PAIRS
    try:
        with Display(quiet=quiet).stage("Both checkouts have opened new demos in turn"):
            return opening_bench.compare(revision, pairs=pairs)
    except OperatorError as error:
        sys.exit(str(error))


def _refuse_production(cell: Cell) -> None:
    try:
        refuse_production(cell, "benchmarks, which fill it with invented cases")
    except OperatorError as error:
        sys.exit(str(error))


def _measure_figures(cases: int, *, quiet: bool) -> figure_bench.FigureResults:
    cell, display = Cell(FIGURES_FOLDER), Display(quiet=quiet)
    with (
        run_cell(cell, display),
        display.stage(f"{figure_bench.CONNECTIONS} connections have queried {cases:,} cases"),
    ):
        return figure_bench.measure(Servers(cell).databases.url("intake"), cases=cases)


def _measure_vote(*, quiet: bool) -> vote_bench.VoteFigures:
    cell, display = Cell(VOTE_FOLDER), Display(quiet=quiet)
    with run_cell(cell, display):
        pids = {each.name: each.pid for each in list_components(cell) if each.pid}
        with display.stage(f"{vote_bench.CONNECTIONS} connections have cast the ballots of an estate"):
            return vote_bench.measure(cell, pids)


def _measure_roster(persons: int, *, quiet: bool) -> import_bench.RosterFigures:
    # Whoever has been imported once would be known.
    delete_data(Cell(ROSTER_FOLDER))
    cell, display = Cell(ROSTER_FOLDER), Display(quiet=quiet)
    with run_cell(cell, display), display.stage(f"Rosters of up to {persons:,} persons are imported"):
        return import_bench.measure(cell, persons)


def _measure_tickets(*, quiet: bool) -> ticket_bench.TicketFigures:
    delete_data(Cell(TICKETS_FOLDER))
    cell, display = Cell(TICKETS_FOLDER), Display(quiet=quiet)
    with run_cell(cell, display), display.stage("Files of the city's tickets are imported"):
        return ticket_bench.measure(cell)


def _measure_search(cases: int, *, quiet: bool) -> search_bench.SearchFigures:
    # This cell is used for nothing else: a hundred thousand more cases would slow down closed loops.
    cell, display = Cell(SEARCH_FOLDER), Display(quiet=quiet)
    with run_cell(cell, display):
        return search_bench.measure(
            cell, display, cases=cases, connections=search_bench.CONNECTIONS, seconds=search_bench.SECONDS
        )


def _measure_phone(*, quiet: bool) -> phone_bench.PhoneFigures:
    cell, display = Cell(PHONE_FOLDER), Display(quiet=quiet)
    with run_cell(cell, display):
        return phone_bench.measure(cell, display)


def _print_results[Shown](figures: Shown, show: Callable[[Shown], None], *, as_json: bool) -> None:
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(figures), ensure_ascii=False))
    else:
        show(figures)


def _measure(cell: Cell, *, loops: int, in_flight: int) -> Figures:
    port = cell.ports["gateway"]
    participants = sign_in_participants(LOOPBACK, port, PASSWORD, read_settings(cell, DEPARTMENT))
    pids = {each.name: each.pid for each in list_components(cell) if each.pid}
    return measure(LOOPBACK, port, participants, pids, loops=loops, in_flight=in_flight, warm_up=WARM_UP)


if __name__ == "__main__":
    main(prog_name="./qiaotou bench")
