"""Probes for waiting updates to the register, ownerships and the heads of households."""

from tests.integration.changes.probe import Probe, Seen
from tests.integration.changes.world import CLERK, WORKER

_COMMUNITY = "SELECT place_above(:place, 'community')"


def _find_community(world, place):
    return world.row("registry", _COMMUNITY, place=place)[0]


def _list_waiting(world, place, kind):
    """Return the waiting updates of a kind, as a clerk of the place's community sees them today."""
    clerk = world.list_staff("clerk", _find_community(world, place))[0]
    updates = world.get(clerk, f"/register-updates?household={place}")["items"]
    return [each for each in updates if (each["state"], each["details"]["kind"]) == ("waiting", kind)]


def _list_questions(world, place, kind):
    return tuple(
        told for each in _list_waiting(world, place, kind) for told in world.list_messages(each["update_id"])
    )


def open_update(world, person):
    details = {"kind": "care_need", "household": person.household, "on": world.day()}
    body = {"details": {**details, "person_id": person.id, "needs": ["needs_power"]}}
    return world.post(WORKER, "/register-updates", body)["update_id"]


def read_update(world, person, update_id):
    messages, home = world.list_messages(update_id), world.find_home(person.id)
    waiting = [] if home is None else _list_waiting(world, home.household, "care_need")
    if not waiting:
        return Seen(is_open=False, told=messages)
    place = _find_community(world, waiting[0]["details"]["household"])
    return Seen(is_open=True, place=place, told=(*messages, waiting[0]["person_status"]))


def open_ownership(world, person):
    details = {"kind": "sale", "household": person.household, "on": world.day(-100), "area_m2": "60"}
    body = {"details": {**details, "owners": [{"name": person.name}]}, "confirm": True}
    world.post(CLERK, "/register-updates", body)


def read_ownership(world, person, _):
    owned = world.row(
        "registry", "SELECT FROM ownership WHERE person_id = :id AND valid_to IS NULL", id=person.id
    )
    told = _list_questions(world, person.household, "inheritance")
    return Seen(is_open=owned is not None, place=_find_community(world, person.household), told=told)


def open_household(world, person):
    child = {"name": "留下的孩子", "birthday": "1970-01-01", "relation": "child", "since": world.day(-100)}
    return world.post(CLERK, "/people", {"household": person.household, **child})["person_id"]


def read_household(world, person, child_id):
    home = world.find_home(child_id)
    told = _list_questions(world, person.household, "new_head")
    return Seen(is_open=home.is_current, place=home.community, told=told)


PROBES = [
    Probe("register update", open_update, read_update),
    Probe("ownership", open_ownership, read_ownership),
    Probe("household", open_household, read_household),
]
