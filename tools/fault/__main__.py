"""`./qiaotou fault`: injects faults into a cell under load and checks the outcome of every report."""

import json
import signal
import sys

import click
import msgspec

from ops.errors import OperatorError
from ops.runtime.display import Display
from tools.fault.display import print_figures
from tools.fault.figures import find_missed_goals
from tools.fault.reading import UnreadableError
from tools.fault.runner import Options, run_faults


@click.command()
@click.option("--short", is_flag=True, help="One fault for each component; takes five minutes.")
@click.option("--cluster", is_flag=True, help="Start three broker nodes; kill one, and cut one off.")
@click.option("--seed", type=int, default=1, show_default=True, help="Chooses the faults and their order.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def main(seed: int, *, short: bool, cluster: bool, as_json: bool) -> None:
    """Inject faults into a cell under load, and check that nothing was lost."""
    if short and cluster:
        raise click.UsageError("--cluster has one length only; leave out --short.")
    # Ending a run also stops its cell.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("The run was stopped."))
    display = Display(quiet=as_json)
    try:
        figures = run_faults(Options(seed, short, cluster), display)
    except (OperatorError, UnreadableError) as error:
        sys.exit(str(error))
    print_figures(display.console, figures)
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(figures), ensure_ascii=False))
    sys.exit(1 if find_missed_goals(figures) or figures.troubles else 0)


if __name__ == "__main__":
    main(prog_name="./qiaotou fault")
