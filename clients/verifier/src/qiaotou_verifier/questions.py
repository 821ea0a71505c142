"""Applies rules of decision to counts in lines of JSON."""

import json
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from qiaotou_verifier.rules import TABLE, Object, Share, Unjudgeable, what_if

_FIELDS = ("rule", "counts")


class Answer(NamedTuple):
    """The result for one input line (numbered from 1), or the error that prevented a result."""

    line: int
    answer: Object | None
    trouble: str = ""


def answers(lines: Iterable[bytes]) -> Iterator[Answer]:
    """Answer every line of JSON `{"rule": ..., "counts": {...}}` in order; empty lines are skipped."""
    for number, line in enumerate(lines, 1):
        if line.strip():
            yield _answer_line(number, line)


def table() -> Iterator[Object]:
    """Yield every rule with its inequalities."""
    for code, rule in TABLE.items():
        yield {
            "rule": code,
            "demand": _inequality_texts(rule.may_ask),
            "valid_if": _inequality_texts(rule.take_part),
            "passes_if": _inequality_texts(rule.agree),
        }


def _answer_line(number: int, line: bytes) -> Answer:
    try:
        query = json.loads(line.decode("utf-8-sig"), object_pairs_hook=_reject_duplicate_keys)
        return Answer(number, _evaluate(query))
    except (ValueError, RecursionError) as error:
        return Answer(number, None, f"not JSON: {error}")
    except Unjudgeable as error:
        return Answer(number, None, str(error))


def _evaluate(query: object) -> Object:
    if not isinstance(query, dict) or sorted(query) != sorted(_FIELDS):
        raise Unjudgeable('not an object with "rule" and "counts", and those alone')
    return what_if(query["rule"], query["counts"])


def _reject_duplicate_keys(pairs: list[tuple[str, object]]) -> Object:
    found = dict(pairs)
    if len(found) < len(pairs):
        raise Unjudgeable("a name stands twice")
    return found


def _inequality_texts(shares: Iterable[Share]) -> list[str]:
    return [share.text for share in shares]
