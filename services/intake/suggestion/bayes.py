"""A naive Bayes classifier of reports over n-grams of one to three characters. Pure."""

import math
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import chain
from typing import NamedTuple

import msgspec

# Digits, blanks and marks say nothing of the matter, and house and phone numbers are not kept.
_RUNS = re.compile(r"[^\W\d_]+")
_LONGEST = 3
# A category keeps its most frequent parts: it may grow to `_MOST`, and is then cut to `_KEPT`. A part that is
# new has time to come again before the next cut.
_MOST, _KEPT = 6_000, 3_000
# How much of a part's frequency within a category comes from its frequency everywhere. The higher it is, the
# less the parts count that a category has not shown yet.
_EVERYWHERE = 0.97


class CategoryCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The training counts of one category: its number of cases, and how many contain each n-gram."""

    category: str
    cases: int = 0
    parts: dict[str, int] = {}

    def with_texts(self, texts: Sequence[str]) -> "CategoryCounts":
        """Return the counts with the texts of more cases added."""
        parts = Counter(self.parts)
        parts.update(chain.from_iterable(map(ngrams_of, texts)))
        kept = parts if len(parts) <= _MOST else dict(parts.most_common(_KEPT))
        return CategoryCounts(category=self.category, cases=self.cases + len(texts), parts=dict(kept))

    def plus(self, other: "CategoryCounts") -> "CategoryCounts":
        """Return the sum of both sets of counts."""
        parts = Counter(self.parts)
        parts.update(other.parts)
        return CategoryCounts(category=self.category, cases=self.cases + other.cases, parts=dict(parts))


class Guess(NamedTuple):
    """A category and its probability; the probabilities of all categories add up to 1."""

    category: str
    share: float


class BayesModel:
    """The classifier, built from the n-gram counts of all categories."""

    def __init__(self, learned: Iterable[CategoryCounts]) -> None:
        self._categories: list[str] = []
        self._cases: list[int] = []
        self._sums: list[float] = []
        # The categories in which a part stands, by their number, with how often it does.
        self._found: dict[str, list[tuple[int, float]]] = {}
        for each in learned:
            if each.cases:
                self._add(each)
        self._all = sum(self._sums) or 1.0
        self._weights: dict[str, list[tuple[int, float]]] = {}

    def _add(self, learned: CategoryCounts) -> None:
        """Add one category's training counts to the model."""
        number = len(self._categories)
        self._categories.append(learned.category)
        self._cases.append(learned.cases)
        # By the square root: what one person reports fifty times does not outweigh all the others.
        often = {part: math.sqrt(cases) for part, cases in learned.parts.items()}
        self._sums.append(sum(often.values()))
        for part, times in often.items():
            self._found.setdefault(part, []).append((number, times))

    def guesses(self, text: str, *, most: int) -> tuple[Guess, ...]:
        """Return the likeliest categories of a text, the best first."""
        cases = sum(self._cases)
        scores = [math.log(each / cases) for each in self._cases]
        for part in ngrams_of(text):
            for number, weight in self._weights_of(part):
                scores[number] += weight
        return self._best(scores, most)

    def _weights_of(self, part: str) -> list[tuple[int, float]]:
        """Return an n-gram's weight for each category, computed on first use."""
        found, weights = self._found.get(part, []), self._weights.get(part)
        if found and weights is None:
            everywhere = sum(times for _, times in found) / self._all
            weights = [(number, self._weight(number, times, everywhere)) for number, times in found]
            self._weights[part] = weights
        return weights or []

    def _weight(self, number: int, times: float, everywhere: float) -> float:
        """Return an n-gram's log weight for the category with index `number`."""
        more_often = times / self._sums[number] / everywhere
        return math.log1p(more_often * (1 - _EVERYWHERE) / _EVERYWHERE)

    def _best(self, scores: list[float], most: int) -> tuple[Guess, ...]:
        """Convert the categories' scores to probabilities, and return the `most` likeliest."""
        if not scores:
            return ()
        highest = max(scores)
        weights = [math.exp(score - highest) for score in scores]
        ranked = sorted(zip(weights, self._categories, strict=True), key=lambda each: (-each[0], each[1]))
        return tuple(Guess(category, weight / sum(weights)) for weight, category in ranked[:most])


def ngrams_of(text: str) -> set[str]:
    """Return all n-grams of one to three characters in a text."""
    return {
        run[start : start + length]
        for run in _RUNS.findall(text.casefold())
        for length in range(1, _LONGEST + 1)
        for start in range(len(run) - length + 1)
    }
