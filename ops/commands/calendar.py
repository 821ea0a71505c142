"""`./qiaotou calendar`: shows and loads working days."""

import json
from collections.abc import Callable, Iterable, Iterator
from datetime import date
from pathlib import Path

import click
import msgspec

from chassis.working_calendar import DAY, Calendar, Year, is_weekend
from chassis.working_time import count_working_days
from ops.admin.calendar import CellCalendar
from ops.commands.common import cell_option, is_help, require_cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.servers.servers import Servers
from services.registry.places.calendar.notice import apply_notice, list_changed_days, parse_notice
from services.registry.places.calendar.published import build_year, list_known_years, load_published_year
from services.registry.places.organisation.errors import ReferenceDataError

_MONTHS = 12
# Working day, weekend, holiday on a weekday, weekend day that is worked.
_SIGNS = {
    (True, False): "■",
    (False, True): "·",
    (False, False): "[red]○[/red]",
    (True, True): "[green]▣[/green]",
}
_YEAR = click.IntRange(1949, 2199)


@click.group("calendar")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Manage the working days 工作日 that time limits are based on; unpublished ones are provisional 暂定."""
    if not is_help(context):
        context.obj = CellCalendar(Servers(require_cell(folder)).databases)


@commands.command()
@click.option("--year", type=_YEAR, help="One year of the installed holidays package.")
@click.option(
    "--file",
    "path",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="The notice of holidays as text or Word file, or a table with the columns date and works.",
)
@click.option("--dry-run", is_flag=True, help="Show the days that would change, and save nothing.")
@click.pass_obj
def load(calendar: CellCalendar, year: int | None, path: Path | None, *, dry_run: bool) -> None:
    """Publish calendar years: all that the package holidays has, one of them, or one from a file."""
    stored = {each.year: each for each in calendar.years()}

    def known(number: int) -> Year:
        return stored.get(number) or build_year(number)

    years = _select_years(year, path, known)
    if path is not None or dry_run:
        taken = [each for each in years if not each.provisional or known(each.year).provisional]
        for day, works in list_changed_days(taken, known).items():
            click.echo(f"{day:%Y-%m-%d %a}  becomes a {'working day' if works else 'day off'}")
    if dry_run:
        click.echo("Nothing was saved.")
        return
    changed = calendar.load(years)
    for each in changed:
        click.echo(_summarise_year(each))
    click.echo("What is due by now stays due." if changed else "Nothing has changed.")


@commands.command()
@click.argument("year", type=_YEAR, required=False)
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.pass_obj
def show(calendar: CellCalendar, year: int | None, *, as_json: bool) -> None:
    """Show every loaded year, or the days of one YEAR."""
    found = [each for each in calendar.years() if year in {None, each.year}]
    if as_json:
        click.echo(json.dumps([_format_year_as_json(each) for each in found], default=str))
    elif year is None:
        for each in found:
            click.echo(_summarise_year(each))
    else:
        _print_year(found[0] if found else build_year(year))


def _select_years(year: int | None, path: Path | None, known: Callable[[int], Year]) -> list[Year]:
    try:
        if path is not None:
            found = parse_notice(path.read_bytes())
            if year not in {None, found.year}:
                raise OperatorError(f"{path} is of {found.year}, not of {year}.")
            return apply_notice(found, known)
        return list_known_years() if year is None else [load_published_year(year)]
    except ReferenceDataError as error:
        raise OperatorError(f"Nothing was loaded: {error}.") from error


def _format_year_as_json(year: Year) -> dict[str, object]:
    return msgspec.structs.asdict(year) | {"version": year.version, "working_days": _count_working_days(year)}


def _summarise_year(year: Year) -> str:
    state = "provisional" if year.provisional else "published"
    return (
        f"{year.year}  {state:<11}  {_count_working_days(year)} working days, "
        f"{len(year.holidays)} weekdays off, "
        f"{len(year.working_weekends)} weekend days worked  {year.version}"
    )


def _count_working_days(year: Year) -> int:
    return count_working_days(date(year.year, 1, 1), date(year.year, 12, 31), Calendar.of([year]))


def _print_year(year: Year) -> None:
    columns = ("", "from the first day to the last", "worked", "weekdays off", "weekends worked")
    Display().table(
        _summarise_year(year), columns, [_format_month(year, month) for month in range(1, _MONTHS + 1)]
    )


def _format_month(year: Year, month: int) -> tuple[str, ...]:
    calendar = Calendar.of([year])
    days = list(_iter_days_of_month(year.year, month))
    return (
        f"{days[0]:%b}",
        "".join(_SIGNS[calendar.is_working_day(day), is_weekend(day)] for day in days),
        str(count_working_days(days[0], days[-1], calendar)),
        _format_days_in_month(year.holidays, month),
        _format_days_in_month(year.working_weekends, month),
    )


def _format_days_in_month(days: Iterable[date], month: int) -> str:
    return " ".join(str(day.day) for day in days if day.month == month)


def _iter_days_of_month(year: int, month: int) -> Iterator[date]:
    day = date(year, month, 1)
    while day.month == month:
        yield day
        day += DAY
