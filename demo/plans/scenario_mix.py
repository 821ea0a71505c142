"""How often each scenario occurs. Pure."""

from collections.abc import Mapping, Sequence
from random import Random
from typing import NamedTuple

from demo.plans import closed_scenarios, open_scenarios, procedure_scenarios
from demo.plans.scenarios import Scenario
from demo.plans.volumes import REPORTED, STILL_OPEN, apply_scale

# Of the 1116 cases that the five communities close; all others are straight.
_CLOSED = {
    "returned": 18,
    "returned twice": 3,
    "recalled": 4,
    "extended": 24,
    "not extended": 4,
    "suspended": 8,
    "suspended until": 6,
    "not suspended": 2,
    "reworked": 26,
    "dissatisfied": 20,
    "dissatisfied twice": 4,
    "adopted": 2,
    "declined": 2,
    "unreachable": 12,
    "asked": 8,
    "together": 8,
    "alone after all": 2,
    "reopened": 5,
    "reopened by the inspector": 3,
}
_WHOLE = REPORTED - STILL_OPEN
_OF_OTHERS = {"straight": 60, "anonymous": 12, "asked": 8, "unreachable": 6, "dissatisfied": 6, "reworked": 4}
_DISPUTES = {"mediated": 61, "mediated at the door": 30, "agreement broken": 6, "referred": 3}
_REFUSED_OF_OTHERS = 0.04


class OpenScenario(NamedTuple):
    """A scenario in which a case stays open. `category`, if set, limits it to one category."""

    scenario: Scenario
    category: str | None = None


# The 35 open cases of the five communities: 14 of shantytown renewal, 8 of heating, 6 of property services, 7
# suspended.
_HEADLINE_OPEN = (
    (8, "in progress", "0306"),
    (4, "given more time", "0306"),
    (2, "returned still", "0306"),
    (4, "in progress", "0303"),
    (2, "unsigned", "0303"),
    (1, "unchecked", "0303"),
    (1, "unvisited", "0303"),
    (2, "in progress", "0305"),
    (2, "dissatisfied still", "0305"),
    (1, "before the conference", "0305"),
    (1, "not reached", "0305"),
    (3, "suspended for the season", "0203"),
    (2, "suspended for the season", "0206"),
    (1, "suspended by a court", "0104"),
    (1, "suspended for money", "1101"),
)
_ELSEWHERE_OPEN = {
    "in progress": 30,
    "unsigned": 8,
    "given more time": 8,
    "returned still": 4,
    "recalled still": 2,
    "suspended for the season": 8,
    "suspended for money": 3,
    "suspended by a court": 3,
    "unchecked": 10,
    "unvisited": 10,
    "not reached": 4,
    "worked at again": 4,
    "dissatisfied still": 4,
    "before the conference": 2,
    "unsorted": 4,
    "unanswered": 2,
}


def draw_headline_closed(number: int, scale: float, rng: Random) -> list[Scenario]:
    """Return the scenarios of the closed cases of the five reformed communities."""
    dealt = [
        closed_scenarios.SCENARIOS[name]
        for name, whole in _CLOSED.items()
        for _ in range(apply_scale(whole, scale))
    ]
    straight = [closed_scenarios.STRAIGHT] * max(0, number - len(dealt))
    return shuffle([*dealt[:number], *straight], rng)


def draw_elsewhere_closed(number: int, rng: Random) -> list[Scenario]:
    """Return the scenarios of the closed cases of other communities, in the same proportions."""
    weights = _CLOSED | {"straight": _WHOLE - sum(_CLOSED.values())}
    return _choose_scenarios(closed_scenarios.SCENARIOS, weights, number, rng)


def draw_others_closed(number: int, rng: Random) -> list[Scenario]:
    """Return the scenarios of cases that no grid worker reported; a few of these reports are refused."""
    return [
        open_scenarios.SCENARIOS["refused"] if rng.random() < _REFUSED_OF_OTHERS else each
        for each in _choose_scenarios(closed_scenarios.SCENARIOS, _OF_OTHERS, number, rng)
    ]


def draw_disputes_closed(number: int, rng: Random) -> list[Scenario]:
    """Return the scenarios of settled disputes."""
    return _choose_scenarios(procedure_scenarios.SCENARIOS, _DISPUTES, number, rng)


def draw_headline_open(number: int, rng: Random) -> list[OpenScenario]:
    """Return the scenarios of the open cases of the five reformed communities."""
    whole = [
        OpenScenario(open_scenarios.SCENARIOS[name], category)
        for times, name, category in _HEADLINE_OPEN
        for _ in range(times)
    ]
    shuffled_ = shuffle(whole, rng)
    return [shuffled_[place % len(whole)] for place in range(number)]


def draw_elsewhere_open(number: int, rng: Random) -> list[OpenScenario]:
    """Return the scenarios of the open cases of other communities."""
    return [
        OpenScenario(each)
        for each in _choose_scenarios(open_scenarios.SCENARIOS, _ELSEWHERE_OPEN, number, rng)
    ]


def shuffle[T](items: Sequence[T], rng: Random) -> list[T]:
    """Return the items in random order."""
    return rng.sample(items, len(items))


def _choose_scenarios(
    scenarios: Mapping[str, Scenario], weights: Mapping[str, int], number: int, rng: Random
) -> list[Scenario]:
    names = rng.choices(list(weights), list(weights.values()), k=number)
    return [scenarios[name] for name in names]
