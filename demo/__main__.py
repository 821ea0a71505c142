"""The command line of `./qiaotou demo`."""

import json
import shlex
import sys
from pathlib import Path

import click
import msgspec

from demo.http_client import RefusedError
from demo.report import DemoReport
from demo.runs import run_half_year, run_one_day
from ops.cell import Cell
from ops.commands.common import ignore_interrupts, interrupt_on_sigterm
from ops.errors import OperatorError
from ops.installation import COMMAND, adapt_commands, get_data_folder, shorten_for_help
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display
from ops.runtime.mode import refuse_production
from ops.runtime.processes import STOP_STAGES
from ops.runtime.supervision import Supervisor

FOLDER = get_data_folder() / "demo"
DEFAULT_SEED = 2012


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--seed", default=DEFAULT_SEED, show_default=True, help="Seed of the plan.")
@click.option(
    "--scale",
    default=1.0,
    show_default=True,
    type=click.FloatRange(0.01, 3.0),
    help="Number of cases; 1.0 is as many as in the article.",
)
@click.option("--json", "as_json", is_flag=True, help="Print the report as one JSON object in the last line.")
@click.option("--live", is_flag=True, help="Run one day in three minutes, with a commentary.")
@click.option(
    "--picture",
    type=click.Path(dir_okay=False, path_type=Path),
    hidden=True,
    help="Save the output as SVG.",
)
@click.option("--reform", is_flag=True, help="Begin with the reform: seven communities become five.")
@click.option("--keep", is_flag=True, help="Leave the cell running.")
@click.option(
    "--cell",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    default=FOLDER,
    help=f"Folder of the cell, {shorten_for_help(FOLDER)} by default. Its data are deleted first.",
)
def main(
    seed: int,
    scale: float,
    folder: Path,
    picture: Path | None,
    *,
    as_json: bool,
    live: bool,
    reform: bool,
    keep: bool,
) -> None:
    """Simulate half a year, 1 June to 30 November 2012, and compare its figures with the article's."""
    if live and reform:
        raise click.UsageError("--reform begins the half-year, and --live is one day of it.")
    interrupt_on_sigterm()
    display = Display(quiet=as_json, record=picture is not None)
    try:
        refuse_production(Cell(folder), "the demo, which deletes all data first")
    except OperatorError as error:
        sys.exit(adapt_commands(str(error)))
    report: DemoReport | None = None
    leave_running = False
    try:
        with Cell(folder).locked("cell"):
            if live:
                run_one_day(folder, display, seed=seed)
            else:
                report = run_half_year(folder, display, seed=seed, scale=scale, reform=reform)
        leave_running = keep
    except (OperatorError, RefusedError) as error:
        sys.exit(adapt_commands(str(error)))
    finally:
        if not leave_running:
            ignore_interrupts()
            Supervisor(Cell(folder)).shut_down(STOP_STAGES)
    if picture is not None:
        picture.write_text(display.svg(title="./qiaotou demo"), encoding="utf-8")
    if leave_running:
        _print_logins_and_commands(Cell(folder), display)
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(report), ensure_ascii=False))
    sys.exit(0 if report is None or report.is_consistent else 1)


def _print_logins_and_commands(cell: Cell, display: Display) -> None:
    display.print()
    display.print_logins()
    display.print(f"\nAPI   {get_api_url(cell)}/api/v1")
    folder = shlex.quote(str(cell.folder))
    display.print(f"      ./qiaotou status --cell {folder}    ./qiaotou clock --cell {folder} show")
    display.print(f"      ./qiaotou down --cell {folder}")


if __name__ == "__main__":
    main(prog_name=f"{COMMAND} demo")
