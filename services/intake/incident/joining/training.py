"""Learns the weights of `supplies.py`: `python -m services.intake.incident.joining.training`."""

import random
from collections.abc import Iterator
from pathlib import Path

from services.intake.incident.joining.supplies import WEIGHTS
from services.intake.incident.joining.vocabulary import SUPPLIES, load_vocabulary
from services.intake.recognition import training as dangers

_EXAMPLES = Path(__file__).with_name("examples.txt")
_OTHER, _ASIDE = "-", "~"
_VARIANTS, _MIN_WEIGHT = 3, 0.1


def _read_lines(path: Path) -> Iterator[tuple[str, str]]:
    """Yield the label and the cleaned text of each example."""
    for line in path.read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            label, _, text = line.partition(" ")
            yield label, load_vocabulary().clean(text)


def _list_own_examples() -> list[tuple[str, str]]:
    """Return each example as it is and between asides, so that the model learns that these mean nothing."""
    lines = list(_read_lines(_EXAMPLES))
    asides = [said for label, said in lines if label == _ASIDE]
    plain = [each for each in lines if each[0] != _ASIDE]
    rng = random.Random(0)  # noqa: S311 - it only picks asides
    return plain + [(label, f",{said},".join(rng.sample(asides, 2))) for label, said in plain * _VARIANTS]


def _list_everyday_reports() -> list[tuple[str, str]]:
    """Return the harmless examples of the danger model, without those that may be about an outage."""
    words = load_vocabulary()
    return [
        (label, said)
        for label, said in _read_lines(dangers.EXAMPLES)
        if label == _OTHER
        and not any(
            words.has(each, kind, said) for each in SUPPLIES for kind in ("outage", "implied", "names")
        )
    ]


def build_weights_table() -> str:
    """Return the contents of `weights.tsv`."""
    words, rows = load_vocabulary(), []
    examples = _list_own_examples() + _list_everyday_reports()
    for supply in SUPPLIES:
        weights = dangers.learn(
            [dangers.Example(label == supply, words.list_features(supply, said)) for label, said in examples]
        )
        rows += [
            f"{supply}\t{each}\t{weights[each]:.2f}\n"
            for each in sorted(weights)
            if abs(weights[each]) >= _MIN_WEIGHT
        ]
    return "".join(rows)


if __name__ == "__main__":
    WEIGHTS.write_text(build_weights_table(), encoding="utf-8")
