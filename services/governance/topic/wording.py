"""What a question is about that names no subject, by its own words: `data/subject_words.csv`. Pure."""

import csv
import re
from importlib import resources
from typing import NamedTuple

from services.governance.topic.subjects import SUBJECTS, Subject, subject_of

_SENTENCES = re.compile(r"[。?？!！;；\n]")


class Recognised(NamedTuple):
    """The subjects of a question, and the listed ones that it may be about if nobody has named any."""

    subjects: tuple[Subject, ...] = ()
    perhaps: tuple[Subject, ...] = ()


class _Phrase(NamedTuple):
    """Words that together, in one sentence, name a subject; or, if not `certain`, may mean it."""

    subject: Subject
    certain: bool
    verbs: re.Pattern[str]
    objects: re.Pattern[str]

    def is_in(self, sentence: str) -> bool:
        return self.verbs.search(sentence) is not None and self.objects.search(sentence) is not None


def _read() -> tuple[_Phrase, ...]:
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


_PHRASES = _read()


def named(code: str) -> Recognised:
    """Return what a question is about whose subject was named. Raises: UnknownSubject."""
    return Recognised((subject_of(code),))


def read(text: str) -> Recognised:
    """Return the listed subjects that the words name, else the ordinary ones, else what they may mean."""
    sentences = _SENTENCES.split(text)
    found = [each for each in _PHRASES if any(map(each.is_in, sentences))]
    certain = {each.subject.code for each in found if each.certain}
    if listed := {code for code in certain if SUBJECTS[code].listed}:
        return Recognised(_in_order(listed))
    if certain:
        return Recognised(_in_order(certain))
    return Recognised(perhaps=_in_order({each.subject.code for each in found}))


def doubted(text: str, code: str | None) -> tuple[Subject, ...]:
    """Return the listed subjects that a text suggests and whose rules do not apply to it.

    `code` is the subject that was named. Without one, the subjects that the text clearly names do apply.
    """
    if code is not None and subject_of(code).listed:
        return ()
    recognised = read(text)
    suggested = recognised.perhaps if code is None else (*recognised.subjects, *recognised.perhaps)
    return tuple(each for each in suggested if each.listed)


def _in_order(codes: set[str]) -> tuple[Subject, ...]:
    return tuple(each for each in SUBJECTS.values() if each.code in codes)
