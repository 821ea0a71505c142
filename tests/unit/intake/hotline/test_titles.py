"""Lists call a report by its title, or else by its words after the greeting."""

import pytest

from contracts.intake.titles import add_title, build_headline, split_title
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.search.relevance import cut_excerpt

WORDS = "我家门口的路灯不亮。"


@pytest.mark.parametrize(
    "greeting",
    [
        "",
        "您好，",
        "领导，",
        "王县长：",
        "尊敬的领导您好",
        "你好，尊敬的各位领导！\n",
        "尊敬的区长：\n　　您好！首先，感谢您在百忙之中读我的信。",
        "Dear Mayor, ",
    ],
)
def test_a_greeting_is_left_out_of_the_headline(greeting):
    assert build_headline(greeting + WORDS) == WORDS


@pytest.mark.parametrize(
    "text",
    ["您好！", "村书记占了我家的地", "请你好好管管", "着火了，领导你好", "感谢环卫工人", "【燃气】漏气"],
)
def test_words_that_say_something_stay_in_the_headline(text):
    assert build_headline(text) == text


def test_a_title_is_one_line_and_never_displaces_the_callers_words():
    assert split_title(add_title("路灯\n不亮", WORDS)) == ("路灯 不亮", WORDS)
    longest = "灯" * MAX_TEXT_LENGTH
    assert (add_title("路灯", longest), add_title(WORDS, WORDS)) == (longest, WORDS)


def test_a_search_shows_the_title_and_a_match_that_lies_further_on():
    text = add_title("夜里太黑", f"尊敬的领导：{'很久了。' * 9}{WORDS}")
    assert cut_excerpt(text, ["太黑"]) == cut_excerpt(text, []) == "夜里太黑"
    assert cut_excerpt(text, ["路灯"]).startswith("夜里太黑…")
    assert cut_excerpt(text, ["路灯"]).endswith("路灯不亮。")
