"""After a reorganisation, every screen counts whole histories by today's places."""

from collections import Counter
from datetime import timedelta
from uuid import uuid4

import pytest
import sqlalchemy as sa
from qiaotou_verifier.check import verify

from chassis.crypto.signing import SigningKey
from chassis.data.sql import execute_unprepared
from chassis.local_time import get_day_start
from contracts.intake import queries
from contracts.intake.bulletin import GetBulletin
from contracts.intake.commands.cases import ArchiveCase, CorrectPlace, SettleOnSpot
from contracts.intake.table import GetTablePage
from contracts.vocabulary import Building, ChosenPlace, Name
from services.intake.archive.keeping import append_all_seals
from services.intake.case.queries.workload import _COUNTED
from services.intake.changes.places import follow_buildings
from services.intake.figures.moved_buildings import MovedBuildings
from services.intake.figures.projection import project_all
from services.intake.figures.reads import Period
from services.intake.publication.writing import publish
from services.intake.reference.regrouping import load_regrouping
from tests.integration.reorganisation.town import FIRST_DAY, Town, community, grid, plan
from tests.support.migrations import run_again

KEY = SigningKey("11" * 32, district="140303")
# Each building has so many finished cases. Every grid of these also has an open one.
FINISHED = {"east-1a": 1, "east-1b": 2, "east-2a": 4, "west-1a": 8}
UNDO, PUBLIC = None, "0101"
INTO_WEST = plan(ended={"east": "west"})
BUILDING = plan(moved={"east-1b": "north-1"})
# The plans, and then each community's finished and open cases.
CHANGES = {
    "a merger": ([INTO_WEST], {"west": (15, 3)}),
    "a split": (
        [plan(founded=(community("new"),), moved={"east-2": "new"})],
        {"east": (3, 1), "new": (4, 1), "west": (8, 1)},
    ),
    "a dissolved grid": (
        [plan(founded=(grid("g", "north"),), ended={"east-2": "g"})],
        {"east": (3, 1), "north": (4, 1), "west": (8, 1)},
    ),
    "a moved building": ([BUILDING], {"east": (5, 2), "north": (2, 0), "west": (8, 1)}),
    "a chain": ([INTO_WEST, plan(ended={"west": "north"})], {"north": (15, 3)}),
    "a reversed merger": ([INTO_WEST, UNDO], {"east": (7, 2), "west": (8, 1)}),
    "a building that came back": ([BUILDING, UNDO], {"east": (7, 2), "west": (8, 1)}),
}


@pytest.fixture
def town(three):
    """A town whose finished cases are published with their places, and need no photos."""
    found = Town(three, category=PUBLIC)
    with three["intake"].engine.begin() as connection:
        connection.exec_driver_sql("UPDATE categories SET photos = false")
    return found


def settle(town, building):
    key, code = uuid4(), building[:-1]
    said = {"text": "已经当场办好，居民满意。", "occurred_at": get_day_start(town.today), "confirmed": True}
    said |= {
        "case_id": key,
        "grid": code,
        "building": building,
        "category": PUBLIC,
        "before": (),
        "after": (),
    }
    named = Building(code=building, name=Name(zh="1号楼", en="Building 1"))
    place = ChosenPlace(grid=code, building=named, name=named.name.zh)
    town.does(f"worker-{code}", SettleOnSpot, found_place=place, **said)
    return key


def live_through(town, plans):
    """Report the cases and put the plans into force; return the finished cases."""
    finished = [settle(town, code) for code, number in FINISHED.items() for _ in range(number)]
    for each in ("east-1", "east-2", "west-1"):
        town.report(each)
    intake, moved, key = town.databases["intake"], MovedBuildings(), None
    project_all(intake)
    for each in plans:
        key = town.reorganise(undoes=key) if each is UNDO else town.reorganise(each)
        follow_buildings(intake)
        project_all(intake)
        moved.follow(intake)
    return finished


def count(found, figure, part):
    return +Counter(
        {
            each.group: getattr(one, part)
            for each in found.groups
            for one in each.figures
            if one.figure == figure
        }
    )


@pytest.mark.parametrize(
    ("change", "heir"),
    [("a merger", "west"), ("a chain", "north"), ("a split", "east"), ("a reversed merger", "east")],
)
def test_a_case_without_a_grid_counts_for_its_community_or_the_only_heir(town, tmp_path, change, heir):
    town.does(
        "dispatcher", CorrectPlace, case_id=town.report("east-1"), grid="east", reason="不知道在哪个网格"
    )
    plans, right = CHANGES[change]
    finished = live_through(town, plans)
    days = {"since": FIRST_DAY, "until": town.today + timedelta(days=1)}
    expected = +Counter({code: still_open + (code == heir) for code, (_, still_open) in right.items()})
    assert (
        count(town.ask(queries.GetFigures(scope="community", **days)), "reporting", "denominator") == expected
    )
    town.wait(40)
    town.does("archivist", ArchiveCase, case_id=finished[0])
    intake = town.databases["intake"]
    project_all(intake)
    append_all_seals(intake, KEY)
    publish(intake, KEY, Period(**days), tmp_path / "out", minimum_volume=1)
    verified = verify(tmp_path / "out")
    assert verified.findings == []
    assert (
        +Counter({code: each["reporting"].denominator for code, each in verified.communities.items()})
        == expected
    )


@pytest.mark.parametrize("change", CHANGES)
def test_the_cockpit_the_review_the_public_site_and_the_verifier_agree(town, tmp_path, change):
    plans, right = CHANGES[change]
    finished = live_through(town, plans)
    done, still_open = (+Counter({code: each[n] for code, each in right.items()}) for n in (0, 1))
    days = {"since": FIRST_DAY, "until": town.today + timedelta(days=1)}
    first_day = {"since": FIRST_DAY, "until": FIRST_DAY + timedelta(days=1)}

    for period in (days, first_day):
        public = town.ask(queries.GetFigures(scope="community", **period))
        assert count(public, "spot", "numerator") == done
        assert count(public, "acceptance", "denominator") == still_open
        assert {each.group for each in public.groups} == {"north", *right}
        work = town.ask(queries.GetWorkload(**period), "dispatcher").communities
        assert {each.group: each.reported for each in work} == done + still_open
        for code, number in (done + still_open).items():
            by_figure = GetTablePage(figure="reported", scope="community", group=code, **period)
            assert town.ask(by_figure, "dispatcher").total == number
            assert (
                town.ask(GetTablePage(work="reported", community=code, **period), "dispatcher").total
                == number
            )

    communities = town.ask(GetBulletin(**days), "dispatcher").communities
    assert {each.code: each.reported for each in communities} == done + still_open
    rows = town.ask(queries.ListFigureRows(**days))
    assert Counter(filter(None, (row[rows.columns.index("community")] for row in rows.rows))) == done
    for code, number in (done + still_open).items():
        cockpit = town.ask(queries.GetOverview(community=code), "dispatcher")
        assert [sum(each.reported for each in by) for by in (cockpit.days, cockpit.months)] == [number] * 2
        town.ask(queries.GetProcedureCounts(community=code, **days), "dispatcher")
    by_grid = count(town.ask(queries.GetFigures(scope="grid", **days), "dispatcher"), "spot", "numerator")
    parents = dict(town.rows("intake", "SELECT code, parent FROM places WHERE valid_to IS NULL"))
    assert Counter(parents[code] for code in by_grid.elements()) == done

    stored = town.rows("intake", "SELECT community FROM cases WHERE case_id = ANY(:ids)", ids=finished)
    assert Counter(stored) == {("east",): 7, ("west",): 8}

    town.wait(40)
    town.does("archivist", ArchiveCase, case_id=finished[0])
    intake = town.databases["intake"]
    project_all(intake)
    append_all_seals(intake, KEY)
    publish(intake, KEY, Period(**days), tmp_path / "out", minimum_volume=1)
    verified = verify(tmp_path / "out")
    assert not verified.findings
    assert {
        code: {name: tuple(ratio) for name, ratio in found.items()}
        for code, found in verified.communities.items()
    } == {
        each.group: {
            one.figure: (one.numerator, one.denominator) for one in each.figures if one.figure in names
        }
        for names in verified.communities.values()
        for each in town.ask(queries.GetFigures(scope="community", **days)).groups
    }


def test_a_community_does_not_read_the_finished_cases_that_have_come_to_count_for_it(town):
    live_through(town, [plan(moved={"east-2": "north"})])
    behind = GetTablePage(figure="reported", scope="community", group="north")
    assert [town.ask(behind, each).total for each in ("dispatcher", "clerk-north")] == [5, 1]


def test_a_building_that_moved_before_the_upgrade_takes_its_finished_cases_along(town):
    live_through(town, [BUILDING])
    with town.databases["intake"].engine.begin() as connection:
        connection.exec_driver_sql("UPDATE places SET has_moved = false")
    run_again(town.databases["intake"], "services.intake.migrations.versions.0093_moved_places")
    assert town.rows("intake", "SELECT code FROM places WHERE has_moved") == [("east-1b",)]


def test_the_workload_reads_no_places_where_nothing_has_moved(town):
    with town.databases["intake"].reading() as connection:
        params = dict.fromkeys(("since", "until", "now"), get_day_start(FIRST_DAY)) | {"handled": ["x"]}
        explain = sa.text(f"EXPLAIN {_COUNTED.text}")
        steps = execute_unprepared(connection, explain, params | load_regrouping(connection).params)
        assert "places" not in " ".join(steps.scalars())
