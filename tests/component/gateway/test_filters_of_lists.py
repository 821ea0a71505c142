"""Filters that cannot be right are refused by name: nobody gets an empty or another list instead."""

from datetime import date

import pytest

from chassis.rpc_client import ServiceUnavailable
from contracts.intake.views.cases import CasePage
from contracts.registry.views.reference import CategoryView, DepartmentView, PlaceView
from tests.component.gateway.cell import Cell, code_of

EMPTY = CasePage(items=(), next_cursor=None)


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("state=reported&state=closed", "state"),
        ("limit=5&limit=6", "limit"),
        ("mine=true&mine=false", "mine"),
    ],
)
def test_a_repeated_filter_is_refused_by_name(cell: Cell, query: str, name: str) -> None:
    response = cell.get(f"/cases?{query}", token=cell.token("dispatcher"))
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert response.get_json()["fields"] == {name: "only_one"}
    assert cell.rpc.asked == []


def test_the_reader_is_told_what_is_repeated(cell: Cell) -> None:
    response = cell.get("/cases?state=reported&state=closed", token=cell.token("dispatcher"))
    assert response.get_json()["detail"] == "状态：一次只能有一个"


def _place(tier: str) -> PlaceView:
    code = {"community": "c01", "grid": "c01-g01"}[tier]
    return PlaceView(
        code=code,
        tier=tier,
        parent=None,
        name_zh=code,
        name_en=code,
        fictional=True,
        valid_from=date(2012, 6, 1),
        valid_to=None,
    )


@pytest.fixture
def empty(cell: Cell) -> Cell:
    """A district with one place, one category and one department, and without cases."""
    category = CategoryView(
        code="0202",
        parent="02",
        name_zh="路灯",
        name_en="Street lamp",
        kind="C",
        department="CGJ",
        urgency="N",
        limit="3wd",
        small=False,
    )
    department = DepartmentView(code="CGJ", name_zh="城管局", name_en="City management", former="")
    cell.rpc.tell("intake", "list_cases", EMPTY)
    cell.rpc.tell("registry", "places", lambda asked: (_place(asked.said["tier"]),))
    cell.rpc.tell("registry", "categories", (category,))
    cell.rpc.tell("registry", "departments", (department,))
    return cell


@pytest.mark.parametrize(
    ("name", "code"),
    [("community", "c99"), ("grid", "nowhere"), ("grid", "c01"), ("category", "CGJ"), ("lead", "0202")],
)
def test_a_code_that_does_not_exist_is_refused_by_name(empty: Cell, name: str, code: str) -> None:
    response = empty.get(f"/cases?{name}={code}&state=reported", token=empty.token("dispatcher"))
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert response.get_json()["fields"] == {name: "not_one_of_these"}


@pytest.mark.parametrize(
    "query", ["", "community=c01&grid=c01-g01&category=0202&lead=CGJ", "grid=nowhere&cursor=abc", "mine=true"]
)
def test_a_list_can_be_empty(empty: Cell, query: str) -> None:
    response = empty.get(f"/cases?{query}", token=empty.token("dispatcher"))
    assert (response.status_code, response.get_json()["items"]) == (200, [])


def test_a_list_does_not_depend_on_registry(empty: Cell) -> None:
    empty.rpc.tell("registry", "places", ServiceUnavailable())
    assert empty.get("/cases?grid=nowhere", token=empty.token("dispatcher")).status_code == 200
