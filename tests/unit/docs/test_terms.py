"""The public site and the manual use the glossary's term for an idea. ESLint checks the screens."""

import re
from pathlib import Path

import pytest

REPOSITORY = Path(__file__).parents[3]
GLOSSARY = (REPOSITORY / "docs" / "reference" / "glossary.md").read_text(encoding="utf-8")
RIVALS = re.findall(r"^\| (.+?) \(never (.+?)\) \| (.+?) \(不用(.+?)\) \|$", GLOSSARY, re.MULTILINE)
CHINESE_RIVALS = [word for found in re.findall(r"\(不用(.+?)\)", GLOSSARY) for word in found.split("、")]
PROSE = [REPOSITORY / "gateway" / "site" / "texts.yml", *(REPOSITORY / "docs" / "user").glob("*.md")]
# These are about people and facts that arrive, not about a time limit.
OTHER_MEANINGS = re.compile(r"\b(too|came|comes|come|arrives?) late\b")


def shown_texts() -> list[tuple[str, str]]:
    return [(path.name, line) for path in PROSE for line in path.read_text(encoding="utf-8").splitlines()]


def test_the_glossary_has_one_term_for_lateness() -> None:
    assert ("overdue", "超期") in {(english, chinese) for english, _, chinese, _ in RIVALS}


@pytest.mark.parametrize("english", [row[1] for row in RIVALS])
def test_no_text_has_a_word_that_the_glossary_rules_out(english: str) -> None:
    words = [rf"\b{each}\b" for each in english.split(", ")]
    ruled_out = re.compile("|".join(words), re.IGNORECASE)
    assert not [each for each in shown_texts() if ruled_out.search(OTHER_MEANINGS.sub("", each[1]))]


@pytest.mark.parametrize("word", CHINESE_RIVALS)
def test_no_text_has_a_second_name_for_a_state_or_an_act(word: str) -> None:
    assert not [each for each in shown_texts() if word in each[1]]
