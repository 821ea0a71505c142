"""Suggests categories for reports from what the district has learned, and before that from sample words."""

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
from services.intake.suggestion.bayes import Knowledge, Learned, parts_of
from services.intake.suggestion.models import learned

MOST = 3
READ_AGAIN_S = 60.0
# The words of a category count as much as so many of its cases.
_AS_CASES = 20
_COUNTS = sa.text("SELECT category, cases FROM learned_category")


class LearnedStore(TableStore[str, Learned], table=learned, upsert=True):
    """What was learned, by the code of the category."""


class Suggester:
    """What a process knows of the categories; it looks once a minute whether there is more."""

    def __init__(self) -> None:
        self._categories: dict[str, Category] = {}
        self._learned: dict[str, int] = {}
        self._knowledge = self._samples = Knowledge(())
        self._next = 0.0

    def refresh(self, connection: Connection, today: date) -> None:
        """Read the categories that are in force, and what was learned of them."""
        if time.monotonic() < self._next:
            return
        self._next = time.monotonic() + READ_AGAIN_S
        known = CategoryStore.read(connection, "", {})
        in_force = {each.code: each for each in known if each.in_force(today)}
        cases = {row[0]: row[1] for row in connection.execute(_COUNTS)}
        if in_force != self._categories:
            self._samples = Knowledge(begin_with(each.code, each.name) for each in in_force.values())
        if cases != self._learned or in_force != self._categories:
            self._knowledge = Knowledge(_known_of(connection, in_force.values()))
            self._categories, self._learned = in_force, cases

    def by_sample_words(self, text: str) -> list[tuple[str, float]]:
        """Return the likeliest categories with their shares, ignoring what was learned from reports."""
        return list(self._samples.guesses(text, most=MOST))

    def suggestions(self, text: str, *, named: str | None = None) -> tuple[Suggestion, ...]:
        """Return the likeliest categories of a report, the best first; before them that which it names."""
        chosen = [(named, 1.0)] if named is not None and named in self._categories else []
        guessed = [(code, share) for code, share in self._knowledge.guesses(text, most=MOST) if code != named]
        return tuple(
            Suggestion(category=code, lead=self._categories[code].department, share=round(share, 3))
            for code, share in (*chosen, *guessed)[:MOST]
        )


def _known_of(connection: Connection, categories: Iterable[Category]) -> Iterator[Learned]:
    """Yield what is known of each category, and let other requests go on in between."""
    for category in categories:
        begun, learned = (
            begin_with(category.code, category.name),
            LearnedStore.find(connection, [category.code]),
        )
        yield begun.plus(learned[category.code]) if learned else begun
        time.sleep(0)


_SUGGESTERS: WeakKeyDictionary[Database, Suggester] = WeakKeyDictionary()


def suggester_of(database: Database) -> Suggester:
    """Return what this process knows of a database."""
    return _SUGGESTERS.setdefault(database, Suggester())


def begin_with(code: str, name: str) -> Learned:
    """Return what is known of a category before it has cases: its name and its sample words."""
    parts = parts_of(f"{name} {sample_words().get(code, '')}")
    return Learned(category=code, cases=_AS_CASES, parts=dict.fromkeys(parts, _AS_CASES))


@cache
def sample_words() -> dict[str, str]:
    """Return the sample words of categories by code."""
    return tomllib.loads(Path(__file__).with_name("words.toml").read_text(encoding="utf-8"))
