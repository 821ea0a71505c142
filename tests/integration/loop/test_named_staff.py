"""Intake knows the names of each place's staff from registry, and no message has them in clear."""

from uuid import uuid4

import pytest

from demo.life.setting import get_home_code
from gateway.app_services import app_services_of
from gateway.auth.session_values import PROGRAM
from gateway.tokens import build_program_account
from services.registry.accounts.local_staff import publish_staff_names
from services.registry.demo import CLERK, OPERATOR, RESIDENT, WORKER, derive_account_id
from services.staff_names import open_names
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_city_deadlines_and_returns import import_ticket
from tests.integration.loop.test_shared_phones import Device
from tests.integration.loop.test_stopped_writes import API, DISPATCHER
from tests.integration.loop.test_todos import report
from tests.integration.loop.todo_lists import HOTLINE
from tests.support.messages import rows

desk = test_stopped_writes.desk


@pytest.fixture(autouse=True)
def _started(desk):
    """The accounts exist before anything is published, as in a cell that is upgraded."""
    publish(desk)


def publish(desk):
    publish_staff_names(desk.cell.databases["registry"])
    desk.cell.deliver()


def change(desk, login, step, **body):
    desk.post(OPERATOR, f"/accounts/{derive_account_id(login)}/{step}", body)
    publish(desk)


def waits(desk, name, login=RESIDENT, **more):
    case = report(desk, f"{name}说过要修，南门的路灯还是不亮。", login, category="0202", **more)
    return desk.get(DISPATCHER, case)["state"] == "reported"


@pytest.mark.parametrize("login", [RESIDENT, HOTLINE])
def test_the_grids_worker_and_the_communitys_clerk_and_committee_are_known(desk, login):
    found = [waits(desk, name, login) for name in ("赵海燕", "小李", "郭大姐", "周志强")]
    assert found == [True, True, True, False]


def report_as_guest(desk, text):
    guest = Device(desk._client, desk._client.post(f"{API}/sessions/guests", {})["token"])
    return f"/cases/{guest.report(text, category='0202')}"


def report_by_open311(desk, text):
    browser = desk._client._browser
    sessions = app_services_of(browser.application).sessions
    key = sessions.open(account=build_program_account("city-app"), kind=PROGRAM)[0]
    building = desk.get(DISPATCHER, report(desk, household=get_home_code("4-302"), grid=None))["building"][
        "code"
    ]
    form = {"api_key": key, "service_code": "0202", "description": text, "address_id": building}
    answer = browser.post("/open311/v2/requests.json", data=form)
    assert answer.status_code == 200, answer.text
    statement = "SELECT case_id FROM cases WHERE text = :text"
    return f"/cases/{rows(desk.cell.databases['intake'], statement, text=text)[0][0]}"


def report_by_ticket(desk, text):
    return import_ticket(desk, text=text)[1]


@pytest.mark.parametrize("send", [report_as_guest, report_by_open311, report_by_ticket])
def test_a_name_holds_a_report_whichever_way_it_comes(desk, send):
    texts = (f"{name}收了好处，路灯{uuid4().hex[:4]}一直不修" for name in ("赵海燕", "周志强"))
    cases = [send(desk, text) for text in texts]
    # A ticket has no category and waits anyway, but only this mark keeps it from automatic dispatch.
    marked = rows(desk.cell.databases["intake"], "SELECT case_id FROM cases WHERE privacy ? 'names_post'")
    assert [case in {f"/cases/{each}" for (each,) in marked} for case in cases] == [True, False]
    assert "好处" not in str(desk.get(WORKER, cases[0]))


def test_the_accused_does_not_read_the_report(desk):
    case = report(desk, "赵师傅收了人家好处，楼顶加盖的房子一直没人管", category="0104")
    assert ["好处" in str(desk.get(who, case)) for who in (WORKER, CLERK, DISPATCHER)] == [False, False, True]


def test_the_names_follow_a_rename_an_appointment_and_a_departure(desk):
    login, grids = "worker-c05-g01", ("c05-g01", "c05-g02", "c06-g01")

    def list_waiting():
        return [grid for grid in grids if waits(desk, "闫慕青", HOTLINE, grid=grid)]

    assert list_waiting() == []
    change(desk, login, "change", display_name="闫慕青")
    assert list_waiting() == ["c05-g01"]
    posts = [{"roles": ["grid_worker"], "community": grid[:3], "grid": grid} for grid in grids[1:]]
    change(desk, login, "change", appointments=posts)
    assert list_waiting() == ["c05-g02", "c06-g01"]
    change(desk, login, "close", unattended=True)
    assert list_waiting() == []


def test_nothing_is_published_twice_and_no_name_is_sent_or_stored_in_clear(desk):
    before = desk.count("registry", "outbox")
    publish(desk)
    assert desk.count("registry", "outbox") == before
    sent = rows(desk.cell.databases["registry"], "SELECT convert_from(body, 'UTF8') FROM outbox")
    stored = rows(desk.cell.databases["intake"], "SELECT sealed_names FROM local_staff")
    assert stored
    assert "海燕" not in str([*sent, *stored])


def test_with_another_key_reports_are_accepted_until_the_names_are_published_again(desk, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setenv("QIAOTOU_STAFF_KEY", uuid4().hex * 2)
        open_names.cache_clear()
        assert not waits(desk, "赵海燕")
        publish(desk)
        assert waits(desk, "赵海燕")
    open_names.cache_clear()
