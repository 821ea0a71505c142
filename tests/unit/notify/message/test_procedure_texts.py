"""Each procedure speaks its own language in messages."""

import re
from collections.abc import Iterator

import pytest

from contracts.procedures import PROCEDURES, Procedure
from contracts.text import Text
from contracts.vocabulary import DeadlineReason
from services.notify.texts.rendering import render_text
from services.notify.texts.templates import Template

OF_REPAIRS = re.compile(
    "修|返工|解决|核查|现场|问题|fix|repair|rework|redo|solved|problem"
    "|(its|our) check|checked|check the result",
    re.IGNORECASE,
)
WITH_OWN_WORDS = [each for each, rules in PROCEDURES.items() if rules.findings]
NAME = Text("Grid 1", "一网格")


def render_all(procedure: Procedure, name: Text | None) -> Iterator[Text]:
    rules = PROCEDURES[procedure]
    again = [DeadlineReason.REOPENING, *([DeadlineReason.REWORK] if rules.reworks else [])]
    for occasion in ("", "due_at_s", *again, *rules.findings):
        for template in Template:
            yield render_text(template, number="1", name=name, figures={occasion: 1, procedure: 1})


@pytest.mark.parametrize("name", [NAME, None])
@pytest.mark.parametrize("procedure", Procedure)
def test_only_a_procedure_without_findings_speaks_of_repairs(procedure: Procedure, name: Text | None) -> None:
    found = {each for text in render_all(procedure, name) for each in text if OF_REPAIRS.search(each)}
    assert bool(found) is (procedure not in WITH_OWN_WORDS), found


def test_the_messages_of_a_confidential_case_reveal_neither_its_procedure_nor_its_finding() -> None:
    assert len({frozenset(render_all(each, None)) for each in WITH_OWN_WORDS}) == 1
