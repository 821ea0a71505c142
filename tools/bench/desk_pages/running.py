"""`./qiaotou bench desk-pages`: times 待办, a household's page and a search."""

from collections.abc import Iterator

from ops.cell import REPOSITORY
from services.registry.places import reference_data
from tools.bench.benchmark import Options, Row
from tools.bench.browser.chromium import find_chromium
from tools.bench.desk_pages.filling import Sizes, run_filled_cell
from tools.bench.desk_pages.measuring import Measuring
from tools.bench.desk_pages.plan import Result
from tools.bench.desks import CASES
from tools.bench.generated.residents import PERSONS, Residents, count_in_community

_FOLDER = REPOSITORY / "var" / "bench-desk-pages"
_ROUNDS = 40


def run(options: Options) -> Iterator[Row]:
    """Measure the pages in a browser, and the searches and counts over HTTP."""
    chromium, display, persons = find_chromium(), options.display, options.persons or PERSONS
    sizes = Sizes(cases=options.cases or CASES, persons=persons, in_community=count_in_community(persons))
    residents = Residents(reference_data.read(), persons=persons, in_community=sizes.in_community)
    with run_filled_cell(options.cells[0] if options.cells else _FOLDER, display, sizes, residents) as cell:
        measuring = Measuring(cell, residents, rounds=_ROUNDS)
        with display.stage("Searching and counting"):
            searches, counts = [*measuring.search()], [*measuring.count_todos()]
        with display.stage("Opening pages"):
            pages = [*measuring.open_pages(chromium)]
    columns = ("what", "p50", "p95", "goal at p95", "CPU of the cell")
    display.table("Milliseconds", columns, [_format(each) for each in (*pages, *searches, *counts)])
    size = f"with {sizes.cases:,} cases and {persons:,} persons"
    yield _build_row(f"待办 and a household's page in Chromium, until they are drawn, {size}", pages)
    yield _build_row(f"a clerk's kinds of search, {size}", searches)


def _format(result: Result) -> tuple[str, ...]:
    times = (result.latency.p50_ms, result.latency.p95_ms, result.goal_ms, result.cpu_ms)
    return (result.latency.kind, *("" if each is None else f"{each:.0f}" for each in times))


def _build_row(measures: str, results: list[Result]) -> Row:
    times = [each.latency.p95_ms for each in results if each.goal_ms]
    return Row(
        measures, f"p95 {min(times):.0f} to {max(times):.0f} ms", any(each.misses_goal for each in results)
    )
