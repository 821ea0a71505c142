import gzip
import json

import pytest

from contracts.registry.views.reference import DepartmentView
from tests.component.gateway.cell import Cell

DEPARTMENTS = tuple(
    DepartmentView(code=f"D{number}", name_zh="城管局", name_en="City management", former="")
    for number in range(50)
)


@pytest.fixture
def district(cell: Cell) -> Cell:
    cell.rpc.tell("registry", "departments", DEPARTMENTS)
    return cell


def test_reference_data_is_for_everybody(district: Cell) -> None:
    assert len(district.get("/reference/departments").get_json()["items"]) == 50
    terms = district.get("/reference/terms").get_json()
    assert terms["roles"]["grid_worker"] == {"zh": "网格员", "en": "Grid worker"}
    assert terms["life_cycles"]["case"]["states"]["answered"]["zh"] == "待核查"


@pytest.mark.parametrize("weak", ["", "W/"])
def test_reference_data_that_a_client_has_is_not_sent_again(district: Cell, weak: str) -> None:
    first = district.get("/reference/departments", headers={"Accept-Encoding": "gzip"})
    assert json.loads(gzip.decompress(first.data))["items"][0]["code"] == "D0"
    assert (first.headers["Cache-Control"], first.vary.to_header()) == ("public, no-cache", "Accept-Encoding")
    tag = weak + first.headers["ETag"].removeprefix("W/")
    again = district.get("/reference/departments", headers={"If-None-Match": tag})
    assert (again.status_code, again.data, again.headers["ETag"]) == (304, b"", first.headers["ETag"])
    district.rpc.tell("registry", "departments", DEPARTMENTS[1:])
    assert district.get("/reference/departments", headers={"If-None-Match": tag}).status_code == 200
