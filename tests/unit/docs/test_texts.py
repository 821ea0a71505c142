"""What people read: both languages complete, and Chinese with Chinese punctuation and no codes in it."""

import csv
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from qiaotou_department import texts as department
from qiaotou_verifier import texts as verifier

from contracts import details
from contracts.errors import CODES
from contracts.translations import SENTENCES
from services.dispatch.work_order.lifecycle import State as OrderState
from services.intake.case.lifecycle.time_limits import LIMITS
from services.intake.case.model.states import State as CaseState
from services.notify.texts.community import COMMUNITY_TEXTS
from services.notify.texts.templates import CATALOGUE, Template
from services.notify.texts.votes import VOTE_TEXTS

ROOT = Path(__file__).parents[3]
CHINESE = r"[\u4e00-\u9fff]"
# A half-width mark that touches a Chinese character or a placeholder, with or without a blank between.
HALF_WIDTH = re.compile(rf"(?:{CHINESE}|\}}) ?[,.:;?!()]|[,.:;?!()] ?(?:{CHINESE}|\{{)")
PLACEHOLDER = re.compile(r"{\w+}")
STATES = {*map(str, CaseState), *map(str, OrderState)}


class Text(NamedTuple):
    name: str
    en: str
    zh: str


def titles() -> Iterator[Text]:
    for code, problem in CODES.items():
        yield Text(code, problem.title, problem.title_zh)


def more_than_titles() -> Iterator[Text]:
    for sentence, zh in SENTENCES.items():
        yield Text(sentence, sentence, zh.replace("{field}", ""))
    for code, text in details.FROM_FIELDS:
        yield Text(code, *text)
    for words in (details.VALUES, details.NAMES, details.REASONS):
        for name, text in words.items():
            yield Text(name, *text)


def messages() -> Iterator[Text]:
    for template, text in (CATALOGUE | VOTE_TEXTS | COMMUNITY_TEXTS).items():
        yield Text(template, text.en, text.zh)


def lines_of_the_department_kit() -> Iterator[Text]:
    for name, line in department.TEXTS["en"].items():
        yield Text(name, line, department.TEXTS["zh"][name])
    for words in department.WORDS.values():
        for name, (zh, en) in words.items():
            yield Text(name, en, zh)


def lines_of_the_verifier() -> Iterator[Text]:
    for name, (zh, en) in (verifier.CHECKS | verifier.TEXTS).items():
        if re.search("[a-z]", PLACEHOLDER.sub("", en)):
            yield Text(name, en, zh)


def names_of_reference_data() -> Iterator[Text]:
    for file in ("registry/data/categories", "registry/data/departments", "governance/data/subjects"):
        with (ROOT / "services" / f"{file}.csv").open(encoding="utf-8") as rows:
            for row in csv.DictReader(rows):
                yield Text(row["code"], row["en"], row["zh"])


SOURCES = (
    titles,
    more_than_titles,
    messages,
    lines_of_the_department_kit,
    lines_of_the_verifier,
    names_of_reference_data,
)


@pytest.fixture(params=SOURCES, ids=lambda source: source.__name__)
def texts(request: pytest.FixtureRequest) -> list[Text]:
    source: Callable[[], Iterator[Text]] = request.param
    return list(source())


def test_every_text_is_there_in_both_languages_with_the_same_placeholders(texts: list[Text]) -> None:
    assert texts
    assert [each for each in texts if not re.search(CHINESE, each.zh)] == []
    assert [each for each in texts if not each.en.strip() or re.search(CHINESE, each.en)] == []
    # A name that exists in both languages is `{building_en}` in one text and `{building_zh}` in the other.
    assert [
        each
        for each in texts
        if set(PLACEHOLDER.findall(each.en.replace("_en}", "}")))
        != set(PLACEHOLDER.findall(each.zh.replace("_zh}", "}")))
    ] == []


def test_chinese_has_full_width_punctuation(texts: list[Text]) -> None:
    assert [each for each in texts if HALF_WIDTH.search(each.zh)] == []


def test_chinese_names_no_state_by_its_code(texts: list[Text]) -> None:
    assert [each for each in texts if STATES & set(re.findall("[a-z_]+", PLACEHOLDER.sub("", each.zh)))] == []


def test_whoever_is_asked_hears_how_long_there_is_to_answer() -> None:
    usual, urgent = map(str, LIMITS[CaseState.AWAITING_REPORTER])
    asked = CATALOGUE[Template.ASKED]
    assert usual == urgent == "2wd"
    assert ("2 working days" in asked.en, "2个工作日" in asked.zh) == (True, True)
