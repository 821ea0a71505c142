"""Probes of registry's visits, promises, errands, watches, volunteers and canvasses."""

from tests.integration.changes.probe import Probe, Seen
from tests.integration.changes.world import CLERK, WORKER

_COMMITMENT = "SELECT ended_at, grid FROM commitment WHERE commitment_id = :id"
_TARGET = """
SELECT target_id, place_above(building, 'grid') AS grid FROM canvass_target
WHERE canvass_id = :canvass AND person_id = :person
"""
_TOLD = "SELECT person, template FROM message WHERE template LIKE 'care.%' ORDER BY at, message_id"


def read_commitment(world, _person, commitment_id):
    """A grid hears once of all that one change has done, so any message about its care counts."""
    row = world.row("registry", _COMMITMENT, id=commitment_id)
    workers = {
        str(each.account_id)
        for each in world.rows("registry", "SELECT account_id FROM account WHERE roles ? 'grid_worker'")
    }
    told = tuple((str(to), template) for to, template in world.rows("notify", _TOLD) if str(to) in workers)
    return Seen(is_open=row is not None and row.ended_at is None, place=row and row.grid, told=told)


def open_visits(world, person):
    body = {"household": person.household, "every_days": 7, "about": "独居，每周看望"}
    return world.post(WORKER, "/round/visits", body)["commitment_id"]


def open_promise(world, person):
    said = {"heard": "想请人带药。", "promise": "带药上门", "promise_by": world.day(20)}
    body = {"household": person.household, "person_id": person.id, **said}
    entry_id = world.post(WORKER, "/diary", body)["entry_id"]
    query = "SELECT commitment_id FROM commitment WHERE entry_id = :id"
    return world.row("registry", query, id=entry_id).commitment_id


def open_errand(world, person):
    terms = {"about": "补办证件", "scope": "代为申请", "deputy": "李晓明", "originals": ["身份证"]}
    body = {"household": person.household, "person_id": person.id, "until": world.day(30), "signed": True}
    return world.post(WORKER, "/round/errands", body | terms)["commitment_id"]


def open_watch(world, person):
    terms = {"weekdays": [1, 2, 3, 4, 5, 6, 7], "hour": 10, "about": "窗帘拉开", "signed": True}
    body = {"person_id": person.id, "neighbours": world.neighbours, **terms}
    return world.post(WORKER, "/watches", body)["commitment_id"]


def read_watch(world, person, watch_id):
    return read_commitment(world, person, watch_id)._replace(told=world.list_messages(watch_id))


def open_request(world, person):
    body = {"about": "请人帮忙换灯泡", "on": world.day(20), "place": person.household}
    return world.post(WORKER, "/volunteers/tasks", body)["commitment_id"]


def open_membership(world, person):
    team_id = world.post(CLERK, "/volunteers/teams", {"name": "敲门服务队"})["team_id"]
    world.post(CLERK, f"/volunteers/teams/{team_id}/members", {"person_id": person.id, "joins": True})
    world.post(CLERK, f"/volunteers/teams/{team_id}/leader", {"person_id": person.id})
    return team_id


def read_membership(world, person, team_id):
    community = world.row("registry", "SELECT community FROM team WHERE team_id = :id", id=team_id).community
    teams = world.get(world.list_staff("clerk", community)[0], "/volunteers")["teams"]
    roster = [
        one["person"]["person_id"] for each in teams if each["team_id"] == team_id for one in each["roster"]
    ]
    return Seen(is_open=person.id in roster, place=community, told=world.list_messages(team_id))


def open_canvass(world, person):
    asked = {"title": "取暖安全", "subject": "people", "questions": ["烟囱是否通畅"], "due_on": world.day(20)}
    return world.post(CLERK, "/canvasses", {"places": [world.find_home(person.id).building], **asked})[
        "canvass_id"
    ]


def read_canvass(world, person, canvass_id):
    row = world.row("registry", _TARGET, canvass=canvass_id, person=person.id)
    if row is None:
        return Seen(is_open=False, told=world.list_messages(canvass_id))
    running = world.get(world.list_staff("grid_worker", row.grid)[0], "/round/canvasses")["items"]
    (shown,) = (one for each in running for one in each["targets"] if one["target_id"] == str(row.target_id))
    return Seen(is_open=shown["result"] is None, place=row.grid, told=shown["result"])


PROBES = [
    Probe("regular visits", open_visits, read_commitment),
    Probe("promise", open_promise, read_commitment),
    Probe("errand", open_errand, read_commitment),
    Probe("neighbour watch", open_watch, read_watch),
    Probe("request for volunteers", open_request, read_commitment),
    Probe("team membership", open_membership, read_membership),
    Probe("canvass entry", open_canvass, read_canvass),
]
