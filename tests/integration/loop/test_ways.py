"""The two ways of a case are compared, and a street is dissolved and brought back, across the services."""

from datetime import date, timedelta

import pytest

from chassis.data.clock import cell_now, set_offset
from chassis.local_time import to_local_day
from demo.http_client import RefusedError
from services.intake.changes.offices import follow_offices
from services.intake.changes.places import move_all
from services.intake.figures.projection import project_all, rebuild
from services.registry.demo import OPERATOR, RESIDENT, derive_account_id
from services.registry.reorganisation.enactment import enact_due
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, get_order
from tests.integration.loop.test_todos import report
from tests.integration.loop.todo_lists import HOTLINE
from tests.support.messages import rows

desk = test_stopped_writes.desk
HOUR_S = 3600


def now(desk):
    with desk.cell.databases["intake"].reading() as connection:
        return cell_now(connection)


def today(desk) -> date:
    return to_local_day(now(desk))


def wait(desk, hours):
    """Let time pass, and the timers run."""
    intake = desk.cell.databases["intake"]
    ((offset,),) = rows(intake, "SELECT cell_now() - now()")
    for each in desk.cell.databases.values():
        with each.engine.begin() as connection:
            set_offset(connection, offset + timedelta(hours=hours), mode="test")
    enact_due(desk.cell.databases["registry"])
    desk.cell.deliver()
    move_all(intake)
    follow_offices(intake)
    desk.cell.deliver()


def send(desk, place, lead, login=HOTLINE):
    case = report(desk, login=login, grid=place, occurred_at=now(desk).isoformat())
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0202", "lead": lead, "written": True})
    return case


def order_of(desk, case):
    case_id = case.removeprefix("/cases/")
    found = desk.get(DISPATCHER, f"/orders?case_id={case_id}")["items"]
    (order,) = (each for each in found if each["state"] in {"offered", "signed"})
    return order


def sign(desk, login, case):
    desk.post(login, f"/department/orders/{order_of(desk, case)['order_id']}/signature", {})


def answer(desk, login, case):
    result = {
        "text": "灯泡已更换，路灯恢复照明。",
        "contact": {"at": now(desk).isoformat(), "channel": "phone"},
    }
    desk.post(login, f"/department/orders/{get_order(desk, case)['order_id']}/completion", result)


def compare(desk, since):
    project_all(desk.cell.databases["intake"])
    found = desk.get(DISPATCHER, f"/figures/bulletin?since={since}&until={today(desk) + timedelta(days=1)}")
    return {each.pop("way"): each for each in found["ways"]}


def draft(desk, **body):
    body |= {"title": "区划调整", "effective_on": str(today(desk) + timedelta(days=1))}
    return f"/reorganisations/{desk.post(DISPATCHER, '/reorganisations', body)['reorganisation_id']}"


def enact(desk, path):
    desk.post(DISPATCHER, f"{path}/consultation", {"until": str(today(desk))})
    desk.post(DISPATCHER, f"{path}/approval", {"document": "区政府批复", "opinions": "没有不同意见。"})
    wait(desk, 24)
    assert desk.get(DISPATCHER, path)["state"] in {"in_force", "settled"}


def undo(desk, path):
    enact(desk, draft(desk, undoes=path.removeprefix("/reorganisations/")))


def find_post(desk, login):
    staff = desk.get(DISPATCHER, "/organisation/staff")["items"]
    (found,) = (each for each in staff if each["account_id"] == str(derive_account_id(login)))
    return found["community"] or found["department"]


def list_offices(desk):
    found = (each for each in desk.get(OPERATOR, "/departments")["items"] if "remit" in each)
    return {
        each["department"]["code"]: each["remit"]["places"]
        for each in found
        if each["remit"]["kind"] == "street" and not each["department"].get("removed")
    }


def locate(desk, case):
    found = desk.get(DISPATCHER, case)
    assert order_of(desk, case)["department"] == found["lead"]
    return found["community"], found["lead"]


def test_each_way_has_its_own_count_times_and_rates(desk):
    since = today(desk)
    slow, quick, _waiting = (send(desk, "c20-g01", "FPJD", RESIDENT) for _ in range(3))
    direct, _elsewhere = send(desk, "c01-g01", "COM"), send(desk, "c20-g01", "CGJ")
    wait(desk, 1)
    sign(desk, "clerk-c01", direct)
    wait(desk, 1)
    sign(desk, "officer-fpjd", quick)
    answer(desk, "clerk-c01", direct)
    wait(desk, 2)
    sign(desk, "officer-fpjd", slow)
    answer(desk, "officer-fpjd", quick)
    desk.post(RESIDENT, f"{quick}/visits/satisfied", {"channel": "app", "resolved": True, "score": 3})
    desk.post("clerk2-c01", f"{direct}/visits/satisfied", {"channel": "phone", "resolved": True, "score": 5})
    wait(desk, 24 * 20)

    def summarise(way):
        times = [
            (way[name]["cases"], round(way[name]["median_s"] / HOUR_S)) for name in ("signing", "answering")
        ]
        return way["reported"], *times, *(tuple(way[name].values()) for name in ("on_time", "satisfaction"))

    assert {name: summarise(way) for name, way in compare(desk, since).items()} == {
        "street": (3, (2, 3), (1, 4), (1, 3), (0, 1)),
        "direct": (1, (1, 1), (1, 2), (1, 1), (1, 1)),
    }
    assert compare(desk, today(desk))["street"]["signing"] == {"cases": 0, "median_s": None}


def test_a_dissolved_street_leaves_nothing_behind_and_returns_with_its_office(desk):
    wait(desk, 24)
    since, offices = today(desk), list_offices(desk)
    direct, joining, own = (send(desk, place, "YLJD") for place in ("c06-g01", "c07-g01", "s02"))
    sign(desk, "officer-yljd", direct)
    plan = {"ended": [{"place": "s02", "heir": "c06"}], "moved": [{"place": "c07", "to": "s03"}]}
    staying = [{"account_id": str(derive_account_id("officer-yljd")), "department": "YLJD"}]
    with pytest.raises(RefusedError, match="unfit_plan"):
        draft(desk, plan=plan | {"staff": staying})
    path = draft(desk, plan=plan)
    assert desk.get(DISPATCHER, f"{path}/preview")["office_orders"] == 3
    effects = desk.get(DISPATCHER, f"{path}/file")["public"]["effects"]
    goes_to = {each["code"]: each["after"] for each in effects["places"]}
    assert (len(goes_to), goes_to["c06"], goes_to["c07"]) == (7, "140303", "s03")
    assert [each["before"]["staff"] for each in effects["units"] if each["code"] == "s02"] == [1]
    assert effects["staff_to_district"] == 0

    enact(desk, path)
    assert list_offices(desk).keys() == offices.keys() - {"YLJD"}
    assert find_post(desk, "officer-yljd") == "c06"
    after = [locate(desk, each) for each in (direct, joining, own)]
    assert after == [("c06", "COM"), ("c07", "WCJD"), ("140303", "CGJ")]
    ways = compare(desk, since)
    assert (ways["street"]["reported"], ways["street"]["signing"]["cases"]) == (3, 1)
    assert ways["direct"]["reported"] == 0
    rebuild(desk.cell.databases["intake"])
    assert compare(desk, since) == ways

    undo(desk, path)
    assert list_offices(desk) == offices
    assert find_post(desk, "officer-yljd") == "YLJD"
    assert [locate(desk, each) for each in (direct, joining)] == [("c06", "COM"), ("c07", "YLJD")]


def test_a_new_street_takes_over_the_staff_and_the_cases_of_the_one_that_it_succeeds(desk):
    offices = list_offices(desk)
    cases = [send(desk, place, "QXJD") for place in ("c30-g01", "s05")]
    new = {"code": "s09", "name_zh": "新城街道", "name_en": "Xincheng street", "street_office": True}
    path = draft(desk, plan={"founded": [new], "ended": [{"place": "s05", "heir": "s09"}]})
    enact(desk, path)
    assert find_post(desk, "officer-qxjd") == "XCJDBS"
    assert [locate(desk, each) for each in cases] == [("c30", "XCJDBS"), ("s09", "XCJDBS")]
    undo(desk, path)
    assert (list_offices(desk), find_post(desk, "officer-qxjd")) == (offices, "QXJD")
    assert [locate(desk, each) for each in cases] == [("c30", "QXJD"), ("s05", "QXJD")]
