"""Draws a case at random: its matter, its place and its reporter. Pure."""

from collections.abc import Mapping, Sequence
from random import Random
from typing import NamedTuple, Self

from demo.plans.case_builder import CaseBuilder, ReportDetails
from demo.plans.case_specs import CLERK, WORKER, CaseSpec
from demo.plans.locations import Grid, draw_location, list_grids
from demo.plans.matters import Matters, draw
from demo.plans.slots import Slots
from services.registry.places.reference_data import ReferenceData

_NAMED_BY_OTHERS = 0.4


class District(NamedTuple):
    """The input for sampling cases: the slots, the matters, and the grids of each community."""

    slots: Slots
    matters: Matters
    grids: Mapping[str, Sequence[Grid]]

    @classmethod
    def of(cls, data: ReferenceData, slots: Slots) -> Self:
        """Return the district of the reference data."""
        grids: dict[str, list[Grid]] = {}
        for grid in list_grids(data.places):
            grids.setdefault(grid.community, []).append(grid)
        return cls(slots, Matters(data.categories), grids)


def sample_case(spec: CaseSpec, start: int, district: District, rng: Random) -> CaseBuilder | None:
    """Return a random case that begins in slot `start`; None if no matter of the spec is in season."""
    fitting = [each for each in spec.matters if spec.scenario.fits(each)]
    matter = draw(fitting, district.slots[start].day, rng)
    if matter is None:
        return None
    grid = rng.choice(district.grids[spec.community])
    names, weights = zip(*spec.reporters, strict=True)
    who = rng.choices(names, weights)[0]
    knows = who in {WORKER, CLERK} or rng.random() < _NAMED_BY_OTHERS
    logins = {WORKER: f"worker-{grid.grid}", CLERK: f"clerk-{spec.community}"}
    details = ReportDetails(
        key=spec.key,
        matter=matter,
        community=spec.community,
        grid=grid.grid,
        spot=draw_location(grid, rng),
        reporter=logins.get(who, who),
        counted_as=spec.counted_as,
        categorised=spec.scenario.categorised and knows,
        anonymous=spec.scenario.anonymous,
    )
    return CaseBuilder(details, start, district.slots, rng)
