"""What is measured, and the goals. Pure."""

from collections.abc import Sequence
from typing import NamedTuple

from contracts.search import SearchGroup
from tools.bench.benchmark import Latency
from tools.bench.generated.residents import COMMUNITY, ESTATE, Residents, make_name, make_phone

GOAL_PAGE_MS, GOAL_SEARCH_MS = 500, 300
CLERK = f"clerk-{COMMUNITY}"
TODO_USERS = (CLERK, "dispatcher", "officer-cgj")
_TODO_ROWS = "main [data-todo]"
_TIMELINE_ROWS = "main ol .what"


class Opening(NamedTuple):
    """Pages of one kind, which are opened in turn. `rows` is the selector of what must be drawn."""

    name: str
    login: str
    addresses: Sequence[str]
    rows: str
    goal_ms: int | None = GOAL_PAGE_MS


class Search(NamedTuple):
    """Texts of one kind, which the clerk searches for in turn.

    Each must find something in the `group` of results. If `group` is None, a search may find nothing.
    """

    name: str
    texts: Sequence[str]
    group: SearchGroup | None


class Result(NamedTuple):
    """One measurement. `cpu_ms` is what all processes of the cell have spent on one round."""

    latency: Latency
    cpu_ms: float
    goal_ms: int | None

    @property
    def misses_goal(self) -> bool:
        """Whether there is a goal, and p95 is above it."""
        return self.goal_ms is not None and self.latency.p95_ms > self.goal_ms


def list_openings(residents: Residents) -> list[Opening]:
    """Return the pages to time: each user's to-do list 待办, and the homes with the most cases."""
    homes = [residents.homes[each] for each in residents.list_busiest()]
    households = [f"/people#{each.household.code}" for each in homes]
    buildings = [f"/people#{each.building.code}" for each in homes]
    return [
        *(Opening(f"待办 of {login}", login, ["/desk"], _TODO_ROWS) for login in TODO_USERS),
        Opening("a household's page", CLERK, households, _TIMELINE_ROWS),
        Opening("a building's page", CLERK, buildings, _TIMELINE_ROWS, goal_ms=None),
    ]


def list_searches(residents: Residents, case_numbers: Sequence[str]) -> list[Search]:
    """Return the clerk's searches. A surname alone may find nobody: a name needs two characters."""
    numbers = residents.list_busiest()
    names, homes = [make_name(each) for each in numbers], [residents.homes[each] for each in numbers]
    at_buildings = [f"{name} {home.building.name}" for name, home in zip(names, homes, strict=True)]
    return [
        Search("a name", names, SearchGroup.RESIDENTS),
        Search("a surname", [each[:1] for each in names], None),
        Search("a surname and one more character", [each[:2] for each in names], SearchGroup.RESIDENTS),
        Search("a name and a building", at_buildings, SearchGroup.RESIDENTS),
        Search("a phone", [make_phone(each) for each in numbers], SearchGroup.RESIDENTS),
        Search("a flat's address", [each.household.name for each in homes], SearchGroup.HOMES),
        Search("an estate's name", [ESTATE], SearchGroup.HOMES),
        Search("a case's number", case_numbers, SearchGroup.CASES),
        Search("common words", ("路灯", "垃圾"), SearchGroup.CASES),
        Search("other words", ("乱停车", "工地噪音", "桥头街的井盖坏了"), None),
    ]
