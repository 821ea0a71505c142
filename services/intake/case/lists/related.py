"""Finds the cases that are related to a search without containing its exact words."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.sql import Condition, Expression, Query, execute_unprepared, inline
from chassis.local_time import to_local_day
from contracts.intake.views.cases import CaseSummary
from services.intake.case.access.conditions import is_visible
from services.intake.case.lists import conditions
from services.intake.case.lists.listing import Listing
from services.intake.case.lists.search_conditions import (
    IS_INDEX_ROW,
    KEYS,
    build_searchable,
    contains_words,
    may_be_visible,
)
from services.intake.case.model.expressions import MEANING
from services.intake.case.model.tables import cases, words
from services.intake.reference.meanings import FIRST_MEANING, index_meanings
from services.intake.reference.values import Category
from services.intake.search.relevance import (
    Meaning,
    Pairs,
    cut_excerpt,
    find_matches,
    interpret_search,
    score_relevance,
)
from services.intake.search.tags import build_tag
from services.intake.search.terms import list_index_keys, to_address_key
from services.intake.suggestion.suggesting import build_samples, load_categories_in_force

MAX_RELATED = 300

# `OFFSET 0` keeps PostgreSQL from merging a subquery into the outer query, and so fixes the order of the
# work: texts are read last, and only until the limit is reached.
_TEXTS = (
    sa.select(words.c.case_id, KEYS, words.c.text, words.c.number, words.c.address, words.c.redacted)
    .where(IS_INDEX_ROW)
    .correlate(cases)
    .offset(inline(0))
    .lateral("texts")
)
# Compiling these long conditions takes longer than running them.
_WITHOUT_JIT = sa.text("SELECT set_config('jit', 'off', true)")


class Scope(NamedTuple):
    """The cases that the caller may see and that pass every filter except the search words.

    `tables` are the cases, joined with whatever else the `condition` needs.
    """

    condition: Condition
    tables: sa.FromClause = cases


class _Clause(NamedTuple):
    """A search condition in two forms: on the index keys, and on the text that the caller may read."""

    on_keys: Condition
    on_text: Condition


def read_meaning(connection: Connection, listing: Listing) -> Meaning:
    """Interpret a list's search by the categories that are in force."""
    return interpret_search(listing.sought.words, build_samples(_load_categories(connection)))


def _load_categories(connection: Connection) -> list[Category]:
    return list(load_categories_in_force(connection, to_local_day(cell_now(connection))).values())


def build_scope(listing: Listing) -> Scope:
    """Return the scope of a plain list."""
    return Scope(sa.and_(is_visible(listing.seen), conditions.passes_filters(listing)))


def find_related_cases(
    connection: Connection, listing: Listing, meaning: Meaning, scope: Scope
) -> list[UUID]:
    """Return up to `MAX_RELATED` cases, the most relevant first, and of equal ones the newest.

    Call it in a transaction.
    """
    if not meaning.characters:
        return []
    connection.execute(_WITHOUT_JIT)
    search = _WiderSearch(listing, scope)
    present = index_meanings(_load_categories(connection)) if meaning.categories else {}
    ranks: dict[UUID, tuple[float, datetime, UUID]] = {}
    for clauses in search.list_alternatives(meaning):
        candidates = execute_unprepared(connection, search.select_candidates(clauses))
        for case_id, reported_at, text, address, category, classified_with in candidates:
            is_outdated = present.get(category) != (classified_with or FIRST_MEANING)
            if score := score_relevance(meaning, text, address, category, is_outdated=is_outdated):
                ranks[case_id] = (score, reported_at, case_id)
    return sorted(ranks, key=ranks.__getitem__, reverse=True)[:MAX_RELATED]


def add_matches[S: CaseSummary](summary: S, meaning: Meaning, readable: str, *, related: bool) -> S:
    """Return a list's entry with an excerpt and the words to highlight in the text that is `readable`."""
    found = find_matches(meaning, readable)
    return replace(summary, related=related, matches=found, excerpt=cut_excerpt(readable, found))


class _WiderSearch:
    """Builds the queries for the cases that are related to a search."""

    def __init__(self, listing: Listing, scope: Scope) -> None:
        self._listing, self._scope = listing, scope
        self._text, _, self._address = build_searchable(listing, _TEXTS)
        self._is_exact_match = contains_words(listing, _TEXTS)

    def select_candidates(self, clauses: list[_Clause]) -> Query:
        """Select the newest cases that meet all clauses, except the exact matches.

        The index also has keys of texts that the caller may not read. The conditions on the text therefore
        come before the limit; otherwise such a case would reveal itself by displacing another.
        """
        keyed = (
            sa.select(words.c.case_id, words.c.reported_at)
            .where(may_be_visible(self._listing), *(each.on_keys for each in clauses))
            .order_by(words.c.reported_at.desc(), words.c.case_id.desc())
            .offset(inline(0))
            .subquery("keyed")
        )
        tables = keyed.join(self._scope.tables, cases.c.case_id == keyed.c.case_id).join(_TEXTS, sa.true())
        is_related = sa.and_(*(each.on_text for each in clauses))
        return (
            sa.select(cases.c.case_id, cases.c.reported_at, self._text, self._address, cases.c.category)
            .add_columns(MEANING)
            .select_from(tables)
            .where(self._scope.condition, sa.case((self._is_exact_match, sa.false()), else_=is_related))
            .order_by(keyed.c.reported_at.desc(), keyed.c.case_id.desc())
            .limit(MAX_RELATED)
        )

    def list_alternatives(self, meaning: Meaning) -> Iterator[list[_Clause]]:
        """Yield the clauses for each way in which a case can be related to the search.

        Each alternative is queried with its own limit, so that new cases cannot displace a closer match.
        """
        required = [self._match_word(word) for word in meaning.required]
        # A word of two characters cannot be taken apart.
        if required or set(meaning.characters) != {meaning.typed}:
            yield [*required, *map(self._match_any_pair, meaning.characters)]
        if meaning.categories:
            of_matter = [*required, self._match_matter(meaning)]
            yield of_matter
            if meaning.particulars:
                yield [*of_matter, *map(self._match_any_pair, meaning.particulars)]
            if meaning.second_matter:
                yield [*required, *map(self._match_any_pair, meaning.particulars)]

    def _match_word(self, word: str) -> _Clause:
        on_keys = sa.and_(sa.true(), *(_has_any_key([key]) for key in list_index_keys(word)))
        return _Clause(on_keys, self._contains_any_word([word]))

    def _match_any_pair(self, pairs: Pairs) -> _Clause:
        return _Clause(_has_any_key(pairs), self._contains_any_word(pairs))

    def _match_matter(self, meaning: Meaning) -> _Clause:
        """Match the cases that have one of the search's categories, or a sample word of such a category."""
        tags = [build_tag("category", code) for code in meaning.categories]
        return _Clause(
            sa.or_(KEYS.overlap(tags), *(KEYS.contains(list_index_keys(each)) for each in meaning.everyday)),
            sa.or_(_TEXTS.c["keys"].overlap(tags), _contains_any(self._text, meaning.everyday)),
        )

    def _contains_any_word(self, sought: Iterable[str]) -> Condition:
        return _contains_any(self._text.concat(inline(" ")).concat(self._address), sought)


def _has_any_key(keys: Iterable[str]) -> Condition:
    """Return the condition that a case has one of the keys, in its text or its address."""
    found: Condition = KEYS.overlap([each for key in keys for each in (key, to_address_key(key))])
    return found


def _contains_any(text: Expression, normalised: Iterable[str]) -> Condition:
    return text.like(sa.any_(sa.literal([f"%{word}%" for word in normalised], sa.ARRAY(sa.Text))))
