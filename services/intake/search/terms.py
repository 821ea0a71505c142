"""Chinese text search: the index entry of a case, and the terms of a query. Pure.

Chinese has no spaces and most words have two characters, so a text is indexed by its bigrams: all pairs of
adjacent characters. The index narrows a search to a few cases, whose text is then checked for each whole
word.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime
from re import compile as pattern
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.folding import fold_text
from chassis.refusal import Invalid
from contracts.states import CaseState
from contracts.vocabulary import Role
from services.intake.search.tags import build_tag, list_time_tags

MAX_SEARCH_LENGTH = 40
# Normalising can make a text eighteen times as long; nobody types this much.
_MAX_TYPED_LENGTH = 400
# Messages name a case by the end of its number: 尾号0007.
_END_OF_NUMBER = re.compile("尾号(?=[0-9]{4})")
_RUN = pattern(r"[^\W_]+")
_DIGITS = pattern(r"[0-9]{3,}")
_PAIR, _TRIPLE = 2, 3
_OF_THE_PLACE = "@"
CALL = build_tag("reported_by", Role.HOTLINE)
CONFIDENTIAL = build_tag("report", "confidential")
SET_ASIDE = frozenset({CaseState.MERGED, CaseState.REFUSED, CaseState.CANCELLED})


class IndexedFields(NamedTuple):
    """The fields of a case from which its index entry is built."""

    text: str
    address: str
    number: str
    reported_at: datetime
    community: str
    grid: str
    category: str | None
    lead: str | None
    reported_by: str
    reporter_id: UUID | None
    state: str


class IndexEntry(msgspec.Struct, frozen=True, kw_only=True):
    """The search index entry of a case.

    A search first selects candidates by `keys`, and then matches their text, number and address. Keys that
    occur only in the address are prefixed, so that they match only for callers who may see the address.
    `redacted` is the text of a confidential report's redaction.
    """

    keys: tuple[str, ...]
    text: str
    number: str
    address: str
    redacted: str = ""


class SearchTerms(msgspec.Struct, frozen=True, kw_only=True):
    """A parsed search.

    `words` are the words that a matching case must contain. `keys` are the index keys derived from those
    words.
    """

    words: tuple[str, ...]
    keys: tuple[str, ...]

    @property
    def shape(self) -> SearchTerms:
        """Placeholder terms that give the same SQL, so that the statement can be cached."""
        # The SQL depends only on the counts of words and keys, and on which words may be a case number.
        words = tuple("000" if may_be_case_number(word) else "" for word in self.words)
        return SearchTerms(words=words, keys=("",) * len(self.keys))

    @property
    def params(self) -> dict[str, object]:
        """The values of the search's SQL parameters, by name."""
        return {
            "keys": list(self.keys),
            # A pattern for LIKE; words have only letters and digits.
            "end_of_number": "%" + "-".join(self.words),
            **{f"word_{index}": word for index, word in enumerate(self.words)},
            **{f"key_{index}": [key, to_address_key(key)] for index, key in enumerate(self.keys)},
        }


def normalise(text: str) -> str:
    """Return a folded text's runs of letters and digits, separated by spaces."""
    return " ".join(_RUN.findall(fold_text(text)))


def index_entry(case: IndexedFields) -> IndexEntry:
    """Build the search index entry of a case."""
    text, address = normalise(case.text), normalise(case.address)
    text_keys = {*_list_bigrams(text), *_list_digit_trigrams(text), *_list_digit_trigrams(case.number)}
    address_keys = {*_list_bigrams(address), *_list_digit_trigrams(address)} - text_keys
    keys = sorted({*text_keys, *map(to_address_key, address_keys), *_list_field_tags(case)})
    return IndexEntry(keys=tuple(keys), text=text, number=case.number, address=address)


def mark_confidential(entry: IndexEntry, redaction: str) -> IndexEntry:
    """Mark an index entry as confidential, and add the keys of its redaction."""
    redacted = normalise(redaction)
    keys = sorted({*entry.keys, *_list_bigrams(redacted), *_list_digit_trigrams(redacted), CONFIDENTIAL})
    return msgspec.structs.replace(entry, keys=tuple(keys), redacted=redacted)


def parse_search(typed: str) -> SearchTerms:
    """Parse a search of 2 to 40 characters into words and index keys. Raises: Invalid.

    Punctuation separates words. A single character is accepted only together with a longer word.
    """
    text = normalise(_END_OF_NUMBER.sub(" ", fold_text(typed[: _MAX_TYPED_LENGTH + 1])))
    if len(typed) > _MAX_TYPED_LENGTH or len(text) > MAX_SEARCH_LENGTH:
        raise _build_search_error("too_long")
    words = tuple(dict.fromkeys(text.split()))
    keys = tuple(dict.fromkeys(key for word in words for key in _list_covering_keys(word)))
    if not keys:
        raise _build_search_error("too_short" if words else "no_word")
    return SearchTerms(words=words, keys=keys)


def _build_search_error(reason: str) -> Invalid:
    return Invalid("search for 2 to 40 letters, digits or characters", field="q", reason=reason)


def list_pairs(text: str) -> frozenset[str]:
    """Return the bigrams of a text: all pairs of adjacent characters."""
    return frozenset(_list_bigrams(normalise(text)))


def list_index_keys(normalised: str) -> list[str]:
    """Return the index keys by which a search finds a normalised text."""
    return sorted({*_list_bigrams(normalised), *_list_digit_trigrams(normalised)})


def to_address_key(key: str) -> str:
    """Return an index key with the prefix that marks it as occurring only in the address."""
    return _OF_THE_PLACE + key


def may_be_case_number(word: str) -> bool:
    """Return whether a word is also matched against case numbers: three or more digits."""
    return _DIGITS.fullmatch(word) is not None


def has_same_index_entry(one: IndexedFields, other: IndexedFields) -> bool:
    """Return whether two versions of a case have the same index entry."""
    has_same_words = one.text == other.text and one.address == other.address
    return has_same_words and list(_list_field_tags(one)) == list(_list_field_tags(other))


def _list_field_tags(case: IndexedFields) -> Iterator[str]:
    yield from list_time_tags(case.reported_at)
    yield build_tag("community", case.community)
    yield build_tag("grid", case.grid)
    for name in ("category", "lead", "reporter_id"):
        if (code := getattr(case, name)) is not None:
            yield build_tag(name, code)
    if case.reported_by == Role.HOTLINE:
        yield CALL
    # Only final states are indexed, so that most steps leave the index as it is.
    if case.state in SET_ASIDE:
        yield build_tag("state", case.state)


def _list_bigrams(text: str) -> Iterator[str]:
    return (part for run in text.split() for part in _list_ngrams(run, _PAIR))


def _list_digit_trigrams(text: str) -> Iterator[str]:
    # Pairs of digits select too little: there are only a hundred, and every case number has a dozen.
    return (part for digits in _DIGITS.findall(text) for part in _list_ngrams(digits, _TRIPLE))


def _list_ngrams(run: str, length: int) -> Iterator[str]:
    return (run[start : start + length] for start in range(len(run) - length + 1))


def _list_covering_keys(word: str) -> Iterator[str]:
    """Yield the fewest keys that cover a word: trigrams for digits, every second bigram otherwise."""
    end = 0
    for digits in _DIGITS.finditer(word):
        yield from _list_covering_ngrams(word[max(0, end - 1) : digits.start() + 1], _PAIR)
        yield from _list_covering_ngrams(digits[0], _TRIPLE)
        end = digits.end()
    yield from _list_covering_ngrams(word[max(0, end - 1) :], _PAIR)


def _list_covering_ngrams(run: str, length: int) -> Iterable[str]:
    """Yield the fewest n-grams that together contain every character of `run`."""
    if len(run) < length:
        return
    starts = [*range(0, len(run) - length, length), len(run) - length]
    yield from (run[start : start + length] for start in starts)
