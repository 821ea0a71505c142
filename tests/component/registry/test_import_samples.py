"""The table with which an import begins."""

import csv
import io
import re
from datetime import date
from pathlib import Path

import pytest
from click.testing import CliRunner
from openpyxl import load_workbook
from openpyxl.worksheet.worksheet import Worksheet

from chassis.tables.cells import Cell
from chassis.tables.errors import InvalidFile
from chassis.tables.reader import Table, read
from contracts.registry.views.people import ImportKind
from ops.commands.people import sample_
from services.registry.residents.imports import units
from services.registry.residents.imports.addresses.placing import Written, resolve_homes
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.newcomer import parse_newcomer
from services.registry.residents.imports.sample import build_sample
from tests.unit.registry.residents.test_addresses import a_directory

TODAY = date(2026, 6, 1)
KINDS = pytest.mark.parametrize("kind", list(ImportKind))


def table(kind: ImportKind, content: bytes) -> Table:
    return read(content, LAYOUTS[kind], max_rows=10, max_bytes=100_000)


def filled_in(kind: ImportKind) -> bytes:
    """Return the sample with its examples where people fill it in."""
    book = load_workbook(io.BytesIO(build_sample(kind)))
    empty, explained = book.worksheets
    columns = list(explained.iter_rows(min_row=2, values_only=True))
    for example in (3, 4):
        empty.append([column[example] for column in columns])
    stream = io.BytesIO()
    book.save(stream)
    return stream.getvalue()


@KINDS
def test_the_examples_of_a_sample_are_never_imported_by_mistake(kind: ImportKind) -> None:
    with pytest.raises(InvalidFile) as refusal:
        table(kind, build_sample(kind))
    assert refusal.value.fields == {"file": "no_rows"}


@KINDS
def test_a_sample_is_read_column_by_column_once_it_is_filled_in(kind: ImportKind) -> None:
    found, faults = table(kind, filled_in(kind)), Faults()
    assert len(found.lines) == 2
    assert None not in [column.name for column in found.columns]
    rows = {
        line.number: Written._make(line.text(name) or "" for name in Written._fields) for line in found.lines
    }
    (home,) = set(resolve_homes(rows, a_directory(), faults, community=None).values())
    lines = [
        line._replace(cells={**line.cells, "code": Cell(home), "household": Cell(home)})
        for line in found.lines
    ]
    if kind is ImportKind.UNITS:
        (deed,) = units.parse_deeds(lines, faults, demo=True, today=TODAY)
        assert len(deed.owners) == 2
    else:
        people = [parse_newcomer(line, faults, demo=True, today=TODAY).person for line in lines]
        assert [each.name for each in people] == ["示例甲", "示例乙"]
    assert faults.found == []


@KINDS
def test_the_columns_of_a_sample_keep_every_digit(kind: ImportKind) -> None:
    sheet: Worksheet = load_workbook(io.BytesIO(build_sample(kind))).worksheets[0]
    ranges = [each for each in sheet.column_dimensions.values() if each.number_format == "@"]
    assert sum(each.max - each.min + 1 for each in ranges) == sheet.max_column


def test_a_sample_explains_columns_that_are_read() -> None:
    path = Path(__file__).parents[3] / "services/registry/data/import-samples.csv"
    with path.open(encoding="utf-8") as stream:
        rows = [(ImportKind(row["kind"]), row["column"]) for row in csv.DictReader(stream)]
    assert len(set(rows)) == len(rows)
    assert [column for kind, column in rows if column not in LAYOUTS[kind].columns] == []


@KINDS
def test_a_sample_names_no_place_of_the_demo(kind: ImportKind) -> None:
    assert not re.search("c0[1-5]|阳泉|四矿|矿区|0303", str(table_of(io.BytesIO(build_sample(kind)))))


def test_the_machine_writes_the_same_table(tmp_path: Path) -> None:
    path = tmp_path / "units.xlsx"
    done = CliRunner().invoke(sample_, [str(path), "--kind", "units"])
    assert (done.exit_code, table_of(path)) == (0, table_of(io.BytesIO(build_sample(ImportKind.UNITS))))


def table_of(file: Path | io.BytesIO) -> list[tuple[object, ...]]:
    return [row for sheet in load_workbook(file) for row in sheet.iter_rows(values_only=True)]
