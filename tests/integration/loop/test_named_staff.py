"""Intake knows the names of each place's staff from registry, and no message has them in clear."""

from uuid import uuid4

import pytest

from services.registry.accounts.local_staff import publish_staff_names
from services.registry.demo import CLERK, OPERATOR, RESIDENT, WORKER, derive_account_id
from services.staff_names import open_names
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER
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
