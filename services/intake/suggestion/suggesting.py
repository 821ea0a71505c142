"""Suggests categories for reports, from sample words and the district's classified cases."""

import time
import tomllib
from collections.abc import Iterable, Iterator
from datetime import date
from functools import cache
from pathlib import Path
from weakref import WeakKeyDictionary

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from contracts.intake.views.cases import Suggestion
from services.intake.reference.repository import CategoryStore
from services.intake.reference.values import Category
from services.intake.suggestion.bayes import BayesModel, CategoryCounts, ngrams_of
from services.intake.suggestion.models import learned

MOST = 3
READ_AGAIN_S = 60.0
# The words of a category count as much as so many of its cases.
_AS_CASES = 20
_COUNTS = sa.text("SELECT category, cases FROM learned_category")


class CategoryCountsStore(TableStore[str, CategoryCounts], table=learned, upsert=True):
    """The training counts, by category code."""


class Suggester:
    """A process's cached classifier, which checks for new training data once a minute."""

    def __init__(self) -> None:
        self._categories: dict[str, Category] = {}
        self._learned: dict[str, int] = {}
        self._model = self._samples = BayesModel(())
        self._next = 0.0

    def refresh(self, connection: Connection, today: date) -> None:
        """Reload the categories in force and their counts, at most once a minute."""
        if time.monotonic() < self._next:
            return
        self._next = time.monotonic() + READ_AGAIN_S
        known = CategoryStore.read(connection, "", {})
        in_force = {each.code: each for each in known if each.in_force(today)}
        cases = {row[0]: row[1] for row in connection.execute(_COUNTS)}
        if in_force != self._categories:
            self._samples = BayesModel(initial_counts(each.code, each.name) for each in in_force.values())
        if cases != self._learned or in_force != self._categories:
            self._model = BayesModel(_load_counts(connection, in_force.values()))
            self._categories, self._learned = in_force, cases

    def by_sample_words(self, text: str) -> list[tuple[str, float]]:
        """Return the likeliest categories with their probabilities, using the sample words only."""
        return list(self._samples.guesses(text, most=MOST))

    def suggestions(self, text: str, *, named: str | None = None) -> tuple[Suggestion, ...]:
        """Return the likeliest categories for a report's text, best first.

        If the report already names a category (`named`), that category comes first.
        """
        chosen = [(named, 1.0)] if named is not None and named in self._categories else []
        guessed = [(code, share) for code, share in self._model.guesses(text, most=MOST) if code != named]
        return tuple(
            Suggestion(category=code, lead=self._categories[code].department, share=round(share, 3))
            for code, share in (*chosen, *guessed)[:MOST]
        )


def _load_counts(connection: Connection, categories: Iterable[Category]) -> Iterator[CategoryCounts]:
    """Yield the counts of each category, letting other requests run in between."""
    for category in categories:
        initial, learned = (
            initial_counts(category.code, category.name),
            CategoryCountsStore.find(connection, [category.code]),
        )
        yield initial.plus(learned[category.code]) if learned else initial
        time.sleep(0)


_SUGGESTERS: WeakKeyDictionary[Database, Suggester] = WeakKeyDictionary()


def suggester_of(database: Database) -> Suggester:
    """Return this process's suggester for a database."""
    return _SUGGESTERS.setdefault(database, Suggester())


def initial_counts(code: str, name: str) -> CategoryCounts:
    """Return a category's counts before it has any cases, from its name and sample words."""
    parts = ngrams_of(f"{name} {sample_words().get(code, '')}")
    return CategoryCounts(category=code, cases=_AS_CASES, parts=dict.fromkeys(parts, _AS_CASES))


@cache
def sample_words() -> dict[str, str]:
    """Return the sample words of categories by code."""
    return tomllib.loads(Path(__file__).with_name("words.toml").read_text(encoding="utf-8"))
