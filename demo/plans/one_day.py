"""The plan of one working day, with a slot every ten minutes. Pure."""

from datetime import date
from random import Random

from chassis.working_calendar import Calendar
from demo.plans import closed_scenarios, open_scenarios
from demo.plans.case_builder import HOTLINE, RESIDENT
from demo.plans.case_specs import CLERK, WORKER, CaseSpec
from demo.plans.plan import Plan
from demo.plans.planned_case import CountedAs, PlannedCase
from demo.plans.sampling import District, sample_case
from demo.plans.slots import Slots
from demo.plans.volumes import REFORMED
from services.registry.places.reference_data import ReferenceData

# A Monday in the first weeks of the reform.
DAY = date(2012, 6, 18)
CASES = 44
# The last hours are for cases that have been reported before.
_REPORTED_WITHIN = 0.6
_REPORTERS = ((WORKER, 70), (RESIDENT, 14), (HOTLINE, 10), (CLERK, 6))
_COURSES = {
    "straight": 44,
    "returned": 6,
    "extended": 4,
    "reworked": 6,
    "dissatisfied": 6,
    "anonymous": 4,
    "asked": 5,
    "together": 5,
    "suspended": 3,
    "reopened": 3,
}
ON_THE_SPOT = 5


def plan_one_day(seed: int, data: ReferenceData) -> Plan:
    """Return the plan of one day; cases that are not closed by its end stay open."""
    district = District.of(data, Slots.of_day(Calendar.of(data.years), DAY))
    cases = [_plan_case(number, seed, district) for number in range(CASES + ON_THE_SPOT)]
    return Plan(
        seed, 1.0, district.slots, tuple(sorted(cases, key=lambda each: (each.report_slot, each.key)))
    )


def _plan_case(number: int, seed: int, district: District) -> PlannedCase:
    """Plan one case; the last ones are settled on the spot."""
    rng = Random(f"{seed} one day {number}")
    spec = _draw_spec(number, district, rng)
    start = rng.randrange(int(len(district.slots) * _REPORTED_WITHIN))
    case = sample_case(spec, start, district, rng)
    assert case is not None, "something is reported in every season"
    spec.scenario.build(case)
    return case.build(spec.scenario.name, spec.scenario.final_state)


def _draw_spec(number: int, district: District, rng: Random) -> CaseSpec:
    usual = district.matters.usual()
    key, community = f"day-{number:03d}", rng.choice(REFORMED)
    if number >= CASES:
        small = [each for each in usual if each.small]
        return CaseSpec(
            key, community, CountedAs.SPOT, open_scenarios.SCENARIOS["settled on the spot"], small
        )
    scenario = closed_scenarios.SCENARIOS[rng.choices(list(_COURSES), list(_COURSES.values()))[0]]
    return CaseSpec(key, community, CountedAs.HEADLINE, scenario, usual, _REPORTERS)
