"""The to-dos that are not cases: residents, grids, decisions, delegated tasks and the operator's."""

from datetime import UTC, datetime, timedelta

from contracts.registry.views.setup import SetupStep
from demo.life.setting import get_head_id, get_home_code
from services.registry.care.watches.handlers import raise_alarms
from services.registry.demo import (
    CLERK,
    COMMITTEE,
    HOME_GRID,
    OPERATOR,
    RESIDENT,
    SETTLED,
    WORKER,
    derive_account_id,
)
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, NEXT_WEEK, OFFICER, propose_task
from tests.integration.loop.todo_lists import INSPECTOR, change, find, later, owners
from tests.support.messages import rows

desk = test_stopped_writes.desk
HOME, HEAD = get_home_code("4-302"), get_head_id("4-302")
REASON = {"reason": "情况有变，不再办理。"}
TOPIC = {
    "subject": "public_facility",
    "title": "小区内兴办幼儿园",
    "text": "建议利用闲置的锅炉房兴办一所幼儿园。",
}


def in_days(days):
    return (datetime.now(UTC) + timedelta(days=days)).isoformat()


def count_reveals(desk, login):
    found = "SELECT count(*) FROM reveal WHERE revealed_to = :by"
    return rows(desk.cell.databases["registry"], found, by=str(derive_account_id(login)))[0][0]


def test_an_errand_waits_for_its_worker_and_once_late_for_the_clerk_whose_reading_is_logged(desk):
    errand = {"about": "补办残疾人证", "deputy": "李晓明", "scope": "代为提交申请", "signed": True}
    key = desk.post(WORKER, "/round/errands", errand | {"household": HOME, "until": NEXT_WEEK})[
        "commitment_id"
    ]
    assert owners(desk, key) == {WORKER: "errand"}
    with later(desk, days=9):
        before = count_reveals(desk, CLERK)
        desk.get(CLERK, "/desks/todos?limit=0")
        assert count_reveals(desk, CLERK) == before
        assert owners(desk, key) == {WORKER: "errand", CLERK: "errand"}
        assert count_reveals(desk, CLERK) > before
        desk.post(WORKER, f"/round/{key}/end", REASON)
        assert owners(desk, key) == {}


def test_a_grid_whose_visits_are_long_overdue_waits_for_its_community(desk):
    plan = {"about": "独居，腿脚不便", "every_days": 30, "household": HOME}
    key = desk.post(WORKER, "/round/visits", plan)["commitment_id"]
    with later(desk, days=2):
        assert owners(desk, HOME_GRID) == {}
    with later(desk, days=5):
        assert owners(desk, HOME_GRID) == {CLERK: "unattended_grid", COMMITTEE: "unattended_grid"}
        desk.post(WORKER, f"/round/{key}/end", REASON)
        assert owners(desk, HOME_GRID) == {}


def test_a_grid_without_a_worker_waits_for_its_community_or_else_for_the_operator(desk):
    def close(*logins):
        for each in logins:
            change(
                desk,
                "registry",
                "UPDATE account SET closed_at = now() WHERE account_id = :id",
                id=derive_account_id(each),
            )

    close("worker-c02-g03", "worker-c03-g01")
    assert owners(desk, "c02-g03") == {CLERK: "vacant_grid", COMMITTEE: "vacant_grid"}
    cover = {
        "account_id": str(derive_account_id(WORKER)),
        "first_day": in_days(-1)[:10],
        "last_day": NEXT_WEEK,
    }
    desk.post(CLERK, "/grids/cover", cover | {"grid": "c02-g03"})
    assert owners(desk, "c02-g03") == {}
    assert owners(desk, "c03-g01") == {}
    change(desk, "registry", "UPDATE account SET closed_at = now() WHERE community = 'c03'")
    assert owners(desk, "c03-g01") == {OPERATOR: "vacant_grid"}


def test_a_service_centre_without_a_clerk_waits_for_the_operator(desk):
    close = "UPDATE account SET closed_at = CASE WHEN :closed THEN now() END WHERE account_id = ANY(:ids)"
    clerks = [derive_account_id(f"{each}-c01") for each in ("clerk", "clerk2", "clerk3")]
    assert owners(desk, "c01") == {}
    change(desk, "registry", close, closed=True, ids=clerks)
    todo = find(desk, OPERATOR, "c01")
    change(desk, "registry", close, closed=False, ids=clerks)
    assert (todo["kind"], todo["community"]) == ("vacant_centre", "c01")
    assert owners(desk, "c01") == {}


def test_a_missed_sign_of_life_waits_for_the_worker_and_the_clerk(desk):
    neighbours = [str(get_head_id(each)) for each in ("4-402", "2-102")]
    terms = {"about": "窗帘拉开了", "hour": 9, "weekdays": [1, 2, 3, 4, 5, 6, 7], "signed": True}
    key = desk.post(WORKER, "/watches", terms | {"person_id": str(HEAD), "neighbours": neighbours})[
        "commitment_id"
    ]
    assert owners(desk, key) == {}
    with later(desk, days=2):
        raise_alarms(desk.cell.databases["registry"])
        assert owners(desk, key) == {WORKER: "watch", CLERK: "watch"}
        desk.post(WORKER, f"/watches/{key}/signs", {})
        assert owners(desk, key) == {}
        desk.post(WORKER, f"/round/{key}/end", REASON)


def test_an_update_to_the_register_waits_for_the_clerk(desk):
    details = {"household": HOME, "kind": "vacancy", "on": in_days(-1)[:10]}
    key = desk.post(WORKER, "/register-updates", {"details": details})["update_id"]
    assert owners(desk, key) == {CLERK: "register_update"}
    todo, (update,) = find(desk, CLERK, key), desk.get(CLERK, f"/register-updates?update_id={key}")["items"]
    assert (todo["change"], todo["address"]) == ("vacancy", update["address"]["zh"])
    desk.post(CLERK, f"/register-updates/{key}/refusal", REASON)
    assert owners(desk, key) == {}


def test_a_data_request_waits_for_the_community_except_whoever_gave_the_first_approval(desk):
    requests = f"/people/{get_head_id('2-102')}/data-requests"
    key = desk.post(CLERK, requests, {"kind": "deletion", "text": "本人到窗口申请"})["request_id"]
    assert owners(desk, key) == {CLERK: "data_request", COMMITTEE: "data_request"}
    check = "UPDATE data_request SET state = 'checked', checked_by = :by WHERE request_id = :id"
    change(desk, "registry", check, by=str(derive_account_id(CLERK)), id=key)
    assert owners(desk, key) == {COMMITTEE: "data_request"}
    desk.post(COMMITTEE, f"{requests}/{key}/answer", {"agreed": False, "answer": "您还住在本社区。"})
    assert owners(desk, key) == {}


def test_a_changed_number_waits_for_the_inspector(desk):
    assert owners(desk, "phones") == {}
    desk.post(CLERK, f"/people/{HEAD}/corrections", {"phone": "13800009999", "reason": "本人到窗口更换号码"})
    assert owners(desk, "phones") == {INSPECTOR: "phone"}
    desk.post(
        INSPECTOR,
        "/phones/confirmations",
        {"person_id": str(HEAD), "phone": "13800009999", "checked": "at_home"},
    )
    assert owners(desk, "phones") == {}


def test_a_canvass_waits_for_the_clerk_once_it_is_overdue(desk):
    canvass = {"title": "老人排查", "subject": "people", "questions": ["燃气正常"], "due_on": NEXT_WEEK}
    key = desk.post(CLERK, "/canvasses", canvass | {"places": [HOME_GRID]})["canvass_id"]
    assert owners(desk, key) == {}
    with later(desk, days=9):
        assert owners(desk, key) == {CLERK: "canvass"}
        desk.post(CLERK, f"/canvasses/{key}/ending", {"reopens": False})
        assert owners(desk, key) == {}


def test_a_task_waits_for_its_community_and_a_dispute_for_the_district(desk):
    task, _ = propose_task(desk, {"kind": "check", "subject": "people", "questions": ["身体良好"]})
    assert owners(desk, task) == {CLERK: "task", COMMITTEE: "task"}
    desk.post(COMMITTEE, f"{task}/dispute", {"ground": "off_list", "reason": "不属于居家养老服务。"})
    assert owners(desk, task) == {DISPATCHER: "task_dispute", INSPECTOR: "task_dispute"}
    desk.post(DISPATCHER, f"{task}/ruling", {"ruling": "withdrawn", "reason": "不在准入清单内。"})
    assert owners(desk, task) == {}
    plain = {"community": SETTLED, "item": "elderly_care", "text": "请协助张贴通知。", "due_on": NEXT_WEEK}
    key = desk.post(OFFICER, "/tasks", plain | {"funding_fen": 20_000, "funding_on": NEXT_WEEK})["task_id"]
    assert owners(desk, key) == {COMMITTEE: "task"}


def test_a_topic_waits_for_the_committee_until_its_hearing_is_drafted(desk):
    topic = desk.post(RESIDENT, "/topics", TOPIC)["topic_id"]
    assert owners(desk, topic) == {COMMITTEE: "topic"}
    desk.post(COMMITTEE, f"/topics/{topic}/admission", {"reason": "属居民会议讨论的事项。"})
    assert owners(desk, topic) == {COMMITTEE: "topic"}
    hearing = desk.post(COMMITTEE, "/hearings", {"seats": 40, "title": "幼儿园听证会", "topic_id": topic})[
        "hearing_id"
    ]
    assert (owners(desk, topic), owners(desk, hearing)) == ({}, {COMMITTEE: "hearing"})
    desk.post(COMMITTEE, f"/hearings/{hearing}/steps", {"step": "cancel", **REASON})
    assert (owners(desk, topic), owners(desk, hearing)) == ({COMMITTEE: "topic"}, {})


def test_a_vote_does_not_wait_while_its_roll_is_on_display(desk):
    draft = {
        "mode": "secret",
        "place": SETTLED,
        "roll_kind": "households",
        "subject": "question",
        "important": False,
    }
    key = desk.post(COMMITTEE, "/votes", draft | {"title": "增设座椅", "text": "是否同意增设座椅？"})[
        "vote_id"
    ]
    assert owners(desk, key) == {COMMITTEE: "vote"}
    desk.post(COMMITTEE, f"/votes/{key}/rule", {"rule": "CN-2026.residents"})
    desk.post(COMMITTEE, f"/votes/{key}/roll", {"as_of": in_days(0)[:10]})
    assert desk.get(COMMITTEE, f"/votes/{key}")["state"] == "roll_published"
    display = "UPDATE vote SET rule = jsonb_set(rule, '{objection_days}', '5') WHERE id = :id"
    change(desk, "governance", display, id=key)
    assert owners(desk, key) == {}
    with later(desk, days=20):
        assert owners(desk, key) == {COMMITTEE: "vote"}
    desk.post(RESIDENT, f"/votes/{key}/objections", {"text": "名册中缺少两户居民。"})
    assert owners(desk, key) == {COMMITTEE: "vote"}


def test_a_meeting_waits_for_the_committee_from_the_day_before(desk):
    meeting = {"title": "院里养鸡的事", "venue": "社区活动室", "held_at": in_days(20)}
    small = desk.post(COMMITTEE, "/small-hearings", meeting | {"places": [HOME_GRID]})["small_hearing_id"]
    agenda = {
        "agenda": [{"question": "是否同意增设座椅？"}],
        "counts": {},
        "electorate": "households",
        "rule": "CN-2026.residents",
    }
    assembly = desk.post(COMMITTEE, "/assemblies", meeting | agenda)["assembly_id"]
    assert (owners(desk, small), owners(desk, assembly)) == ({}, {})
    with later(desk, days=19, hours=1):
        assert (owners(desk, small), owners(desk, assembly)) == (
            {COMMITTEE: "small_hearing"},
            {COMMITTEE: "assembly"},
        )
        desk.post(COMMITTEE, f"/small-hearings/{small}/cancellation", REASON)
        desk.post(COMMITTEE, f"/assemblies/{assembly}/steps", {"step": "cancel", **REASON})
        assert (owners(desk, small), owners(desk, assembly)) == ({}, {})


def test_the_checklist_waits_for_the_operator_until_it_is_ticked_off(desk):
    assert owners(desk, "setup") == {OPERATOR: "setup"}
    for step in SetupStep:
        desk.post(OPERATOR, "/setup/ticks", {"step": step, "ticked": True})
    assert owners(desk, "setup") == {}


def test_the_parked_messages_of_a_service_are_one_row_of_the_operator(desk):
    park = (
        "INSERT INTO inbox_parked (message_key, queue, routing_key, reason, headers, body) "
        "VALUES (:key, 'queue', 'key', 'unreadable', '{}', '')"
    )
    for key in "ab":
        change(desk, "notify", park, key=key)
    assert owners(desk, "parked:notify") == {OPERATOR: "parked"}
    assert find(desk, OPERATOR, "parked:notify")["count"] == 2
    change(desk, "notify", "DELETE FROM inbox_parked")
    assert owners(desk, "parked:notify") == {}


def test_a_village_without_grids_or_buildings_asks_nobody_for_a_grid_worker(desk):
    def add(tier, name, **more):
        place = {"on": in_days(0)[:10], "tier": tier, "name_zh": name, **more}
        return desk.post(OPERATOR, "/reference/places", place)["code"]

    village = add("community", "柳树湾村")
    first = add("grid", "第一网格", parent=village)
    assert owners(desk, first) == {}
    add("grid", "第二网格", parent=village)
    assert owners(desk, first) == {OPERATOR: "vacant_grid"}
