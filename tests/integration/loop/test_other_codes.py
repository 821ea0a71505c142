"""The loop, the danger rules and the procedures, in a district that shares no category with the standard.

Its tree has three levels and its own numbers. Four of the standard codes mean something else in it.
"""

from datetime import UTC, datetime

import pytest

from contracts.procedures import Procedure
from demo.http_client import RefusedError
from services.registry.demo import CLERK, HOME_GRID, WORKER
from tests.e2e.district import a_photo
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import API, DISPATCHER

pytestmark = pytest.mark.extended
desk = test_stopped_writes.desk

BICYCLES, LIBRARY, DRUGS, BENCHES = "0702", "0402", "0201", "0601"
REUSED = {BICYCLES: "公共自行车租还", LIBRARY: "图书馆开放时间", DRUGS: "疑似贩毒窝点", BENCHES: "公园座椅"}
TASK = ("name_zh", "name_en", "kind", "department", "urgency", "limit", "small", "photos")


def report(desk, login="resident", **said):
    fields = {"grid": HOME_GRID, "text": "南门那一处坏了好几天。", "channel": "app", "separate": True}
    made = desk.post(login, "/cases", fields | {"occurred_at": datetime.now(UTC).isoformat()} | said)
    return f"/cases/{made['case_id']}"


def photos(desk, login):
    return [desk._client.upload(f"{API}/media", "photo.jpg", a_photo(), token=desk._token(login))["media_id"]]


@pytest.fixture(scope="module")
def old_complaint(desk):
    case = report(desk, text="窗口的人收了好处才给办事。", complaint=True)
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0702", "lead": "XFJ"})
    return case


@pytest.fixture(scope="module", autouse=True)
def codes(desk, old_complaint):
    """Renumber the district, and return its own codes by the standard ones."""
    today, own = desk.get(CLERK, "/round")["today"], {}
    standard = desk.get("operator", "/reference/categories")["items"]

    def define(code, **fields):
        desk.post("operator", "/reference/categories", {"code": code, "on": today, **fields})

    define("9", name_zh="全部事项", group=True, parent="")
    for number, each in enumerate(sorted(standard, key=lambda each: each["parent"] is not None), start=500):
        own[each["code"]] = str(number)
        if each["parent"] is None:
            define(str(number), name_zh=each["name_zh"], group=True, parent="9")
            continue
        traits = {name: each["traits"][name] for name in ("procedure", "purposes", "flags", "resembles")}
        define(str(number), parent=own[each["parent"]], **{name: each[name] for name in TASK}, **traits)
    for each in sorted(standard, key=lambda each: each["parent"] is None):
        define(each["code"], closed=True)
    task = {"kind": "E", "department": "WTJ", "urgency": "N", "limit": "5wd"}
    for code, name in REUSED.items():
        define(code, name_zh=name, parent=own["11"], closed=False, **task)
    return own


def test_a_case_goes_round_the_loop(desk, codes):
    case, officer = report(desk, WORKER, category=codes["0202"], evidence=photos(desk, WORKER)), "officer-cgj"
    (order,) = desk.get(DISPATCHER, f"{case}/orders")["items"]
    result = {"text": "灯泡已更换。", "contact": {"at": order["offered_at"], "channel": "phone"}}
    for step, body in (("signature", {}), ("completion", result | {"evidence": photos(desk, officer)})):
        desk.post(officer, f"/department/orders/{order['order_id']}/{step}", body)
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    desk.post(CLERK, f"{case}/visits/satisfied", {"resolved": True, "score": 5, "channel": "phone"})
    desk.post("archivist", f"{case}/archive", {})
    view = desk.get(WORKER, case)
    assert (view["state"], view["category"]) == ("archived", codes["0202"])


@pytest.mark.parametrize(
    ("text", "standard", "rescuer"),
    [
        ("楼道里燃气泄漏了", "0402", "RQS"),
        ("有人困在电梯里", "0304", "SCJ"),
        ("三楼着火了，浓烟很大", "0491", "XFD"),
        ("后山山体滑坡了，压到房子", "0405", "YJJ"),
        ("我丈夫拿刀要砍我，救命", "0590", "GAF"),
        ("有个孩子掉进河里溺水了", "0490", "YJJ"),
    ],
)
def test_each_kind_of_danger_reaches_its_rescuer(desk, codes, text, standard, rescuer):
    case = report(desk, text=text)
    desk.post(DISPATCHER, f"{case}/danger/confirmation", {})
    (order,) = desk.get(DISPATCHER, f"{case}/orders")["items"]
    assert (order["category"], order["department"]) == (codes[standard], rescuer)


def test_the_words_of_a_danger_to_a_person_are_kept_from_the_grid_worker_and_the_public(desk, codes):
    case = report(desk, text="我丈夫拿刀要砍我，救命")
    desk.post(DISPATCHER, f"{case}/danger/confirmation", {})
    assert "丈夫" not in str(desk.get(WORKER, case))
    assert codes["0590"] not in desk.get("operator", "/public-categories")["eligible"]


@pytest.mark.parametrize(
    ("procedure", "standard"), list(zip(Procedure, ("0202", "0601", "0804", "0703", "0702"), strict=True))
)
def test_a_category_keeps_its_procedure_under_its_new_code(desk, codes, procedure, standard):
    """tests/e2e sweeps every route for what each procedure keeps from whom."""
    case = report(desk)
    desk.post(DISPATCHER, f"{case}/classification", {"category": codes[standard], "lead": "XFJ"})
    assert desk.get(DISPATCHER, case)["restriction"]["procedure"] == procedure


@pytest.mark.parametrize("code", [BICYCLES, BENCHES])
def test_a_reused_code_inherits_no_procedure(desk, code):
    view = desk.get(WORKER, report(desk, category=code))
    assert (view["confidential"], view["text"]) == (False, "南门那一处坏了好几天。")


@pytest.mark.parametrize("login", [WORKER, CLERK])
def test_a_complaint_stays_hidden_after_its_code_gets_another_meaning(desk, old_complaint, login):
    view = desk.get("inspector", old_complaint)
    assert view["category"] == BICYCLES
    assert view["case_id"] not in str(desk.get(login, f"/cases?category={BICYCLES}"))
    with pytest.raises(RefusedError, match="404"):
        desk.get(login, old_complaint)


def test_nothing_is_public_until_somebody_chooses_it(desk, codes):
    def listed(place):
        return {
            f"/cases/{each['case_id']}" for each in desk.get("resident", f"/nearby?place={place}")["items"]
        }

    lamp = codes["0202"]
    tip, light = (
        report(desk, WORKER, category=code, evidence=photos(desk, WORKER)) for code in (DRUGS, lamp)
    )
    assert listed(HOME_GRID) == set()
    desk.post("operator", "/public-categories", {"categories": [lamp]})
    # The gateway keeps the list of a place for some seconds.
    assert listed("c02") & {tip, light} == {light}


def test_the_catalogue_offers_the_districts_own_categories(desk, codes):
    offered = desk.get("resident", "/catalogue")["categories"]
    assert codes["0804"] in offered
    assert set(offered) <= set(codes.values())
