import gzip

import msgspec

from contracts.intake.views.figures import Overview, StepCount
from tests.component.gateway.cell import THEN, Cell

NOW = Overview(
    at=THEN,
    steps=(StepCount(step=1, cases=31, late=15, today=16),),
    communities=(),
    departments=(),
    grids=(),
    days=(),
    months=(),
    moved=(),
)


def test_everybody_who_looks_at_the_same_moment_gets_one_answer(cell: Cell) -> None:
    cell.rpc.tell("intake", "overview", NOW)
    plain = cell.get("/figures/overview", token=cell.token("inspector"))
    small = cell.get("/figures/overview", token=cell.token("dispatcher"), headers={"Accept-Encoding": "gzip"})
    assert (plain.content_encoding, small.content_encoding) == (None, "gzip")
    assert plain.data == gzip.decompress(small.data) == msgspec.json.encode(NOW)
    assert [each.service for each in cell.rpc.asked] == ["intake"]


def test_a_shared_answer_is_not_for_those_who_may_not_ask(cell: Cell) -> None:
    cell.rpc.tell("intake", "overview", NOW)
    assert cell.get("/figures/overview", token=cell.token("inspector")).status_code == 200
    assert cell.get("/figures/overview", token=cell.token("resident")).status_code == 403
    assert cell.get("/figures/overview").status_code == 401


def test_a_communitys_staff_never_get_the_shared_answer(cell: Cell) -> None:
    cell.rpc.tell("intake", "overview", NOW)
    cell.get("/figures/overview", token=cell.token("inspector"))
    clerk = cell.token("clerk", community="c01")
    cell.get("/figures/overview", token=clerk)
    cell.get("/figures/overview?community=c01", token=clerk)
    assert len(cell.rpc.asked) == 3
