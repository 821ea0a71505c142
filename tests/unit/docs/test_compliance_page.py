"""The compliance page gives a district the facts for its assessments, and the same ones in both languages."""

import re
from pathlib import Path

import pytest

OPERATOR = Path(__file__).parents[3] / "docs" / "operator"
ENGLISH, CHINESE = ((OPERATOR / name).read_text("utf-8") for name in ("compliance.md", "compliance.zh-CN.md"))
# What a translation leaves as it is. The twins are compared line by line.
SHARED = {
    "headings, rows and items": re.compile(r"^#+|^-|\|"),
    "articles and figures": re.compile(r"\d+"),
    "addresses": re.compile(r"`[^`]+`"),
    "linked pages": re.compile(r"\]\(([\w./-]+?)(?:\.zh-CN)?\.md"),
}
LANGUAGE_LINK = re.compile(r"\[简体中文\]")
LINK_TO_A_HEADING = re.compile(r"\(#[^)]+\)")
CHINESE_TERM = re.compile(r"[\u4e00-\u9fff、]+")


def lines_of(page: str) -> list[str]:
    return LINK_TO_A_HEADING.sub("", page).splitlines()


def test_pipl_55_each_ground_for_an_assessment_has_its_facts() -> None:
    assert re.findall(r"^\| 55\((\d)\)", ENGLISH, re.MULTILINE) == ["1", "2", "3", "3", "3", "4", "5"]


@pytest.mark.parametrize(
    ("page", "link"),
    [
        ("going-live.md", "compliance.md#the-impact-assessment"),
        ("going-live.zh-CN.md", "compliance.zh-CN.md#个人信息保护影响评估"),
    ],
)
def test_pipl_55_going_live_asks_for_the_assessment(page: str, link: str) -> None:
    assert link in (OPERATOR / page).read_text("utf-8")


@pytest.mark.parametrize("shared", SHARED.values(), ids=SHARED)
def test_each_line_has_the_same_facts_in_both_languages(shared: re.Pattern[str]) -> None:
    pairs = zip(lines_of(ENGLISH), lines_of(CHINESE), strict=True)
    assert [(en, zh) for en, zh in pairs if sorted(shared.findall(en)) != sorted(shared.findall(zh))] == []


def test_the_english_page_quotes_the_official_terms_of_the_chinese_one() -> None:
    pairs = zip(lines_of(LANGUAGE_LINK.sub("", ENGLISH)), lines_of(CHINESE), strict=True)
    quoted = [(term, zh) for en, zh in pairs for term in CHINESE_TERM.findall(en)]
    assert quoted
    assert [term for term, zh in quoted if term not in zh] == []
