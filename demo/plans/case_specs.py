"""Specifies every case of the half-year, community by community, without dates. Pure."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from random import Random
from typing import NamedTuple

from demo.plans import open_scenarios, procedure_scenarios, scenario_mix
from demo.plans.case_builder import HOTLINE, RESIDENT
from demo.plans.matters import BACKLOG, DISPUTES, Matter, Matters
from demo.plans.planned_case import CountedAs
from demo.plans.scenarios import Scenario
from demo.plans.slots import BEGIN, DAY
from demo.plans.volumes import REFORMED, Volume

WORKER, CLERK = "worker", "clerk"
Reporters = tuple[tuple[str, int], ...]
_WORKERS: Reporters = ((WORKER, 1),)
_CLERKS: Reporters = ((CLERK, 1),)
_RESIDENTS: Reporters = ((RESIDENT, 1),)
_OTHERS: Reporters = ((RESIDENT, 45), (HOTLINE, 30), (CLERK, 25))
_OF_DISPUTES: Reporters = ((WORKER, 55), (CLERK, 30), (HOTLINE, 15))
# The backlog is registered when the service centres open.
_FIRST_WEEK = (BEGIN, BEGIN + 8 * DAY)

RngOf = Callable[[str], Random]


class CaseSpec(NamedTuple):
    """The specification of a case that has no dates yet.

    The subject is drawn from `matters`, and the reporter from the weighted `reporters`. `period`, if set,
    overrides the scenario's range of start days.
    """

    key: str
    community: str
    counted_as: CountedAs
    scenario: Scenario
    matters: Sequence[Matter]
    reporters: Reporters = _WORKERS
    period: tuple[date, date] | None = None


def specify_cases(
    volumes: Mapping[str, Volume], matters: Matters, *, scale: float, rng_of: RngOf
) -> Iterator[CaseSpec]:
    """Yield all cases except duplicates, which are derived from planned ones."""
    yield from _specify_headline_cases(volumes, matters, scale=scale, rng=rng_of("the five"))
    for community, volume in volumes.items():
        rng = rng_of(community)
        if community not in REFORMED:
            yield from _specify_other_communities(community, volume, matters, rng)
        yield from _specify_other_reporters(community, volume, matters, rng)
        yield from _specify_disputes(community, volume, matters, rng)
        yield from _specify_backlog(community, volume, matters)
        yield from _specify_on_spot_cases(community, volume, matters)
        yield from _specify_cancelled_cases(community, volume, matters)


def _specify_headline_cases(
    volumes: Mapping[str, Volume], matters: Matters, *, scale: float, rng: Random
) -> Iterator[CaseSpec]:
    """Specify the five reformed communities' cases together, so that each scenario's share is exact."""
    closed = [each for each in REFORMED for _ in range(volumes[each].reported - volumes[each].open)]
    for place, scenario in enumerate(scenario_mix.draw_headline_closed(len(closed), scale, rng)):
        yield CaseSpec(f"h{place:04d}", closed[place], CountedAs.HEADLINE, scenario, matters.usual())
    left = [each for each in REFORMED for _ in range(volumes[each].open)]
    for place, still in enumerate(scenario_mix.draw_headline_open(len(left), rng)):
        choice = matters.usual() if still.category is None else (matters[still.category],)
        yield CaseSpec(f"o{place:04d}", left[place], CountedAs.HEADLINE, still.scenario, choice)


def _specify_other_communities(
    community: str, volume: Volume, matters: Matters, rng: Random
) -> Iterator[CaseSpec]:
    scenarios = [
        *scenario_mix.draw_elsewhere_closed(volume.reported - volume.open, rng),
        *(still.scenario for still in scenario_mix.draw_elsewhere_open(volume.open, rng)),
    ]
    for place, scenario in enumerate(scenarios):
        yield CaseSpec(f"e-{community}-{place:04d}", community, CountedAs.HEADLINE, scenario, matters.usual())


def _specify_other_reporters(
    community: str, volume: Volume, matters: Matters, rng: Random
) -> Iterator[CaseSpec]:
    for place, scenario in enumerate(scenario_mix.draw_others_closed(volume.found, rng)):
        key = f"f-{community}-{place:04d}"
        yield CaseSpec(key, community, CountedAs.OTHERS, scenario, matters.usual(), _OTHERS)


def _specify_disputes(community: str, volume: Volume, matters: Matters, rng: Random) -> Iterator[CaseSpec]:
    in_progress = procedure_scenarios.SCENARIOS["in mediation"]
    left = min(volume.disputes_open, volume.disputes)
    scenarios = [*scenario_mix.draw_disputes_closed(volume.disputes - left, rng), *[in_progress] * left]
    for place, scenario in enumerate(scenarios):
        key = f"d-{community}-{place:04d}"
        reporters = _WORKERS if scenario.name == "mediated at the door" else _OF_DISPUTES
        yield CaseSpec(key, community, CountedAs.DISPUTE, scenario, matters.of(DISPUTES), reporters)


def _specify_backlog(community: str, volume: Volume, matters: Matters) -> Iterator[CaseSpec]:
    left = min(volume.backlog_open, volume.backlog)
    names = [*["petition answered"] * (volume.backlog - left), *["petition extended"] * left]
    for place, scenario in enumerate(procedure_scenarios.SCENARIOS[name] for name in names):
        key, choice = f"p-{community}-{place:04d}", (matters[BACKLOG],)
        yield CaseSpec(key, community, CountedAs.PETITION, scenario, choice, _CLERKS, _FIRST_WEEK)


def _specify_on_spot_cases(community: str, volume: Volume, matters: Matters) -> Iterator[CaseSpec]:
    small = [each for each in matters.usual() if each.small]
    for place in range(volume.spot):
        key = f"s-{community}-{place:04d}"
        yield CaseSpec(key, community, CountedAs.SPOT, open_scenarios.SCENARIOS["settled on the spot"], small)


def _specify_cancelled_cases(community: str, volume: Volume, matters: Matters) -> Iterator[CaseSpec]:
    scenarios = [
        *[open_scenarios.SCENARIOS["withdrawn"]] * volume.withdrawn,
        *[open_scenarios.SCENARIOS["given up"]] * volume.given_up,
    ]
    for place, scenario in enumerate(scenarios):
        key = f"w-{community}-{place:04d}"
        yield CaseSpec(key, community, CountedAs.NONE, scenario, matters.usual(), _RESIDENTS)
