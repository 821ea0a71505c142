"""The gateway merges the services' parts of a history."""

from datetime import timedelta
from uuid import UUID

import pytest

from chassis.rpc_client import RemoteRefusal, ServiceUnavailable
from contracts.history import HistoryEntry, HistoryKind, HistoryPart, HistorySubject
from contracts.registry.views.homes import HomeHistory
from contracts.vocabulary import Name
from tests.component.gateway.cell import THEN, Cell, code_of

PATH, HOME = "/homes/history?place=s1", Name(zh="1单元101", en="101")


def an_entry(kind: HistoryKind, days_ago: int, *, is_open: bool = False) -> HistoryEntry:
    at = THEN - timedelta(days=days_ago)
    return HistoryEntry(kind=kind, id=UUID(int=days_ago), title="", is_open=is_open, at=at, household="h101")


@pytest.fixture(autouse=True)
def _parts(cell: Cell) -> None:
    home = HomeHistory(
        subject=HistorySubject(community="c01", residents=(), building="s1", places=("s1",)),
        part=HistoryPart(items=(an_entry(HistoryKind.VISIT, 1), an_entry(HistoryKind.NOTICE, 4))),
        names={"h101": HOME, "h102": HOME},
    )
    cases = HistoryPart(
        open=(an_entry(HistoryKind.APPLICATION, 9, is_open=True),), items=(an_entry(HistoryKind.REPORT, 2),)
    )
    cell.rpc.tell("registry", "home_history", home)
    cell.rpc.tell("intake", "case_history", cases)
    cell.rpc.tell("governance", "decision_history", HistoryPart(items=(an_entry(HistoryKind.DECISION, 3),)))


def test_the_parts_become_one_timeline_whose_cursor_reaches_each_service(cell: Cell) -> None:
    token = cell.token("clerk", community="c01")
    found = cell.get(f"{PATH}&limit=3", token=token).get_json()
    assert [each["kind"] for each in found["items"]] == ["visit", "report", "decision"]
    assert ([each["kind"] for each in found["open"]], list(found["names"])) == (["application"], ["h101"])
    cell.get(f"{PATH}&cursor={found['next_cursor']}", token=token)
    assert [each.said["range"]["before"]["id"] for each in cell.rpc.asked[-3:]] == [str(UUID(int=3))] * 3


def test_a_service_that_is_away_is_named(cell: Cell) -> None:
    cell.rpc.tell("intake", "case_history", ServiceUnavailable())
    found = cell.get(PATH, token=cell.token("clerk", community="c01")).get_json()
    assert (found["missing"], len(found["items"])) == (["intake"], 3)


def test_intake_is_not_asked_for_a_grid_worker_or_after_registry_has_refused(cell: Cell) -> None:
    assert cell.get(PATH, token=cell.token("grid_worker", community="c01", grid="c01-g01")).status_code == 200
    cell.rpc.tell("registry", "home_history", RemoteRefusal("not_found"))
    assert code_of(cell.get(PATH, token=cell.token("clerk", community="c01"))) == "not_found"
    assert "intake" not in {each.service for each in cell.rpc.asked}
