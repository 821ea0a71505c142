"""Suggests categories and departments for reports, from sample words and the district's own cases."""

import time
from collections.abc import Iterable, Iterator
from datetime import date, datetime
from itertools import islice
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Engine

from chassis.data.engine import Database
from contracts.categories import OTHER_MATTERS, Purpose
from contracts.intake.views.cases import Suggestion
from contracts.procedures import Procedure
from services.intake.reference.repository import CategoryStore, DepartmentStore
from services.intake.reference.values import Category, choose_holder
from services.intake.suggestion import repository
from services.intake.suggestion.linear import Guess, LinearModel, build_from_samples
from services.intake.suggestion.repository import Models
from services.sample_words import load_sample_words

MAX_SUGGESTIONS = 3
READ_AGAIN_S = 15.0
# Once the department is known, its own categories count as so many times likelier.
_OWN_CATEGORY = 5
_SUSPICIOUS_SHARE = 0.1
# Several categories may borrow the same sample words. Their names must outweigh those to tell them apart.
_NAME_REPEATS = 2


class Suggester:
    """A process's copy of the trained `models`, and of the code of the `staff_complaint` category."""

    def __init__(self) -> None:
        self.models = Models()
        self._categories: dict[str, Category] = {}
        self._departments: set[str] = set()
        self._samples = self._own_samples = self._model = LinearModel()
        self._suggested: set[str] = set()
        self.staff_complaint: str | None = None
        self._trained_at: datetime | None = None
        self._next = 0.0

    def refresh(self, connection: Connection, today: date) -> None:
        """Reload the categories and departments in force and the models, at most every `READ_AGAIN_S`."""
        if time.monotonic() < self._next:
            return
        in_force = load_categories_in_force(connection, today)
        working = DepartmentStore.read(connection, "WHERE NOT removed", {})
        # A local body is chosen by the place, which the text does not tell.
        self._departments = {each.code for each in working if each.remit is None}
        if (trained_at := repository.read_training_time(connection)) != self._trained_at:
            self.models = repository.load(connection)
            self._trained_at = trained_at
        self.use_categories(in_force, today)
        self._next = time.monotonic() + READ_AGAIN_S

    def use_categories(self, in_force: dict[str, Category], today: date) -> None:
        """Suggest from these categories, by the trained model if it fits them."""
        if in_force != self._categories:
            self._categories = in_force
            self._samples = build_from_samples(build_samples(in_force.values()))
            own = build_samples(filter(is_suggested, in_force.values()))
            self._suggested = set(own)
            self._own_samples = self._samples if len(own) == len(in_force) else build_from_samples(own)
        self._model = self.models.categories if self._is_model_usable() else self._own_samples
        holder = choose_holder(in_force.values(), Purpose.STAFF_COMPLAINT, today)
        self.staff_complaint = None if holder is None else holder.code

    def _is_model_usable(self) -> bool:
        """Return whether the trained model knows a category in force, and none in an earlier meaning."""
        known = [code for code in self.models.categories.labels if code in self._suggested]
        return bool(known) and all(self.get_meaning(code) == self.models.meanings.get(code) for code in known)

    def get_category(self, code: str) -> Category | None:
        """Return a category, or None if it is not in force."""
        return self._categories.get(code)

    def get_meaning(self, code: str | None) -> int | None:
        """Return the meaning in which a category is suggested, or None if it is not in force."""
        category = self._categories.get(code or "")
        return None if category is None else category.traits.meaning

    def _guess(self, text: str) -> Iterator[Guess]:
        return (each for each in self._model.guess_labels(text) if each.label in self._suggested)

    def _is_complaint(self, code: str) -> bool:
        return self._categories[code].traits.procedure is Procedure.COMPLAINT

    def rank_by_sample_words(self, text: str) -> list[tuple[str, float]]:
        """Return the likeliest categories with their probabilities, using the sample words only."""
        return [
            (each.label, each.share)
            for each in self._samples.guess_labels(text)[:MAX_SUGGESTIONS]
            if each.score
        ]

    def suggest_categories(self, text: str, *, named: str | None = None) -> tuple[Suggestion, ...]:
        """Return the likeliest categories for a report's text, best first.

        If the report already names a category (`named`), that category comes first.
        """
        guessed = ((each.label, each.share) for each in self._guess(text) if each.label != named)
        found = (
            Suggestion(category=code, lead=self._categories[code].department, share=round(share, 3))
            for code, share in ((named or "", 1.0), *guessed)
            if code in self._categories
        )
        return tuple(islice(found, MAX_SUGGESTIONS))

    def find_fitting_category(self, text: str, *, lead: str) -> str | None:
        """Return the likeliest category for a report that goes to `lead`; never one for complaints."""
        weights = {
            each.label: each.share * (_OWN_CATEGORY if category.department == lead else 1)
            for each in self._guess(text)
            if (category := self._categories.get(each.label)) and not self._is_complaint(each.label)
        }
        return max(weights, key=weights.__getitem__, default=None)

    def suspects_wrongdoing(self, text: str) -> bool:
        """Return whether a text may report wrongdoing, according to the trained model or the sample words."""
        learned = (each.category for each in self.suggest_categories(text) if each.share >= _SUSPICIOUS_SHARE)
        return any(map(self._is_complaint, (*learned, *dict(self.rank_by_sample_words(text)[:1]))))

    def suggest_departments(self, text: str) -> tuple[str, ...]:
        """Return the departments that have completed reports like this one, the likeliest first."""
        guesses = self.models.departments.guess_labels(text)
        return tuple(each.label for each in guesses if each.label in self._departments)[:MAX_SUGGESTIONS]

    def find_sure_department(self, text: str, *, precision_percent: int) -> str | None:
        """Return the likeliest department, if its margin is wide enough to reach the given precision."""
        threshold = self.models.thresholds.get(precision_percent)
        if threshold is None:
            return None
        first, second, *_ = self.models.departments.guess_labels(text)
        is_sure = first.score - second.score >= threshold.margin and first.label in self._departments
        return first.label if is_sure else None


_SUGGESTERS: WeakKeyDictionary[Engine, Suggester] = WeakKeyDictionary()


def get_suggester(database: Database) -> Suggester:
    """Return this process's suggester for a database."""
    return _SUGGESTERS.setdefault(database.engine, Suggester())


def load_suggester(connection: Connection, today: date) -> Suggester:
    """Return this process's suggester for a connection's database, refreshed."""
    suggester = _SUGGESTERS.setdefault(connection.engine, Suggester())
    suggester.refresh(connection, today)
    return suggester


def load_categories_in_force(connection: Connection, today: date) -> dict[str, Category]:
    """Return the categories that a new case may get, by code."""
    known = CategoryStore.read(connection, "ORDER BY code", {})
    return {each.code: each for each in known if each.in_force(today)}


def is_suggested(category: Category) -> bool:
    """Return whether a category may be suggested.

    A district with a list of its own keeps the built-in categories under `OTHER_MATTERS`. Of those, only the
    indispensable ones are suggested, such as the categories for dangers and complaints.
    """
    return OTHER_MATTERS not in category.groups or category.traits.is_indispensable


def build_samples(categories: Iterable[Category]) -> dict[str, str]:
    """Return the name and the sample words of each category, by code."""
    return {each.code: _build_sample(each) for each in categories}


def _build_sample(category: Category) -> str:
    """Return a category's name, and the words of the standard category that it resembles."""
    standard = category.traits.resembles
    words = dict.fromkeys([category.name, *load_sample_words().get(standard or "", "").split()])
    repeats = 0 if standard in (None, category.code) else _NAME_REPEATS
    return " ".join([*words, *[category.name] * repeats])
