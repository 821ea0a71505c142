"""A linear classifier of texts over TF-IDF of one and two characters. Pure.

It needs no numerical library, so a service can use a model without loading the library that trained it.
"""

import math
import re
from array import array
from bisect import bisect_left
from collections import Counter
from collections.abc import Mapping
from functools import lru_cache
from itertools import chain
from operator import mul
from typing import NamedTuple
from zlib import crc32

import msgspec

# Digits, blanks and marks say nothing of the matter, and house and phone numbers are not learned.
_RUNS = re.compile(r"[^\W\d_]+")
# People name their matter early; this bounds the time that a long letter takes.
READ_CHARACTERS = 300
# Weights are stored as 16-bit integers: this many of them make 1.
WEIGHT_STEPS = 2_000
# With this factor on cosines, the first guess's share is about how often it is right.
_SAMPLE_SHARPNESS = 25.0


class Guess(NamedTuple):
    """A label with its score and probability; the probabilities of all labels add up to 1."""

    label: str
    score: float
    share: float


class LinearModel(msgspec.Struct, frozen=True, kw_only=True):
    """A trained model. `sharpness` scales scores before they become probabilities.

    `features` are sorted 32-bit hashes, `rarities` their inverse document frequencies as 32-bit floats, and
    `weights` a row of 16-bit integers for each feature, with one column for each label.
    """

    labels: tuple[str, ...] = ()
    intercepts: tuple[float, ...] = ()
    features: bytes = b""
    rarities: bytes = b""
    weights: bytes = b""
    sharpness: float = 1.0

    def guess_labels(self, text: str) -> list[Guess]:
        """Return every label, the likeliest first."""
        scores = _compute_scores(self, array("I", extract_features(text)).tobytes())
        highest = max(scores, default=0.0)
        odds = [math.exp(self.sharpness * (score - highest)) for score in scores]
        whole = sum(odds)
        found = map(Guess, self.labels, scores, (each / whole for each in odds), strict=True)
        return sorted(found, key=lambda each: -each.score)


# The triage desk is read again after every change, with nearly the same reports.
@lru_cache(maxsize=512)
def _compute_scores(model: LinearModel, packed_features: bytes) -> tuple[float, ...]:
    """Return the score of each label for a text's features."""
    known, rarities = memoryview(model.features).cast("I"), memoryview(model.rarities).cast("f")
    weights = memoryview(model.weights).cast("h")
    width = len(model.labels)
    values, rows = [], []
    for feature, times in Counter(memoryview(packed_features).cast("I")).items():
        at = bisect_left(known, feature)
        if at < len(known) and known[at] == feature:
            values.append((1 + math.log(times)) * rarities[at])
            rows.append(weights[at * width : (at + 1) * width].tolist())
    if not rows:
        return model.intercepts
    scale = math.hypot(*values) * WEIGHT_STEPS
    columns = zip(model.intercepts, zip(*rows, strict=True), strict=True)
    return tuple(
        intercept + sum(map(mul, values, column, strict=True)) / scale for intercept, column in columns
    )


def extract_features(text: str) -> list[int]:
    """Return the hashes of a text's characters and pairs of characters, with repeats."""
    return [
        crc32(run[start : start + length].encode())
        for run in _RUNS.findall(text[:READ_CHARACTERS].casefold())
        for length in (1, 2)
        for start in range(len(run) - length + 1)
    ]


def build_from_samples(samples: Mapping[str, str]) -> LinearModel:
    """Return a model that needs no training: a label's score is the cosine between a text and its sample."""
    counts = [Counter(extract_features(text)) for text in samples.values()]
    uses = Counter(chain.from_iterable(counts))
    rows = {feature: row for row, feature in enumerate(sorted(uses))}
    rarity = {feature: 1 + math.log((1 + len(counts)) / (1 + uses[feature])) for feature in rows}
    weights = array("h", [0]) * (len(rows) * len(counts))
    for column, count in enumerate(counts):
        values = {feature: (1 + math.log(times)) * rarity[feature] for feature, times in count.items()}
        length = math.hypot(*values.values())
        for feature, value in values.items():
            weights[rows[feature] * len(counts) + column] = round(WEIGHT_STEPS * value / length)
    return LinearModel(
        labels=tuple(samples),
        intercepts=(0.0,) * len(samples),
        features=array("I", rows).tobytes(),
        rarities=array("f", rarity.values()).tobytes(),
        weights=weights.tobytes(),
        sharpness=_SAMPLE_SHARPNESS,
    )
