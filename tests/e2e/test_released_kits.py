"""A department goes on with the kit of an earlier version at a cell of today."""

from typing import Any

from devtools.compatibility.baselines import Baseline
from tests.e2e.district import WORKER, a_report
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


@EVERY
def test_an_old_kit_takes_an_order_from_its_queue_signs_and_completes_it(
    district: Any, released: Baseline
) -> None:
    worker, kit = district.person(WORKER), released.wheel("qiaotou_department")
    reported = worker.post("/cases", a_report(category=BURST_MAIN, evidence=[worker.photo()]))
    case_id = reported.json()["case_id"]
    run(kit, "-c", SUBSCRIBER, kit, case_id, district.photo, **district.department(WATER))
    worker.case_when(case_id, "answered")
