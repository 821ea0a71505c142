"""Invented residents and their homes, the same for the same sizes, and the cases that name them. Pure."""

from collections import defaultdict
from random import Random
from typing import Any, NamedTuple
from uuid import NAMESPACE_OID, UUID, uuid5

from chassis.local_time import to_local_day
from contracts.categories import Flag
from contracts.intake.views.applications import Application, CatalogueItem
from contracts.intake.views.cases import Channel
from contracts.intake.views.proceedings import CasePerson, CaseProceeding, PersonPart
from contracts.registry.events import Tier
from contracts.vocabulary import Building, Name
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, State
from services.registry.places.reference_data import ReferenceData

PERSONS, IN_COMMUNITY = 200_000, 10_000
# The measured community. The demo has no residents there.
COMMUNITY = "c01"
ESTATE = "示例花园"
_IN_A_BUILDING, _IN_A_DOORWAY, _IN_A_FLAT = 100, 20, 2
# One in seven is called 王, and many have a namesake in their community.
_SURNAMES = "王王王王王王李李李李张张张张刘刘刘陈陈杨杨赵赵黄周吴徐孙胡朱高林何郭马罗梁宋郑谢韩唐"
_GIVEN = "桂秀玉淑建国志文海春小金永德明丽红兰英珍华军平伟芳敏静强磊洋勇艳杰娟涛超霞刚梅鹏"
# Of the cases that name a resident, and of those that staff report.
_BUSIEST_FLAT_SHARE, _AT_A_BUILDING_SHARE = 0.25, 0.6


class Level(NamedTuple):
    """A building, a doorway or a household."""

    code: str
    name: str


class Home(NamedTuple):
    """A flat, and the places above it."""

    grid: str
    building: Level
    doorway: Level
    household: Level


def count_in_community(persons: int) -> int:
    """Return how many of a district's persons live in the community that is measured."""
    return persons * IN_COMMUNITY // PERSONS


def derive_person_id(number: int) -> UUID:
    """Return a resident's id."""
    return uuid5(NAMESPACE_OID, f"resident {number}")


def make_name(number: int) -> str:
    """Return a resident's name."""
    random = Random(number)
    return random.choice(_SURNAMES) + "".join(random.choices(_GIVEN, k=2))


def make_phone(number: int) -> str:
    """Return a resident's phone number, which belongs to nobody."""
    return f"1209{number:07d}"


class Residents:
    """Residents numbered from 0, two in each flat: first those of the measured community, then all others."""

    def __init__(self, known: ReferenceData, *, persons: int, in_community: int) -> None:
        grids = sorted((each.code, each.parent) for each in known.places if each.tier is Tier.GRID)
        self.in_community = in_community
        self.own_grids = [code for code, parent in grids if parent == COMMUNITY]
        others = [code for code, parent in grids if parent != COMMUNITY]
        self.homes = [_make_home(n, self.own_grids if n < in_community else others) for n in range(persons)]
        self._by_grid = defaultdict[str, list[int]](list)
        for number, home in enumerate(self.homes):
            self._by_grid[home.grid].append(number)
        self._categories = {each.code: each for each in known.categories}

    def list_busiest(self) -> list[int]:
        """Return, for each grid of the measured community, a resident of the flat with the most cases."""
        return [numbers[0] for grid in self.own_grids if (numbers := self._by_grid[grid])]

    def link_to_resident(self, case: Case, random: Random) -> Case:
        """Return the case, tied to a random resident of its grid.

        A case for a catalogue service becomes that resident's application, and a resident's report becomes
        theirs. Some other cases only get the resident's building. The grid's first flat is drawn most often.
        """
        numbers = self._by_grid[case.place.grid]
        if not numbers or case.classification.category is None:
            return case
        first_flat = numbers[:_IN_A_FLAT]
        number = random.choice(first_flat if random.random() < _BUSIEST_FLAT_SHARE else numbers)
        home, traits = self.homes[number], self._categories[case.classification.category].traits
        building = Building(code=home.building.code, name=Name(zh=home.building.name, en=home.building.name))
        at_building: dict[str, Any] = {"building": building, "address": home.building.name}
        at_home = at_building | {"household": home.household.code, "address": home.household.name}
        if traits.has(Flag.CATALOGUE) and case.state is not State.REPORTED:
            return self._to_application(case.with_changes(**at_home), derive_person_id(number))
        if case.report.reported_by is By.RESIDENT and case.report.reporter_id is not None:
            place = at_home if traits.has(Flag.OUTAGE) else at_building
            return case.with_changes(reporter_id=derive_person_id(number), **place)
        return case.with_changes(**at_building) if random.random() < _AT_A_BUILDING_SHARE else case

    def _to_application(self, case: Case, applicant: UUID) -> Case:
        category = self._categories[case.classification.category or ""]
        day = to_local_day(case.report.reported_at)
        item = CatalogueItem(
            code=category.code,
            name=category.name_zh,
            eligibility="本社区居民。",
            papers=("身份证", "户口簿"),
            category=category.code,
            working_days=5,
        )
        proceeding = CaseProceeding(
            persons=(CasePerson(person_id=applicant, part=PersonPart.APPLICANT),),
            application=Application(item=item, taken_on=day, accepted_on=day),
        )
        return case.with_changes(
            channel=Channel.COUNTER, reported_by=By.CLERK, reporter_id=applicant, proceeding=proceeding
        )


def _make_home(number: int, grids: list[str]) -> Home:
    """Return a resident's home. Residents fill one building after another; these lie in `grids` in turn."""
    building, in_building = divmod(number, _IN_A_BUILDING)
    doorway, in_doorway = divmod(in_building, _IN_A_DOORWAY)
    grid = grids[building % len(grids)]
    floor = in_doorway // _IN_A_FLAT + 1
    door = f"{floor}01"
    house = Level(f"{grid}-b{building}", f"{ESTATE}{building + 1}号楼")
    stairs = Level(f"{house.code}-d{doorway + 1}", f"{house.name}{doorway + 1}单元")
    return Home(grid, house, stairs, Level(f"{stairs.code}-h{door}", stairs.name + door))
