"""What a search means beyond its exact words, and how well a case fits it. Pure.

Only the categories' names and sample words are used. Nothing is learned from cases, so a result says nothing
about a text that the caller may not read.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from functools import lru_cache
from typing import NamedTuple

from chassis.folding import match_both_scripts
from contracts.intake.titles import TITLE_LABEL, build_headline, split_title
from contracts.limits import EXCERPT_CHARACTERS
from services.intake.search.terms import normalise

_CHINESE = re.compile("[\u3400-\u9fff]{2,}")
# 3号楼 is not 3单元, so a number keeps its unit.
_LITERAL = re.compile("[^\u3400-\u9fff]+(?:号楼|单元|[号栋幢楼层路])?")
_PARTICLES = re.compile("[的了吗呢啊]")
_MAX_CATEGORIES = 2
_BEFORE_MATCH = 12

Pairs = tuple[str, ...]


class Meaning(NamedTuple):
    """The interpretation of a search, by which related cases are found.

    `required` are the numbers and separate words that indicate no category; a related case must contain them
    as typed. `characters` has, for each other character, the pairs that it forms with its neighbours.

    `categories` are those that the search seems to mean, and `everyday` are their sample words. `vocabulary`
    matches the sample words of any category. `particulars` are the characters that the categories do not
    explain, such as a road's name.

    `second_matter` is true if the particulars make up half the search and belong to one other category. A
    case that contains the particulars is then related, even if it lacks the rest of the search.
    """

    typed: tuple[str, ...]
    required: tuple[str, ...]
    characters: tuple[Pairs, ...]
    particulars: tuple[Pairs, ...]
    categories: tuple[str, ...]
    everyday: tuple[str, ...]
    vocabulary: re.Pattern[str]
    second_matter: bool


def interpret_search(words: tuple[str, ...], samples: Mapping[str, str]) -> Meaning:
    """Interpret the words of a search; `samples` are the name and sample words of each category, by code."""
    fits = {code: max(_score_fit(word, sample) for word in words) for code, sample in samples.items()}
    best = max(fits.values(), default=0)
    categories = tuple(code for code, fit in fits.items() if fit == best > 0)[:_MAX_CATEGORIES]
    sample = normalise(" ".join(samples[code] for code in categories))
    loose = [word for word in words if len(words) == 1 or _score_fit(word, sample)]
    required = [part for word in words for part in (_LITERAL.findall(word) if word in loose else [word])]
    characters = tuple(each for word in loose for each in _list_character_pairs(word))
    particulars = tuple(each for each in characters if not _count_found([each], sample))
    explaining = sum(_count_found(particulars, each) == len(particulars) for each in samples.values())
    return Meaning(
        typed=words,
        required=tuple(required),
        characters=characters,
        particulars=particulars,
        categories=categories,
        everyday=tuple(dict.fromkeys(word for word in sample.split() if len(word) > 1)),
        vocabulary=_compile_vocabulary(" ".join(samples.values())),
        second_matter=explaining == 1 and 2 * len(particulars) >= len(characters),
    )


def score_relevance(
    meaning: Meaning, text: str, address: str, category: str | None, *, is_outdated: bool = False
) -> float:
    """Return how well a case fits a search, or 0 if it is unrelated. The texts are normalised."""
    share = _count_found(meaning.characters, f"{text} {address}") / len(meaning.characters)
    known = set(meaning.vocabulary.findall(text))
    words = known.intersection(meaning.everyday)
    # The code of an outdated category meant something else when the case got it.
    is_of_category = category in meaning.categories and not is_outdated
    has_second = meaning.second_matter and _count_found(meaning.particulars, text) == len(meaning.particulars)
    # Somebody has read it and found another matter, which one stray word does not outweigh.
    if category is not None and not (is_of_category or has_second) and share < 1 and len(words) <= 1:
        return 0
    # A part of what was typed says less than a synonym of the whole, and `share` has counted it already.
    parts = sum(any(word in each and word != each for each in meaning.typed) for word in words)
    # A text that is mostly about other matters only mentions this one.
    return share**2 + (2 * len(words) - parts) / (len(known) + 1) + is_of_category / 2


def find_matches(meaning: Meaning, text: str) -> tuple[str, ...]:
    """Return the words to highlight: the typed words, plus related words if the text lacks a typed word."""
    plain = normalise(text)
    if all(word in plain for word in meaning.typed):
        return meaning.typed
    pairs = (pair for each in meaning.characters for pair in each)
    words = dict.fromkeys((*meaning.typed, *meaning.required, *pairs, *meaning.everyday))
    return tuple(word for word in words if word in plain)


def cut_excerpt(text: str, words: Collection[str]) -> str:
    """Return a text's headline if it shows a match, and otherwise an excerpt around the first match."""
    patterns = [re.compile(match_both_scripts(re.escape(word)), re.IGNORECASE) for word in words]
    title = split_title(text)[0]
    headline = build_headline(text)

    def find(within: str) -> int | None:
        return min((found.start() for each in patterns if (found := each.search(within))), default=None)

    in_headline, in_text = find(headline), find(text)
    if in_text is None or (in_headline is not None and (title or in_headline <= 2 * _BEFORE_MATCH)):
        return headline
    start = max(in_text - _BEFORE_MATCH, len(TITLE_LABEL + title) + 1 if title else 0)
    return (f"{title}…{text[start:]}" if start else text)[:EXCERPT_CHARACTERS]


@lru_cache(maxsize=1)
def _compile_vocabulary(samples: str) -> re.Pattern[str]:
    """Return a pattern for any of the words, longest first, so that 乱停车 is read as one word."""
    return re.compile("|".join(sorted(set(normalise(samples).split()), key=len, reverse=True)))


def _list_character_pairs(word: str) -> list[Pairs]:
    """Return, for each Chinese character of a word, the pairs that it forms with its neighbours."""
    runs = _CHINESE.findall(_PARTICLES.sub(" ", _LITERAL.sub(" ", word)))
    return [
        tuple(run[start : start + 2] for start in (at - 1, at) if 0 <= start < len(run) - 1)
        for run in runs
        for at in range(len(run))
    ]


def _count_found(characters: Iterable[Pairs], text: str) -> int:
    """Count the characters that occur in a text next to one of their neighbours from the search."""
    return sum(any(pair in text for pair in pairs) for pairs in characters)


def _score_fit(word: str, sample: str) -> int:
    """Score how well a category's sample words explain a typed word.

    The score is 0 unless they cover most of the word, or the word contains one of them.
    """
    characters = _list_character_pairs(word)
    found = _count_found(characters, sample)
    whole = max((len(each) for each in sample.split() if each in word), default=0)
    return found + whole if whole or 2 * found > len(characters) else 0
