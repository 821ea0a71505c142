"""Each change does to each kind of matter what its feature declares."""

from typing import NamedTuple

import pytest

from chassis.features.matters import Effect
from contracts.changes import Change
from tests.integration.changes.probe import Seen, load_probes
from tools.generate.changes import list_matters

PROBES = load_probes()
CASES = [
    pytest.param(change, matter.name, effect, id=f"{change}-{matter.name.replace(' ', '_')}")
    for matter in list_matters()
    for change, effect in matter.list_effects()
]


class Outcome(NamedTuple):
    """A matter before and after a change, and the state of the district after it."""

    before: Seen
    after: Seen
    present_places: tuple[str, ...]
    is_in_ended_place: bool
    has_lost_its_owner: bool
    is_person_gone: bool


def live_through(change, probes, world, cast):
    """Open each probe's matter for its own person, apply the change, and return the outcomes by matter."""
    persons = {each.matter: cast.persons[each.matter] for each in probes}
    handles = {each.matter: each.open(world, persons[each.matter]) for each in probes}
    world.settle()

    def read_all():
        return {name: PROBES[name].read(world, persons[name], handle) for name, handle in handles.items()}

    assert [name for name, seen in read_all().items() if not seen.is_open] == []
    if change is Change.DEATH_UNDONE:
        world.apply(Change.DEATH, list(persons.values()), cast.homes)
    before = read_all()
    world.apply(
        change, list(persons.values()), cast.homes, staff=[one for each in probes for one in each.staff]
    )
    return {
        name: _build_outcome(before[name], seen, persons[name], world) for name, seen in read_all().items()
    }


def _build_outcome(before, after, person, world):
    home = world.find_home(person.id)
    return Outcome(
        before,
        after,
        present_places=() if home is None else (home.grid, home.community),
        is_in_ended_place=after.place is not None and world.has_ended(after.place),
        has_lost_its_owner=str(after.owner) in world.gone,
        is_person_gone=person.id in world.gone,
    )


@pytest.fixture(scope="module")
def outcomes(request, open_world, cast):
    """Give a function from a change to its outcomes. Only the matters of the selected tests are opened."""
    selected = [each.callspec.params for each in request.session.items if each.path == request.path]
    known = {}

    def find(change):
        if change not in known:
            names = dict.fromkeys(each["matter"] for each in selected if each["change"] is change)
            try:
                with open_world() as world:
                    known[change] = live_through(change, [PROBES[each] for each in names], world, cast)
            except Exception as error:  # noqa: BLE001 - raised for each test of this change
                known[change] = error
        if isinstance(known[change], Exception):
            raise known[change]
        return known[change]

    return find


@pytest.mark.parametrize(("change", "matter", "effect"), CASES)
def test_a_change_has_the_declared_effect(outcomes, change, matter, effect):
    outcome = outcomes(change)[matter]
    before, after = outcome.before, outcome.after
    if effect is Effect.STAYS:
        assert (after.is_open, after.place, after.owner) == (before.is_open, before.place, before.owner)
    else:
        assert after.is_open is (effect is not Effect.ENDS)
    if effect is Effect.FOLLOWS and after.place is not None and outcome.present_places:
        assert after.place in outcome.present_places
    if effect in {Effect.ENDS, Effect.ASKS}:
        assert after.told
        assert after.told != before.told, "the owner was not told"
    if change is Change.DELETION and not outcome.is_person_gone:
        assert effect is Effect.STAYS, "the deletion was refused"
    if after.is_open:
        assert not outcome.is_in_ended_place
        assert not outcome.has_lost_its_owner
