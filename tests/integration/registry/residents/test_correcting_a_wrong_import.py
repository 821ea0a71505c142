"""A wrong roster is put right by undoing it, without harm to the cases that were reported since."""

from uuid import UUID

import sqlalchemy as sa

from chassis.data.engine import Database
from contracts.registry.queries.reference import FindGrid
from contracts.registry.views.import_undo import KeptReason
from services.registry.places.locating import find_grid
from tests.integration.registry.residents.test_import_previews import checked
from tests.integration.registry.residents.test_imports import CLERK, a_csv
from tests.integration.registry.residents.test_undoing_imports import (
    ROSTER,
    a_row,
    execute,
    imported,
    listed,
    undo,
)
from tests.support.messages import rows

RIGHT = a_csv(ROSTER, a_row(0, "槐柳小区3号楼1单元101"), a_row(1, "槐柳小区3号楼2单元101"))
BUILDINGS = (
    "SELECT name_zh, code FROM place WHERE tier = 'building' AND name_zh LIKE '槐柳%' AND valid_to IS NULL"
)


def import_swapped(database: Database) -> UUID:
    return imported(database, a_row(0, "槐柳小区1号楼3单元101"), a_row(1, "槐柳小区2号楼3单元101"))


def list_buildings(database: Database) -> dict[str, str]:
    return {row.name_zh: row.code for row in rows(database, BUILDINGS)}


def test_a_preview_names_the_import_that_its_rows_contradict(founded: Database) -> None:
    wrong = import_swapped(founded)
    imported(founded, a_row(2, "槐柳小区5号楼1单元101"))
    clash = checked(founded, RIGHT).clash
    assert clash is not None
    assert (clash.import_id, clash.rows) == (wrong, 2)
    undo(founded, wrong)
    again = checked(founded, RIGHT)
    assert (again.clash, again.new) == (None, 2)


def test_a_preview_does_not_advise_an_undoing_that_is_too_late(founded: Database) -> None:
    import_swapped(founded)
    execute(founded, "UPDATE import_record SET imported_at = imported_at - interval '31 days'")
    job = checked(founded, RIGHT)
    assert (job.faulty, job.clash) == (2, None)


def test_a_building_stays_if_a_case_was_placed_there(founded: Database) -> None:
    wrong = import_swapped(founded)
    find_grid(founded, CLERK, FindGrid(building=list_buildings(founded)["槐柳小区1号楼"]))
    preview = listed(founded, wrong).preview
    assert preview is not None
    assert (preview.counts.removed, preview.counts.homes, preview.counts.buildings) == (2, 2, 1)
    assert [(each.address, each.reason) for each in preview.kept] == [("槐柳小区1号楼", KeptReason.IN_USE)]
    undo(founded, wrong)
    assert list(list_buildings(founded)) == ["槐柳小区1号楼"]


def test_a_report_does_not_wait_for_an_undoing(founded: Database) -> None:
    import_swapped(founded)
    query = FindGrid(building=list_buildings(founded)["槐柳小区1号楼"])
    with founded.engine.begin() as undoing:
        undoing.execute(sa.text("DELETE FROM import_entry"))
        assert find_grid(founded, CLERK, query).grid == "c02-g01"
