"""Prints the results of `./qiaotou bench` as tables."""

from statistics import median

from rich.console import Console
from rich.table import Table

from ops.runtime.display import Display
from tools.bench import against as against_bench
from tools.bench import figures as figures_bench
from tools.bench import opening as opening_bench
from tools.bench import phone as phone_bench
from tools.bench import votes as votes_bench
from tools.bench.browser.visit import CPU_SLOWDOWN, KBIT_PER_S, ROUND_TRIP_S
from tools.bench.lists import search as search_bench
from tools.bench.measure import Figures


def print_loops(found: Figures) -> None:
    """Print the results of the closed-loop benchmark."""
    console = Console(highlight=False)
    table = Table(title="CPU milliseconds a loop", title_justify="left", header_style="bold")
    table.add_column("part")
    table.add_column("ms", justify="right")
    for name, spent in found.cpu_ms_per_loop.items():
        style = "bold" if name == "total" else ""
        table.add_row(name, f"{spent:.2f}", style=style)
    console.print(table)
    console.print(
        f"[bold]{found.loops_per_s} loops/s[/bold]  ({found.loops} loops in {found.seconds} s, "
        f"{found.in_flight} at a time, {found.errors} errors)"
    )
    console.print(f"A loop took {found.loop_seconds_p50} s (median), {found.loop_seconds_p95} s (95%).")
    for error in found.first_errors:
        console.print(error, markup=False, style="red")


def print_openings(found: opening_bench.OpeningReport) -> None:
    """Print how soon a new demo opens on this checkout and on another."""
    display = Display()
    rows = [
        tuple(f"{each:.1f}" for each in (this.seconds, other.seconds, this.cpu_s, other.cpu_s))
        for this, other in found.pairs
    ]
    display.table("Until a new demo opens", ("seconds", found.revision, "CPU seconds", found.revision), rows)
    display.print(f"Median ratio: time [bold]{found.time_ratio}[/bold], CPU [bold]{found.cpu_ratio}[/bold]")


def print_comparison(found: against_bench.ComparisonReport) -> None:
    """Print the comparison of this checkout with another."""
    display = Display()
    for each in found.comparisons:
        rows = [
            (
                f"{pair.this.cpu_ms_per_loop['total']:.1f}",
                f"{pair.other.cpu_ms_per_loop['total']:.1f}",
                f"{pair.cpu_ratio:.2f}",
                f"{pair.this.loops_per_s:.1f}",
                f"{pair.other.loops_per_s:.1f}",
                f"{pair.speed_ratio:.2f}",
                str(pair.this.errors + pair.other.errors),
            )
            for pair in each.pairs
        ]
        columns = ("CPU ms a loop", found.revision, "ratio", "loops/s", found.revision, "ratio", "errors")
        display.table(f"This checkout and {found.revision}, {each.in_flight} in flight", columns, rows)
        display.print(
            f"Median ratio: CPU [bold]{each.cpu_ratio}[/bold], speed [bold]{each.speed_ratio}[/bold]\n"
        )
        display.table("Medians by part", ("CPU ms a loop", "this", found.revision), _format_cpu_rows(each))
    waits = {"a report is answered": found.reported, "the department's result is seen": found.answered}
    display.table(
        "One case at a time: milliseconds, half of them and 95%",
        ("until", "this", found.revision),
        [(name, _format_waits(each.this), _format_waits(each.other)) for name, each in waits.items()],
    )


def _format_waits(waits: tuple[float, float]) -> str:
    return " / ".join(f"{each:.0f}" for each in waits)


def _format_cpu_rows(comparison: against_bench.Comparison) -> list[tuple[str, str, str]]:
    here = [pair.this.cpu_ms_per_loop for pair in comparison.pairs]
    there = [pair.other.cpu_ms_per_loop for pair in comparison.pairs]
    return [
        (
            name,
            f"{median(each[name] for each in here):.1f}",
            f"{median(each.get(name, 0) for each in there):.1f}",
        )
        for name in here[0]
    ]


def print_vote(found: votes_bench.VoteFigures) -> None:
    """Print the results of the ballot benchmark."""
    rows = [(name, f"{spent:.2f}") for name, spent in found.cpu_ms_per_vote.items()]
    display = Display()
    display.table("CPU milliseconds a vote", ("part", "ms"), rows)
    console = Console(highlight=False)
    console.print(
        f"[bold]{found.votes_per_s} votes/s[/bold] (goal: {votes_bench.GOAL_PER_S}), "
        f"p50 {found.p50_ms} ms, p99 {found.p99_ms} ms (goal: {votes_bench.GOAL_P99_MS}): "
        f"{found.counted} of {found.households} households counted, "
        f"{found.connections} connections, {found.cockpits} open cockpits"
    )
    for error in found.errors:
        console.print(error, markup=False, style="red")


def print_search(found: search_bench.SearchFigures) -> None:
    """Show how long lists and searches take."""
    console = Console(highlight=False)
    for way, latencies in found.latencies.items():
        title = f"{way}: milliseconds, {found.connections} connections, {found.cases} cases"
        table = Table(title=title, title_justify="left", header_style="bold")
        table.add_column("query")
        for name in ("number", "p50", "p95", "p99"):
            table.add_column(name, justify="right")
        for each in latencies:
            style = "red" if each.p95_ms >= search_bench.GOAL_MS else ""
            numbers = (f"{each.p50_ms:.1f}", f"{each.p95_ms:.1f}", f"{each.p99_ms:.1f}")
            table.add_row(each.kind, str(each.asked), *numbers, style=style)
        console.print(table)
        console.print(
            f"[bold]{found.questions_per_s[way]} questions/s[/bold], the slowest kind's p95 "
            f"{found.worst_p95_ms[way]} ms (goal: {search_bench.GOAL_MS:.0f})"
        )


def print_phone(found: phone_bench.PhoneFigures) -> None:
    """Show how long a first visit takes to reach the report form."""
    rows = [
        (
            each.name,
            f"{each.median.first_page_s:.1f}",
            f"{each.median.form_s:.1f}",
            f"{each.slowest_s:.1f}",
            f"{each.median.requests}",
            f"{each.median.kilobytes}",
        )
        for each in found.journeys
    ]
    title = (
        f"Seconds at {KBIT_PER_S} kbit/s, round trips of {ROUND_TRIP_S} s, CPU slowed {CPU_SLOWDOWN} times"
    )
    Display().table(title, ("visit", "first page", "form", "slowest", "requests", "KB"), rows)
    Display().print(f"Medians of {phone_bench.VISITS} visits. Goal: the form within {phone_bench.GOAL_S} s.")


def print_figures(found: figures_bench.FigureResults) -> None:
    """Show how long public figures take."""
    rows = [
        (each.kind, f"{each.asked}", f"{each.p50_ms}", f"{each.p95_ms}", f"{each.p99_ms}")
        for each in found.latencies
    ]
    title = f"Milliseconds, {found.connections} connections, {found.cases:,} cases"
    Display().table(title, ("query", "number", "p50", "p95", "p99"), rows)
    times = [(f"{found.bulletin_facts_s}", f"{found.bulletin_s}")]
    Display().table("Seconds for a month's bulletin", ("its facts", "with the Word file"), times)
