"""The notation of danger rules, translated to regular expressions. Pure.

    燃气*泄漏、漏气 + 楼道、家里 - 轮胎

`、`, a comma, or a blank between Chinese words separates alternatives. `*` stands for a few characters of the
same clause, and `{人}` for any word of that list. What follows `+` must stand nearby too, and what follows
`-` must not.
"""

import re
from collections.abc import Iterable, Mapping
from operator import add
from typing import NamedTuple

from chassis.folding import fold_text

CLAUSE_ENDS = ",.;!?。\n"
GAP, LATIN_GAP = 6, 24
# Each gap and each list multiplies the ways in which a word can match.
MAX_GAPS, MAX_LISTS = 2, 3
MAX_CONDITIONS, MAX_EXPRESSION_LENGTH = 5, 20_000
_ALTERNATIVES = re.compile("[、,;]|(?<=[\u4e00-\u9fff])\\s+(?=[\u4e00-\u9fff])")
_OPERATOR = re.compile(r"(\+|(?<![a-z0-9])-|-(?![a-z0-9]))")
_PIECE = re.compile(r"(\*|\{[^{}]*\})")
_NOTHING = "(?!)"

Lists = Mapping[str, tuple[str, ...]]


class NotationError(ValueError):
    """A line of a rule cannot be parsed; `cause` is a key of `contracts.details.VALUES`."""

    def __init__(self, cause: str) -> None:
        super().__init__(cause)
        self.cause = cause


class Line(NamedTuple):
    """A parsed line of a rule: patterns for the event, and for required and excluded words near it.

    A text can match `event` only if its `list_fragments` include one of the `clues`.
    """

    event: re.Pattern[str]
    clues: frozenset[str]
    required: tuple[re.Pattern[str], ...]
    excluded: tuple[re.Pattern[str], ...]

    @property
    def size(self) -> int:
        """The total length of the line's patterns, to which the search time is proportional."""
        return sum(len(each.pattern) for each in (self.event, *self.required, *self.excluded))


def normalise(text: str) -> str:
    """Return a folded text, with the apostrophe that the rules use."""
    return fold_text(text).replace("’", "'")


def split_alternatives(text: str) -> tuple[str, ...]:
    """Split a text into the alternatives that it lists."""
    found = (each.strip() for line in normalise(text).splitlines() for each in _ALTERNATIVES.split(line))
    return tuple(each for each in found if each)


def compile_any_word(words: Iterable[str]) -> re.Pattern[str]:
    """Return a pattern that matches any of the literal words, preferring the longest."""
    return re.compile(_build_alternatives_regex(words))


def list_fragments(text: str) -> set[str]:
    """Return the characters of a text, and its pairs of adjacent characters."""
    return {*text, *map(add, text, text[1:], strict=False)}


def parse_line(text: str, lists: Lists) -> Line:
    """Parse one line of a rule. Raises: NotationError."""
    event, *rest = _OPERATOR.split(normalise(text))
    if len(rest) > 2 * MAX_CONDITIONS:
        raise NotationError("rules_too_large")
    parts = [
        (sign, _compile_alternatives(words, lists)) for sign, words in zip(rest[::2], rest[1::2], strict=True)
    ]
    return Line(
        event=_compile_alternatives(event, lists),
        clues=frozenset(clue for word in split_alternatives(event) for clue in _list_clues(word, lists)),
        required=tuple(pattern for sign, pattern in parts if sign == "+"),
        excluded=tuple(pattern for sign, pattern in parts if sign == "-"),
    )


def _list_clues(word: str, lists: Lists) -> set[str]:
    """Return text fragments, at least one of which occurs in any text that matches a valid alternative.

    The fragments are taken from the most distinctive piece of the alternative.
    """
    pieces = (each.strip() for each in _PIECE.split(word))
    choices = (lists[each[1:-1]] if each[0] == "{" else (each,) for each in pieces if each not in {"", "*"})
    best = max(choices, key=lambda words: (all(len(each) > 1 for each in words), -len(words)))
    return {each[:2] for each in best}


def _compile_alternatives(text: str, lists: Lists) -> re.Pattern[str]:
    """Compile a list of alternatives into one pattern. Raises: NotationError."""
    words = split_alternatives(text)
    if not words:
        raise NotationError("words_missing")
    expressions, length = [], 0
    for word in words:
        expressions.append(_build_word_regex(word, lists))
        length += len(expressions[-1])
        if length > MAX_EXPRESSION_LENGTH:
            raise NotationError("rules_too_large")
    return re.compile("|".join(expressions))


def _build_word_regex(word: str, lists: Lists) -> str:
    """Return the regex for one alternative; gaps are captured so they can be checked for negation."""
    if word.count("*") > MAX_GAPS or word.startswith("*") or word.endswith("*"):
        raise NotationError("gaps_misplaced")
    if word.count("{") > MAX_LISTS:
        raise NotationError("rules_too_large")
    gap = f"([^{CLAUSE_ENDS}]{{0,{LATIN_GAP if word.isascii() else GAP}}}?)"
    pieces = (each.strip() for each in _PIECE.split(word))
    return "".join(gap if each == "*" else _build_piece_regex(each, lists) for each in pieces if each)


def _build_piece_regex(piece: str, lists: Lists) -> str:
    """Return the regex for literal text or for a `{list}` reference. Raises: NotationError."""
    if piece.startswith("{") and piece.endswith("}"):
        if piece[1:-1] not in lists:
            raise NotationError("list_unknown")
        return f"(?:{_build_alternatives_regex(lists[piece[1:-1]])})"
    if "{" in piece or "}" in piece:
        raise NotationError("brace_alone")
    return _build_literal_regex(piece)


def _build_alternatives_regex(words: Iterable[str]) -> str:
    return (
        "|".join(_build_literal_regex(each) for each in sorted(set(words), key=lambda w: (-len(w), w)))
        or _NOTHING
    )


def _build_literal_regex(word: str) -> str:
    """Return the regex for literal text. A Latin word or a number matches only as a whole."""
    first, rest = re.escape(word[0]), re.escape(word[1:])
    # The look-behind follows the first character, so that the search can still skip to that character.
    begins = f"{first}(?<![a-z0-9].)" if _is_latin(word[0]) else first
    return begins + rest + ("(?![a-z0-9])" if _is_latin(word[-1]) else "")


def _is_latin(character: str) -> bool:
    return character.isascii() and character.isalnum()
