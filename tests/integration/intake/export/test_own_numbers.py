"""Intake learns the district's own numbers, and who leads for a street, from registry's events."""

from msgspec.structs import replace

from contracts.registry.events import DepartmentDefined
from contracts.registry.remits import Remit, RemitKind
from services.intake.export.runner import EXPORTS
from tests.integration.intake.district import categories, places, reported
from tests.integration.intake.export.test_exports import ask, read
from tests.integration.intake.hotline.test_hotline import a_ticket, imported

REMIT = Remit(kind=RemitKind.STREET, supervisor="ZJJ", places=("c01",), categories=())
OFFICE = DepartmentDefined(code="HXJD", name_zh="河西街道办事处", name_en="-", remit=REMIT, number="40")


def test_a_street_office_leads_in_its_own_street_only_and_is_exported_by_its_number(intake):
    lamps, grid = dict(categories())["category:0202"], dict(places())["place:c01-g01"]
    intake.tell(
        "registry",
        ("department:HXJD", OFFICE),
        ("category:0202", replace(lamps, street_leads=True)),
        ("place:c01-g01", replace(grid, number="7101")),
    )
    for code in ("c01-g01", "c02-g01"):
        reported(intake, grid=code, category="0202")
    export_id = ask(intake)
    EXPORTS.run_queued(intake.database)
    assert {(row.lead, row.lead_number, row.grid_number) for row in read(intake, export_id)} == {
        ("HXJD", "40", "7101"),
        ("CGJ", None, None),
    }


def test_a_ticket_is_exported_with_the_citys_number_source_and_kind(intake):
    imported(intake, a_ticket("S-01", source="市长信箱", kind="投诉"))
    reported(intake)
    export_id = ask(intake)
    EXPORTS.run_queued(intake.database)
    assert {
        (row.channel, row.city_number, row.city_source, row.city_kind) for row in read(intake, export_id)
    } == {
        ("hotline", "S-01", "市长信箱", "投诉"),
        ("app", None, None, None),
    }
