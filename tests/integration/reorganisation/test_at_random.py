"""A district is merged, split, moved, renamed and restored at random. Every day keeps its one answer."""

from collections import Counter
from datetime import timedelta
from itertools import count, pairwise

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from contracts.intake.queries import GetFigures, ListCases
from contracts.registry.events import Tier
from contracts.registry.queries.organisation import GetPlaceHistory, ListStaffOfUnits
from contracts.registry.queries.reference import ListPlaces
from contracts.registry.views.organisation import Renaming
from services.intake.figures.projection import project_all
from tests.integration.reorganisation.town import COMMUNITIES, FIRST_DAY, FOUNDED, Town, community, grid, plan

pytestmark = pytest.mark.extended


def tree_of(town, on=None):
    return {each.code: each for tier in list(Tier)[1:4] for each in town.ask(ListPlaces(tier=tier, on=on))}


def parts_of(tree, code):
    return [each.code for each in tree.values() if each.parent == code]


def plans(tree, name):
    """Return every way to change a tree by one merger, division, move or new name."""
    communities, grids = (
        [code for code, each in tree.items() if each.tier == tier] for tier in ("community", "grid")
    )
    pairs = [(a, b) for a in communities for b in communities if a != b]
    spare = [each for each in grids if len(parts_of(tree, tree[each].parent)) > 1]
    buildings = [each for code in grids for each in parts_of(tree, code)]
    yield [plan(ended={a: b}) for a, b in pairs]
    yield [plan(founded=(community(name),), ended={a: name, b: name}, pooled=True) for a, b in pairs]
    yield [plan(ended={a: b}) for a in spare for b in grids if a != b]
    yield [plan(founded=(community(name),), moved={each: name}) for each in spare if each.endswith("-1")]
    yield [plan(founded=(grid(name, to),), moved={each: name}) for each in buildings for to in communities]
    yield [plan(moved={each: to}) for each in spare for to in communities if to != tree[each].parent]
    yield [plan(moved={each: to}) for each in buildings for to in grids if to != tree[each].parent]
    yield [
        plan(renamed=(Renaming(place=each, name_zh=name, name_en=name),)) for each in (*communities, *grids)
    ]


def answers(tree):
    """Return the grid and the community of each building, with the name of the community."""
    return {
        code: (each.parent, above.code, above.name_zh)
        for code, each in tree.items()
        if each.tier == "building"
        for above in [tree[tree[each.parent].parent]]
    }


def shape(tree):
    return {code: (each.parent, each.name_zh) for code, each in tree.items()}


# Shrinking an example would take minutes.
@settings(
    phases=[Phase.generate],
    max_examples=12,
    deadline=None,
    derandomize=True,
    suppress_health_check=list(HealthCheck),
)
@given(data=st.data())
def test_every_day_has_one_answer_and_nothing_is_lost(three, data):
    town, names = Town(three), (f"n{each}" for each in count())
    for number, code in enumerate(COMMUNITIES):
        town.grant(code, 1_000_003 * (number + 1))
    tree = tree_of(town)
    cases = [town.report(code) for code, each in tree.items() if each.tier == "grid"]
    money, staff = sum(town.balances().values()), len(town.ask(ListStaffOfUnits(), "dispatcher").items)
    lived, last = {FOUNDED: tree}, None
    for _ in range(6):
        before, had, days = tree, town.balances(), data.draw(st.integers(1, 3))
        if last is not None and data.draw(st.booleans()):
            key = town.reorganise(undoes=last[0], days=days)
            assert (shape(tree_of(town)), town.balances()) == last[1:]
        else:
            kinds = [each for each in plans(tree, next(names)) if each]
            chosen = data.draw(st.sampled_from(kinds).flatmap(st.sampled_from))
            key = town.reorganise(chosen, days=days)
        last = (key, shape(before), had)
        lived[town.today] = tree = tree_of(town)
        assert (sum(town.balances().values()), town.balances().keys() <= tree.keys()) == (money, True)
        posts = town.ask(ListStaffOfUnits(), "dispatcher").items
        assert len(posts) == staff
        assert all(tree[each.grid].parent == each.community for each in posts if each.grid)
        assert all(each.community in tree for each in posts if not each.department)
        listed = town.ask(ListCases(limit=100), "dispatcher").items
        assert [tree[each.grid].parent == each.community for each in listed] == [True] * len(cases)
    check_history(town, lived)


def check_history(town, lived):
    days = [FOUNDED, *(FIRST_DAY + timedelta(days=each) for each in range((town.today - FIRST_DAY).days + 2))]
    then = {day: lived[max(each for each in lived if each <= day)] for day in days}
    for code in {code for tree in lived.values() for code in tree}:
        periods = town.ask(GetPlaceHistory(code=code)).items
        assert all(a.until == b.since for a, b in pairwise(periods))
        assert periods[-1].until is None
        for day in (each for each in days if each >= periods[0].since):
            (found,) = (
                each for each in periods if each.since <= day and (each.until is None or day < each.until)
            )
            assert then[day][found.community].tier == "community"
            if code in (true := answers(then[day])):
                assert (found.grid, found.community, found.community_name.zh) == true[code]
    project_all(town.databases["intake"])
    for day, tree in lived.items():
        parents = {code: each.parent for code, each in tree.items()}
        assert {code: each.parent for code, each in tree_of(town, day).items()} == parents
        cut = town.ask(GetFigures(scope="community", cut_on=day)).groups
        reported = Counter(
            {
                each.group: one.denominator
                for each in cut
                for one in each.figures
                if one.figure == "acceptance"
            }
        )
        assert (reported.total(), set(+reported) <= tree.keys()) == (6, True)
