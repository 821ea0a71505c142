"""`./qiaotou parked`: lists, replays and skips messages that could not be processed."""

import getpass
import json
import sys
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from typing import Any

import click

from chassis.processing.chain import find_unknown_hashes
from contracts.envelope import utc_now
from contracts.streams import STREAMS
from ops.commands.clock import Duration, Moment
from ops.commands.common import cell_option, is_help, require_cell
from ops.errors import OperatorError
from ops.parked.message import MessageFilter, Parked
from ops.parked.unhandled import UnhandledMessages, open_unhandled_messages
from ops.parked.view import show_history, show_list
from ops.runtime.display import Display


class Since(click.ParamType[datetime]):
    """A time such as `2026-11-28T09:00`, or a duration such as `2h` before now."""

    name = "time"

    def convert(self, value: object, param: click.Parameter | None, ctx: click.Context | None) -> datetime:
        """Return the time, aware. Raises: BadParameter."""
        if isinstance(value, datetime):
            return value
        if str(value)[:4].isdecimal():
            return Moment().convert(value, param, ctx) or utc_now()
        return utc_now() - Duration().convert(value, param, ctx)


def _add_filter_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the message filter options to a command, which receives them as `message_filter`."""

    def chosen(*arguments: Any, **params: Any) -> None:
        message_filter = MessageFilter(**{name: params.pop(name) for name in MessageFilter.__struct_fields__})
        command(*arguments, message_filter=message_filter, **params)

    chosen.__name__, chosen.__doc__ = command.__name__, command.__doc__
    options = (
        click.option(
            "--service", type=click.Choice(tuple(STREAMS)), help="Messages that this service has parked."
        ),
        click.option("--department", metavar="CODE", help="Messages of this department, e.g. CGJ."),
        click.option("--aggregate", metavar="ID", help="Messages that mention this case or order."),
        click.option("--reason", metavar="TEXT", help="Messages whose reason contains this text."),
        click.option("--since", type=Since(), help="Messages since this time, e.g. 2h or 2026-11-28T09:00."),
    )
    for option in reversed(options):
        chosen = option(chosen)
    return chosen


@click.group("parked")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Manage messages that no service could process, and departments' dead letters."""
    if not is_help(context):
        context.obj = open_unhandled_messages(require_cell(folder))


@commands.command("list")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON array with every message.")
@click.option("--settled", is_flag=True, help="Include messages that were replayed or skipped.")
@_add_filter_options
@click.pass_obj
def list_(
    unhandled: UnhandledMessages, *, message_filter: MessageFilter, as_json: bool, settled: bool
) -> None:
    """List the messages, the oldest first; for each case only the one that blocks it."""
    found = unhandled.all(message_filter, settled=settled)
    if as_json:
        click.echo(json.dumps([each.summary() for each in found], default=str, ensure_ascii=False))
    else:
        show_list(Display(), found, now=utc_now())


@commands.command()
@click.argument("key")
@click.pass_obj
def show(unhandled: UnhandledMessages, key: str) -> None:
    """Show the message KEY with its headers and body."""
    each = unhandled.get(key)
    click.echo(
        json.dumps(each.summary() | {"headers": each.headers}, default=str, indent=2, ensure_ascii=False)
    )
    click.echo(each.body.decode(errors="replace"))


@commands.command()
@click.argument("keys", nargs=-1)
@click.option("--all", "everything", is_flag=True, help="Replay every message that the options below select.")
@click.option("--because", required=True, help="What was fixed; stored in the record.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@_add_filter_options
@click.pass_obj
def replay(
    unhandled: UnhandledMessages,
    keys: tuple[str, ...],
    *,
    message_filter: MessageFilter,
    everything: bool,
    because: str,
    yes: bool,
) -> None:
    """Send messages again unchanged: those with these KEYS, or --all that match the options."""
    if bool(keys) == everything or (keys and message_filter != MessageFilter()):
        raise click.UsageError("Name KEYS, or use --all with options that select messages.")
    if everything:
        keys = _confirm_replay(unhandled, message_filter, yes=yes)
    for key in unhandled.replay(keys, by=_get_current_user(), because=because):
        click.echo(f"{key} replayed")


@commands.command()
@click.argument("key")
@click.option(
    "--because",
    "--reason",
    "because",
    required=True,
    help="Why the message can be skipped; stored in the record.",
)
@click.pass_obj
def skip(unhandled: UnhandledMessages, key: str, because: str) -> None:
    """Skip a message for good; messages that waited for it are processed."""
    released = unhandled.skip(key, by=_get_current_user(), because=because)
    click.echo(f"{key} skipped" + (", what waited behind it goes on" if released else ""))


@commands.command()
@click.option("--json", "as_json", is_flag=True, help="Print one JSON array.")
@click.option(
    "--kept",
    metavar="HASH",
    multiple=True,
    help="A hash from an earlier output, to be looked for in the record.",
)
@click.pass_obj
def history(unhandled: UnhandledMessages, *, kept: tuple[str, ...], as_json: bool) -> None:
    """Show the log of replayed and skipped messages; exit with 1 if the log was altered."""
    found = unhandled.history()
    rewritten = find_unknown_hashes(found, kept)
    if as_json:
        click.echo(json.dumps([each.summary() for each in found], default=str, ensure_ascii=False))
    else:
        show_history(Display(), found)
    for each in rewritten:
        click.echo(f"No intact entry has the hash {each}: the record was rewritten or truncated.", err=True)
    sys.exit(0 if all(each.stands for each in found) and not rewritten else 1)


def _confirm_replay(
    unhandled: UnhandledMessages, message_filter: MessageFilter, *, yes: bool
) -> tuple[str, ...]:
    """Return the keys of the replayable messages, after the user confirms. Raises: OperatorError."""
    found = unhandled.all(message_filter)
    for each in found:
        if each.remedy:
            click.echo(f"{each.key} cannot be replayed: {each.remedy}")
    chosen = [each for each in found if each.remedy is None]
    if not chosen:
        raise OperatorError("No message that can be replayed matches.")
    if not yes:
        click.confirm(f"Replay {len(chosen)}: {_format_counts(chosen)}?", abort=True)
    return tuple(dict.fromkeys(each.key for each in chosen))


def _format_counts(found: list[Parked]) -> str:
    places = [each.service for each in found]
    return ", ".join(f"{places.count(place)} of {place}" for place in dict.fromkeys(places))


def _get_current_user() -> str:
    try:
        return getpass.getuser()
    except OSError:
        return "somebody"
