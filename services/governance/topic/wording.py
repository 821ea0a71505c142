"""Infers the subject of a question from its wording, using `data/subject_words.csv`. Pure."""

import csv
import re
from importlib import resources
from typing import NamedTuple

from services.governance.topic.subjects import SUBJECTS, Subject, get_subject

_SENTENCES = re.compile(r"[。?？!！;；\n]")


class SubjectMatch(NamedTuple):
    """The subjects that a question concerns.

    `subjects` holds the certain matches, and `perhaps` the possible matches among the listed subjects.
    """

    subjects: tuple[Subject, ...] = ()
    perhaps: tuple[Subject, ...] = ()


class _Phrase(NamedTuple):
    """A verb and an object that indicate a subject when they occur in one sentence.

    A phrase that is not `certain` only suggests its subject. It is ignored if a certain phrase matches,
    unless `always` is set.
    """

    subject: Subject
    certain: bool
    always: bool
    verbs: re.Pattern[str]
    objects: re.Pattern[str]

    def is_in(self, sentence: str) -> bool:
        return self.verbs.search(sentence) is not None and self.objects.search(sentence) is not None


def _load_phrases() -> tuple[_Phrase, ...]:
    path = resources.files("services.governance").joinpath("data", "subject_words.csv")
    return tuple(
        _Phrase(
            get_subject(row["subject"]),
            row["certain"] == "yes",
            row["certain"] == "always",
            re.compile(row["verbs"]),
            re.compile(row["objects"]),
        )
        for row in csv.DictReader(path.read_text(encoding="utf-8").splitlines())
    )


_PHRASES = _load_phrases()


def match_code(code: str) -> SubjectMatch:
    """Return the match for an explicitly named subject. Raises: UnknownSubject."""
    return SubjectMatch((get_subject(code),))


def match_code_and_text(code: str, text: str) -> SubjectMatch:
    """Return the match for a named subject.

    The subject `housing_renewal` also matches `rebuilding` if the text describes rebuilding.
    """
    named = match_code(code)
    rebuilding = SUBJECTS["rebuilding"]
    if code == "housing_renewal" and rebuilding in match_text(text).subjects:
        return SubjectMatch((*named.subjects, rebuilding))
    return named


def match_text(text: str) -> SubjectMatch:
    """Infer the subjects of a question from its text.

    Certain matches of listed subjects, which require a hearing or the owners' vote, take precedence. Next
    come certain matches of ordinary subjects, and last the merely possible matches.
    """
    sentences = _SENTENCES.split(text)
    found = [each for each in _PHRASES if any(map(each.is_in, sentences))]
    certain = {each.subject.code for each in found if each.certain}
    listed = {code for code in certain if SUBJECTS[code].listed}
    perhaps = {each.subject.code for each in found if each.always or not certain} - certain
    return SubjectMatch(_sort_subjects(listed or certain), _sort_subjects(perhaps))


def list_doubted_subjects(text: str, code: str | None) -> tuple[Subject, ...]:
    """Return the subjects that a text suggests, but whose special rules are not being applied to it.

    Special rules are a required hearing or a vote of the owners. `code` is the subject that the author named.
    If `code` is None, subjects that the text clearly indicates are not returned, because their rules do
    apply.
    """
    recognised = match_text(text)
    treated = recognised.subjects if code is None else match_code_and_text(code, text).subjects
    suggested = (each for each in (*recognised.subjects, *recognised.perhaps) if each not in treated)
    if not any(each.hearing or each.major for each in treated):
        return tuple(each for each in suggested if each.listed)
    # With such a subject, only subjects of the owners are doubted, and only if the text clearly names them.
    if not recognised.subjects:
        return ()
    return tuple(each for each in suggested if each.of_owners and not any(one.major for one in treated))


def list_doubted_for_residents(text: str, code: str | None) -> tuple[Subject, ...]:
    """Return `list_doubted_subjects`, plus any subject in the text that only the owners may decide.

    Use this for a question that is put to residents.
    """
    of_owners = (each for each in match_text(text).subjects if each.of_owners)
    return tuple(dict.fromkeys((*list_doubted_subjects(text, code), *of_owners)))


def _sort_subjects(codes: set[str]) -> tuple[Subject, ...]:
    return tuple(each for each in SUBJECTS.values() if each.code in codes)
