"""Infers the subject of a question from its wording, using `data/subject_words.csv`. Pure."""

import csv
import re
from importlib import resources
from typing import NamedTuple

from services.governance.topic.subjects import SUBJECTS, Subject, subject_of

_SENTENCES = re.compile(r"[。?？!！;；\n]")


class SubjectMatch(NamedTuple):
    """The subjects that a question concerns.

    `subjects` holds the certain matches. If there are none, `perhaps` holds the possible matches among the
    subjects that require a hearing or a special majority.
    """

    subjects: tuple[Subject, ...] = ()
    perhaps: tuple[Subject, ...] = ()


class _Phrase(NamedTuple):
    """A verb and an object that, in one sentence, indicate a subject, with or without certainty."""

    subject: Subject
    certain: bool
    verbs: re.Pattern[str]
    objects: re.Pattern[str]

    def is_in(self, sentence: str) -> bool:
        return self.verbs.search(sentence) is not None and self.objects.search(sentence) is not None


def _load_phrases() -> tuple[_Phrase, ...]:
    path = resources.files("services.governance").joinpath("data", "subject_words.csv")
    return tuple(
        _Phrase(
            subject_of(row["subject"]),
            row["certain"] == "yes",
            re.compile(row["verbs"]),
            re.compile(row["objects"]),
        )
        for row in csv.DictReader(path.read_text(encoding="utf-8").splitlines())
    )


_PHRASES = _load_phrases()


def from_code(code: str) -> SubjectMatch:
    """Return the match for an explicitly named subject. Raises: UnknownSubject."""
    return SubjectMatch((subject_of(code),))


def from_text(text: str) -> SubjectMatch:
    """Infer the subjects of a question from its text.

    Certain matches of listed subjects, which require a hearing or a special majority, take precedence. Next
    come certain matches of ordinary subjects, and last the merely possible matches.
    """
    sentences = _SENTENCES.split(text)
    found = [each for each in _PHRASES if any(map(each.is_in, sentences))]
    certain = {each.subject.code for each in found if each.certain}
    if listed := {code for code in certain if SUBJECTS[code].listed}:
        return SubjectMatch(_subjects_in_table_order(listed))
    if certain:
        return SubjectMatch(_subjects_in_table_order(certain))
    return SubjectMatch(perhaps=_subjects_in_table_order({each.subject.code for each in found}))


def doubted_subjects(text: str, code: str | None) -> tuple[Subject, ...]:
    """Return the subjects with special rules that a text suggests but is not being treated under.

    Special rules are a required hearing or a special majority. `code` is the subject that the author named.
    If it is None, subjects that the text clearly indicates are not returned, because their rules do apply.
    """
    if code is not None and subject_of(code).listed:
        return ()
    recognised = from_text(text)
    suggested = recognised.perhaps if code is None else (*recognised.subjects, *recognised.perhaps)
    return tuple(each for each in suggested if each.listed)


def _subjects_in_table_order(codes: set[str]) -> tuple[Subject, ...]:
    return tuple(each for each in SUBJECTS.values() if each.code in codes)
