"""The template workbook for an import: an empty table with headings, and a sheet that explains them."""

import csv
import io
from collections.abc import Sequence
from importlib import resources
from typing import TYPE_CHECKING

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.spreadsheet import clean_xml_text
from contracts.registry.queries.imports import GetImportSample
from contracts.registry.views.imports import ImportSample
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports.layouts import LAYOUTS

# openpyxl takes 8 MB, and few processes ever write a workbook.
if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

_TITLES = {ImportKind.PERSONS: "居民", ImportKind.UNITS: "房屋"}
_EXPLAINED = ("列 Column", "怎样填写", "How to fill it in", "示例一 Example 1", "示例二 Example 2")
_WIDTHS = (20, 46, 46, 24, 24)
_WIDTH = 22
# The format of a text: a spreadsheet drops the last digits of identity numbers in others.
_TEXT = "@"


def build_sample(kind: ImportKind) -> bytes:
    """Return the template workbook (.xlsx) for a kind of import."""
    rows = [row for row in _load_sample_rows() if row["kind"] == kind]
    explained = [
        [LAYOUTS[kind].get_heading(row["column"]), row["zh"], row["en"], row["first"], row["second"]]
        for row in rows
    ]
    return build_workbook(_TITLES[kind], explained)


def build_workbook(title: str, explained: Sequence[Sequence[str]]) -> bytes:
    """Return a template from each column's heading, its explanation in both languages and two examples.

    The examples stand in columns on the second sheet, so that nobody imports them by mistake.
    """
    from openpyxl import Workbook  # noqa: PLC0415

    book, stream = Workbook(), io.BytesIO()
    table = book.worksheets[0]
    table.title = title
    _fill_sheet(table, [[each[0] for each in explained]], [_WIDTH] * len(explained))
    _fill_sheet(book.create_sheet("填写说明"), [_EXPLAINED, *explained], _WIDTHS)
    book.save(stream)
    return stream.getvalue()


def _load_sample_rows() -> list[dict[str, str]]:
    text = resources.files("services.registry").joinpath("data", "import-samples.csv").read_text("utf-8")
    return list(csv.DictReader(io.StringIO(text)))


def _fill_sheet(sheet: Worksheet, rows: Sequence[Sequence[str]], widths: Sequence[int]) -> None:
    from openpyxl.styles import Alignment, Font  # noqa: PLC0415
    from openpyxl.utils import get_column_letter  # noqa: PLC0415

    for number, width in enumerate(widths, start=1):
        column = sheet.column_dimensions[get_column_letter(number)]
        column.width, column.number_format = width, _TEXT
    for row in rows:
        sheet.append([clean_xml_text(each) for each in row])
    for cells in sheet.iter_rows():
        for cell in cells:
            cell.number_format, cell.alignment = _TEXT, Alignment(wrap_text=True, vertical="top")
    for cell in sheet[1]:
        cell.font = Font(bold=True)
    sheet.freeze_panes = "A2"


def get_import_sample(_database: Database, _principal: Principal, query: GetImportSample) -> ImportSample:
    """Handle the query for an import's template workbook."""
    return ImportSample(content=build_sample(query.kind))


QUERIES = (answer(GetImportSample, get_import_sample),)
