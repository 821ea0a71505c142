"""Tells from words which supply is off.

Word lists settle the plain cases. People also describe an outage without naming it, and a linear model over
characters and those lists finds such reports.
"""

import re
from collections import defaultdict
from enum import IntEnum
from functools import cache
from pathlib import Path

from contracts.intake.views.incidents import Supply
from services.intake.incident.joining.vocabulary import SUPPLIES, load_vocabulary
from services.intake.recognition.resemblance import score_passage
from services.intake.reference.values import Category
from services.sample_words import load_sample_words

WEIGHTS = Path(__file__).with_name("weights.tsv")
# The longer a text that does not state an outage, the likelier its hints belong to another story.
_HINT_LENGTH = 80
# In log-odds. Few examples are outages, whereas most reports from a building during its outage are.
_ENOUGH, _CLEAR = -0.6, 0.5
_CLAUSES = re.compile(r"\w+")


class Sign(IntEnum):
    """How strongly a text says that a supply is off."""

    OTHER_PROBLEM = 0
    NOTHING = 1
    BARE = 2  # "It" is off, and the text has no other subject.
    IMPLIED = 3
    STATED = 4


def read_signs(text: str) -> dict[Supply, Sign]:
    """Return how strongly a text says that each supply is off. Only the likeliest can be `IMPLIED`."""
    words = load_vocabulary()
    said = words.clean(text)
    scores = {
        each: max(
            score_passage(features, _load_weights()[each]) for features in words.list_features(each, said)
        )
        for each in SUPPLIES
    }
    best = max(_ENOUGH, *scores.values())
    return {
        each: _read_sign(each, said, is_likely=scores[each] >= best, is_clear=scores[each] >= _CLEAR)
        for each in SUPPLIES
    }


def _read_sign(supply: Supply, said: str, *, is_likely: bool, is_clear: bool) -> Sign:
    words = load_vocabulary()
    if words.has(supply, "apart", said):
        return Sign.OTHER_PROBLEM
    is_doubtful = words.has(supply, "doubt", said)
    is_short = len(said) <= _HINT_LENGTH
    if words.has(supply, "outage", said) and (is_likely or (is_short and not is_doubtful)):
        return Sign.STATED
    # A wrong join hides a report, so only a clear verdict overrules a word for another problem.
    if is_likely and is_short and (not is_doubtful or is_clear or words.has(supply, "implied", said)):
        return Sign.IMPLIED
    if is_doubtful:
        return Sign.OTHER_PROBLEM
    is_bare = is_short and any(words.is_bare(supply, each) for each in _CLAUSES.findall(said))
    return Sign.BARE if is_bare else Sign.NOTHING


@cache
def _load_weights() -> dict[Supply, dict[str, float]]:
    """Return the weight of each feature by supply, as written by `training.py`."""
    weights: dict[Supply, dict[str, float]] = defaultdict(dict)
    for line in WEIGHTS.read_text(encoding="utf-8").splitlines():
        supply, feature, weight = line.split("\t")
        weights[Supply(supply)][feature] = float(weight)
    return weights


def says_something_lacks(text: str) -> bool:
    """Return whether a short text says that something, whatever it is, is missing or awaited."""
    words = load_vocabulary()
    return len(text) <= _HINT_LENGTH and any(
        words.has(each, "absence", words.clean(text)) for each in SUPPLIES
    )


def find_stated_outage(text: str) -> Supply | None:
    """Return the supply of which a text says outright that it is off, if there is just one."""
    return load_vocabulary().find_only("outage", text)


def find_category_supply(category: Category) -> Supply | None:
    """Return the supply that a category is about, by its name or that of the one it resembles."""
    return (
        _find_supply_of_name(category.name, category.traits.resembles) if category.may_be_incident else None
    )


@cache
def _find_supply_of_name(name: str, resembles: str | None) -> Supply | None:
    words = load_vocabulary()
    standard, *_ = load_sample_words().get(resembles or "", "").split(" ")
    for each in (name, standard):
        if found := words.find_only("outage", each) or words.find_only("names", each):
            return None if words.has(found, "no_outage", words.clean(each)) else found
    return None


def infer_supply(title: str, category: Category | None, text: str) -> Supply:
    """Return the supply that an incident cuts off, judging by what its dispatcher has entered."""
    words = load_vocabulary()
    if stated := find_stated_outage(title):
        return stated
    named = words.find_only("names", title) or (find_category_supply(category) if category else None)
    stated = find_stated_outage(text)
    if named is not None and stated is named:
        return named
    is_other = any(
        words.has(each, "no_outage", words.clean(title)) for each in ([named] if named else SUPPLIES)
    )
    return Supply.NONE if is_other else named or stated or Supply.NONE
