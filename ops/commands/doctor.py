"""`./qiaotou doctor`."""

import sys
from pathlib import Path

import click

from ops.admin import doctor
from ops.cell import Cell
from ops.commands.common import (
    cell_option,
)
from ops.runtime.display import Display


@click.command("doctor")
@cell_option
def doctor_(folder: Path) -> None:
    """Look for problems of the machine and the cell, and say how to solve them."""
    report = doctor.examine(Cell(folder)) if folder.exists() else doctor.examine_machine(folder)
    display = Display()
    if report.components:
        display.print_components(report.components)
    for finding in report.findings:
        display.print_finding(finding.verdict, finding.about, finding.text, finding.zh)
    if report.state is not None:
        display.print_problems(report.state)
    sys.exit(1 if report.is_bad else 0)
