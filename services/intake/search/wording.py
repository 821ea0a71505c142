"""Compares the texts of reports: matter and place separately, with words weighed by rarity. Pure.

A word is a pair of adjacent characters, as in the search index.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, partial
from math import exp, hypot, log, sqrt
from typing import NamedTuple

from services.intake.search.terms import list_pairs, normalise

# A letter names its matter early, and the limit bounds the time of a comparison.
COMPARED_CHARACTERS = 300
_NUMBER = "[0-9a-z一二三四五六七八九十]{1,4}"
# A name reaches back to the nearest word of grammar or complaint. The 路 of 路灯 or 走路 ends no name.
_NAME = "[^ 的了在是有没不很都把被到往从我坏堵漏]{2,6}?"
_PLACE = re.compile(
    f"({_NUMBER}(?:号楼|号院|单元|[栋幢号室楼层期])|小区|[东南西北]门口?|门[口前]|[路街]口|附近|旁边|对面|楼[下前后])"
    f"|({_NAME}(?:小区|社区|街道|大道|花园|家园|公园|广场|大厦|公寓|胡同|[区县镇村苑巷街]"
    f"|(?<![走道马线电短断修挡])路(?![灯面])|(?={_NUMBER}(?:号楼|[栋幢]))))"
)
_KIND_OF_ESTATE = re.compile("[小社]区")
# Courtesies and times say nothing of the matter, even where there are too few reports to show it.
_FILLER = re.compile(
    "尊敬的|领导|[您你]好|谢谢|请问|麻烦|希望|尽快|处理|解决|[有相]关部门|市民|居民|来电|反映|咨询|投诉|表示"
    "|问题|情况|严重|影响|我们|已经|现在|一直|没有|坏了|[0-9]+[年月日点时分]"
)
# Words are counted once in each batch of reports, which leaves everyday words almost no weight.
_BATCH_SIZE = 20
# As if so many other batches had been counted: among a few reports, all words weigh about the same.
_PRIOR_BATCHES = 5
# About 750 letters. Calls alone never show all the everyday words of letters.
_ENOUGH_WORDS = 70_000
# A word that only the two compared reports use is as rare as any.
_RAREST_COUNT = 2

# The sizes of a call and a letter in words of the matter, and the cosine that two of them must reach.
_CALL_WORDS, _LETTER_WORDS = 15, 70
_CALLS_ALIKE, _LETTERS_ALIKE, _UNWEIGHTED_LETTERS_ALIKE = 0.3, 0.03, 0.1
_SAME_PLACE, _OTHER_PLACE_FACTOR = 0.3, 3
# A common place supports two letters, but by no more than a multiple of what their matters share.
_PLACE_WEIGHT, _MAX_PLACE_MULTIPLE = 0.2, 4
_SPOT_WEIGHT = 0.1
_MIN_CONTAINED = 0.4


class Wording(NamedTuple):
    """The parts of a report's text that are compared.

    These are the weighted words of its matter, the weighted words of its named places, and spots such as
    3号楼 or 东门.
    """

    matter: dict[str, float]
    place: dict[str, float]
    spots: frozenset[str]


class Rarity:
    """How rare words are among reports. Without reports, all words weigh the same.

    `maturity` grows from 0 to 1 as there is enough text to tell everyday words from rare ones.
    """

    def __init__(self, groups: Iterable[Sequence[str]] = ()) -> None:
        """Count the words in groups of texts. A single group, however large, cannot make a word common."""
        counts, batches = Counter[str](), 0
        for words in _split_batches(groups):
            counts.update(words)
            batches += 1
        total = batches + _PRIOR_BATCHES
        self.maturity = min(1.0, counts.total() / _ENOUGH_WORDS)
        self._rarest = log(total / _RAREST_COUNT)
        self._weights = {word: log(total / count) for word, count in counts.items() if count > _RAREST_COUNT}

    def weigh(self, words: Iterable[str]) -> dict[str, float]:
        """Return the weights of words, scaled to a vector of length 1."""
        weights = {word: self._weights.get(word, self._rarest) for word in words}
        length = hypot(*weights.values())
        return {word: weight / length for word, weight in weights.items()}


class TextComparer:
    """Compares the texts of one request, and reads each only once."""

    def __init__(self, rarity: Rarity) -> None:
        self._wording = cache(partial(_parse_wording, rarity))
        self._letters_alike = _interpolate(_UNWEIGHTED_LETTERS_ALIKE, _LETTERS_ALIKE, rarity.maturity)

    def measure_likeness(self, text: str, other_text: str, *, same_place: bool = False) -> float:
        """Return how alike two texts are, up to about 1; 0 unless they seem to concern one matter.

        `same_place` is true if the coordinates show that both texts are about one place, whatever they call
        it.
        """
        one, other = self._wording(text), self._wording(other_text)
        if not (matter := _compute_cosine(one.matter, other.matter)):
            return 0.0
        place = _compute_cosine(one.place, other.place)
        size = sqrt(len(one.matter) * len(other.matter))
        length = min(1.0, max(0.0, (size - _CALL_WORDS) / (_LETTER_WORDS - _CALL_WORDS)))
        needed = _interpolate(_CALLS_ALIKE, self._letters_alike, length)
        if one.place and other.place and not same_place and place < _SAME_PLACE * (1 - length):
            needed *= _OTHER_PLACE_FACTOR
        if matter + min(_PLACE_WEIGHT * place, _MAX_PLACE_MULTIPLE * length * matter) < needed:
            return 0.0
        return matter * (1 + _SPOT_WEIGHT * len(one.spots & other.spots)) + _PLACE_WEIGHT * place

    def measure_containment(self, beginning: str, text: str) -> float:
        """Return the share of an unfinished text's matter that another text contains; 0 for a small share."""
        typed = self._wording(beginning).matter
        whole = self._wording(text).matter
        share = sum(weight * weight for word, weight in typed.items() if word in whole)
        return share if share >= _MIN_CONTAINED else 0.0


def _split_batches(groups: Iterable[Sequence[str]]) -> Iterator[frozenset[str]]:
    """Yield the distinct words of each batch of reports; a group of reports is never split."""
    texts: list[str] = []
    for group in groups:
        texts += (text[:COMPARED_CHARACTERS] for text in group)
        if len(texts) >= _BATCH_SIZE:
            yield list_pairs(" ".join(texts))
            texts = []


def _parse_wording(rarity: Rarity, text: str) -> Wording:
    """Split a text into its matter, its named places and its spots, and weigh their words."""
    parts = _PLACE.split(_FILLER.sub(" ", normalise(text[:COMPARED_CHARACTERS])))
    matter, spots, names = (" ".join(filter(None, parts[start::3])) for start in range(3))
    place = list_pairs(_KIND_OF_ESTATE.sub(" ", names))
    return Wording(rarity.weigh(list_pairs(matter) or place), rarity.weigh(place), frozenset(spots.split()))


def _compute_cosine(one: dict[str, float], other: dict[str, float]) -> float:
    return sum(one[word] * other[word] for word in one.keys() & other.keys())


def _interpolate(start: float, end: float, share: float) -> float:
    """Interpolate geometrically."""
    return start * exp(share * log(end / start))
