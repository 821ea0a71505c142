"""`./qiaotou clock`: shows and moves the clock of a demo cell."""

import json
import re
from datetime import datetime, timedelta
from pathlib import Path

import click

from chassis.local_time import SHANGHAI
from ops.admin import clock as cell_clock
from ops.admin.clock import CellClock, Reading
from ops.commands.common import cell_option, is_help, require_cell

_UNITS = {"w": "weeks", "d": "days", "h": "hours", "min": "minutes", "s": "seconds"}
_PART = re.compile(r"(\d{1,6})(w|d|h|min|s)")
_WHOLE = re.compile(rf"(?:{_PART.pattern})+")
NOW = "now"


class Duration(click.ParamType[timedelta]):
    """A duration such as `3d`, `90min` or `1d12h`."""

    name = "duration"

    def convert(self, value: object, param: click.Parameter | None, ctx: click.Context | None) -> timedelta:
        """Return the duration. Raises: BadParameter."""
        text = str(value)
        if not _WHOLE.fullmatch(text):
            self.fail(f"{text!r} is not a duration, such as 3d, 12h, 90min or 1d12h.", param, ctx)
        return sum(
            (timedelta(**{_UNITS[unit]: int(number)}) for number, unit in _PART.findall(text)), timedelta()
        )


class Moment(click.ParamType[datetime | None]):
    """A time such as `2012-06-18T09:00+08:00`, by default in Asia/Shanghai; `now` (None) is real time."""

    name = "moment"

    def convert(
        self, value: object, param: click.Parameter | None, ctx: click.Context | None
    ) -> datetime | None:
        """Return the time, aware. Raises: BadParameter."""
        text = str(value)
        if text == NOW:
            return None
        try:
            moment = datetime.fromisoformat(text)
        except ValueError:
            self.fail(f"{text!r} is not a time, such as 2012-06-18T09:00+08:00 or now.", param, ctx)
        return moment if moment.tzinfo else moment.replace(tzinfo=SHANGHAI)


@click.group("clock")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Show or move the cell clock 业务时钟, which is possible in demo and test cells only."""
    if not is_help(context):
        context.obj = cell_clock.open_clock(require_cell(folder))


@commands.command()
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
@click.pass_obj
def show(clock: CellClock, *, as_json: bool) -> None:
    """Show the time of the cell, and its distance from real time."""
    _print_reading(clock.read(), as_json=as_json)


@commands.command()
@click.argument("by", type=Duration())
@click.pass_obj
def advance(clock: CellClock, by: timedelta) -> None:
    """Move the clock forward by BY, e.g. 3d, 12h or 90min, once the cell is idle."""
    _print_reading(clock.advance(by))


@commands.command("set")
@click.argument("at", type=Moment())
@click.option("--backwards", is_flag=True, help="Allow an earlier time.")
@click.pass_obj
def set_(clock: CellClock, at: datetime | None, *, backwards: bool) -> None:
    """Set the clock to AT, e.g. 2012-06-18T09:00+08:00, or back to real time (now), once the cell is idle."""
    _print_reading(clock.reset(backwards=backwards) if at is None else clock.set(at, backwards=backwards))


def _print_reading(reading: Reading, *, as_json: bool = False) -> None:
    shown = reading.now.astimezone(SHANGHAI).isoformat(timespec="seconds")
    if as_json:
        click.echo(json.dumps({"now": shown, "ahead_s": reading.ahead.total_seconds()}))
        return
    distance = (
        "real time"
        if not reading.ahead
        else f"{abs(reading.ahead)} {_describe_direction(reading.ahead)} real time"
    )
    click.echo(f"{shown}  {distance}")


def _describe_direction(ahead: timedelta) -> str:
    return "ahead of" if ahead > timedelta() else "behind"
