"""Trains `resemblance.py` on `examples.txt`: `python -m services.intake.recognition.training`.

The model is a logistic regression over the best passage of each example. Features are scaled by their
log-count ratio (Wang and Manning, Baselines and Bigrams, 2012), which helps with few examples.
"""

import math
import random
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from services.intake.recognition.patterns import normalise
from services.intake.recognition.resemblance import BIAS, WEIGHTS, score_passage, split_passages

EXAMPLES = Path(__file__).with_name("examples.txt")
_ROUNDS, _RATE, _MIN_USES, _MIN_WEIGHT = 12, 0.05, 2, 0.02


class Example(NamedTuple):
    """A labelled training text, as the features of its passages."""

    is_danger: bool
    passages: list[frozenset[str]]


def read_examples() -> Iterator[Example]:
    """Yield the training examples; a line starts with `+` for a danger and `-` otherwise."""
    for line in EXAMPLES.read_text(encoding="utf-8").splitlines():
        if line.startswith(("+", "-")):
            yield Example(line[0] == "+", [features for _, features in split_passages(normalise(line[2:]))])


def learn(samples: Sequence[Example]) -> dict[str, float]:
    """Train the model and return each feature's weight. The result is deterministic."""
    scales = _compute_feature_scales(samples)
    order = list(samples)
    weights: dict[str, float] = defaultdict(float)
    rng = random.Random(0)  # noqa: S311 - it only orders the examples
    for _ in range(_ROUNDS):
        rng.shuffle(order)
        for example in order:
            best = max(example.passages, key=lambda each: score_passage(each, weights))
            error = example.is_danger - (1 + math.tanh(score_passage(best, weights) / 2)) / 2
            for feature in best & scales.keys():
                weights[feature] += _RATE * error * scales[feature]
    return weights


def build_weights_table() -> str:
    """Return the contents of `weights.tsv`."""
    weights = learn(list(read_examples()))
    return "".join(
        f"{each}\t{weights[each]:.2f}\n" for each in sorted(weights) if abs(weights[each]) >= _MIN_WEIGHT
    )


def _compute_feature_scales(samples: Sequence[Example]) -> dict[str, float]:
    """Return each feature's scale: the absolute log-count ratio between dangers and other texts."""
    dangers, others = Counter[str](), Counter[str]()
    for example in samples:
        (dangers if example.is_danger else others).update(frozenset[str]().union(*example.passages))
    balance = others.total() / dangers.total()
    return {
        each: abs(math.log(balance * (dangers[each] + 1) / (others[each] + 1)))
        for each, uses in (dangers + others).items()
        if uses >= _MIN_USES
    } | {BIAS: 1.0}


if __name__ == "__main__":
    WEIGHTS.write_text(build_weights_table(), encoding="utf-8")
