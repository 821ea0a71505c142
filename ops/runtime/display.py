"""Output in the terminal."""

import re
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from html import unescape

from rich.cells import cell_len
from rich.console import Console
from rich.markup import escape
from rich.table import Table

from chassis.local_time import SHANGHAI
from gateway.operations.answers import Operations, Urgency
from gateway.operations.letters import write_problem
from gateway.operations.words import PROCESSES
from ops.installation import adapt_commands
from ops.process_counts import get_kind
from ops.runtime.status import Component
from services.registry.demo import PASSWORD

_STATE_SIGNS = {"ok": "[green]●[/green]", "starting": "[yellow]●[/yellow]", "failing": "[red]●[/red]"}
_VERDICT_SIGNS = {"good": "[green]✓[/green]", "warn": "[yellow]![/yellow]"}
_LOGINS = (
    ("resident 居民", "resident", "reports from anywhere, votes"),
    ("grid worker 网格员", "worker-c02-g02", "reports, checks; one for each grid"),
    ("clerk 社区服务中心", "clerk-c02", "return visits; c01 to c38"),
    ("her colleagues", "clerk2-c02, clerk3-c02", "enter paper ballots with her"),
    ("hotline 热线", "hotline", "enters reports from callers"),
    ("dispatcher 区指导中心", "dispatcher", "classifies, assigns departments"),
    ("department 区直部门", "officer-cgj", "sees orders; one for each department"),
    ("street office 街道办", "officer-yljd", "runs c06 to c12, passes orders down"),
    ("property manager 物业", "officer-skwy", "doors and snow in Sikuang estate"),
    ("committee 居委会", "committee-c02", "meetings; c01 to c37"),
    ("archivist 档案员", "archivist", "archives and seals"),
    ("inspector 督查员", "inspector", "reads everything"),
    ("operator 运维", "operator", "runs the cell"),
)
_SVG_TEXT = re.compile(r'textLength="([\d.]+)"([^>]*)>([^<]+)</text>')
# The font would be downloaded from another server; viewers have a monospaced one.
_SVG_FONT = re.compile(r"@font-face \{.*?\}\s*", re.DOTALL)


class Display:
    """Prints progress, tables and advice; nothing when `quiet`. With `record`, `svg` returns the output."""

    def __init__(self, *, quiet: bool = False, record: bool = False) -> None:
        # A pipe or a log has no width, and Rich would squeeze tables into 80 columns.
        width = None if sys.stdout.isatty() else 110
        self.console = Console(highlight=False, quiet=quiet, width=width, record=record)

    @contextmanager
    def stage(self, title: str) -> Iterator[None]:
        """Show a spinner, and in the end how many seconds it took."""
        began = time.monotonic()
        with self.console.status(f"{title} …"):
            yield
        self.console.print(f"[green]✓[/green] {title:<58} [dim]{time.monotonic() - began:5.1f} s[/dim]")

    def print(self, text: str = "", zh: str = "") -> None:
        """Print a line, and below it the same in Chinese."""
        self.console.print(adapt_commands(text))
        self._print_chinese(zh)

    def _print_chinese(self, zh: str) -> None:
        if zh:
            self.console.print(f"  {escape(adapt_commands(zh))}", soft_wrap=True)

    def command(self, text: str) -> None:
        """Print a command on one line, so that it can be copied."""
        self.console.print(f"  {escape(adapt_commands(text))}", soft_wrap=True)

    def warning(self, text: str, zh: str = "") -> None:
        """Print something that the operator should know."""
        self.console.print(f"[yellow]![/yellow] {escape(adapt_commands(text))}")
        self._print_chinese(zh)

    def error(self, text: str) -> None:
        """Print what is wrong and what to do about it."""
        self.console.print(f"[red]✗[/red] {escape(adapt_commands(text))}", soft_wrap=True)

    def print_finding(self, verdict: str, about: str, text: str, zh: str = "") -> None:
        """Print the result of one check, and below it the advice in Chinese."""
        sign = _VERDICT_SIGNS.get(verdict, "[red]✗[/red]")
        self.console.print(f"{sign} {about:<18} {escape(adapt_commands(text))}")
        self._print_chinese(zh)

    def print_problems(self, state: Operations) -> None:
        """Print the problems of the operations page, as an e-mail words them."""
        for problem in state.problems:
            sign = "[red]✗[/red]" if problem.urgency is Urgency.URGENT else _VERDICT_SIGNS["warn"]
            text = "\n  ".join(write_problem(problem, state))
            self.console.print(f"{sign} {escape(adapt_commands(text))}", soft_wrap=True)
        if not state.problems:
            self.console.print(f"{_VERDICT_SIGNS['good']} 没有告警 No alert")

    def print_components(self, components: Sequence[Component]) -> None:
        """Print the state of every component."""
        table = Table(title="Qiaotou 桥头", title_justify="left", header_style="bold")
        for column in (" ", "component", "state", "address", "pid", "since"):
            # A narrow terminal gets more lines, but keeps every state and a whole address.
            table.add_column(column, no_wrap=column in {" ", "address", "pid"}, overflow="fold")
        for each in components:
            table.add_row(
                _STATE_SIGNS.get(each.state, "[red]○[/red]"),
                _label_component(each.name),
                each.state if not each.detail else f"{each.state} ({escape(each.detail)})",
                each.address,
                str(each.pid or ""),
                _format_start_time(each.since),
            )
        self.console.print(table)

    def table(self, title: str, columns: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
        """Print a table."""
        table = Table(title=title, title_justify="left", header_style="bold")
        for column in columns:
            table.add_column(column, overflow="fold")
        for row in rows:
            table.add_row(*row)
        self.console.print(table)

    def print_logins(self) -> None:
        """Print one login of a demo cell for each role."""
        rows = [(role, login, PASSWORD, does) for role, login, does in _LOGINS]
        self.table("One login for each role", ("role", "login", "password", "may"), rows)

    def svg(self, *, title: str) -> str:
        """Return the recorded output as an SVG file that loads nothing from other servers."""
        return _SVG_TEXT.sub(_widen_chinese, _SVG_FONT.sub("", self.console.export_svg(title=title)))


def _label_component(code: str) -> str:
    name = PROCESSES.get(get_kind(code))
    return code if name is None else f"{code} {name.zh}"


def _format_start_time(start: float | None) -> str:
    return datetime.fromtimestamp(start).astimezone(SHANGHAI).strftime("%m-%d %H:%M:%S") if start else ""


def _widen_chinese(found: re.Match[str]) -> str:
    """Make Chinese characters two cells wide, which Rich's export counts as one."""
    length, rest, shown = found.groups()
    text = unescape(shown)
    return f'textLength="{float(length) * cell_len(text) / len(text):g}"{rest}>{shown}</text>'
