"""The command line of `./qiaotou`."""

import json
import os
import shlex
import sys
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from typing import Any, NoReturn

import click
import msgspec

from ops.admin import doctor
from ops.admin.publication import publish
from ops.cell import REPOSITORY, Cell
from ops.commands.account import commands as account
from ops.commands.audit import check as audit
from ops.commands.backup import commands as backup
from ops.commands.calendar import commands as calendar
from ops.commands.clock import commands as clock
from ops.commands.common import (
    HELP,
    cell_option,
    format_restart_command,
    interrupt_on_sigterm,
    is_help,
    require_cell,
    save_shell_settings,
)
from ops.commands.department import commands as department
from ops.commands.district import district
from ops.commands.hosts import commands as hosts
from ops.commands.init import init
from ops.commands.offline import install_packages, offline
from ops.commands.open311 import commands as open311
from ops.commands.parked import commands as parked
from ops.commands.people import import_, sample_
from ops.commands.processes import processes
from ops.commands.reference import commands as reference
from ops.commands.restore import restore
from ops.commands.settings import commands as settings
from ops.commands.up import down, up
from ops.errors import OperatorError
from ops.failures import UNAVAILABLE, describe
from ops.installation import COMMAND, IS_CHECKOUT, adapt_commands
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display
from ops.runtime.hosts import check_all_stopped
from ops.runtime.problems import read_state, read_stopped_state
from ops.runtime.status import OK, list_components
from ops.runtime.supervision import Supervisor
from ops.settings import SERVERS
from ops.upgrade.postgresql import upgrade_postgresql
from ops.upgrade.rabbitmq import upgrade_rabbitmq
from ops.upgrade.release import show_plan, upgrade

_DAY = click.DateTime(("%Y-%m-%d",))
# Operators turn to these when something is broken, so no error may end them in a traceback.
_DIAGNOSES = ("doctor", "status")
_PASSED_ON = {"ignore_unknown_options": True}


class _Group(click.Group):
    """Prints an OperatorError or the failure of a server as a message instead of a traceback."""

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Accept a group's `--cell` after its subcommand too, where every other command has it."""
        name, command, rest = super().resolve_command(ctx, args)
        has_cell = isinstance(command, click.Group) and any("--cell" in each.opts for each in command.params)
        if has_cell and "--cell" in rest[:-1]:
            at = rest.index("--cell")
            rest = [*rest[at : at + 2], *rest[:at], *rest[at + 2 :]]
        return name, command, rest

    def invoke(self, ctx: click.Context) -> Any:
        ctx.meta[HELP] = not {"-h", "--help"}.isdisjoint(ctx.args)
        try:
            return super().invoke(ctx)
        except click.ClickException, click.Abort, click.exceptions.Exit, BrokenPipeError:
            raise
        except Exception as error:
            is_expected = isinstance(error, (OperatorError, *UNAVAILABLE))
            if not is_expected and ctx.invoked_subcommand not in _DIAGNOSES:
                raise
            Display().error(describe(error))
        sys.exit(1)


def _exec_module(name: str, arguments: Sequence[str]) -> NoReturn:
    """Replace this process with a module of the project, which then receives Ctrl-C and stops its cell."""
    if not (REPOSITORY / name.partition(".")[0]).is_dir():
        raise OperatorError("This command is for developers. Run it in a checkout of the source.")
    launcher = str(REPOSITORY / "ops" / "launcher.py")
    os.execv(sys.executable, [sys.executable, "-P", launcher, name, *arguments])  # noqa: S606


def _exec_in_checkout(name: str, arguments: Sequence[str]) -> NoReturn:
    """Run a developer's tool at the top of the checkout; arguments that are paths keep their meaning."""
    if Path.cwd() != REPOSITORY:
        arguments = [str(Path.cwd() / each) if _is_test_path(each) else each for each in arguments]
        os.chdir(REPOSITORY)
    _exec_module(name, arguments)


def _is_test_path(argument: str) -> bool:
    path = Path(argument.partition("::")[0]).resolve()
    return path.is_relative_to(REPOSITORY / "tests") and path.exists()


@click.group(cls=_Group, context_settings={"help_option_names": ["-h", "--help"]})
def main() -> None:
    """Qiaotou 桥头: a district that governs its communities directly."""


@main.command("upgrade")
@cell_option
@click.option("--dry-run", is_flag=True, help="Only list the migrations.")
@click.option(
    "--postgresql",
    is_flag=True,
    help="Bring the data of a stopped cell to a new major version of PostgreSQL instead.",
)
@click.option(
    "--programs",
    type=click.Path(file_okay=False, exists=True, resolve_path=True, path_type=Path),
    help="With --postgresql: the folder with the programs of the old version.",
)
@click.option(
    "--rabbitmq", is_flag=True, help="Replace the queues of a stopped cell that a new RabbitMQ cannot open."
)
def upgrade_(folder: Path, *, dry_run: bool, postgresql: bool, rabbitmq: bool, programs: Path | None) -> None:
    """Stop a running cell, migrate it, and start it with the current code and settings."""
    if dry_run + postgresql + rabbitmq > 1:
        raise click.UsageError("Give only one of --dry-run, --postgresql and --rabbitmq.")
    cell = require_cell(folder)
    with cell.locked("cell"):
        if postgresql:
            upgrade_postgresql(cell, Display(), programs=programs)
        elif rabbitmq:
            upgrade_rabbitmq(cell, Display())
        elif dry_run:
            show_plan(cell, Display())
        else:
            interrupt_on_sigterm(hangup=True)
            upgrade(cell, Display())
            # A running cell stays with its servers, whatever this shell names.
            save_shell_settings(cell, without=SERVERS)


@main.command()
@cell_option
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def status(folder: Path, *, as_json: bool) -> None:
    """Show the state of each component, and the alerts; exit with 1 unless all components are healthy."""
    cell, display = require_cell(folder), Display(quiet=as_json)
    found = list_components(cell)
    healthy = all(each.state == OK for each in found)
    display.print_components(found)
    state = read_state(cell, found) if Supervisor(cell).is_running() else read_stopped_state(cell)
    if state.problems or healthy:
        display.print_problems(state)
    if as_json:
        facts = {"ok": healthy, "api": get_api_url(cell), "components": found, "problems": state.problems}
        click.echo(json.dumps(msgspec.to_builtins(facts), ensure_ascii=False))
    sys.exit(0 if healthy else 1)


@main.command("doctor")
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


@main.command(hidden=not IS_CHECKOUT)
def check() -> None:
    """Run the linter, type checks, import rules, checks of generated documents, and unit tests."""
    _exec_in_checkout("tools.testing", ["check"])


@main.command(context_settings=_PASSED_ON, hidden=not IS_CHECKOUT)
@click.option("--ci", is_flag=True, help="Run what CI runs.")
@click.option("--all", "everything", is_flag=True, help="Run that and the long tests.")
@click.option("--release", is_flag=True, help="Run the checks that need another system or an idle machine.")
@click.option("--part", "parts", multiple=True, metavar="NAME", help="Run this part; may be repeated.")
@click.option("--list", "list_only", is_flag=True, help="Name the parts instead of running them.")
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def test(**options: object) -> None:
    """Run the checks and the quick tests, or pass ARGUMENTS such as paths on to pytest."""
    _exec_in_checkout("tools.testing", ["test", json.dumps(options)])


@main.command(context_settings=_PASSED_ON, add_help_option=False, hidden=not IS_CHECKOUT)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def bench(arguments: tuple[str, ...]) -> None:
    """Measure throughput, latency and CPU time."""
    _exec_module("tools.bench", arguments)


@main.command(context_settings=_PASSED_ON, add_help_option=False, hidden=not IS_CHECKOUT)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def fault(arguments: tuple[str, ...]) -> None:
    """Inject faults into a cell under load, and check that no report is lost."""
    _exec_module("tools.fault", arguments)


@main.command(context_settings=_PASSED_ON, add_help_option=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def demo(arguments: tuple[str, ...]) -> None:
    """Simulate half a year of the district."""
    _exec_module("demo", arguments)


@main.command(context_settings=_PASSED_ON, add_help_option=False, hidden=not IS_CHECKOUT)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def web(arguments: tuple[str, ...]) -> None:
    """Build the web client; --check only compares the committed files with the source."""
    _exec_in_checkout("tools.web", arguments)


@main.command(context_settings=_PASSED_ON, add_help_option=False, hidden=True)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def container(arguments: tuple[str, ...]) -> None:
    """Run a process of docker-compose.yml."""
    _exec_module("ops.container", arguments)


@main.group()
@cell_option
@click.pass_context
def people(context: click.Context, folder: Path) -> None:
    """Import persons and their property 居民信息, and manage the encryption of their data."""
    if not is_help(context):
        context.obj = require_cell(folder)


@people.command("rotate-key")
@click.pass_obj
def rotate_key(cell: Cell) -> None:
    """Create a new encryption key, which is used from the next start on."""
    # A host that is still running could not read what a restarted one encrypts.
    check_all_stopped(cell, "A new key")
    version = cell.rotate_sealing_key()
    click.echo(f"Key {version} is used from the next start on.")
    click.echo(adapt_commands(f"Restart the cell: {format_restart_command(cell.folder)}"))
    click.echo(f"Update the copy of the keys: {COMMAND} backup --keys FILE.")
    click.echo("Existing records are encrypted with it in the background, a thousand persons a minute.")


main.add_command(audit)
people.add_command(import_)
people.add_command(sample_)


@main.command("publish")
@cell_option
@click.option("--from", "since", type=_DAY, required=True, help="The first day of reporting.")
@click.option("--to", "until", type=_DAY, required=True, help="The day after the last.")
@click.option(
    "--out", type=click.Path(path_type=Path), required=True, help="A folder that does not exist yet."
)
def publish_(folder: Path, since: datetime, until: datetime, out: Path) -> None:
    """Write the events, figures, seals and signed log of a period, which anyone can verify."""
    written = publish(require_cell(folder), since=since.date(), until=until.date(), folder=out)
    key = written.pop("key")
    rows = [(name, str(each["lines"]), str(each["sha256"])) for name, each in written.items()]
    display = Display()
    display.table("Published", ("file", "lines", "SHA-256"), rows)
    display.print(f"\nKey        {key}")
    display.print(f"Verify     .venv/bin/qiaotou-verify publication {shlex.quote(str(out))} --key {key}")


for command in (
    up,
    down,
    settings,
    processes,
    hosts,
    init,
    district,
    account,
    parked,
    clock,
    department,
    backup,
    restore,
    calendar,
    reference,
    open311,
    offline,
    install_packages,
):
    main.add_command(command)
