"""Word checks see through traditional characters and invisible marks. The examples are model-labelled."""

from collections.abc import Callable

import pytest

from chassis.secrecy import asks_for_secrecy
from contracts.intake.erasure import Wording
from contracts.intake.views.erasure import BLACK
from gateway.personal_names import may_contain_name
from services.blackout import black_out
from services.intake.case.access.posts import names_post
from services.intake.case.steps.complaints import find_accusation
from services.intake.hotline.private_subjects import has_private_subject
from services.intake.incident.needs.wording import mentions_need
from services.intake.search.relevance import cut_excerpt


@pytest.mark.parametrize(
    ("check", "simplified", "traditional"),
    [
        (asks_for_secrecy, "别告诉他们我的电话", "別告訴他們我的電話"),
        (names_post, "网格员来过", "網格員來過"),
        (find_accusation, "投诉网格员", "投訴網格員"),
        (has_private_subject, "邻里纠纷", "鄰里糾紛"),
        (mentions_need, "我坐轮椅", "我坐輪椅"),
        (may_contain_name, "陈国华", "陳國華"),
    ],
)
def test_a_check_is_not_passed_by_another_way_of_writing(
    check: Callable[[str], object], simplified: str, traditional: str
) -> None:
    texts = (simplified, traditional, "\u2060".join(simplified))
    assert [bool(check(each)) for each in texts] == [True, True, True]


def test_a_name_is_blacked_out_in_either_script() -> None:
    assert black_out("陳國華即陈国华", Wording(passages=("陈国华",))) == f"{BLACK * 3}即{BLACK * 3}"


def test_an_excerpt_shows_a_match_in_traditional_characters() -> None:
    assert cut_excerpt("啊" * 200 + "路燈不亮", ["路灯"]).endswith("路燈不亮")
