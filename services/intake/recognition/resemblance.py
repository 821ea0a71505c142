"""Scores how much a passage resembles the example emergencies. Pure once the weights are loaded.

People often describe an emergency without naming it. A linear model over characters finds many such reports.
Each passage is scored separately, and the highest score counts.
"""

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import pairwise
from pathlib import Path

WEIGHTS = Path(__file__).with_name("weights.tsv")
# In tokens: a Chinese character, a Latin word or a number.
PASSAGE, STRIDE = 48, 8
BIAS = "*"
_TOKEN = re.compile("[\u4e00-\u9fff]|[a-z']+|[0-9]+")
# The least score for a length, with a straight line between the points. Zero would be even odds.
# A long text has many passages, and so many chances to sound alarming by accident.
_ALARM_BY_CHARACTERS = ((30, 0.3), (90, 3.0))
# A text of a few words says little either way, so it scores near the bias whatever it is about.
_READ_FIRST_BY_TOKENS = ((12, -0.5), (32, -2.5), (120, -2.5), (220, 0.0))


def find_alarming_passage(text: str) -> str | None:
    """Return the most emergency-like passage of a normalised text; None if below the threshold."""
    score, passage = find_best_passage(text, load_weights())
    return passage if score > _interpolate(_ALARM_BY_CHARACTERS, len(text)) else None


def is_worth_reading_first(text: str) -> bool:
    """Return whether a normalised text is enough like an emergency to be read before other reports.

    The threshold depends on the text's length. Only a few percent of ordinary reports pass it.
    """
    score, _ = find_best_passage(text, load_weights())
    return score > _interpolate(_READ_FIRST_BY_TOKENS, len(_TOKEN.findall(text)))


def _interpolate(points: Sequence[tuple[int, float]], length: int) -> float:
    for (start, low), (end, high) in pairwise(points):
        if length < end:
            return low + (high - low) * max(0, length - start) / (end - start)
    return points[-1][1]


def find_best_passage(text: str, feature_weights: Mapping[str, float]) -> tuple[float, str]:
    """Return the highest passage score, in log-odds, and that passage."""
    return max(
        (score_passage(features, feature_weights), passage) for passage, features in split_passages(text)
    )


def score_passage(features: frozenset[str], feature_weights: Mapping[str, float]) -> float:
    """Return the score of one passage."""
    return math.fsum(feature_weights.get(each, 0.0) for each in features)


def split_passages(text: str) -> Iterator[tuple[str, frozenset[str]]]:
    """Yield overlapping passages with their features: tokens and pairs of tokens."""
    found = list(_TOKEN.finditer(text))
    tokens = ["0" if each[0].isdigit() else each[0] for each in found]
    pairs = [one + other for one, other in pairwise(tokens)]
    last = max(0, len(tokens) - PASSAGE)
    for start in (*range(0, last, STRIDE), last):
        end = min(start + PASSAGE, len(tokens))
        passage = text[found[start].start() : found[end - 1].end()] if found else ""
        yield passage, frozenset((BIAS, *tokens[start:end], *pairs[start : end - 1]))


@cache
def load_weights() -> dict[str, float]:
    """Return the weight of each feature, as written by `training.py`."""
    rows = (line.split("\t") for line in WEIGHTS.read_text(encoding="utf-8").splitlines())
    return {feature: float(weight) for feature, weight in rows}
