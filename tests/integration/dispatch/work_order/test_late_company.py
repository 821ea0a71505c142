"""The clock takes an order from a late property company."""

from datetime import timedelta

from demo.district.company import COMPANY
from services.dispatch.work_order.timer_handlers import run_all_due
from tests.integration.dispatch.district import define, events_of, hear, let_pass, state_of, told
from tests.unit.dispatch.builders import classified


def test_the_red_card_passes_the_order_to_the_bureau_once(database):
    define(database, COMPANY.to_event())
    hear(database, classified(lead=COMPANY.code))
    let_pass(database, timedelta(days=20))
    for _ in range(2):
        run_all_due(database)
    assert events_of(database)[-3:] == ["card_shown", "recalled", "offered"]
    assert state_of(database) == "recalled"
    assert [kind for kind, _ in told(database, to="ZJJ")] == ["offered"]
