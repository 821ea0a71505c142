"""转派: a street's order goes to a village and comes back as a draft, across the gateway and the services."""

import pytest

from demo.http_client import RefusedError
from services.registry.demo import RESIDENT
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, get_order
from tests.integration.loop.test_street_areas import invite
from tests.integration.loop.test_todos import TEXT, now, photos, report
from tests.integration.loop.todo_lists import change, find
from tests.support.migrations import run_again

desk = test_stopped_writes.desk
STREET, VILLAGE, OTHER_VILLAGE = "passing-officer", "passing-clerk", "passing-committee"
ANSWER = "村里已换好灯泡。"


@pytest.fixture(scope="module", autouse=True)
def _staffed(desk):
    invite(desk, STREET, "韩秀梅", roles=["department"], department="YLJD")
    invite(desk, VILLAGE, "赵春来", roles=["clerk"], community="c07")
    invite(desk, OTHER_VILLAGE, "孙玉兰", roles=["committee"], community="c08")


def offer(desk):
    case = report(desk)
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0202", "lead": "COM"})
    order = f"/orders/{get_order(desk, case)['order_id']}"
    desk.post(DISPATCHER, f"{order}/recall", {"reason": "由街道办理。"})
    made = desk.post(DISPATCHER, f"{order}/redirection", {"department": "YLJD"})
    return case, f"/department/orders/{made['order_id']}"


def test_a_village_reads_and_answers_a_case_of_another_place_until_it_is_taken_back(desk):
    case, order = offer(desk)
    with pytest.raises(RefusedError):
        desk.post(STREET, f"{order}/passing", {"community": "c20"})
    desk.post(STREET, f"{order}/passing", {"community": "c07", "text": "请今天去看。"})
    seen = desk.get(VILLAGE, order)
    assert (seen["case"]["text"], seen["passing"]["text"]) == (TEXT, "请今天去看。")
    assert find(desk, VILLAGE, case)["title"] == TEXT
    assert desk.get(VILLAGE, "/messages")["items"][0]["template"] == "order.passed_down"
    # The village may ask for the number, but the demo's resident has none.
    with pytest.raises(RefusedError, match="no_phone"):
        desk.post(VILLAGE, f"{order}/contact", {})
    desk.post(STREET, f"{order}/passing", {})
    for path in (order, f"{case}/timeline", f"{case}/evidence"):
        with pytest.raises(RefusedError):
            desk.get(VILLAGE, path)


def test_only_the_street_and_the_village_see_a_draft_and_its_photo(desk):
    case, order = offer(desk)
    desk.post(STREET, f"{order}/passing", {"community": "c07"})
    [photo] = photos(desk, VILLAGE)
    result = {"text": ANSWER, "contact": {"at": now(), "channel": "phone"}, "evidence": [photo]}
    desk.post(VILLAGE, f"{order}/completion", result)

    def read_as(login):
        return str([desk.get(login, case + page) for page in ("", "/orders", "/evidence", "/timeline")])

    assert not any(each in read_as(login) for each in (ANSWER, photo) for login in (DISPATCHER, RESIDENT))
    assert photo in str(desk.get(STREET, f"{order}/evidence"))
    with pytest.raises(RefusedError):
        desk.get(OTHER_VILLAGE, order)
    assert find(desk, STREET, case)["kind"] == "review"
    desk.post(STREET, f"{order}/draft/approval", {"result_id": desk.get(STREET, order)["draft"]["result_id"]})
    assert all(each in read_as(RESIDENT) for each in (ANSWER, photo))


def test_the_list_names_the_colleague_who_has_an_order(desk):
    case, order = offer(desk)
    own = next(
        each for each in desk.get(STREET, "/department/colleagues")["items"] if each["name"] == "韩秀梅"
    )
    desk.post(STREET, f"{order}/assignment", {"assignee": own["account_id"]})
    assert find(desk, STREET, case)["held_by"] == "韩秀梅"


def test_a_street_office_of_an_earlier_release_can_pass_orders_down(desk):
    _, order = offer(desk)
    change(desk, "dispatch", "UPDATE department SET streets = '[]', supervisor = 'DDC' WHERE code = 'YLJD'")
    assert desk.get(STREET, f"{order}/passing")["communities"] == []
    run_again(
        desk.cell.databases["registry"], "services.registry.migrations.versions.0112_street_offices_again"
    )
    desk.cell.deliver()
    assert "c07" in desk.get(STREET, f"{order}/passing")["communities"]
