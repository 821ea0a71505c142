"""Finds the cases that are related to a search without containing its exact words."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import Any, NamedTuple, TypeVar
from uuid import UUID

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.clock import cell_now
from chassis.local_time import local_day
from contracts.intake.views.cases import CaseSummary
from services.intake.case.lists import conditions
from services.intake.case.lists.conditions import Listing
from services.intake.case.search.relevance import Meaning, Pairs, matches, meaning_of, passage, relevance
from services.intake.case.search.tags import tag
from services.intake.case.search.terms import keys_of, place_key
from services.intake.suggestion.suggesting import categories_in_force, samples_of

MOST_RELATED = 300

# The index also has keys of texts that the caller may not read. `held` therefore comes before the limit,
# or such a case would give itself away by displacing another. `OFFSET 0` fixes the order of the work:
# texts are read last, and only until the limit is reached.
_CANDIDATES = """
SELECT c.case_id, c.reported_at, {text}, {address}, c.category FROM (
    SELECT w.case_id, w.reported_at FROM case_words AS w WHERE {keyed}
    ORDER BY w.reported_at DESC, w.case_id DESC OFFSET 0
) AS keyed JOIN cases AS c ON c.case_id = keyed.case_id {joins}
CROSS JOIN LATERAL (
    SELECT case_id, keys, text, number, address, redacted FROM case_words WHERE case_id = c.case_id OFFSET 0
) AS w
WHERE {scope} AND CASE WHEN {exact} THEN false ELSE {held} END
ORDER BY keyed.reported_at DESC, keyed.case_id DESC LIMIT %(most_related)s
"""
# Compiling these long conditions takes longer than running them.
_WITHOUT_JIT = "SELECT set_config('jit', 'off', true)"

S = TypeVar("S", bound=CaseSummary)


class Scope(NamedTuple):
    """The SQL for the cases `c` that the caller may see and that pass every filter but the words."""

    condition: str
    parameters: dict[str, Any]
    joins: str = ""


class _Clause(NamedTuple):
    """A condition on the index keys, and the same one on what the caller may read."""

    keyed: str
    held: str


def read_meaning(connection: Connection, listing: Listing) -> Meaning:
    """Interpret a list's search by the categories that are in force."""
    categories = categories_in_force(connection, local_day(cell_now(connection)))
    return meaning_of(listing.sought.words, samples_of(categories.values()))


def scope_of(listing: Listing) -> Scope:
    """Return the scope of a plain list."""
    visible = " OR ".join(conditions.visibility_conditions(listing))
    return Scope(f"({visible}) AND {conditions.filter_condition(listing, None)}", {})


def related_cases(connection: Connection, listing: Listing, meaning: Meaning, scope: Scope) -> list[UUID]:
    """Return up to `MOST_RELATED` cases, the most relevant first, and of equal ones the newest.

    Call it in a transaction.
    """
    if not meaning.characters:
        return []
    direct.rows(connection, _WITHOUT_JIT, {})
    clauses = _Clauses(listing)
    ranks: dict[UUID, tuple[float, datetime, UUID]] = {}
    for alternative in clauses.alternatives(meaning):
        sql = _CANDIDATES.format(
            text=clauses.text,
            address=clauses.address,
            keyed=" AND ".join(
                [conditions.visible_keys_condition(listing), *(each.keyed for each in alternative)]
            ),
            held=" AND ".join(each.held for each in alternative),
            joins=scope.joins,
            scope=scope.condition,
            exact=conditions.beside_case(conditions.words_condition(listing)),
        )
        rows = direct.rows(connection, sql, clauses.parameters | scope.parameters, prepare=False)
        for case_id, reported_at, text, address, category in rows:
            if score := relevance(meaning, text, address, category):
                ranks[case_id] = (score, reported_at, case_id)
    return sorted(ranks, key=ranks.__getitem__, reverse=True)[:MOST_RELATED]


def with_matches(summary: S, meaning: Meaning, readable: str, *, related: bool) -> S:
    """Return a list's entry with the words that were found in the text that the caller may read."""
    found = matches(meaning, readable)
    return replace(summary, related=related, matches=found, excerpt=passage(readable, found))


class _Clauses:
    """Writes the conditions of a wider search, and collects their parameters."""

    def __init__(self, listing: Listing) -> None:
        self.text, self.address = map(conditions.beside_case, conditions.searchable_columns(listing))
        self.parameters = conditions.sql_parameters(listing) | {"most_related": MOST_RELATED}

    def alternatives(self, meaning: Meaning) -> Iterator[list[_Clause]]:
        """Yield each way of being related; each has its own limit, so that new cases hide no closer one."""
        required = [self._literal(word) for word in meaning.required]
        # A word of two characters cannot be taken apart.
        if required or set(meaning.characters) != {meaning.typed}:
            yield [*required, *map(self._any_pair, meaning.characters)]
        if meaning.categories:
            of_matter = [*required, self._matter(meaning)]
            yield of_matter
            if meaning.particulars:
                yield [*of_matter, *map(self._any_pair, meaning.particulars)]
            if meaning.second_matter:
                yield [*required, *map(self._any_pair, meaning.particulars)]

    def _literal(self, word: str) -> _Clause:
        keyed = " AND ".join(self._any_key([key]) for key in keys_of(word))
        return _Clause(keyed or "true", self._any_word([word]))

    def _any_pair(self, pairs: Pairs) -> _Clause:
        return _Clause(self._any_key(pairs), self._any_word(pairs))

    def _matter(self, meaning: Meaning) -> _Clause:
        tags = self._bind([tag("category", code) for code in meaning.categories])
        keyed = [
            f"w.keys && {tags}",
            *(f"w.keys @> {self._bind(keys_of(each))}" for each in meaning.everyday),
        ]
        held = f"(w.keys && {tags} OR {self.text} LIKE ANY({self._patterns(meaning.everyday)}))"
        return _Clause(f"({' OR '.join(keyed)})", held)

    def _any_key(self, keys: Iterable[str]) -> str:
        return f"w.keys && {self._bind([each for key in keys for each in (key, place_key(key))])}"

    def _any_word(self, words: Iterable[str]) -> str:
        return f"({self.text} || ' ' || {self.address}) LIKE ANY({self._patterns(words)})"

    def _patterns(self, normalised: Iterable[str]) -> str:
        return self._bind([f"%{word}%" for word in normalised])

    def _bind(self, values: list[str]) -> str:
        name = f"related_{len(self.parameters)}"
        self.parameters[name] = values
        return f"%({name})s"
