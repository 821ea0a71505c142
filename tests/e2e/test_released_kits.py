"""A department goes on with the kit of an earlier version at a cell of today."""

from typing import Any

from devtools.compatibility.baselines import Baseline
from tests.e2e.district import WORKER, a_report, eventually
from tests.e2e.walking import Trail
from tests.support.released import EVERY, run

WATER, BURST_MAIN = "GSS", "0204"
SUBSCRIBER = """
import sys
import qiaotou_department
from qiaotou_department import Contact, Department

wheel, case_id, photo = sys.argv[1:]
assert qiaotou_department.__file__.startswith(wheel), qiaotou_department.__file__
department = Department.from_env()

@department.on_order
def handle(order):
    if str(order.offer.case_id) == case_id:
        order.sign()
        order.complete(text="总管已修复, 恢复供水。", photos=[photo], contact=Contact(channel="phone"))
        department.stop()

department.run()
"""


def urge_and_supervise_an_order(district: Any) -> None:
    """Put messages into the queue that kits up to 0.2.0 do not know."""
    trail, dispatcher = Trail(district), district.person("dispatcher")
    case_id = trail.report(category=BURST_MAIN)
    order_id = trail.offered(case_id, "case.classified")
    trail.take("dispatcher", case_id, "urging")
    eventually(lambda: trail.order(order_id)["parts"][0]["urged_at"], bool)
    instruction = {"text": "尽快恢复供水", "due_on": "2099-01-01"}
    assert dispatcher.post(f"/orders/{order_id}/supervision", instruction).ok
    assert dispatcher.post(f"/orders/{order_id}/supervision/end", {}).ok


@EVERY
def test_an_old_kit_takes_an_order_from_its_queue_signs_and_completes_it(
    district: Any, released: Baseline
) -> None:
    worker, kit = district.person(WORKER), released.wheel("qiaotou_department")
    urge_and_supervise_an_order(district)
    reported = worker.post("/cases", a_report(category=BURST_MAIN, evidence=[worker.photo()]))
    case_id = reported.json()["case_id"]
    run(kit, "-c", SUBSCRIBER, kit, case_id, district.photo, **district.department(WATER))
    worker.case_when(case_id, "answered")
