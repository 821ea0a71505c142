"""What a question says that names no subject.

`questions_model_labelled.csv` has questions to residents with their subjects; a model wrote and labelled
them.
"""

import csv
from pathlib import Path

import pytest

from services.governance.topic import wording
from services.governance.topic.subjects import SUBJECTS

QUESTIONS = Path(__file__).with_name("questions_model_labelled.csv")
LISTED = {code for code, subject in SUBJECTS.items() if subject.listed}


@pytest.fixture(scope="module")
def questions() -> list[tuple[str, str]]:
    with QUESTIONS.open(encoding="utf-8", newline="") as file:
        return [(row["subject"], row["question"]) for row in csv.DictReader(file)]


def codes(text: str) -> set[str]:
    return {each.code for each in wording.match_text(text).subjects}


def test_no_question_on_a_listed_subject_passes_for_an_ordinary_one(questions: list[tuple[str, str]]) -> None:
    listed = [text for subject, text in questions if subject in LISTED]
    assert {subject for subject, _ in questions} == LISTED | {"ordinary"}
    assert [
        text for text in listed if not codes(text) & LISTED and not wording.match_text(text).perhaps
    ] == []


def test_hardly_an_ordinary_question_is_asked_about_and_none_is_taken_for_a_listed_one(
    questions: list[tuple[str, str]],
) -> None:
    ordinary = [text for subject, text in questions if subject == "ordinary"]
    assert [text for text in ordinary if codes(text) & LISTED] == []
    assert sum(bool(wording.match_text(text).perhaps) for text in ordinary) <= len(ordinary) // 50


def test_every_listed_subject_counts_that_a_question_names() -> None:
    assert codes("是否修订居民公约并调整收费标准?") == {"fee"}
    assert codes("是否将绿地改成停车位?") == {"public_space", "parking", "common_parts"}


def test_words_of_different_sentences_are_not_read_together() -> None:
    assert codes("是否组织合唱? 幼儿园的孩子也来。增设一场晚会。") == {"culture"}
