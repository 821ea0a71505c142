"""After a death or a move is undone, every reader sees what she sees in a twin world that had neither."""

import re
from datetime import timedelta

import pytest
from hypothesis import HealthCheck, Phase, assume, example, given, settings
from hypothesis import strategies as st

from tests.integration.changes.probe import load_probes
from tests.integration.changes.probes.cases import PAPERS, report
from tests.integration.changes.world import (
    CLERK,
    COMMITTEE,
    DISPATCHER,
    FAR_GRID,
    HOME_GRID,
    NEXT_GRID,
    WORKER,
)

PROBES = load_probes()
WAITING, ASKED = "application without its papers", "report with a question"
WATCH, MATTERS = "neighbour watch", [*PROBES, WAITING, ASKED]
CARERS = (
    "/round",
    "/watches",
    "/round/errands",
    "/round/canvasses",
    "/volunteers",
    "/applications",
    "/cases",
)
LISTS = {
    WORKER: CARERS,
    f"worker-{NEXT_GRID}": CARERS,
    f"worker-{FAR_GRID}": CARERS,
    CLERK: (*CARERS, "/canvasses", "/data-requests", "/party", "/announcements"),
    "clerk-c06": (*CARERS, "/canvasses", "/data-requests"),
    COMMITTEE: ("/representatives", "/assemblies", "/hearings", "/votes", "/topics", "/consultations"),
    DISPATCHER: ("/cases", "/elections", "/committee-terms", "/petitions"),
}
PAGES = {
    "mandate to vote": (COMMITTEE, "/votes/{}/mandates"),
    "place at a hearing": (COMMITTEE, "/hearings/{}/registrations"),
    "place at an assembly": (COMMITTEE, "/assemblies/{}"),
    "post on a residents' committee": (DISPATCHER, "/elections/{}/term"),
    "seat on an election committee": (DISPATCHER, "/elections/{}/desk"),
}
CASES = (WAITING, ASKED, "application", "mediation", "petition", "report", "work order")
# What only records that something has happened.
HISTORY = {"version", "timeline", "updated_at"}
_KEYS = ("commitment_id", "target_id", "case_id", "person_id")
_TIME = re.compile(r"(\d{4}-\d\d-\d\dT\d\d):[\d:.+Z]+")


def apply_without_papers(world, person):
    body = {"item": "old-age", "received": PAPERS[:1], "applicant": person.id, "household": person.household}
    return world.post(CLERK, "/applications", body)["case_id"]


def ask_reporter(world, person):
    case_id = report(world, person, None, "有件事想反映一下。")
    world.post(DISPATCHER, f"/cases/{case_id}/question", {"question": "是什么事？"})
    return case_id


def list_pages(persons, handles):
    pages = [(who, path) for who, paths in LISTS.items() for path in paths]
    for name, person in persons.items():
        pages += [(CLERK, f"/people/{person.id}"), (WORKER, f"/round/homes/{person.household}")]
        if name in PAGES:
            pages.append((PAGES[name][0], PAGES[name][1].format(handles[name])))
        if name in CASES:
            case = f"/cases/{handles[name]}"
            pages += [(who, case + part) for who in (CLERK, DISPATCHER) for part in ("", "/proceeding")]
    return pages


def flatten(value, at):
    if isinstance(value, dict):
        for key in value.keys() - HISTORY:
            yield from flatten(value[key], f"{at}.{key}")
    elif isinstance(value, list):
        for number, each in enumerate(value):
            key = (
                next((each[name] for name in _KEYS if name in each), number)
                if isinstance(each, dict)
                else number
            )
            yield from flatten(each, f"{at}[{key}]")
    else:
        yield at, _TIME.sub(r"\1", value) if isinstance(value, str) else value


def look(world, persons, handles):
    seen = {}
    for who, path in list_pages(persons, handles):
        seen.update(flatten(world.get(who, path), f"{who} {path} "))
    for name in persons.keys() & PROBES.keys():
        seen[name] = PROBES[name].read(world, persons[name], handles[name])._replace(told=())
    return seen


def enter(world, person, change, homes):
    details = {"household": person.household, "on": world.day()}
    if change in homes:
        details |= {
            "kind": "household_move",
            "destination": homes[change],
            "stays_in_district": True,
            "joins_household": True,
        }
    else:
        details |= {"kind": change, "person_id": person.id}
    return world.post(CLERK, "/register-updates", {"details": details, "confirm": True})["update_id"]


@pytest.fixture(scope="module")
def matters(store_world, cast):
    """Store a world with every kind of matter, and give its name, and their persons and handles."""
    open_original, name = store_world
    persons = {**cast.persons, WAITING: cast.persons["announcement"], ASKED: cast.persons["topic"]}
    opens = {each: PROBES[each].open for each in PROBES} | {
        WAITING: apply_without_papers,
        ASKED: ask_reporter,
    }
    with open_original() as world:
        world.neighbours = cast.neighbours
        handles = {each: opens[each](world, person) for each, person in persons.items()}
        world.settle()
    return name, persons, handles


def undo(world, *update_ids):
    for update_id in reversed(update_ids):
        world.post(CLERK, f"/register-updates/{update_id}/reversal", {"reason": "登记错了人"})
    world.settle()


@pytest.mark.slow
# An example takes seconds, so there are few, and a failing one is not shrunk.
@settings(
    max_examples=2,
    deadline=None,
    derandomize=True,
    phases=[Phase.explicit, Phase.generate],
    suppress_health_check=list(HealthCheck),
)
@example(drawn=set(MATTERS), change="death", days=0)
@example(drawn=set(MATTERS), change=FAR_GRID, days=0)
@example(
    drawn={WAITING, "regular visits", "request for volunteers", "Party member's offer"},
    change="move_out",
    days=179,
)
@given(
    drawn=st.sets(st.sampled_from(MATTERS), min_size=6, max_size=6),
    change=st.sampled_from([NEXT_GRID, FAR_GRID, "death", "move_out"]),
    days=st.sampled_from([3, 0, 29, 40, 179]),
)
def test_an_undone_change_leaves_what_its_twin_shows(open_world, cast, matters, *, drawn, change, days):
    name, everybody, handles = matters
    # An application that lapses in another grid has been closed there, and stays.
    assume(not (WAITING in drawn and change in cast.homes and days > 29))
    persons = {each: everybody[each] for each in sorted(drawn)}

    def live(*, changed):
        with open_world(name) as world:
            if days:
                # Nobody gives signs of life here, and the alarms of twins would have different ids.
                world.post(WORKER, f"/round/{handles[WATCH]}/end", {"reason": "本人不再需要"})
            updates = [enter(world, each, change, cast.homes) for each in dict.fromkeys(changed)]
            world.settle()
            world.advance(timedelta(days=days))
            undo(world, *updates)
            return look(world, persons, handles)

    seen, expected = live(changed=persons.values()), live(changed=())
    assert {
        at: (seen.get(at), expected.get(at)) for at in seen | expected if seen.get(at) != expected.get(at)
    } == {}


def test_what_the_window_did_after_a_death_is_kept(world, cast):
    person = cast.persons["application"]
    case_id = apply_without_papers(world, person)
    update_id = enter(world, person, "death", {})
    world.settle()
    world.post(CLERK, f"/applications/{case_id}/papers", {"received": PAPERS[:1], "on_absence": "pass_on"})
    undo(world, update_id)
    assert world.get(CLERK, f"/cases/{case_id}")["state"] not in {"reported", "awaiting_reporter"}
    assert world.get(CLERK, f"/cases/{case_id}/timeline")["entries"][-1]["detail"]["absence"] == "returned"


def test_an_application_shows_the_door_to_which_its_applicant_has_moved(world, cast):
    person = cast.persons["application"]
    case_id = apply_without_papers(world, person)
    enter(world, person, NEXT_GRID, cast.homes)
    world.settle()
    assert world.get(CLERK, f"/cases/{case_id}")["address"] == "柳荫小区1号楼1单元101"


def test_a_watch_resumes_when_a_departure_is_undone_after_months(world, cast):
    person = cast.persons[WATCH]
    watch_id = PROBES[WATCH].open(world, person)
    update_id = enter(world, person, "move_out", {})
    world.settle()
    world.advance(timedelta(days=179))
    undo(world, update_id)
    assert PROBES[WATCH].read(world, person, watch_id).is_open


def test_visits_that_a_mistaken_move_merged_are_two_again(world, cast):
    guest, host = cast.persons["regular visits"], cast.persons["promise"]
    plans = {PROBES["regular visits"].open(world, each): each.household for each in (guest, host)}
    update_id = enter(world, guest, HOME_GRID, {HOME_GRID: host.household})
    world.settle()
    undo(world, update_id)
    assert {
        each["commitment_id"]: each["household"] for each in world.get(WORKER, "/round")["items"]
    } == plans
