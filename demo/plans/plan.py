"""The plan of the half-year, a pure function of seed and scale."""

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from random import Random
from typing import NamedTuple

import msgspec

from chassis.working_calendar import Calendar
from demo.plans import steps
from demo.plans.case_builder import RESIDENT, CaseBuilder, ReportDetails
from demo.plans.case_specs import CaseSpec, specify_cases
from demo.plans.locations import draw_location
from demo.plans.planned_case import ActionKind, CountedAs, FinalState, PlannedCase
from demo.plans.sampling import District, sample_case
from demo.plans.slots import Slots
from demo.plans.volumes import REFORMED, Volume, draw_volumes
from services.registry.places.reference_data import ReferenceData

_TRIES = 1000
# A duplicate needs a master that stays open for at least so many slots.
_ROOM_FOR_A_DUPLICATE = 4


class Totals(msgspec.Struct, frozen=True, kw_only=True):
    """How many cases of each kind a plan contains, and how many of them are closed."""

    reported: int
    closed: int
    others: int
    disputes: int
    disputes_closed: int
    petitions: int
    petitions_closed: int
    spot: int
    aside: int

    @property
    def open(self) -> int:
        """Cases that are still open."""
        return self.reported - self.closed


class Plan(NamedTuple):
    """The slots, and every case ordered by the slot of its report."""

    seed: int
    scale: float
    slots: Slots
    cases: tuple[PlannedCase, ...]

    def totals(self, communities: Container[str] | None = None) -> Totals:
        """Count the cases of these communities, or of all."""
        within = [each for each in self.cases if communities is None or each.community in communities]
        all_ = Counter(each.counted_as for each in within)
        closed = Counter(each.counted_as for each in within if each.final_state is FinalState.CLOSED)
        return Totals(
            reported=all_[CountedAs.HEADLINE],
            closed=closed[CountedAs.HEADLINE],
            others=all_[CountedAs.OTHERS],
            disputes=all_[CountedAs.DISPUTE],
            disputes_closed=closed[CountedAs.DISPUTE],
            petitions=all_[CountedAs.PETITION],
            petitions_closed=closed[CountedAs.PETITION],
            spot=all_[CountedAs.SPOT],
            aside=all_[CountedAs.NONE],
        )


def plan_half_year(seed: int, scale: float, data: ReferenceData) -> Plan:
    """Return the plan of the half-year; at scale 1.0 it has the volumes of the source article."""
    return _Planner(seed, scale, data).plan()


class _Planner:
    """Builds the plan of the half-year for one seed and scale."""

    def __init__(self, seed: int, scale: float, data: ReferenceData) -> None:
        self._seed = seed
        self._scale = scale
        self._district = District.of(data, Slots.of(Calendar.of(data.years)))
        others = sorted(self._district.grids.keys() - set(REFORMED))
        self._volumes = draw_volumes(others, scale, self._make_rng("volumes"))

    def plan(self) -> Plan:
        """Plan all cases and their duplicate reports."""
        specs = specify_cases(self._volumes, self._district.matters, scale=self._scale, rng_of=self._make_rng)
        made = [self._plan_case(each) for each in specs]
        merged = [
            each
            for community, volume in self._volumes.items()
            for each in self._plan_duplicates(community, volume, made)
        ]
        cases = sorted((*made, *merged), key=lambda each: (each.report_slot, each.key))
        return Plan(self._seed, self._scale, self._district.slots, tuple(cases))

    def _make_rng(self, name: str) -> Random:
        # Each case has its own generator: a case more or less changes no other.
        """Return a random generator that depends only on the seed, the scale and this name."""
        return Random(f"{self._seed} {self._scale} {name}")

    def _plan_case(self, spec: CaseSpec) -> PlannedCase:
        """Try start days, each earlier than the last, until the whole scenario fits into the half-year."""
        rng = self._make_rng(spec.key)
        days = self._district.slots.between(*(spec.period or spec.scenario.period))
        start = days.stop
        for _ in range(_TRIES):
            start = rng.randrange(days.start, start if start > days.start else days.stop)
            case = sample_case(spec, start, self._district, rng)
            if case is None:
                continue
            spec.scenario.build(case)
            if case.fits:
                return case.build(spec.scenario.name, spec.scenario.final_state)
        raise AssertionError(f"{spec.key}: no day fits the scenario {spec.scenario.name}")

    def _plan_duplicates(
        self, community: str, volume: Volume, made: Sequence[PlannedCase]
    ) -> Iterator[PlannedCase]:
        """并案: yield duplicate reports of cases that are already being handled."""
        rng = self._make_rng(f"duplicates of {community}")
        masters = [each for each in made if each.community == community and _may_have_duplicate(each)]
        for place, master in enumerate(rng.sample(masters, min(volume.merged, len(masters)))):
            yield self._plan_duplicate(f"m-{community}-{place:04d}", master)

    def _plan_duplicate(self, key: str, master: PlannedCase) -> PlannedCase:
        """Plan a second report of the problem in `master`."""
        rng, district = self._make_rng(key), self._district
        grid = next(each for each in district.grids[master.community] if each.grid == master.grid)
        details = ReportDetails(
            key=key,
            matter=district.matters[master.category],
            community=master.community,
            grid=master.grid,
            spot=draw_location(grid, rng),
            reporter=RESIDENT,
            counted_as=CountedAs.NONE,
            categorised=False,
        )
        case = CaseBuilder(details, district.slots.after(master.report_slot), district.slots, rng)
        steps.report(case)
        steps.merge(case, master.key)
        return case.build("merged", FinalState.ASIDE)


def _may_have_duplicate(case: PlannedCase) -> bool:
    done = next((action.slot for action in case.actions if action.kind is ActionKind.COMPLETE), 0)
    return case.counted_as is CountedAs.HEADLINE and done - case.report_slot >= _ROOM_FOR_A_DUPLICATE
