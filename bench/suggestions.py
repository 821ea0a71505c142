"""`python -m bench.suggestions`: how often the category of a report is suggested, over the demo's half-year.

The demo's texts repeat, so whole texts are held out: no case is asked about whose text was learned, from
however many other places. Of two halves of the texts, each is learned once and asked about once.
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


class Classified(NamedTuple):
    """A case of the demo: its category, its place and text, and which half of the texts it is of."""

    category: str
    text: str
    half: int


def measure(data: ReferenceData, *, learning: bool) -> Accuracy:
    """Ask about every case, after `learning` those of the other half or from sample words alone."""
    cases = _cases(data)
    ranks: list[int] = []
    for half in (0, 1):
        learned = [each for each in cases if each.half != half] if learning else []
        knowledge = _knowledge(data, learned)
        ranks += [_rank(knowledge, each) for each in cases if each.half == half]
    return Accuracy(
        cases=len(ranks),
        first=round(ranks.count(0) / len(ranks), 3),
        among_three=round(sum(rank < MOST for rank in ranks) / len(ranks), 3),
    )


def _cases(data: ReferenceData) -> list[Classified]:
    """Return the half-year's cases; the texts of a category take turns in belonging to either half."""
    halves: dict[str, dict[str, int]] = defaultdict(dict)
    found = []
    for case in half_year(SEED, 1.0, data).cases:
        text = str(case.actions[0].body["text"])
        _, _, said = text.partition(": ")
        known = halves[case.category]
        found.append(Classified(case.category, text, known.setdefault(said, len(known) % 2)))
    return found


def _knowledge(data: ReferenceData, cases: Iterable[Classified]) -> BayesModel:
    texts: dict[str, list[str]] = defaultdict(list)
    for case in cases:
        texts[case.category].append(case.text)
    begun = [initial_counts(each.code, each.name_zh) for each in data.categories if each.parent]
    return BayesModel(
        each.plus(CategoryCounts(category=each.category).with_texts(texts[each.category])) for each in begun
    )


def _rank(knowledge: BayesModel, case: Classified) -> int:
    """Return the place of the right category among the suggestions, `MOST` where it is not there."""
    guesses: Sequence[str] = [each.category for each in knowledge.guesses(case.text, most=MOST)]
    return guesses.index(case.category) if case.category in guesses else MOST


def main() -> None:
    """Print both figures."""
    data, console = reference_data.read(), Console(highlight=False)
    for title, learning in (("before a district has cases", False), ("with the other half learned", True)):
        found = measure(data, learning=learning)
        console.print(
            f"{title}: {found.first:.1%} first, {found.among_three:.1%} among the first {MOST} "
            f"({found.cases:,} cases)"
        )


if __name__ == "__main__":
    main()
