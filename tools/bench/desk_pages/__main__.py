"""`python -m tools.bench.desk_pages`: times 待办, a household's page and a search."""

import sys
from pathlib import Path

import click

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from ops.runtime.display import Display
from services.registry.places import reference_data
from tools.bench.browser.chromium import find_chromium
from tools.bench.desk_pages.filling import Sizes, run_filled_cell
from tools.bench.desk_pages.measuring import Measuring
from tools.bench.desk_pages.plan import Result
from tools.bench.desks import CASES
from tools.bench.generated.residents import IN_COMMUNITY, PERSONS, Residents


@click.command()
@click.option("--cases", default=CASES, show_default=True, help="In the district.")
@click.option("--persons", default=PERSONS, show_default=True, help="In the district.")
@click.option("--in-community", default=IN_COMMUNITY, show_default=True, help="In the clerk's community.")
@click.option("--rounds", default=40, show_default=True, help="For each page and each kind of search.")
@click.option(
    "--cell",
    "folder",
    default=REPOSITORY / "var" / "bench-desk-pages",
    type=click.Path(file_okay=False, resolve_path=True, path_type=Path),
    help="Where the filled cell is kept. A run with the same sizes uses it again.",
)
def main(cases: int, persons: int, in_community: int, rounds: int, folder: Path) -> None:
    """Exit with 1 unless, at p95, the pages are drawn within 500 ms and searches answered within 300 ms."""
    display, sizes = Display(), Sizes(cases=cases, persons=persons, in_community=in_community)
    try:
        results = _measure(folder, display, sizes, rounds)
    except OperatorError as error:
        sys.exit(str(error))
    display.table(
        f"Milliseconds with {cases:,} cases and {persons:,} persons",
        ("what", "p50", "p95", "goal at p95", "CPU of the cell"),
        [_format(each) for each in results],
    )
    missed = [each.latency.kind for each in results if each.misses_goal]
    if missed:
        display.error(f"Too slow: {', '.join(missed)}.")
    sys.exit(1 if missed else 0)


def _measure(folder: Path, display: Display, sizes: Sizes, rounds: int) -> list[Result]:
    chromium = find_chromium()
    residents = Residents(reference_data.read(), persons=sizes.persons, in_community=sizes.in_community)
    with run_filled_cell(folder, display, sizes, residents) as cell:
        measuring = Measuring(cell, residents, rounds=rounds)
        with display.stage("Searching and counting"):
            answers = [*measuring.search(), *measuring.count_todos()]
        with display.stage("Opening pages"):
            return [*measuring.open_pages(chromium), *answers]


def _format(result: Result) -> tuple[str, ...]:
    times = (result.latency.p50_ms, result.latency.p95_ms, result.goal_ms, result.cpu_ms)
    return (result.latency.kind, *("" if each is None else f"{each:.0f}" for each in times))


if __name__ == "__main__":
    main()
