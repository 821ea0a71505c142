"""`./qiaotou upgrade --rabbitmq` loses nothing that was on the queues."""

import pytest

from demo.departments import Departments
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.upgrade.rabbitmq import upgrade_rabbitmq
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, eventually
from tests.support import clock
from tests.support.cells import own_cell, start
from tests.support.servers import connect

pytestmark = pytest.mark.extended


def report(district):
    worker = district.person(WORKER)
    return worker.post("/cases", a_report(evidence=[worker.photo()])).json()["case_id"]


def queued_for_dispatch(district):
    with connect(district.amqp()) as connection:
        channel = connection.channel()
        return sum(channel.queue_declare(f"dispatch.inbox.{n}", passive=True).message_count for n in range(4))


def test_a_queued_order_and_a_queued_event_both_reach_the_department(tmp_path, monkeypatch):
    with own_cell("outdated") as cell:
        start(cell)
        district = District(cell, tmp_path)
        offered = report(district)
        clock.drain(district, within_s=120)
        district.supervisor.stop(["dispatch"])
        unheard = report(district)
        eventually(lambda: queued_for_dispatch(district), bool)
        district.supervisor.shut_down(STOP_STAGES)

        monkeypatch.setattr("ops.servers.rabbitmq.opens_data", lambda *_: False)
        with pytest.raises(OperatorError, match="upgrade --rabbitmq"):
            start(cell)
        upgrade_rabbitmq(cell, Display(quiet=True))
        start(cell)

        department = Departments({"CGJ": district.amqp("department.CGJ")}, lambda *_: None)
        department.start()
        try:
            assert (
                len({department.wait_for_order("CGJ", each, 1, within_s=120) for each in (offered, unheard)})
                == 2
            )
        finally:
            department.stop()
