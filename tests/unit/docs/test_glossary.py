import re
from enum import StrEnum
from pathlib import Path

import pytest

from contracts.governance.views.rules import Electorate, Subject
from contracts.registry.events import Tier
from contracts.vocabulary import Kind, MediaKind, Role, Urgency
from services.dispatch.work_order.lifecycle import State as OrderState
from services.governance.vote.lifecycle import State as VoteState
from services.intake.case.model.states import State as CaseState

REPOSITORY = Path(__file__).parents[3]
GLOSSARY = (REPOSITORY / "docs" / "reference" / "glossary.md").read_text(encoding="utf-8")
ROWS = [
    [cell.strip() for cell in line.strip("|").split("|")]
    for line in GLOSSARY.splitlines()
    if line.startswith("| ") and not line.startswith("| English")
]


@pytest.mark.parametrize(
    "words", [Tier, Role, Kind, Urgency, MediaKind, CaseState, OrderState, VoteState, Electorate, Subject]
)
def test_every_word_that_is_stored_or_sent_is_in_the_glossary(words: type[StrEnum]) -> None:
    explained = {word for english, _ in ROWS for word in re.findall(r"`([^`]+)`", english)}
    assert {word.value for word in words} <= explained


def test_every_term_has_its_chinese() -> None:
    assert ROWS
    assert not [row for row in ROWS if not (row[0] and re.search("[\u4e00-\u9fff]", row[1]))]


def test_a_term_is_explained_once() -> None:
    terms = [row[0] for row in ROWS]
    assert len(terms) == len(set(terms))
