"""Terminal output of a fault run: a live status line, a line for each fault, and a table of figures."""

import threading
import time
from types import TracebackType
from typing import Self

from rich.console import Console
from rich.markup import escape
from rich.status import Status
from rich.table import Table

from tools.fault.figures import NEVER, Figures, list_goals
from tools.fault.history import InjectedFault
from tools.fault.load.loops import Tally

_EVERY_S = 0.5
_PLAIN_EVERY_S = 15.0


class ProgressLine:
    """Shows a status line at the bottom of the terminal; without a terminal, prints it every 15 seconds."""

    def __init__(self, console: Console, tally: Tally) -> None:
        self._console = console
        self._tally = tally
        self._began = time.monotonic()
        self._phase, self._activity = "", ""
        self._status = Status("", console=console)
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self) -> Self:
        if self._console.is_terminal:
            self._status.start()
        self._thread.start()
        return self

    def __exit__(
        self, _kind: type[BaseException] | None, _error: BaseException | None, _at: TracebackType | None
    ) -> None:
        self._stopped.set()
        self._thread.join()
        self._status.stop()

    def phase(self, name: str) -> None:
        """Begin another phase."""
        self._phase, self._activity = name, ""
        self._console.print(f"\n[bold]{name}[/bold]")

    def activity(self, what: str) -> None:
        """Show what happens within the phase."""
        self._activity = what

    def done(self, title: str, took: str = "") -> None:
        """Print a success."""
        self._console.print(f"[green]✓[/green] {title:<48} [dim]{took}[/dim]", soft_wrap=True)

    def trouble(self, words: str) -> None:
        """Print a problem."""
        self._console.print(f"[red]✗[/red] {words}", markup=True)

    def cases_read(self, done: int, total: int) -> None:
        """Show how many cases have been read."""
        self._activity = f"read {done:,} of {total:,}"

    def fault_healed(self, number: int, total: int, fault: InjectedFault) -> None:
        """Print a fault that is over."""
        lasted_s = fault.healed_at - fault.injected_at
        words = [f"lasted {lasted_s:.1f} s"]
        if fault.first_delivery_s is not None:
            words.append(f"delivered after {fault.first_delivery_s:.1f} s")
        words += [f"{name} {value}" for name, value in fault.facts.items()]
        self.done(f"{number:>2}/{total} {fault.name}", ", ".join(words))

    def _run(self) -> None:
        printed_at = time.monotonic()
        while not self._stopped.wait(_EVERY_S):
            if self._console.is_terminal:
                self._status.update(self._format_status())
            elif time.monotonic() - printed_at > _PLAIN_EVERY_S:
                printed_at = time.monotonic()
                self._console.print(f"  {self._format_status()}", soft_wrap=True)

    def _format_status(self) -> str:
        tally = self._tally
        minutes, seconds = divmod(int(time.monotonic() - self._began), 60)
        return (
            f"{minutes:02}:{seconds:02} [bold]{self._phase}[/bold]  "
            f"accepted 上报 [bold]{len(tally.accepted):,}[/bold]  "
            f"archived 归档 [bold green]{len(tally.archived):,}[/bold green]  "
            f"open {tally.alive:,}  {self._activity}"
        )


def print_figures(console: Console, figures: Figures) -> None:
    """Print the table of figures."""
    title = f"Seed {figures.seed}, {figures.seconds:.0f} s, {figures.loops_per_s} loops/s"
    table = Table(title=title, title_justify="left", header_style="bold")
    for name, side in (("figure", "left"), ("measured", "right"), ("goal", "right"), ("", "left")):
        table.add_column(name, justify=side)  # type: ignore[arg-type]
    for goal in list_goals(short=figures.short, cluster=figures.cluster):
        measured = getattr(figures, goal.name)
        sign = "[green]✓[/green]" if goal.is_met(measured) else "[red]✗[/red]"
        table.add_row(goal.name, _format_figure(measured), goal.words, sign)
    console.print(table)
    for kind, examples in figures.violations.items():
        for words in examples:
            console.print(f"[red]✗[/red] {kind}: {escape(words)}")
    console.print(f"Longest block: {escape(figures.longest_block)}")


def _format_figure(measured: float) -> str:
    if measured < 0 or measured >= NEVER:
        return "not measured"
    return f"{measured:,}" if isinstance(measured, int) else f"{measured:,.3f}".rstrip("0").rstrip(".")
