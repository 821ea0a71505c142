from typing import Any
from uuid import UUID

import pytest

from chassis.principal import Principal
from contracts.intake.queries import FindCalls, ListCases
from contracts.intake.table import GetTablePage
from services.intake.case.lists import related
from services.intake.case.queries.case_lists import find_calls, list_cases
from services.intake.table.queries import get_table_page
from tests.integration.intake.case.test_search import HOTLINE, INSPECTOR, found
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    WORKER,
    reported,
)
from tests.integration.intake.running import Intake


def filed(intake: Intake, text: str, by: Principal = RESIDENT, **more: Any) -> UUID:
    return reported(intake, by, text=text, **{"category": None, **more}).case_id


@pytest.mark.parametrize("limit", [1, 2, 3, 20])
def test_related_cases_follow_the_exact_ones_by_relevance_on_any_page(intake: Intake, limit: int) -> None:
    texts = (
        "街口路灯不亮",
        "桥上路灯不亮",
        "路灯已经三天不亮了",
        "巷子没有照明，只能摸黑",
        "有人在灯杆旁边遛狗",
        "暖气冰凉",
    )
    older, newer, *others, _ = (filed(intake, text, WORKER) for text in texts)
    assert found(intake, DISPATCHER, "路灯不亮", related=True, limit=limit) == [newer, older, *others]
    pages = [
        get_table_page(
            intake.database, CLERK, GetTablePage(q="路灯不亮", related=True, offset=at, limit=limit)
        )
        for at in range(0, 5, limit)
    ]
    rows = [(row.case_id, row.related) for page in pages for row in page.items]
    assert rows == [(newer, False), (older, False), *((each, True) for each in others)]
    assert (pages[1 // limit].total, pages[1 // limit].related) == (2, 3)
    assert found(intake, DISPATCHER, "路灯不亮") == [newer, older]
    exact_only = get_table_page(intake.database, CLERK, GetTablePage(q="路灯不亮")).items
    assert tuple(each.case_id for each in exact_only) == (
        newer,
        older,
    )


def test_a_search_that_names_two_matters_finds_either_but_not_all_of_a_road(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(related, "build_samples", lambda _: {"0103": "摆摊 烧烤摊", "0105": "油烟 呛人"})
    stall = filed(intake, "楼下烧烤到半夜", category="0202")
    filed(intake, "幸福路有人卖菜", category="0202")
    assert found(intake, DISPATCHER, "烧烤呛人", related=True) == [stall]
    assert found(intake, DISPATCHER, "幸福路呛人", related=True) == []


def test_filters_numbers_and_separate_words_narrow_related_cases(intake: Intake) -> None:
    here = filed(intake, "幸福路3号楼没有照明", WORKER)
    there = filed(intake, "矿山路3单元一片漆黑", NEIGHBOUR, grid="c02-g01", category="0202")
    assert found(intake, DISPATCHER, "幸福路路灯不亮", related=True) == [here, there]
    assert found(intake, DISPATCHER, "路灯不亮", related=True, community="c02") == [there]
    for typed in ("幸福路 路灯不亮", "3号楼路灯不亮"):
        assert found(intake, DISPATCHER, typed, related=True) == [here]
    assert found(intake, CLERK, "路灯不亮", related=True) == [here]


def test_what_the_caller_may_not_read_neither_matches_nor_displaces_a_match(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(related, "MAX_RELATED", 1)
    plain = filed(intake, "没有照明，电话13912345678", address="赛鱼小区", category="0202")
    secret = filed(intake, "路灯已经三天不亮了", confidential=True)
    assert found(intake, RESIDENT, "路灯不亮", related=True) == [secret]
    assert found(intake, CLERK, "路灯不亮", related=True) == [plain]
    assert found(intake, NEIGHBOUR, "路灯不亮", related=True) == []
    for typed, stranger in (("赛鱼 路灯", INSPECTOR), ("路灯13912345678", OFFICER)):
        assert found(intake, DISPATCHER, typed, related=True) == [plain]
        assert found(intake, stranger, typed, related=True) == []


def test_a_confidential_case_found_by_its_category_shows_none_of_its_words(intake: Intake) -> None:
    filed(intake, "巷子没有照明", confidential=True, category="0202")
    (case,) = list_cases(intake.database, CLERK, ListCases(q="路灯", related=True)).items
    assert case.matches == ()
    assert "照明" not in case.excerpt


def test_the_hotline_sees_the_passage_that_matched(intake: Intake) -> None:
    for text in ("街口路灯不亮", "这件事说来话长。" * 20 + "巷子没有照明"):
        filed(intake, text, HOTLINE, anonymous=True)
    exact, wider = find_calls(intake.database, HOTLINE, FindCalls(q="路灯不亮", related=True)).items
    assert (exact.matches, exact.excerpt) == (("路灯不亮",), "街口路灯不亮")
    assert (wider.matches, wider.excerpt) == (("照明",), "…这件事说来话长。巷子没有照明")
