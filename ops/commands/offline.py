"""`./qiaotou offline`, and the step of its `install.sh` that installs servers."""

import platform
from contextlib import suppress
from pathlib import Path

import click
from rich.markup import escape

from ops.commands.common import interrupt_on_sigterm
from ops.errors import OperatorError
from ops.offline import debs, folder
from ops.runtime.display import Display
from ops.servers import debian


@click.command()
@click.argument("out", metavar="FOLDER", type=click.Path(resolve_path=True, path_type=Path))
@click.option(
    "--architecture",
    type=click.Choice(list(debs.ARCHITECTURES)),
    default=platform.machine,
    help="What uname -m prints on the target; this machine's by default.",
)
@click.option("--wheels-only", is_flag=True, help="Leave out Python and Debian's packages of the servers.")
@click.option("--python", metavar="PROGRAM", help="A Python 3.14, if this command runs on another version.")
def offline(out: Path, architecture: str, python: str | None, *, wheels_only: bool) -> None:
    """Write a folder from which a machine without a network is installed."""
    display = Display()
    interrupt_on_sigterm()
    folder.write(out, display, architecture=architecture, with_debs=not wheels_only, python=python)
    size = sum(each.stat().st_size for each in out.rglob("*"))
    display.print(
        f"Copy {escape(str(out))} ({size / 1e6:.0f} MB) to the target, and run in it: bash install.sh"
    )


@click.command("install-packages", hidden=True)
def install_packages() -> None:
    """Install the Debian packages that a cell needs, without starting or enabling their servers."""
    display = Display()
    with display.stage("Installing Debian packages"):
        debian.install_missing(broker=True, database=True)
        debian.install_restic()
        with suppress(OperatorError):
            debian.install_prometheus()
        absent = debian.install_optional() | debian.find_missing_prometheus()
    for advice in absent.values():
        display.warning(advice)
