"""A street office reads the ordinary cases of its area, acts on its own alone, and judges none."""

import time
from urllib.parse import urlencode

import pytest

from chassis.local_time import to_local_day
from demo.district.streets import CABLES
from demo.http_client import RefusedError
from gateway.auth.sessions import CACHED_S
from services.registry.demo import CLERK, HOME_GRID, OPERATOR, PASSWORD, RESIDENT, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_named_staff import publish, waits
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, NOW, get_order
from tests.integration.loop.test_todos import complete, dispatch, now, photos, report
from tests.integration.loop.todo_lists import HOTLINE, change, find, keep_only, owners
from tests.support.migrations import run_again

desk = test_stopped_writes.desk
STREET, OFFICE, COMMUNITY, TOWN_OFFICER = "s02", "YLJD", HOME_GRID[:3], "town-officer"
BLAME = "路灯坏了半年，镇政府一直不管。"


def invite(desk, login, name, **post):
    account = {"login": login, "display_name": name, "appointments": [post]}
    token = desk.post(OPERATOR, "/accounts", account)["invitation"]["link"].partition("#")[2]
    desk._client.post(f"{API}/invitations/accept", {"token": token, "password": PASSWORD})


def move(desk, parent):
    desk.post(
        OPERATOR, "/reference/places", {"code": COMMUNITY, "on": str(to_local_day(NOW)), "parent": parent}
    )
    time.sleep(CACHED_S)


@pytest.fixture(scope="module", autouse=True)
def _in_a_street(desk):
    """Put the resident's community into one of the demo's streets."""
    move(desk, STREET)
    invite(desk, TOWN_OFFICER, "韩秀梅", roles=["department"], department=OFFICE)
    publish(desk)


def list_ways(desk, case, login=TOWN_OFFICER):
    """Return the ways by which somebody gets to a case."""
    key, number = case.removeprefix("/cases/"), desk.get(DISPATCHER, case)["number"]
    answers = {
        "list": desk.get(login, "/cases?limit=100"),
        "table": desk.post(login, "/cases/table", {"limit": 100}),
        "words": desk.post(login, "/cases/table", {"q": "路灯", "limit": 100}),
        "search": desk.post(login, "/search", {"q": number}),
        "export": desk.post(login, "/cases/table/rows", {"case_ids": [key]}),
    }
    found = {way for way, answer in answers.items() if key in str(answer)}
    for page in ("", "/timeline", "/orders", "/evidence"):
        try:
            desk.get(login, case + page)
        except RefusedError:
            continue
        found.add("page")
    return found


EVERY_WAY = {"list", "table", "words", "search", "export", "page"}


def test_a_street_reads_a_bureaus_case_as_a_department_does_and_cannot_act_on_it(desk):
    case, order = dispatch(desk, report(desk, "南门的路灯不亮，电话12034567891。"))
    complete(desk, order)
    assert list_ways(desk, case) == EVERY_WAY
    view, (shown,) = desk.get(TOWN_OFFICER, case), desk.get(TOWN_OFFICER, f"{case}/orders")["items"]
    assert "南门的路灯" in view["text"]
    assert "12034567891" not in str(view)
    assert desk.post(TOWN_OFFICER, "/cases/table", {"q": "12034567891"})["total"] == 0
    assert case.removeprefix("/cases/") in str(desk.post(TOWN_OFFICER, "/search", {"q": view["address"]}))
    assert "灯泡已更换" in shown["result_text"]
    assert (view["actions"], shown.get("actions", []), find(desk, TOWN_OFFICER, case)) == ([], [], None)
    for path, body in ((f"{case}/notes", {"text": "已知悉"}), (f"/department{order}/contact", {})):
        with pytest.raises(RefusedError):
            desk.post(TOWN_OFFICER, path, body)


def test_a_street_finds_nothing_that_is_private_unread_unplaced_or_outside_it(desk):
    dispute = report(desk, "为路灯的事和邻居吵架。")
    desk.post(DISPATCHER, f"{dispute}/classification", {"category": "0602"})
    cases = {
        "dispute": dispute,
        "confidential": report(desk, category="0202", confidential=True),
        "complaint": report(desk, "韩秀梅修路灯收了好处。", complaint=True),
        "unread": report(desk),
        "found place": report(desk, "云岭街道的路灯不亮。", HOTLINE, grid="unknown", category="0202"),
        "outside": dispatch(desk, report(desk, login=HOTLINE, grid="c01-g01"))[0],
    }
    assert {name: list_ways(desk, case) for name, case in cases.items()} == {name: set() for name in cases}


def test_a_report_waits_if_it_names_the_town_government_or_its_staff_but_not_the_town(desk):
    assert [waits(desk, name) for name in ("韩秀梅", "镇政府", "青石镇的邻居")] == [True, True, False]


def test_words_that_blame_the_street_stay_from_it_when_they_are_filed_as_a_repair(desk):
    case, _ = dispatch(desk, report(desk, BLAME))
    assert list_ways(desk, case) == set()
    later, _ = dispatch(desk)
    desk.post(RESIDENT, f"{later}/additions", {"text": BLAME})
    assert list_ways(desk, later) == set()

    change(desk, "intake", "UPDATE cases SET privacy = privacy - 'blames_street'")
    assert list_ways(desk, case) == EVERY_WAY
    run_again(desk.cell.databases["intake"], "services.intake.migrations.versions.0101_blamed_streets")
    assert list_ways(desk, case) == list_ways(desk, later) == set()


def test_the_cockpit_agrees_with_the_districts_figures_and_leads_to_its_cases(desk):
    def read_counts():
        overview = desk.get(TOWN_OFFICER, f"/figures/overview?street={STREET}")
        return {name: overview[name] for name in ("steps", "communities", "departments", "days", "dangers")}

    dispatch(desk)
    overview = read_counts()
    report(desk, complaint=True)
    assert read_counts() == overview
    table = desk.post(TOWN_OFFICER, "/cases/table", {"street": STREET, "open": True})
    assert sum(each["open"] for each in overview["communities"]) == table["total"] > 0
    behind = {"figure": "reported", "scope": "street", "group": STREET}
    of_district, own = (
        desk.post(each, "/cases/table", behind)["total"] for each in (DISPATCHER, TOWN_OFFICER)
    )
    assert sum(each["reported"] for each in overview["days"]) == of_district >= own > 0
    for query in ({}, {"street": "s03"}, {"community": "c01"}):
        with pytest.raises(RefusedError):
            desk.get(TOWN_OFFICER, f"/figures/overview?{urlencode(query)}")
    with pytest.raises(RefusedError):
        desk.get("officer-cgj", f"/figures/overview?street={STREET}")


def test_the_centre_makes_the_return_visit_for_a_streets_work(desk):
    case = report(desk)
    desk.post(DISPATCHER, f"{case}/classification", {"category": CABLES})
    order = get_order(desk, case)
    assert order["department"] == OFFICE
    path = f"/department/orders/{order['order_id']}"
    desk.post(TOWN_OFFICER, f"{path}/signature", {})
    result = {"text": "已经处理完毕，现场恢复原状。", "contact": {"at": now(), "channel": "phone"}}
    desk.post(TOWN_OFFICER, f"{path}/completion", result | {"evidence": photos(desk, TOWN_OFFICER)})
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    keep_only(desk, None)
    assert owners(desk, case) == {DISPATCHER: "visit"}
    visit = {"channel": "phone", "resolved": True, "score": 5}
    invite(desk, "both", "岳长河", roles=["dispatcher", "department"], department=OFFICE)
    for login in (CLERK, "both"):
        with pytest.raises(RefusedError):
            desk.post(login, f"{case}/visits/satisfied", visit)
    desk.post(DISPATCHER, f"{case}/visits/satisfied", visit)


def test_a_clerk_who_is_appointed_to_a_street_gets_no_area(desk):
    invite(desk, "street-clerk", "柏文静", roles=["clerk"], community=STREET)
    assert list_ways(desk, dispatch(desk)[0], "street-clerk") == set()
    assert "street" not in desk.get("street-clerk", "/me")["account"]


def test_an_open_session_follows_a_community_out_of_the_street_and_the_streets_end(desk):
    case, _ = dispatch(desk)
    assert list_ways(desk, case) == EVERY_WAY
    move(desk, "s03")
    assert list_ways(desk, case) == set()
    assert desk.get(TOWN_OFFICER, "/me")["account"]["street"] == STREET
    change(desk, "registry", "UPDATE place SET valid_to = valid_from + 1 WHERE code = :code", code=STREET)
    time.sleep(CACHED_S)
    assert "street" not in desk.get(TOWN_OFFICER, "/me")["account"]
