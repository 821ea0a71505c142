"""Private words are planted in a case of each kind, and searched for in every message, shown or sent."""

import json
from datetime import UTC, datetime

import pytest
import sqlalchemy as sa

from chassis.context import Context
from contracts.notify.events import NoticesDue
from contracts.notify.queries import ListMessages
from demo.life.setting import get_home_code
from services.notify.delivery import handlers
from services.notify.message.queries import list_messages
from tests.integration.loop import test_procedure_endings as procedures
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_procedure_endings import OTHER, REPORTER, resident
from tests.integration.loop.test_stopped_writes import DISPATCHER
from tests.integration.loop.todo_lists import change
from tests.support.messages import rows
from tests.support.migrations import run_again

desk = test_stopped_writes.desk
WORDS = "欧阳骁骅骐"
PRIVATE = ("confidential", "danger to a person", "petition", "complaint", "application", "dispute")
# Everybody has a phone, and every message is due, also those that stay in the app today.
SEND_EVERYTHING = (
    """INSERT INTO reach (person, version, channels) SELECT DISTINCT person, 1, '["sms"]'::jsonb FROM message
    ON CONFLICT (person) DO UPDATE SET channels = EXCLUDED.channels""",
    """INSERT INTO planned_delivery (event_id, person, due_at, send_at)
    SELECT event_id, person, at, 'epoch' FROM message ON CONFLICT DO NOTHING""",
)


def call(desk, text, category=None, **more):
    """Have the hotline take the resident's report, and the centre classify it."""
    report = {"text": f"{WORDS}，{text}", "household": get_home_code("4-302"), "caller": REPORTER}
    report |= {"channel": "hotline", "occurred_at": datetime.now(UTC).isoformat(), "separate": True}
    case = f"/cases/{desk.post('hotline', '/cases', report | more)['case_id']}"
    if more:
        desk.post(DISPATCHER, f"{case}/redaction", {"text": "请按规定核实处理。"})
    if category:
        desk.post(DISPATCHER, f"{case}/classification", {"category": category, "lead": "XFJ"})
    return case


@pytest.fixture(scope="module")
def cases(desk):
    planted = {
        "repair": call(desk, "路灯不亮。", "0202"),
        "about a person": call(desk, "邻居整夜自言自语。", "0906"),
        "confidential": call(desk, "楼下的灯罩碎了。", "0202", confidential=True),
        "danger to a person": call(desk, "我丈夫拿刀要砍我，救命"),
        "petition": call(desk, "补偿款至今没有发。", "0703"),
        "complaint": call(desk, "办事要收礼。", "0702", complaint=True),
        "application": procedures.refuse(desk),
        "dispute": procedures.agree(desk, procedures.meet(desk, procedures.record_dispute(desk))),
    }
    desk.post(DISPATCHER, f"{planted['danger to a person']}/danger/confirmation", {})
    return {name: desk.get(DISPATCHER, case) for name, case in planted.items()}


@pytest.fixture(scope="module")
def messages(desk, cases):
    """Everybody's messages by where they are read, each with its recipient."""
    notify = desk.cell.databases["notify"]
    with notify.writing(Context.for_system()) as uow:
        for statement in SEND_EVERYTHING:
            uow.connection.execute(sa.text(statement))
    with pytest.MonkeyPatch.context() as patch:
        # No message waits for the morning.
        patch.setattr(handlers, "compute_send_time", lambda *_, now: now)
        handlers.hand_over(notify)
    events = rows(notify, "SELECT body FROM outbox WHERE type = :type", type=NoticesDue.type)
    notices = [each for (body,) in events for each in json.loads(bytes(body))["data"]["notices"]]
    inboxes = {
        str(person): list_messages(notify, resident(str(person)), ListMessages(everything=True, limit=100))
        for (person,) in rows(notify, "SELECT DISTINCT person FROM message")
    }
    return {
        "inbox": [(person, repr(each)) for person, page in inboxes.items() for each in page.items],
        "outgoing": [(each["person_id"], repr(each)) for each in notices],
    }


def find_names(desk, messages, case):
    """Return what the residents' messages about a case name of it, besides its number."""
    names = desk.get(DISPATCHER, "/cases?limit=100")["names"]
    codes = {field: names[case[field]] for field in ("category", "grid", "lead") if case[field]}
    told = [text for person, text in messages if person in {REPORTER, OTHER} and case["case_id"] in text]
    assert told, "nobody was told"
    return {
        field
        for field, name in (codes | {"building": case["building"]["name"]}).items()
        if any(name["zh"] in text for text in told)
    }


@pytest.mark.parametrize("where", ["inbox", "outgoing"])
def test_no_message_to_anybody_has_the_words_of_a_case(messages, where):
    said = (WORDS, procedures.COMPLAINT, procedures.NOTES, procedures.TERMS)
    assert {person for person, _ in messages[where]} > {REPORTER}
    assert [text for _, text in messages[where] if any(each in text for each in said)] == []


@pytest.mark.parametrize("where", ["inbox", "outgoing"])
def test_a_message_to_a_resident_names_a_repair_and_no_private_matter(desk, cases, messages, where):
    named = {name: find_names(desk, messages[where], case) for name, case in cases.items()}
    assert named.pop("repair") >= {"category", "building"}
    assert named.pop("about a person") == {"building"}
    assert named == {name: set() for name in PRIVATE}


def test_the_upgrade_finds_the_standard_categories_that_a_message_may_name(desk):
    notify, select = desk.cell.databases["notify"], "SELECT code, publishable FROM category ORDER BY code"
    defined = rows(notify, select)
    change(desk, "notify", "UPDATE category SET publishable = false")
    run_again(notify, "services.notify.migrations.versions.0021_publishable_categories")
    assert rows(notify, select) == defined


def test_lists_tell_a_phone_which_cases_and_orders_it_may_not_store(desk, cases):
    names = {case["case_id"]: name for name, case in cases.items()}
    listed = desk.get(DISPATCHER, "/cases?limit=100")["items"]
    assert {names[each["case_id"]] for each in listed if each["is_private"]} == set(PRIVATE)
    orders = desk.get("officer-xfj", "/department/orders")["items"]
    assert {names[each["case_id"]] for each in orders if each["is_private"] is False} == {
        "repair",
        "about a person",
    }
