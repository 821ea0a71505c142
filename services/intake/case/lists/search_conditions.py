"""The SQL conditions of a text search, on the rows of the search index `case_words`."""

from collections.abc import Iterator
from typing import NamedTuple

import sqlalchemy as sa

from chassis.data.sql import Condition, Expression, inline
from chassis.masking import INDEXED_NUMBER
from services.intake.case.access.conditions import is_supported_by, list_grants
from services.intake.case.lists.conditions import collect_column_filters, contains
from services.intake.case.lists.filters import Filters
from services.intake.case.lists.listing import Listing
from services.intake.case.model.tables import cases, words
from services.intake.search.tags import build_tag
from services.intake.search.terms import CALL, CONFIDENTIAL, SET_ASIDE, may_be_case_number
from services.visibility import Visibility

KEYS = words.c["keys"]
IS_INDEX_ROW = words.c.case_id == cases.c.case_id
_NOTHING = inline("")


class Searchable(NamedTuple):
    """The SQL expressions for the parts of a case's text, number and address that the caller may search."""

    text: Expression
    number: Expression
    address: Expression


def build_searchable(listing: Listing, row: sa.FromClause = words) -> Searchable:
    """Return what the caller may search in a row of the index."""
    columns, visibility = row.c, listing.visibility
    address = _build_readable(visibility, row, columns.address, redacted=_NOTHING)
    return Searchable(
        text=_build_readable(visibility, row, columns.text, redacted=columns.redacted),
        number=columns.number,
        address=sa.case((_covers(listing.places, row), address), else_=_NOTHING),
    )


def _build_readable(
    visibility: Visibility, row: sa.FromClause, column: Expression, *, redacted: Expression
) -> Expression:
    """Return the part of a column that `disclosure.py` lets the caller read.

    The rest must not be searched, because a match would reveal its content.
    """
    if visibility.confidential:
        return column
    keys = row.c["keys"]
    as_staff = _covers(visibility, row, "community", "grid", "calls")
    # A department's own search contains only its cases, including those that it co-handles.
    handles_all = visibility.department is not None and visibility.reporter_id is None
    as_department = sa.true() if handles_all else keys.overlap(_list_tags(visibility, "lead", "area"))
    return sa.case(
        (keys.overlap(_list_tags(visibility, "reporter_id")), column),
        (~sa.or_(as_staff, as_department), _NOTHING),
        (keys.overlap([CONFIDENTIAL]), redacted),
        (as_staff, column),
        else_=sa.func.regexp_replace(column, INDEXED_NUMBER, inline(" "), inline("g")),
    )


def _covers(visibility: Visibility, row: sa.FromClause, *columns: str) -> Condition:
    """Return the condition that a visibility covers a row of the index; `columns` are as in `_list_tags`."""
    return sa.true() if visibility.district else row.c["keys"].overlap(_list_tags(visibility, *columns))


def contains_words(listing: Listing, row: sa.FromClause = words) -> Condition:
    """Return the condition that each search word occurs in the text, number or visible address."""
    text, number, address = build_searchable(listing, row)
    found = []
    for index, word in enumerate(listing.sought.words):
        columns = (text, number, address) if may_be_case_number(word) else (text, address)
        found.append(sa.or_(*(contains(column, listing.bind(f"word_{index}")) for column in columns)))
    return sa.and_(*found)


def has_search_keys(listing: Listing, *, by_time: bool = False) -> Condition:
    """Return the condition that a row has the keys of the search words, in its text or visible address.

    The index evaluates this condition quickly, but the condition also matches some rows that `contains_words`
    rejects. With `by_time`, the row must also have one of the keys in the parameter `tags`.
    """
    always = [KEYS.overlap(sa.bindparam("tags", type_=KEYS.type))] if by_time else []
    if filter_tags := _list_filter_tags(listing.filters):
        always.append(KEYS.contains(filter_tags))
    if categories := listing.filters.categories:
        always.append(KEYS.overlap([build_tag("category", each) for each in categories]))
    in_text = sa.and_(*always, KEYS.contains(listing.bind("keys")))
    in_address = sa.and_(
        *always,
        *(KEYS.overlap(listing.bind(f"key_{index}")) for index in range(len(listing.sought.keys))),
        _covers(listing.places, words),
    )
    return sa.or_(in_address, *(sa.and_(in_text, each) for each in _list_text_only_conditions(listing)))


def _list_text_only_conditions(listing: Listing) -> Iterator[Condition]:
    """Yield conditions for the cases whose text the caller may search, but not their address."""
    seen = listing.seen
    if seen.district:
        if not listing.places.district:
            yield sa.true()
        return
    if seen.reporter_id is not None:
        yield is_supported_by(words.c.case_id, seen.reporter_id)
    if not set(_list_tags(seen)) <= set(_list_tags(listing.places)):
        yield KEYS.overlap(_list_tags(seen))


def may_be_visible(listing: Listing) -> Condition:
    """Return a condition on index rows that every visible case meets, to discard others early."""
    seen = listing.seen
    # The index has no key for co-handlers.
    if seen.district or seen.department is not None:
        return sa.true()
    supported = [] if seen.reporter_id is None else [is_supported_by(words.c.case_id, seen.reporter_id)]
    return sa.or_(KEYS.overlap(_list_tags(seen)), *supported)


def _list_tags(visibility: Visibility, *columns: str) -> list[str]:
    """Return the index keys of a visibility's rules, limited to the rules on `columns` if any are given."""
    tags = [build_tag(*rule) for rule in list_grants(visibility) if not columns or rule.column in columns]
    if visibility.calls and (not columns or "calls" in columns):
        tags.append(CALL)
    area = visibility.area if not columns or "area" in columns else ()
    return tags + [build_tag("community", code) for code in area]


def _list_filter_tags(filters: Filters) -> list[str]:
    """Return the index keys of the filters. A state has a key only if it is merged, refused or cancelled."""
    found = collect_column_filters(filters).items()
    return [build_tag(name, value) for name, value in found if name != "state" or value in SET_ASIDE]
