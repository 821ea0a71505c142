"""`./qiaotou district` in a cell of an earlier release, which began as another district."""

import json
from datetime import timedelta
from types import SimpleNamespace

import pytest
from click.testing import CliRunner
from qiaotou_verifier.check import verify

from chassis.crypto.signing import SigningKey
from contracts.intake.commands.cases import ArchiveCase
from contracts.registry.commands.reference import DefinePlace
from contracts.registry.events import Tier
from contracts.registry.queries.district import GetDistrict
from ops.cell import Cell
from ops.cli import main
from services.governance.reference.repository import read_district_code
from services.intake.archive.keeping import append_all_seals
from services.intake.archive.queries import get_log_head
from services.intake.figures.projection import project_all
from services.intake.figures.reads import Period
from services.intake.publication.writing import publish
from services.registry import seed
from services.registry.places import reference_data
from tests.integration.reorganisation.town import FIRST_DAY

KEY = SigningKey("11" * 32, district="")
NAMED = ("--code", "330106", "--name", "西湖区")
OWN = "SELECT code FROM place WHERE code ~ '^c[0-9]' ORDER BY code"


@pytest.fixture
def run(town, tmp_path, monkeypatch):
    """Give the command on the town, which has three bundled communities beside its own."""
    data = reference_data.read()
    bundled = [each for each in data.places if each.code.startswith(("c01", "c03", "c04"))]
    with seed.begin_seeding(town.databases["registry"], seed.AS_REVIEWED) as uow:
        seed.define(data._replace(places=bundled, departments=[], categories=[], years=[]), uow)
    town.deliver()
    urls = {
        service: each.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
        for service, each in town.databases.items()
    }
    monkeypatch.setattr("ops.admin.district.SERVICES", tuple(urls))
    servers = SimpleNamespace(databases=SimpleNamespace(url=urls.__getitem__))
    monkeypatch.setattr("ops.commands.district.Servers", lambda _: servers)
    cell = Cell(tmp_path / "cell")
    cell.save_mode("production")

    def command(*arguments):
        done = CliRunner().invoke(main, ["district", "--cell", str(cell.folder), *arguments])
        assert done.exit_code == 0, done.output or done.exception
        town.deliver()
        return done.output

    return command


def codes(town):
    return [code for (code,) in town.rows("registry", OWN)]


def number(town, case_id):
    return town.rows("intake", "SELECT number FROM cases WHERE case_id = :key", key=case_id)[0][0]


def published(town, folder):
    """Settle and archive a case, and publish everything; return the code in the manifest."""
    finished = town.settle("east-1")
    town.wait(40)
    town.does("archivist", ArchiveCase, case_id=finished)
    intake = town.databases["intake"]
    project_all(intake)
    append_all_seals(intake, KEY)
    publish(intake, KEY, Period(FIRST_DAY, FIRST_DAY + timedelta(days=1)), folder, minimum_volume=1)
    return json.loads((folder / "manifest.json").read_text())["district"]


def test_invented_places_go_unless_a_service_uses_them_or_the_district_has_changed_them(town, run):
    town.report("c03-g02")
    town.grant("c04", 100)
    town.does("operator", DefinePlace, code="c01-g03", on=town.today, name_zh="翠苑网格")
    before = codes(town)
    assert "would be removed" in run(*NAMED, "--dry-run")
    assert (codes(town), town.ask(GetDistrict()).code) == (before, "140303")
    said = run(*NAMED)
    assert codes(town) == ["c01", "c01-g03", "c03", "c03-g02", "c04"]
    assert f"{len(before) - 5} invented places were removed" in said
    assert "c03 和平里社区(虚构)" in said
    assert town.rows("registry", "SELECT DISTINCT parent FROM place WHERE tier = 'community'") == [
        ("330106",)
    ]
    with pytest.raises(AssertionError, match="unknown_grid"):
        town.report("c03-g01")


def test_the_district_of_the_bundled_places_keeps_those_that_exist(town, run):
    run("--code", "140303", "--name", "矿区")
    assert codes(town) == ["c01"]


def test_the_code_of_a_removed_place_can_be_given_to_a_new_one(town, run):
    run(*NAMED)
    new = {"on": town.today, "name_zh": "翠苑", "name_en": "Cuiyuan"}
    town.does("operator", DefinePlace, code="c01", tier=Tier.COMMUNITY, parent="330106", **new)
    town.does("operator", DefinePlace, code="c01-g01", tier=Tier.GRID, parent="c01", **new)
    town.deliver()
    assert number(town, town.report("c01-g01")).startswith("330106-")


def test_new_numbers_and_signatures_carry_the_new_code_and_earlier_ones_verify(town, run, tmp_path):
    earlier = town.report("east-1")
    assert published(town, tmp_path / "before") == "140303"
    run(*NAMED)
    assert [number(town, each)[:7] for each in (earlier, town.report("east-1"))] == ["140303-", "330106-"]
    assert (
        published(town, tmp_path / "after")
        == get_log_head(town.databases["intake"], KEY).district
        == "330106"
    )
    for each in ("before", "after"):
        assert list(verify(tmp_path / each, key=KEY.public).findings) == []
    with town.databases["governance"].reading() as connection:
        assert read_district_code(connection) == "330106"
