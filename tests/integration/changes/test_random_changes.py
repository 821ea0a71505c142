"""Whatever happens in whatever order, every open matter keeps an owner, and alarms go to the present grid."""

from datetime import timedelta

from hypothesis import HealthCheck, Phase, given, note, settings
from hypothesis import strategies as st

from contracts.changes import BOUNDARY_CHANGES, LOCAL_MOVES, Change
from services.registry.demo import derive_account_id
from tests.integration.changes.probe import load_probes
from tests.integration.changes.world import COMMUNITY, FAR_GRID, HOME_GRID, NEXT_GRID, OTHER_COMMUNITY
from tests.support.examples import examples
from tools.generate.changes import list_matters

PROBES = load_probes()
WATCH, APPLICATION, DAYS = "neighbour watch", "application", 7
GO_WITH_THE_PERSON = {
    each.name for each in list_matters() if {*LOCAL_MOVES, *BOUNDARY_CHANGES} <= set(each.follows)
}
_IS_DEAD = "SELECT died_on IS NOT NULL FROM person WHERE person_id = :id"
_WATCHES = "SELECT commitment_id, ended_at FROM commitment WHERE kind = 'watch' AND person_id = :id"
_GRID_OF_WORKER = "SELECT grid FROM account WHERE account_id = :id AND roles ? 'grid_worker'"
# A missed check-in opens a case, or adds to the open one.
_RESCUES = """
SELECT case_id, grid FROM cases WHERE reported_at >= :since OR case_id IN (
    SELECT case_id FROM case_timeline WHERE at >= :since AND detail ->> 'alarm_news' = 'missed_again'
)
"""


class Story:
    """Some open matters, and the changes that can still happen to their persons."""

    def __init__(self, world, cast, matters):
        self.world, self.homes = world, cast.homes
        self.persons = {name: cast.persons[name] for name in matters}
        self.handles = {name: PROBES[name].open(world, self.persons[name]) for name in matters}
        self.everybody = [*(each.id for each in self.persons.values()), *cast.neighbours]
        self.is_merged = False
        world.advance(timedelta(days=1))

    def change(self, random):
        """Apply one change; if it is about persons, to some of those to whom it can happen."""
        world, change = self.world, random.choice(list(Change))
        if change is Change.BUILDING_TRANSFER:
            # Those that people have moved to as well.
            for building in sorted({home.building for home in map(world.find_home, self.everybody) if home}):
                parent = world.row("registry", "SELECT parent FROM place WHERE code = :code", code=building)
                others = sorted({HOME_GRID, NEXT_GRID, FAR_GRID} - set(parent))
                world.transfer_building(building, random.choice(others))
        elif change is Change.REORGANISATION and not self.is_merged:
            world.merge(COMMUNITY, OTHER_COMMUNITY)
            self.is_merged = True
        elif change is Change.STAFF_DEPARTURE:
            world.replace_staff(random.choice(self._list_staff()))
        elif change is not Change.REORGANISATION:
            for person_id in self.everybody:
                if random.random() < 0.5:
                    self._change_person(change, person_id)
        note(f"{world.day()}: {change}")
        world.settle()

    def check_owners(self):
        for name, handle in self.handles.items():
            seen = PROBES[name].read(self.world, self.persons[name], handle)
            if not seen.is_open:
                continue
            assert str(seen.owner) not in self.world.gone, name
            if seen.place is not None:
                assert not self.world.has_ended(seen.place), name
                if name in GO_WITH_THE_PERSON and self.persons[name].id not in self.world.gone:
                    home = self.world.find_home(self.persons[name].id)
                    assert seen.place in {home.grid, home.community}, name

    def miss_a_check_in(self, *, has_just_resumed):
        """Let the morning pass, check who is alarmed, and have the worker find her well."""
        world, person_id = self.world, self.persons[WATCH].id
        watches = world.rows("registry", _WATCHES, id=person_id)
        known, since = [world.list_messages(each.commitment_id) for each in watches], world.now
        world.advance(timedelta(hours=6))
        told = [
            account_id
            for each, before in zip(watches, known, strict=True)
            for account_id, _ in world.list_messages(each.commitment_id)[len(before) :]
        ]
        workers = {row.grid for each in told for row in world.rows("registry", _GRID_OF_WORKER, id=each)}
        rescues = {each.grid for each in world.rows("intake", _RESCUES, since=since)}
        if person_id in world.gone:
            assert (workers, rescues) == (set(), set())
            return
        grid = world.find_home(person_id).grid
        assert workers | rescues <= {grid}
        # A watch that resumes expects its first sign on the next day.
        assert has_just_resumed or (workers, rescues) == ({grid}, {grid})
        (running,) = (each.commitment_id for each in watches if each.ended_at is None)
        world.post(world.list_staff("grid_worker", grid)[0], f"/watches/{running}/signs")

    def _list_staff(self):
        posts = [("grid_worker", grid) for grid in (HOME_GRID, NEXT_GRID, FAR_GRID)]
        posts += [(role, each) for role in ("clerk", "committee") for each in (COMMUNITY, OTHER_COMMUNITY)]
        logins = [login for post in posts for login in self.world.list_staff(*post)]
        logins += [login for name in self.handles for login in PROBES[name].staff]
        return sorted({each for each in logins if str(derive_account_id(each)) not in self.world.gone})

    def _change_person(self, change, person_id):
        world = self.world
        if (home := world.find_home(person_id)) is None:
            return
        if change is Change.DELETION:
            world.delete(person_id)
        elif world.row("registry", _IS_DEAD, id=person_id)[0]:
            if change is Change.DEATH_UNDONE:
                world.undo_death(person_id)
        elif not home.is_current:
            return
        elif change is Change.DEATH:
            world.record_death(person_id)
        elif change is Change.MOVE_AWAY:
            world.move(person_id, None)
        elif change in LOCAL_MOVES:
            to = self.homes[NEXT_GRID if change is Change.MOVE_IN_COMMUNITY else FAR_GRID]
            if to != home.household:
                world.move(person_id, to)


# An example takes seconds, so a failing one is not shrunk.
@settings(
    max_examples=examples(1),
    deadline=None,
    derandomize=True,
    phases=[Phase.generate],
    suppress_health_check=list(HealthCheck),
)
@given(random=st.randoms(use_true_random=True))
def test_no_open_matter_loses_its_owner_and_no_alarm_goes_to_a_former_grid(open_world, cast, random):
    with open_world() as world:
        story = Story(world, cast, dict.fromkeys([WATCH, APPLICATION, *random.sample(sorted(PROBES), 8)]))
        for _ in range(DAYS):
            was_gone = cast.persons[WATCH].id in world.gone
            story.change(random)
            story.check_owners()
            story.miss_a_check_in(has_just_resumed=was_gone)
            world.advance(timedelta(hours=18))
            story.check_owners()
