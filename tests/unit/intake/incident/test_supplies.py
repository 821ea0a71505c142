"""Which supply an incident cuts off, and which reports are about it. All texts are model-labelled."""

import json
from datetime import date
from pathlib import Path

import pytest

from contracts.categories import Flag, Traits
from contracts.intake.views.incidents import Supply
from contracts.vocabulary import Kind, Urgency
from services.intake.incident.joining.supplies import WEIGHTS, infer_supply
from services.intake.incident.joining.training import build_weights_table
from services.intake.reference.values import Category
from tools.bench.texts.joining import UNRELATED, Outages

# The model has not learned from these.
REPORTS = json.loads(Path(__file__).with_name("reports.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def outages() -> Outages:
    return Outages()


@pytest.mark.parametrize("supply", ["water", "power", "heating"])
def test_five_of_six_reports_join_the_outage_of_their_supply(outages: Outages, supply: str) -> None:
    missed = [each for each in REPORTS[supply] if supply not in outages.list_joined(each)]
    assert len(missed) <= len(REPORTS[supply]) / 6, missed


def test_unrelated_reports_join_nothing_even_under_the_category_that_the_form_offers(
    outages: Outages,
) -> None:
    for text in REPORTS[UNRELATED]:
        for category in (None, outages.find_offered_category(text)):
            assert not outages.list_joined(text, category), text


@pytest.mark.parametrize(
    ("text", "category", "joined"),
    [
        ("断水了", "0305", ["water"]),
        ("请尽快处理", "0204", ["water"]),
        ("请尽快处理", "0302", []),
        ("楼上漏水", "0204", []),
        ("电费算错了", "0280", []),
        ("停电了", "0204", ["power"]),
        ("停水了，老人没人照顾", "0803", []),
        ("就我家没水，邻居都有", None, []),
        ("又停水又停电", None, []),
        ("请问几点恢复", None, ["water", "power", "heating", "gas"]),
        ("滑梯什么时候修好", None, []),
        ("这段水管老化了", None, []),
    ],
)
def test_words_and_category_decide_together(
    outages: Outages, text: str, category: str | None, joined: list[str]
) -> None:
    assert outages.list_joined(text, category) == joined


@pytest.mark.parametrize(
    ("title", "category", "resembles", "text", "supply"),
    [
        ("计划停水", "市政设施", None, "更换阀门", Supply.WATER),
        ("东区抢修", "自来水设施", None, "正在处理", Supply.WATER),
        ("东区抢修", "冬季保障", "0303", "正在处理", Supply.HEATING),
        ("线路检修", "市政设施", None, "期间停电", Supply.POWER),
        ("计划停气", "供水爆管", None, "请关好阀门", Supply.GAS),
        ("路面积水", "供水爆管", None, "正在抽排", Supply.NONE),
        ("爆管积水", "供水爆管", None, "已关阀停水", Supply.WATER),
        ("暴雨内涝", "汛涝地质险情", None, "部分楼栋停电", Supply.NONE),
        ("路口抢险", "燃气泄漏", "0402", "请绕行", Supply.NONE),
        ("道路施工", "路面破损", None, "不会停水", Supply.NONE),
    ],
)
def test_an_incidents_supply_follows_from_title_category_and_text(
    title: str, category: str, resembles: str | None, text: str, supply: Supply
) -> None:
    own = Category(
        code="x1",
        kind=Kind.EVENT,
        department="X",
        urgency=Urgency.NORMAL,
        valid_from=date(2012, 1, 1),
        name=category,
        traits=Traits(flags=(Flag.OUTAGE,), resembles=resembles),
    )
    assert infer_supply(title, own, text) is supply


@pytest.mark.extended
def test_the_weights_are_those_that_the_examples_give() -> None:
    is_current = WEIGHTS.read_text(encoding="utf-8") == build_weights_table()
    assert is_current, "run python -m services.intake.incident.joining.training"
