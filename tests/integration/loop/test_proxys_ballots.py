"""A neighbour holds the mandates of two owners, who have given him opposite instructions."""

import secrets
from datetime import timedelta
from uuid import UUID, uuid4

from demo.life.setting import BUILDING, get_home_code
from services.governance.vote import timers
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID
from tests.integration.loop.inline_cell import InlineClient
from tests.integration.loop.test_shared_phones import Device, app  # noqa: F401 - found by its name
from tests.integration.loop.test_stopped_writes import API, Desk
from tests.integration.registry.residents.test_rolls import own
from tests.support.messages import rows
from tests.support.voting import now, pass_time

FLATS = {"何卫东": "5-401", "林美玲": "5-402", "张俊峰": "5-501", "何小军": "5-401"}


def settle(desk, client, name):
    """Register somebody, and return their id and their phone."""
    phone = f"1207100000{[*FLATS].index(name)}"
    home = {"household": get_home_code(FLATS[name]), "relation": "other", "since": "2020-01-01"}
    person = desk.post(CLERK, "/people", {"name": name, "birthday": "1971-03-02", "phone": phone} | home)
    sent = client.post(f"{API}/sessions/codes", {"phone": phone})
    code = {"request_id": sent["request_id"], "code": sent["demo_code"]}
    return person["person_id"], Device(client, client.post(f"{API}/sessions/residents", code)["token"])


def open_vote(desk, givers, holder):
    governance = desk.cell.databases["governance"]
    question = {"title": "楼道加装扶手", "text": "是否加装扶手？", "roll_kind": "owners", "mode": "open"}
    where = {"place": HOME_GRID, "places": [f"{BUILDING}-d5"]}
    vote = f"/votes/{desk.post(COMMITTEE, '/votes', question | where)['vote_id']}"
    desk.post(COMMITTEE, f"{vote}/rule", {"rule": "CN-OWNERS.ordinary.proxies"})
    desk.post(COMMITTEE, f"{vote}/roll", {"as_of": str(now(governance).date())})
    desk.post(COMMITTEE, f"{vote}/roll/freeze", {})
    for giver in givers:
        typed = {"giver_name": "写错的名字", "holder_name": "张俊峰"}
        desk.post(COMMITTEE, f"{vote}/mandates", {"giver": giver, "holder": holder} | typed)
    opens, closes = ((now(governance) + timedelta(days=days)).isoformat() for days in (16, 19))
    desk.post(COMMITTEE, f"{vote}/notice", {"opens_at": opens, "closes_at": closes})
    pass_time(governance, timedelta(days=17))
    timers.run_all(governance)
    return vote


def test_each_ballot_names_its_owner_to_the_proxy_and_she_sees_what_he_cast(app, cell):  # noqa: F811
    desk, client, registry = Desk(app, cell), InlineClient(app, cell), cell.databases["registry"]
    (he, father), (lin, lins), (zhang, proxy), (son, _) = (settle(desk, client, name) for name in FLATS)
    own(registry, "a", 8506, UUID(he), UUID(son), place=get_home_code("5-401"))
    own(registry, "b", 8643, UUID(lin), place=get_home_code("5-402"))
    vote = open_vote(desk, (he, lin), zhang)

    held = {each["area_hundredths_m2"]: each for each in proxy.get(f"{vote}/entitlements")["items"]}
    owners = {area: each["owner"] for area, each in held.items()}
    assert {area: each["names"] for area, each in owners.items()} == {8506: ["何卫东"], 8643: ["林美玲"]}
    assert ["402" in owners[area]["addresses"][0]["zh"] for area in (8506, 8643)] == [False, True]
    logged = rows(registry, "SELECT person_ids FROM list_reveal WHERE revealed_to = :who", who=zhang)
    assert logged == [(sorted([UUID(he), UUID(lin)]),)]

    hers = held[8643]["entitlement_id"]
    ballot = {"ballot_id": str(uuid4()), "nonce": secrets.token_hex(32), "choice": ["no"]}
    proxy.post(f"{vote}/ballots", entitlement_id=hers, **ballot)
    seen = [who.get(f"{vote}/entitlements")["items"] for who in (lins, father, proxy)]
    assert [[each["proxy_choice"] for each in items] for items in seen] == [[["no"]], [None], [None, None]]

    names = f"/rolls/{desk.get(CLERK, vote)['roll']['roll_id']}/names"
    envelopes = desk.post(CLERK, names, {"entitlements": [hers]})["items"]
    assert [each["electors"] for each in envelopes] == [["林美玲"]]
