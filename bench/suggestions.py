"""`python -m bench.suggestions`: measures the accuracy of category suggestions on the demo's cases.

The demo's texts repeat, so whole texts are held out: no test case has a text from the training set, even at
another address. The texts are split in two, and each half is used once for training and once for testing.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

import msgspec
from rich.console import Console

from demo.plans.plan import half_year
from services.intake.suggestion.bayes import BayesModel, CategoryCounts
from services.intake.suggestion.suggesting import MOST, initial_counts
from services.registry.places import reference_data
from services.registry.places.reference_data import ReferenceData

SEED = 2012


class Accuracy(msgspec.Struct, frozen=True, kw_only=True):
    """The share of cases whose category was suggested first, and among the first three."""

    cases: int
    first: float
    among_three: float


class LabelledCase(NamedTuple):
    """A demo case: its category, place and text, and the half of the texts that it belongs to."""

    category: str
    text: str
    half: int


def measure(data: ReferenceData, *, learning: bool) -> Accuracy:
    """Return the accuracy of the suggestions over all cases.

    With `learning`, each half of the cases is tested on a model trained on the other half. Otherwise the
    model knows only the sample words.
    """
    cases = _labelled_cases(data)
    ranks: list[int] = []
    for half in (0, 1):
        learned = [each for each in cases if each.half != half] if learning else []
        knowledge = _train(data, learned)
        ranks += [_rank_of_correct_category(knowledge, each) for each in cases if each.half == half]
    return Accuracy(
        cases=len(ranks),
        first=round(ranks.count(0) / len(ranks), 3),
        among_three=round(sum(rank < MOST for rank in ranks) / len(ranks), 3),
    )


def _labelled_cases(data: ReferenceData) -> list[LabelledCase]:
    """Return the half-year's cases; a category's texts are assigned to the two halves alternately."""
    halves: dict[str, dict[str, int]] = defaultdict(dict)
    found = []
    for case in half_year(SEED, 1.0, data).cases:
        text = str(case.actions[0].body["text"])
        _, _, said = text.partition(": ")
        known = halves[case.category]
        found.append(LabelledCase(case.category, text, known.setdefault(said, len(known) % 2)))
    return found


def _train(data: ReferenceData, cases: Iterable[LabelledCase]) -> BayesModel:
    texts: dict[str, list[str]] = defaultdict(list)
    for case in cases:
        texts[case.category].append(case.text)
    begun = [initial_counts(each.code, each.name_zh) for each in data.categories if each.parent]
    return BayesModel(
        each.plus(CategoryCounts(category=each.category).with_texts(texts[each.category])) for each in begun
    )


def _rank_of_correct_category(knowledge: BayesModel, case: LabelledCase) -> int:
    """Return the position of the correct category among the suggestions, or `MOST` if it is missing."""
    guesses: Sequence[str] = [each.category for each in knowledge.guesses(case.text, most=MOST)]
    return guesses.index(case.category) if case.category in guesses else MOST


def main() -> None:
    """Print the accuracy with and without learning."""
    data, console = reference_data.read(), Console(highlight=False)
    for title, learning in (("before a district has cases", False), ("with the other half learned", True)):
        found = measure(data, learning=learning)
        console.print(
            f"{title}: {found.first:.1%} first, {found.among_three:.1%} among the first {MOST} "
            f"({found.cases:,} cases)"
        )


if __name__ == "__main__":
    main()
