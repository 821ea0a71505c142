"""`./qiaotou reference` on a database of its own."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from chassis.spreadsheet import Worksheet, write_workbook
from ops.admin.reference import ReferenceAdmin
from ops.commands.reference import commands
from tests.support.outlines import zipped_shapefile
from tests.support.patience import patient_database
from tests.support.places import seed_with_places


class District:
    """The database of registry, and the command on it."""

    def __init__(self, url: str) -> None:
        self._url = url
        self.registry = patient_database(url, source="registry", pool_size=1)

    def url(self, _service: str) -> str:
        return self._url

    def run(self, name: str, *arguments: str) -> Result:
        return CliRunner().invoke(commands.commands[name], arguments, obj=ReferenceAdmin(self))

    def said(self, *arguments: str) -> str:
        done = self.run(*arguments)
        assert done.exit_code == 0, done.output or done.exception
        return done.output


@pytest.fixture
def district(database: Callable[[str], str]) -> Iterator[District]:
    made = District(database("registry"))
    seed_with_places(made.registry)
    yield made
    made.registry.close()


def test_one_of_several_lists_of_grids_is_chosen_by_its_sheet(district: District, tmp_path: Path) -> None:
    file = tmp_path / "grids.xlsx"
    sheets = (Worksheet(name, [("社区", "网格"), (name, "第一网格")]) for name in ("东湖社区", "西湖社区"))
    file.write_bytes(write_workbook(sheets))
    assert district.run("import", str(file)).exit_code != 0
    added = json.loads(district.said("import", str(file), "--sheet", "2", "--json"))["items"]
    assert {each["name_zh"][:4] for each in added} == {"西湖社区"}


def test_an_exported_table_is_changed_checked_and_imported_from_a_day_on(
    district: District, tmp_path: Path
) -> None:
    file = tmp_path / "categories.csv"
    district.said("export", "categories", str(file))
    assert district.said("import", str(file)) == "Nothing changes: the cell has all of this.\n"
    file.write_text(
        file.read_text(encoding="utf-8-sig").replace("暴露垃圾渣土", "垃圾暴露"), encoding="utf-8"
    )
    planned = ("import", str(file), "--from", "2199-01-01", "--json")
    assert json.loads(district.said(*planned, "--dry-run"))["items"][0]["code"] == "0101"
    assert json.loads(district.said("changes", "--json")) == {"version": 0, "items": []}
    (change,) = json.loads(district.said(*planned))["items"]
    assert (change["on"], change["version"], change["by"]) == ("2199-01-01", None, "system")
    assert "planned" in district.said("changes")
    assert json.loads(district.said("import", str(file), "--json"))["version"] == 1


@pytest.mark.parametrize("table", ["departments", "places"])
def test_every_table_can_be_imported_as_it_was_exported(
    district: District, tmp_path: Path, table: str
) -> None:
    file = tmp_path / "table.csv"
    district.said("export", table, str(file))
    assert district.said("import", str(file)) == "Nothing changes: the cell has all of this.\n"


def test_outlines_are_imported_from_a_chinese_map(district: District, tmp_path: Path) -> None:
    file = tmp_path / "outlines.geojson"
    ring = "[[113.5, 37.8], [113.5, 37.81], [113.51, 37.81], [113.5, 37.8]]"
    geometry = f'{{"type": "Polygon", "coordinates": [{ring}]}}'
    feature = f'{{"type": "Feature", "properties": {{"code": "c01"}}, "geometry": {geometry}}}'
    file.write_text(f'{{"type": "FeatureCollection", "features": [{feature}]}}')
    said = district.said("import", str(file), "--coordinates", "gcj-02")
    assert "49 ha" in said
    assert district.said("import", str(file), "--coordinates", "gcj-02").startswith("Nothing changes")


def test_a_shapefile_is_imported_without_what_is_unknown(district, tmp_path):
    file = tmp_path / "outlines.zip"
    file.write_bytes(zipped_shapefile({"桥头社区": ["第二网格", "第九十网格"]}, at=(113.5, 37.8)))
    assert "第九十网格 is no community or grid" in str(district.run("import", str(file)).exception)
    assert "2 would change" in district.said("import", str(file), "--leave-unmatched", "--dry-run")
    assert "2 changed" in district.said("import", str(file), "--leave-unmatched", "--meridian", "114")


def test_working_hours_change_from_a_day_on(district: District) -> None:
    printed = district.said("hours", "08:30-12:00,14:30-18:00", "--from", "2199-06-01")
    assert printed.startswith("A working day is 08:30-12:00,14:30-18:00 from 2199-06-01 on.")
    assert "write working hours as" in str(district.run("hours", "9 to 5", "--from", "2199-06-01").exception)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("code,dept\n0101,NIX\n", "0101 names a department that does not exist"),
        ("name\nx\n", "a column is missing"),
        ("code,dept\n", "has no rows"),
    ],
)
def test_a_file_that_does_not_fit_is_refused_in_one_sentence(
    district: District, tmp_path: Path, text: str, reason: str
) -> None:
    file = tmp_path / "table.csv"
    file.write_text(text)
    assert reason in str(district.run("import", str(file)).exception)
