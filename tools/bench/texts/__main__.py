"""`python -m tools.bench.texts`: measures how well a new cell understands labelled texts."""

import csv
import lzma
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import click

from chassis.data.engine import Database
from demo.users import Users
from ops.runtime.display import Display
from ops.servers.servers import Servers
from tools.bench.cells import run_new_cell
from tools.bench.texts import calls, form, letters
from tools.bench.texts.district import District, Row

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.group()
def main() -> None:
    """Measure on CSV files in UTF-8, plain or .xz, with a column `text`."""


@main.command("calls")
@click.argument("learn", type=_FILE)
@click.argument("ask", type=_FILE)
@click.option(
    "--search", "searches", type=(str, str), multiple=True, help="A category's code, and words for it."
)
def measure_calls(learn: Path, ask: Path, searches: tuple[tuple[str, str], ...]) -> None:
    """Learn from the hotline calls in LEARN, and measure suggestions and searches on those in ASK.

    The column `label` has a call's department. `category` may list the codes of the categories that fit.
    """
    with _open_new_district() as district:
        for line in calls.measure(district, _read(learn), _read(ask), dict(searches)):
            click.echo(line)


@main.command("letters")
@click.argument("file", type=_FILE)
def measure_letters(file: Path) -> None:
    """Measure how well duplicates and recurring problems are found among the letters in FILE.

    Letters about the same problem have the same value in the column `cluster`.
    """
    with _open_new_district() as district:
        for line in letters.measure(district, _read(file)):
            click.echo(line)


@main.command("form")
@click.argument("files", type=_FILE, nargs=-1, required=True)
def measure_form(files: tuple[Path, ...]) -> None:
    """Measure how often the report form guesses the right category for the texts in FILES.

    The column `category` lists the codes that fit. No cell is needed, but run `./qiaotou web` once before.
    """
    for line in form.measure([row for each in files for row in _read(each)]):
        click.echo(line)


def _read(path: Path) -> list[Row]:
    content = lzma.decompress(path.read_bytes()) if path.suffix == ".xz" else path.read_bytes()
    return list(csv.DictReader(content.decode("utf-8-sig").splitlines(keepends=True)))


@contextmanager
def _open_new_district() -> Iterator[District]:
    """Yield an empty district, and delete it afterwards with the texts that it was given."""
    with (
        run_new_cell("texts", Display(quiet=True)) as cell,
        closing(Users(*cell.gateway, departments={}, retry_for_s=120)) as users,
        closing(Database(Servers(cell).databases.url("intake"), timeout_s=120)) as database,
    ):
        yield District(users, database)


if __name__ == "__main__":
    main(prog_name="python -m tools.bench.texts")
