"""The command line of `./qiaotou`."""

import sys
from collections import UserDict
from pkgutil import resolve_name
from typing import Any

import click

from ops.commands.common import HELP
from ops.errors import OperatorError
from ops.installation import IS_CHECKOUT

# Each command's place in `ops.commands`, and its line in the help. A command is imported only when it runs,
# since importing all takes more than a second.
_COMMANDS = {
    "account": ("account:commands", "Manage the accounts 账号 of staff."),
    "audit": ("audit:check", "Verify the audit log."),
    "backup": ("backup:commands", "Make a backup now, or manage the backups."),
    "calendar": ("calendar:commands", "Manage the working days 工作日."),
    "clock": ("clock:commands", "Show the cell clock 业务时钟, or move a demo's."),
    "demo": ("programs:demo", "Simulate half a year of the district."),
    "department": ("department:commands", "Manage the departments 区直部门 and their access."),
    "district": ("district:district", "Name the district of a running production cell."),
    "doctor": ("doctor:doctor_", "Look for problems, and say how to solve them."),
    "down": ("up:down", "Stop the cell."),
    "hosts": ("hosts:commands", "Run the cell on several machines."),
    "init": ("init:init", "Prepare a production cell."),
    "offline": ("offline:offline", "Write a folder for installing without a network."),
    "open311": ("open311:commands", "Issue and revoke the keys of Open311 programs."),
    "parked": ("parked:commands", "Manage messages that no service could process."),
    "people": ("people:people", "Import persons and their property 居民信息."),
    "processes": ("processes:processes", "Set how many processes share a service's work."),
    "publish": ("publish:publish_", "Write a period's figures for anyone to verify."),
    "reference": ("reference:commands", "Change categories 类别, communities and grids."),
    "restore": ("restore:restore", "Restore a backup."),
    "settings": ("settings:commands", "Show and change the cell's settings."),
    "status": ("status:status", "Show the state of each component, and the alerts."),
    "up": ("up:up", "Start the cell, and stop it on Ctrl-C."),
    "upgrade": ("upgrade:upgrade_", "Migrate the cell, and start it with the current code."),
}
_FOR_DEVELOPERS = {
    "bench": ("programs:bench", "Measure throughput, latency and CPU time."),
    "check": ("programs:check", "Run the linters, type checks and unit tests."),
    "fault": ("programs:fault", "Inject faults, and check that no report is lost."),
    "test": ("programs:test", "Run the checks and the quick tests."),
    "web": ("programs:web", "Build the web client."),
}
_HIDDEN = {"container": ("programs:container", ""), "install-packages": ("offline:install_packages", "")}
# Operators turn to these when something is broken, so no error may end them in a traceback.
_DIAGNOSES = ("doctor", "status")


class _LazyCommands(UserDict[str, Any]):
    """The commands by name. Each is stored as `module:function`, and imported only when it is looked up."""

    def __getitem__(self, name: str) -> Any:
        location, _summary = self.data[name]
        return resolve_name(f"ops.commands.{location}")


class _Group(click.Group):
    """Prints an OperatorError or the failure of a server as a message instead of a traceback."""

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002
        shown = _COMMANDS | _FOR_DEVELOPERS if IS_CHECKOUT else _COMMANDS
        with formatter.section("Commands"):
            formatter.write_dl([(name, summary) for name, (_, summary) in sorted(shown.items())])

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
            from ops.failures import UNAVAILABLE, describe  # noqa: PLC0415 - it imports the database drivers
            from ops.runtime.display import Display  # noqa: PLC0415

            is_expected = isinstance(error, (OperatorError, *UNAVAILABLE))
            if not is_expected and ctx.invoked_subcommand not in _DIAGNOSES:
                raise
            Display().error(describe(error))
        sys.exit(1)


@click.group(
    cls=_Group,
    commands=_LazyCommands(_COMMANDS | _FOR_DEVELOPERS | _HIDDEN),
    context_settings={"help_option_names": ["-h", "--help"]},
)
def main() -> None:
    """Qiaotou 桥头: a district that governs its communities directly."""
