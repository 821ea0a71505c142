"""Counts selected residents by grid and by group."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from contracts.registry.views.facts import HomeTenure, Hukou
from contracts.registry.views.lists import GridResidentNumbers, ResidentCounts, ResidentNumbers
from services.registry.residents.people.facts import CARE_NEEDS
from services.registry.residents.people.selection import SelectedPerson

_ADULT, _ELDER, _VERY_OLD = 18, 60, 80


def count_people(people: Iterable[SelectedPerson]) -> ResidentCounts:
    """Count the people in each grid, and in total."""
    by_grid = defaultdict(list)
    for person in people:
        by_grid[person.grid].append(person)
    grids = tuple(
        GridResidentNumbers(grid=grid, numbers=_count_groups(by_grid[grid])) for grid in sorted(by_grid)
    )
    sums = {
        field: sum(getattr(each.numbers, field) for each in grids)
        for field in ResidentNumbers.__struct_fields__
    }
    return ResidentCounts(total=ResidentNumbers(**sums), grids=grids)


def _count_groups(people: Sequence[SelectedPerson]) -> ResidentNumbers:
    facts = Counter([each.facts for each in people]).items()
    ages = Counter([each.age for each in people]).items()
    very_old = [each.facts for each in people if each.age >= _VERY_OLD]
    return ResidentNumbers(
        people=len(people),
        households=len({each.household for each in people}),
        under_18=sum(number for age, number in ages if age < _ADULT),
        from_60=sum(number for age, number in ages if age >= _ELDER),
        from_80=len(very_old),
        from_80_alone=sum(bool(each.lives_alone) for each in very_old),
        hukou_elsewhere=sum(number for each, number in facts if each.hukou is Hukou.ELSEWHERE),
        tenants=sum(number for each, number in facts if each.tenure is HomeTenure.TENANT),
        **{need: sum(number for each, number in facts if getattr(each, need)) for need in CARE_NEEDS},
    )
