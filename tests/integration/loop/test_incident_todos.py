"""Nothing of an incident is forgotten: each wait has an owner and a clock, and climbs to the head."""

import json
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest

from demo.http_client import RefusedError
from services.intake.incident import reminders as incident_reminders
from services.intake.incident.running.proposals import propose_all
from services.registry.care.canvasses import reminders as roll_call_reminders
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, SETTLED, WORKER, derive_account_id
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, OFFICER
from tests.integration.loop.test_todos import complete, get_order, report
from tests.integration.loop.todo_lists import CITY_OFFICER as LEAD
from tests.integration.loop.todo_lists import HOTLINE, INSPECTOR, STAFF, change, find, later, owners
from tests.support.messages import rows

pytestmark = pytest.mark.extended

desk = test_stopped_writes.desk
ACTING = (DISPATCHER, LEAD)


@pytest.fixture(autouse=True)
def _end_earlier_incidents(desk):
    change(desk, "intake", "UPDATE incident SET state = 'ended', ended_at = now() WHERE ended_at IS NULL")


def open_incident(desk, *places, **estimate):
    terms = {"category": "0202", "lead": "CGJ", "places": places or [HOME_GRID], "title": "整片路灯不亮"}
    body = {"terms": terms, "text": "正在抢修。", "starts_at": datetime.now(UTC).isoformat()}
    if estimate:
        body["estimate"] = (datetime.now(UTC) + timedelta(**estimate)).isoformat()
    return desk.post(DISPATCHER, "/incidents", body)["incident_id"]


def with_roll_call(desk, **estimate):
    key = open_incident(desk, **estimate)
    desk.post(DISPATCHER, f"/incidents/{key}/roll-call", {})
    return key


def told(desk, key, template):
    """Run the reminders twice, and count everybody's messages of one kind about a matter."""
    for _ in range(2):
        incident_reminders.remind_all(desk.cell.databases["intake"])
        roll_call_reminders.remind_all(desk.cell.databases["registry"])
    desk.cell.deliver()
    query = "SELECT person FROM message WHERE case_id = :key AND template = :template"
    found = Counter(
        each for (each,) in rows(desk.cell.databases["notify"], query, key=key, template=template)
    )
    return {login: count for login in STAFF if (count := found[derive_account_id(login)])}


def end(desk, key):
    complete(desk, f"/orders/{get_order(desk, f'/cases/{key}')['order_id']}")
    desk.post(DISPATCHER, f"/incidents/{key}/end", {"text": "已全部恢复。"})


def test_unreached_people_climb_to_the_heads_and_outlast_the_incident(desk):
    key = with_roll_call(desk, days=9)
    row, acting = f"roll_call:{key}", (DISPATCHER, CLERK, WORKER)
    # An incident has the id of its main case, which may be a to-do of its own.
    note = {"text": "请您跟进一下。", "to": str(derive_account_id(DISPATCHER))}
    desk.post(INSPECTOR, f"/cases/{key}/notes", note)
    assert owners(desk, key)[DISPATCHER] == "handed_over"
    with later(desk, hours=3):
        assert owners(desk, row) == dict.fromkeys(acting, "roll_call")
        assert told(desk, key, "roll_call.unfinished") == {CLERK: 1, WORKER: 1}
        assert told(desk, key, "incident.unreached") == {}
    end(desk, key)
    for times, period in enumerate(({"hours": 5}, {"days": 6}), start=1):
        with later(desk, **period):
            assert owners(desk, row).keys() == {*acting, COMMITTEE, INSPECTOR}
            assert told(desk, key, "roll_call.overdue") == {CLERK: times, WORKER: times}
            heads = dict.fromkeys((COMMITTEE, DISPATCHER, INSPECTOR), times)
            assert told(desk, key, "incident.unreached") == heads
            todo, (day,) = find(desk, INSPECTOR, row), desk.get(WORKER, "/round/canvasses")["items"]
            assert (todo["late"], day["is_overdue"], day["due_at"]) == (True, True, todo["due_at"])
    counted = {"incident_id": key, "community": SETTLED, "people": todo["count"], "due_at": todo["due_at"]}
    assert counted in desk.get(INSPECTOR, "/incidents/roll-calls")["unreached"]
    change(desk, "registry", "UPDATE canvass_target SET is_done = true WHERE canvass_id = :id", id=key)
    with later(desk, days=8):
        assert (owners(desk, row), told(desk, key, "incident.unreached")) == ({}, heads)


def test_an_old_roll_call_stays_a_todo_but_sends_no_more_messages(desk):
    key = with_roll_call(desk)
    end(desk, key)
    with later(desk, days=16):
        assert told(desk, key, "roll_call.overdue") == told(desk, key, "incident.unreached") == {}
        assert INSPECTOR in owners(desk, f"roll_call:{key}")


def test_after_the_end_the_dispatcher_closes_the_roll_call_on_record(desk):
    def count_never_reached(login):
        found = desk.get(login, "/incidents/roll-calls")["never_reached"]
        return [(each["community"], each["people"]) for each in found if each["incident_id"] == key]

    key = with_roll_call(desk)
    row, ending, why = f"roll_call:{key}", f"/canvasses/{key}/ending", {"reason": "已恢复供电两周。"}
    people = find(desk, DISPATCHER, row)["count"]
    with pytest.raises(RefusedError, match="422 invalid"):
        desk.post(DISPATCHER, ending, why)
    end(desk, key)
    for login, body in ((DISPATCHER, {}), (CLERK, why)):
        with pytest.raises(RefusedError):
            desk.post(login, ending, body)
    for _ in range(2):
        desk.post(DISPATCHER, ending, why)
    with later(desk, hours=5):
        assert owners(desk, row) == told(desk, key, "roll_call.overdue") == {}
    assert key not in str(desk.get(WORKER, "/round/canvasses"))
    (closing,) = desk.get(COMMITTEE, f"/incidents/{key}/roll-call")["closings"]
    assert (closing["reason"], closing["people"], bool(closing["author"])) == (why["reason"], people, True)
    assert count_never_reached(INSPECTOR) == [(SETTLED, people)]

    desk.post(DISPATCHER, ending, {"reopens": True})
    assert (find(desk, WORKER, row)["count"], count_never_reached(INSPECTOR)) == (people, [])
    assert desk.get(DISPATCHER, f"/incidents/{key}/roll-call")["closings"] == [closing]


def test_somebody_who_is_added_later_has_a_clock_of_their_own(desk):
    key = with_roll_call(desk)
    change(desk, "registry", "DELETE FROM canvass_target WHERE canvass_id = :id", id=key)
    with later(desk, hours=5):
        desk.post(DISPATCHER, f"/incidents/{key}/roll-call", {})
        assert not find(desk, DISPATCHER, f"roll_call:{key}")["late"]


def test_an_incident_without_a_roll_call_waits_for_one_even_if_nobody_is_at_risk(desk):
    key = open_incident(desk, "c01-g01", hours=9)
    assert owners(desk, f"incident:{key}") == {DISPATCHER: "roll_call_start"}
    with later(desk, hours=5):
        assert owners(desk, f"incident:{key}").keys() == {DISPATCHER, INSPECTOR}
        assert told(desk, key, "incident.roll_call_missing") == {DISPATCHER: 1, INSPECTOR: 1}
        desk.post(DISPATCHER, f"/incidents/{key}/roll-call", {})
        assert owners(desk, f"incident:{key}") == owners(desk, f"roll_call:{key}") == {}


@pytest.mark.parametrize(
    ("estimate", "hours", "news"),
    [({"hours": 5}, 5, "estimate_passed"), ({}, 2, "estimate_passed"), ({"days": 5}, 12, "silent")],
)
def test_a_missing_update_waits_for_the_lead_and_climbs(desk, estimate, hours, news):
    key = with_roll_call(desk, **estimate)
    row = f"incident:{key}"
    with later(desk, hours=hours, minutes=-10):
        assert (owners(desk, row), told(desk, key, f"incident.{news}")) == ({}, {})
    with later(desk, hours=hours, minutes=10):
        assert owners(desk, row) == dict.fromkeys(ACTING, "incident_update")
        assert told(desk, key, f"incident.{news}") == dict.fromkeys(ACTING, 1)
    with later(desk, hours=hours + 2):
        assert find(desk, INSPECTOR, row)["late"]
        assert told(desk, key, "incident.update_overdue") == dict.fromkeys((*ACTING, INSPECTOR), 1)
        desk.post(LEAD, f"/incidents/{key}/updates", {"text": "正在更换电缆。"})
        assert owners(desk, row) == {}


def test_a_completed_order_waits_until_somebody_ends_the_incident(desk):
    key = with_roll_call(desk)
    complete(desk, f"/orders/{get_order(desk, f'/cases/{key}')['order_id']}")
    assert owners(desk, f"incident:{key}") == dict.fromkeys(ACTING, "incident_end")
    with later(desk, hours=3):
        assert find(desk, INSPECTOR, f"incident:{key}")["kind"] == "incident_end"
        assert told(desk, key, "incident.end_overdue") == dict.fromkeys((*ACTING, INSPECTOR), 1)
        desk.post(LEAD, f"/incidents/{key}/end", {"text": "已全部恢复。"})
        assert owners(desk, f"incident:{key}") == {}


def test_a_proposal_waits_for_the_dispatcher_and_climbs(desk):
    for _ in range(5):
        report(desk, "家里暖气不热。", HOTLINE, category="0303")
    propose_all(desk.cell.databases["intake"])
    (key,) = (each["incident_id"] for each in desk.get(DISPATCHER, "/incidents/proposals")["items"])
    assert owners(desk, f"incident:{key}") == {DISPATCHER: "incident_proposal"}
    with later(desk, minutes=40):
        assert owners(desk, f"incident:{key}").keys() == {DISPATCHER, INSPECTOR}
        assert told(desk, key, "incident.proposal_overdue") == {DISPATCHER: 1, INSPECTOR: 1}


def test_the_lead_is_told_once_to_carry_on_and_another_department_to_stop(desk):
    def join(lead):
        case = report(desk)
        desk.post(DISPATCHER, f"{case}/classification", {"category": "0202", "lead": lead})
        order = get_order(desk, case)["order_id"]
        desk.post(DISPATCHER, f"{case}/merge", {"master": key})
        return case.rpartition("/")[2], order

    def list_recalls(order):
        query = "SELECT body FROM outbox WHERE type = 'department.order.changed.v1'"
        sent = (json.loads(bytes(each))["data"] for (each,) in rows(desk.cell.databases["dispatch"], query))
        return [(each["change"], each.get("continues_under")) for each in sent if each["order_id"] == order]

    key = open_incident(desk)
    own, (foreign_case, foreign_order) = [join("CGJ"), join("CGJ")], join("MZJ")
    for case, order in own:
        assert told(desk, case, "order.recalled") == {}
        assert list_recalls(order) == [("recalled", key)]
        assert desk.get(LEAD, f"/department/orders/{order}")["ending"]["continues_under"] == key
    assert told(desk, key, "incident.orders_joined") == {LEAD: 1}
    assert told(desk, foreign_case, "order.recalled") == {OFFICER: 1}
    assert list_recalls(foreign_order) == [("recalled", None)]


def test_the_order_of_an_incident_is_not_placed_in_its_first_grid(desk):
    key = open_incident(desk, HOME_GRID, "c01")
    (offer,) = (
        each
        for each in desk.get(LEAD, "/messages")["items"]
        if (each["case_id"], each["template"]) == (key, "order.offered")
    )
    assert "网格" not in offer["text_zh"]
    assert find(desk, LEAD, key)["is_incident"]
    assert get_order(desk, f"/cases/{key}")["is_incident"]
    table = desk.post(DISPATCHER, "/cases/table", {})["items"]
    assert {each.get("is_incident") for each in table if each["case_id"] == key} == {True}
