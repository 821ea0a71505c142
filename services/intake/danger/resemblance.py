"""Scores how much a passage resembles the example emergencies. Pure once the weights are loaded.

People often describe an emergency without naming it. A linear model over characters finds many such reports.
Each passage is scored separately, and the highest score counts.
"""

import math
import re
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import pairwise
from pathlib import Path

WEIGHTS = Path(__file__).with_name("weights.tsv")
# In tokens: a Chinese character, a Latin word or a number.
PASSAGE, STRIDE = 48, 8
BIAS = "*"
_TOKEN = re.compile("[\u4e00-\u9fff]|[a-z']+|[0-9]+")
# Zero would be even odds. A long text has many passages, and so many chances to sound alarming by accident.
_ENOUGH, _ENOUGH_IF_LONG = 0.3, 3.0
_SHORT, _LONG = 30, 90


def find_alarming_passage(text: str) -> str | None:
    """Return the most emergency-like passage of a normalised text; None if below the threshold."""
    score, passage = find_best_passage(text, load_weights())
    length = min(1.0, max(0.0, (len(text) - _SHORT) / (_LONG - _SHORT)))
    return passage if score > _ENOUGH + length * (_ENOUGH_IF_LONG - _ENOUGH) else None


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
