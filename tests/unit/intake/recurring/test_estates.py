import pytest

from services.intake.recurring.estates import find_estates


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("翠柳新城的电梯停了", "翠柳新城"),
        ("市民反映桥东街道白鹭花园小区3号楼漏水", "白鹭花园"),
        ("我住在望江小区，没有暖气", "望江小区"),
        ("建设路8号云水人家二期至今不交房", "云水人家"),
        ("李家湾小区停水", "李家湾"),
        ("302室王建国翠柳新城停水", "翠柳新城"),
    ],
)
def test_an_estate_is_named_without_the_words_before_it(text: str, name: str) -> None:
    assert find_estates([text]) == [name]


@pytest.mark.parametrize(
    "text",
    [
        "我们小区停水",
        "施工车辆挡住了老旧小区的门",
        "水管爆了，淹没小区道路",
        "紫竹苑路积水",
        "我叫张桂苑，家里停电",
        "王建国小区里乱停车",
        "3号楼502小区门禁坏了",
    ],
)
def test_a_common_noun_a_road_a_person_or_a_door_is_no_estate(text: str) -> None:
    assert find_estates([text]) == [None]


def test_a_name_that_one_text_shows_plainly_is_found_in_the_others() -> None:
    texts = ["我是云水人家小区的业主", "云水人家何时交房", "白鹭花园停水", "赶紧修修白鹭花园"]
    assert find_estates(texts) == ["云水人家", "云水人家", "白鹭花园", "白鹭花园"]
