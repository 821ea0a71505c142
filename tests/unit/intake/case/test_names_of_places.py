import pytest

from services.intake.recurring.place_names import find_name_endings


@pytest.mark.parametrize("text", ["王建国家院里堆满了废品", "邻居张桂园总是半夜吵闹", "赵大强家养鸡场很臭"])
def test_a_person_or_a_household_is_no_place(text):
    assert find_name_endings(text) == set()


@pytest.mark.parametrize(
    ("text", "key"), [("幸福家园停水", "福家园"), ("李家沟塌方", "李家沟"), ("家具厂冒烟", "家具厂")]
)
def test_a_place_may_have_the_word_for_home_in_its_name(text, key):
    assert find_name_endings(text) == {key}


def test_a_lamp_is_no_road():
    assert [find_name_endings(text) for text in ("小区门口路灯不亮", "建设路路灯不亮")] == [set(), {"建设路"}]
