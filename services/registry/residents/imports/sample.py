"""The template workbook for an import: an empty table with headings, and a sheet that explains them."""

import csv
import io
from collections.abc import Sequence
from importlib import resources

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.spreadsheet import Worksheet, write_workbook
from contracts.registry.queries.imports import GetImportSample
from contracts.registry.views.imports import ImportSample
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports.layouts import LAYOUTS

_TITLES = {ImportKind.PERSONS: "居民", ImportKind.UNITS: "房屋"}
_EXPLAINED = ("列 Column", "怎样填写", "How to fill it in", "示例一 Example 1", "示例二 Example 2")
_WIDTH = 22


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
    table = Worksheet(title, [[each[0] for each in explained]], min_width=_WIDTH)
    return write_workbook([table, Worksheet("填写说明", [_EXPLAINED, *explained])])


def _load_sample_rows() -> list[dict[str, str]]:
    text = resources.files("services.registry").joinpath("data", "import-samples.csv").read_text("utf-8")
    return list(csv.DictReader(io.StringIO(text)))


def get_import_sample(_database: Database, _principal: Principal, query: GetImportSample) -> ImportSample:
    """Handle the query for an import's template workbook."""
    return ImportSample(content=build_sample(query.kind))


QUERIES = (answer(GetImportSample, get_import_sample),)
