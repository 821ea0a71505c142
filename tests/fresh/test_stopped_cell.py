"""A cell loses nothing when it is stopped and moved to another folder, or given a new RabbitMQ."""

import shutil
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from uuid import uuid4

import pytest

from contracts.registry.commands.reference import LoadReference
from contracts.topology import name_department_user
from demo.departments import Departments
from ops.admin.departments import DepartmentAdmin
from ops.admin.reference import ReferenceAdmin
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.servers.broker_access import accepts_login
from ops.upgrade.rabbitmq import upgrade_rabbitmq
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, Person, a_report, eventually
from tests.support import clock
from tests.support.cells import own_cell, runner, start
from tests.support.servers import connect

pytestmark = pytest.mark.extended

ADDED, ROTATED, REMOVED = "LYJ", "SFJ", "TYJ"
URI = "QIAOTOU_AMQP_URI"
QUIET = Display(quiet=True)


@dataclass
class Before:
    """What a cell had in its first folder."""

    folder: Path
    site: str
    worker: Person
    case_id: str
    broker: str
    revoked_logins: list[str]
    department_files: dict[str, str]


@pytest.fixture(scope="module")
def before(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Before]:
    """A stopped cell with settings, a queued order, and departments that its operator has changed."""
    with own_cell("eastside") as cell:
        site = get_api_url(cell)
        run = runner(cell, {"QIAOTOU_PUBLIC_URL": site})
        run("settings", "set", "QIAOTOU_TRUSTED_PROXIES=1")
        run("up", "--detach", "--empty")
        district = District(cell, tmp_path_factory.mktemp("photos"))
        revoked = [district.department(code)[URI] for code in (ROTATED, REMOVED)]
        admin = DepartmentAdmin(cell, QUIET)
        admin.add(ADDED, zh="林业局", en="Forestry")
        admin.rotate(ROTATED)
        ReferenceAdmin(district.servers.databases).load(
            LoadReference(command_id=uuid4(), content=b"code,dept\n0806,MZJ\n"), dry_run=False
        )
        admin.remove(REMOVED, drop_queue=False)
        worker, case_id, broker = district.person(WORKER), report(district), district.amqp("department.CGJ")
        clock.drain(district, within_s=120)
        files = read_department_files(cell)
        run("down")
        with pytest.raises(OperatorError, match="not running"):
            DepartmentAdmin(cell, QUIET)
        yield Before(cell.folder, site, worker, case_id, broker, revoked, files)


@pytest.fixture(scope="module")
def district(before: Before, tmp_path_factory: pytest.TempPathFactory) -> District:
    """The cell in another folder, started from a new terminal."""
    (Cell(before.folder).run / "live.sock").unlink(missing_ok=True)
    # Like cp -r, this does not keep the files' owners.
    moved = Cell(shutil.copytree(before.folder, before.folder.with_name("data"), symlinks=True))
    shutil.rmtree(before.folder)
    runner(moved, {})("up", "--detach", "--empty")
    return District(moved, tmp_path_factory.mktemp("photos"))


def report(district: District) -> str:
    worker = district.person(WORKER)
    return str(worker.post("/cases", a_report(evidence=[worker.photo()])).json()["case_id"])


def read_department_files(cell: Cell) -> dict[str, str]:
    return {each.name: each.read_text() for each in cell.departments.iterdir()}


def count_orders_received(broker: str, *case_ids: str) -> int:
    department = Departments({"CGJ": broker}, lambda *_: None)
    department.start()
    try:
        return len({department.wait_for_order("CGJ", each, 1, within_s=120) for each in case_ids})
    finally:
        department.stop()


def count_queued_for_dispatch(district: District) -> int:
    with connect(district.amqp()) as connection:
        channel = connection.channel()
        return sum(channel.queue_declare(f"dispatch.inbox.{n}", passive=True).message_count for n in range(4))


def test_cases_queued_orders_and_settings_move_with_the_folder(before: Before, district: District) -> None:
    run = runner(district.cell, {})
    assert before.worker.get(f"/cases/{before.case_id}").status_code == 200
    assert run("settings", "list").split() == [
        f"QIAOTOU_PUBLIC_URL={before.site}",
        "QIAOTOU_TRUSTED_PROXIES=1",
    ]
    assert "The public address does not answer" not in run("doctor")
    assert not before.folder.exists()
    assert count_orders_received(before.broker, before.case_id) == 1


def test_a_restart_keeps_who_was_added_rotated_and_removed(before: Before, district: District) -> None:
    assert read_department_files(district.cell) == before.department_files
    assert not any(accepts_login(each) for each in before.revoked_logins)
    assert not accepts_login(district.amqp(name_department_user(REMOVED)))
    for code in (ADDED, ROTATED, "GAF"):
        assert accepts_login(district.department(code)[URI])
    states = {each.code: each.state for each in DepartmentAdmin(district.cell, QUIET).all()}
    assert (states[ADDED], states[ROTATED], states[REMOVED]) == ("added", "of the district", "removed")


def test_departments_are_listed_by_the_names_that_the_district_gives_them(district: District) -> None:
    """They were those of the repository's files."""
    renamed = "code,zh,en\nGAF,区公安分局,District police\n".encode()
    ReferenceAdmin(district.servers.databases).load(
        LoadReference(command_id=uuid4(), content=renamed), dry_run=False
    )
    names = {each.code: (each.name_zh, each.name_en) for each in DepartmentAdmin(district.cell, QUIET).all()}
    assert names["GAF"] == ("区公安分局", "District police")


def test_a_queued_order_and_a_queued_event_outlast_a_new_rabbitmq(
    district: District, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell, offered = district.cell, report(district)
    clock.drain(district, within_s=120)
    district.supervisor.stop(["dispatch"])
    unheard = report(district)
    eventually(lambda: count_queued_for_dispatch(district), bool)
    district.supervisor.shut_down(STOP_STAGES)

    monkeypatch.setattr("ops.servers.rabbitmq.opens_data", lambda *_: False)
    with pytest.raises(OperatorError, match="upgrade --rabbitmq"):
        start(cell, mode=cell.mode)
    upgrade_rabbitmq(cell, QUIET)
    start(cell, mode=cell.mode)

    assert count_orders_received(district.amqp("department.CGJ"), offered, unheard) == 2
