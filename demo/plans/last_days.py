"""The plan of a small district's last days, so that a new demo cell has something to show. Pure."""

from collections.abc import Callable
from datetime import datetime
from random import Random
from typing import NamedTuple

from chassis.working_calendar import Calendar
from demo.plans import steps
from demo.plans.case_builder import HOTLINE, RESIDENT, CaseBuilder
from demo.plans.case_specs import CLERK, WORKER, CaseSpec, Reporters
from demo.plans.matters import Matter
from demo.plans.plan import Plan
from demo.plans.planned_case import CountedAs, FinalState, PlannedCase
from demo.plans.sampling import District, sample_case
from demo.plans.scenarios import Scenario, report_and_classify
from demo.plans.slots import Slots
from demo.plans.volumes import REFORMED
from services.registry.places.reference_data import ReferenceData

SEED = 2012
# Enough for the whole closed loop with its longest pauses.
WORKING_DAYS = 7
# Few grids, so that each worker has something to do; the sign-in page offers the first one's.
_FIRST, *_FURTHER = REFORMED
_COMMUNITIES = (_FIRST, *_FURTHER[:2], _FIRST, *_FURTHER[2:])
_GRIDS_OF_EACH = 2
# What lies in the streets: most of it is for the department that the sign-in page offers.
_STREETS = ("01", "02")
_TRIES = 500
_LATELY = 3

Step = Callable[[CaseBuilder], None]
_RESIDENTS: Reporters = ((RESIDENT, 1),)
_OTHERS: Reporters = ((RESIDENT, 50), (HOTLINE, 25), (CLERK, 25))
_EVERYBODY: Reporters = ((WORKER, 50), (RESIDENT, 40), (HOTLINE, 10))


class Group(NamedTuple):
    """A number of cases that have reached the same step."""

    number: int
    scenario: Scenario
    reporters: Reporters


def last_days(now: datetime, data: ReferenceData) -> Plan:
    """Return about fifty cases from the last working days, several at each of the six steps."""
    slots = Slots.until(Calendar.of(data.years), now, working_days=WORKING_DAYS)
    whole = District.of(data, slots)
    few = {code: whole.grids[code][: 1 if code == _FIRST else _GRIDS_OF_EACH] for code in REFORMED}
    groups = [group for group in _GROUPS for _ in range(group.number)]
    cases = [_plan_case(number, group, whole._replace(grids=few)) for number, group in enumerate(groups)]
    return Plan(SEED, 1.0, slots, tuple(sorted(cases, key=lambda each: (each.report_slot, each.key))))


def _plan_case(number: int, group: Group, district: District) -> PlannedCase:
    """Plan one case; it begins as late as its scenario allows, or a little earlier."""
    rng = Random(f"{SEED} last days {number}")
    community, matters = _COMMUNITIES[number % len(_COMMUNITIES)], district.matters.usual()
    spec = CaseSpec(
        f"last-{number:02d}", community, CountedAs.HEADLINE, group.scenario, matters, group.reporters
    )
    for attempt in range(_TRIES):
        earliest = min(_LATELY + attempt // _LATELY, len(district.slots))
        case = sample_case(spec, len(district.slots) - rng.randint(1, earliest), district, rng)
        assert case is not None, "something is reported in every season"
        group.scenario.build(case)
        if case.fits:
            return case.build(group.scenario.name, FinalState.OPEN)
    raise AssertionError(f"no day fits the scenario {group.scenario.name}")


def _report_and_request_details(case: CaseBuilder) -> None:
    steps.report(case)
    steps.ask(case)


def _complete(case: CaseBuilder) -> None:
    case.wait_for_working_slots()
    steps.complete(case)


def _archive(case: CaseBuilder) -> None:
    case.wait_for_working_slots()
    steps.archive(case)


def _scenario_with_steps(*course: Step) -> Step:
    """Return a scenario that reports a case and then takes the given steps."""

    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        for step in course:
            step(case)

    return build


def _is_street_matter(matter: Matter) -> bool:
    return matter.group in _STREETS


def _has_paper_evidence(matter: Matter) -> bool:
    """Return whether a document, not a photo, proves the result; drawn photos would look unrealistic."""
    return not matter.visible


_COURSE = (steps.sign, _complete, steps.pass_check, steps.satisfied, _archive)
_GROUPS = (
    Group(6, Scenario("reported", steps.report, categorised=False), _OTHERS),
    Group(2, Scenario("asked", _report_and_request_details, categorised=False), _RESIDENTS),
    Group(8, Scenario("offered", _scenario_with_steps(), fits=_is_street_matter), _OTHERS),
    Group(10, Scenario("signed", _scenario_with_steps(*_COURSE[:1]), fits=_is_street_matter), _OTHERS),
    *(
        Group(
            number,
            Scenario(name, _scenario_with_steps(*_COURSE[:length]), fits=_has_paper_evidence),
            _EVERYBODY,
        )
        for length, (name, number) in enumerate(
            (("answered", 7), ("checked", 6), ("closed", 7), ("archived", 6)), start=2
        )
    ),
)
