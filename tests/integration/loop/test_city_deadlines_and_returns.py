"""The city's deadline reaches whoever holds a case, and a ticket that the city sends back goes on."""

import json
from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest

from demo.http_client import RefusedError
from services.intake.hotline.deadlines import pass_on_deadlines, remind_holders
from services.registry.demo import CLERK, HOME_GRID, RESIDENT, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER
from tests.integration.loop.test_todos import complete, dispatch, photos
from tests.integration.loop.todo_lists import ARCHIVIST, CITY_OFFICER, HOTLINE, change, find, later, owners
from tests.support.messages import rows

pytestmark = pytest.mark.extended

desk = test_stopped_writes.desk
REASON = "市民称路灯仍然不亮"


def in_hours(hours):
    return (datetime.now(UTC) + timedelta(hours=hours)).replace(microsecond=0).isoformat()


def same_time(one, other):
    return datetime.fromisoformat(one) == datetime.fromisoformat(other)


def send(desk, *tickets, **more):
    return desk.post(HOTLINE, "/city-tickets/imports", {"tickets": list(tickets)} | more)


def case_of(desk, ticket):
    statement = "SELECT case_id FROM city_ticket WHERE number = :number"
    return f"/cases/{rows(desk.cell.databases['intake'], statement, number=ticket['number'])[0][0]}"


def import_ticket(desk, **more):
    usual = {"number": f"DH{uuid4().hex[:10].upper()}", "text": "北门的路灯不亮", "address": uuid4().hex[:8]}
    ticket = usual | {"place": HOME_GRID, "due": in_hours(1)} | more
    assert send(desk, ticket)["new"] == 1
    return ticket, case_of(desk, ticket)


def finish(desk, case):
    """Take an anonymous caller's case to its closing."""
    complete(desk, dispatch(desk, case)[1])
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})


def run_timers(desk):
    pass_on_deadlines(desk.cell.databases["intake"])
    remind_holders(desk.cell.databases["intake"])
    desk.cell.deliver()


def list_reminders(desk, case):
    statement = "SELECT template FROM message WHERE case_id = :id AND template LIKE 'case.city%' ORDER BY at"
    found = rows(desk.cell.databases["notify"], statement, id=case.rpartition("/")[2])
    return list(dict.fromkeys(each for (each,) in found))


def send_back(desk, ticket, **more):
    """Return the outcome of a return, after checking that the preview foretold it and a repeat is ignored."""
    row = ticket | {"return_reason": REASON, "due": in_hours(2)} | more
    foretold, done = (send(desk, row, dry_run=each)["returned"] for each in (True, False))
    assert [each["outcome"] for each in foretold] == [each["outcome"] for each in done]
    again = send(desk, row)
    assert (again["returned"], again["rescheduled"], again["known"]) == ([], 0, 1)
    return done[0]["outcome"] if done else None


def confirm(desk, case, text):
    (draft,) = desk.get(HOTLINE, f"/city-tickets/replies?case_id={case.rpartition('/')[2]}")["items"]
    item = {name: draft[name] for name in ("case_id", "basis", "follows")} | {"text": text}
    assert desk.post(HOTLINE, "/city-tickets/replies", {"items": [item]})["confirmed"]


def test_each_holder_works_to_the_citys_deadline_and_the_districts_limit_stays(desk):
    ticket, case = import_ticket(desk)
    assert same_time(find(desk, DISPATCHER, case)["due_at"], ticket["due"])
    _, order = dispatch(desk, case)
    todo, view = find(desk, CITY_OFFICER, case), desk.get(CITY_OFFICER, f"/department{order}")
    assert todo["due_at"] == todo["city_due_at"] == view["city_due_at"] < view["due_at"]
    run_timers(desk)
    assert list_reminders(desk, case) == ["case.city_due_soon"]
    with later(desk, hours=2):
        run_timers(desk)
        assert list_reminders(desk, case) == ["case.city_due_soon", "case.city_overdue"]
        assert (find(desk, CITY_OFFICER, case)["late"], owners(desk, case)[DISPATCHER]) == (True, "overdue")
        told = desk.count("notify", "message")
        run_timers(desk)
        assert desk.count("notify", "message") == told
    assert desk.get(CITY_OFFICER, f"/department{order}")["card"] is None
    complete(desk, order)
    assert same_time(find(desk, WORKER, case)["due_at"], ticket["due"])


def test_a_postponed_deadline_reaches_the_department_and_leaves_the_reminders_to_its_own(desk):
    ticket, case = import_ticket(desk)
    _, order = dispatch(desk, case)
    assert send(desk, ticket | {"due": (far := in_hours(24 * 90))})["rescheduled"] == 1
    run_timers(desk)
    view = desk.get(CITY_OFFICER, f"/department{order}")
    assert same_time(view["city_due_at"], far)
    assert (find(desk, CITY_OFFICER, case)["due_at"], list_reminders(desk, case)) == (view["due_at"], [])
    statement = "SELECT body FROM outbox WHERE type LIKE 'department.order.%' ORDER BY position DESC LIMIT 2"
    changed, offered = (
        json.loads(bytes(each)) for (each,) in rows(desk.cell.databases["dispatch"], statement)
    )
    assert same_time(offered["data"]["city_due_at"], ticket["due"])
    assert same_time(changed["data"]["city_due_at"], far)


def test_the_deadline_goes_to_the_main_case_and_comes_back_with_an_unmerge(desk):
    (main, _), (ticket, case) = dispatch(desk), import_ticket(desk)
    desk.post(DISPATCHER, f"{case}/merge", {"master": main.removeprefix("/cases/")})
    run_timers(desk)
    assert same_time(find(desk, CITY_OFFICER, main)["due_at"], ticket["due"])
    desk.post(DISPATCHER, f"{case}/separation", {"reason": "不是同一件事"})
    run_timers(desk)
    assert "city_due_at" not in find(desk, CITY_OFFICER, main)
    assert same_time(find(desk, DISPATCHER, case)["due_at"], ticket["due"])


def test_the_deadline_ends_with_the_reply_and_does_not_return_with_a_reopening_by_the_district(desk):
    (_, replied), (_, closed) = import_ticket(desk), import_ticket(desk)
    complete(desk, dispatch(desk, replied)[1])
    confirm(desk, replied, "路灯已修复。")
    finish(desk, closed)
    desk.post("inspector", f"{closed}/reopening", {"reason": "抽查发现仍未修好"})
    run_timers(desk)
    assert "city_due_at" not in find(desk, WORKER, replied) | find(desk, CITY_OFFICER, closed)


def test_a_return_reopens_a_closed_case_once_even_after_fifteen_days(desk):
    ticket, case = import_ticket(desk)
    finish(desk, case)
    assert send(desk, ticket)["returned"] == []
    with later(desk, days=16):
        assert send_back(desk, ticket, due=(due := in_hours(24 * 16 + 1))) == "reopened"
        run_timers(desk)
        todo = find(desk, CITY_OFFICER, case)
        view = desk.get(CITY_OFFICER, f"/department/orders/{todo['order_id']}")["case"]
        assert same_time(todo["due_at"], due)
        assert (view["cycle"], [REASON in each["text"] for each in view["city_returns"]]) == (2, [True])
        # The file of the first round.
        assert send(desk, ticket)["rescheduled"] == 0


def test_the_same_reason_with_a_later_deadline_is_a_second_return_only_after_a_result(desk):
    ticket, case = import_ticket(desk)
    _, order = dispatch(desk, case)
    assert send_back(desk, ticket) == "added"
    assert send_back(desk, ticket, due=in_hours(3)) is None
    complete(desk, order)
    desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    assert send_back(desk, ticket, due=in_hours(4)) == "reopened"
    assert desk.get(DISPATCHER, case)["city_returns"][0]["times"] == 2


@pytest.mark.parametrize("state", ["answered", "checked"])
def test_a_return_does_not_let_a_case_close_with_the_result_that_the_city_has_rejected(desk, state):
    ticket, case = import_ticket(desk, phone="12000000017")
    complete(desk, dispatch(desk, case)[1])
    if state == "checked":
        desk.post(WORKER, f"{case}/checks", {"evidence": photos(desk, WORKER)})
    assert desk.get(DISPATCHER, case)["state"] == state
    confirm(desk, case, "路灯已修复。")
    assert send_back(desk, ticket) == "reopened"
    order = desk.get(CITY_OFFICER, f"/department/orders/{find(desk, CITY_OFFICER, case)['order_id']}")
    assert (order["state"], order["cycle"]) == ("offered", 2)


def test_a_returned_ticket_leaves_a_main_case_whose_result_waits_for_its_check(desk):
    (main, order), (ticket, case) = dispatch(desk), import_ticket(desk)
    desk.post(DISPATCHER, f"{case}/merge", {"master": main.removeprefix("/cases/")})
    complete(desk, order)
    assert (send_back(desk, ticket), desk.get(DISPATCHER, main)["state"]) == ("separated", "answered")


def test_the_return_of_a_withdrawn_ticket_does_not_stop_the_import(desk):
    ticket, case = import_ticket(desk)
    desk.post(HOTLINE, f"{case}/withdrawal", {})
    assert (send_back(desk, ticket), owners(desk, case)[DISPATCHER]) == ("restored", "triage")
    assert REASON in desk.get(DISPATCHER, case)["city_returns"][0]["text"]


@pytest.mark.parametrize(
    ("first", "later_on"),
    [
        ({"return_count": 1}, {"due": in_hours(48), "return_reason": "市民称仍然不亮"}),
        ({"returned": in_hours(-1)}, {"due": in_hours(48)}),
        ({"return_reason": "", "remarks": "【重办】仍不亮"}, {"remarks": "【重办】仍不亮。已催办"}),
    ],
)
def test_a_known_return_whose_row_has_changed_does_not_reopen_the_case_again(desk, first, later_on):
    ticket, case = import_ticket(desk)
    row = ticket | {"return_reason": REASON} | first
    assert len(send(desk, row)["returned"]) == 1
    finish(desk, case)
    assert (send(desk, row | later_on)["returned"], desk.get(HOTLINE, case)["state"]) == ([], "closed")
    assert len(send(desk, row | {"return_count": 2})["returned"]) == 1


def test_a_danger_or_a_wish_for_secrecy_is_not_lost_in_a_row_beside_a_return(desk):
    (ticket, case), (secret, hidden) = import_ticket(desk), import_ticket(desk)
    back = {"return_reason": REASON}
    sent = (ticket | back, ticket | {"remarks": "有人触电倒地，已经昏迷"})
    assert [each["row"] for each in send(desk, *sent)["dangers"]] == [2]
    assert (desk.get(DISPATCHER, case)["danger"], send(desk, *sent)["dangers"]) == (True, [])
    send(desk, secret | {"confidential": True}, secret | back)
    assert desk.get(DISPATCHER, hidden)["confidential"]


def test_a_dangerous_tickets_first_row_beside_its_return_raises_nothing_again(desk):
    ticket, _ = import_ticket(desk, text="有人触电倒地，已经昏迷")
    found = send(desk, ticket, ticket | {"return_reason": REASON})
    assert (found["dangers"], found["new"], found["faults"], len(found["returned"])) == ([], 0, [], 1)


def test_a_reply_that_a_return_has_left_with_the_old_case_does_not_stop_the_cursor(desk):
    cursor = desk.get(HOTLINE, "/city-tickets?replies=true")["next_cursor"]
    for text in ("被抢先的答复", "后来的答复"):
        confirm(desk, import_ticket(desk)[1], text)
    change(desk, "intake", "UPDATE ticket_reply SET case_id = :id WHERE text = '被抢先的答复'", id=uuid4())
    found = desk.get(HOTLINE, f"/city-tickets?cursor={cursor}")["replies"]
    assert [each["text"] for each in found] == ["后来的答复"]


def test_a_later_deadline_alone_reopens_nothing_and_is_pointed_out(desk):
    ticket, case = import_ticket(desk)
    finish(desk, case)
    found = send(desk, ticket | {"due": in_hours(9)})
    assert (found["postponed"], found["returned"], desk.get(HOTLINE, case)["state"]) == ([1], [], "closed")


@pytest.mark.parametrize("why", ["archived", "a petition"])
def test_a_case_that_cannot_be_reopened_gets_a_linked_one(desk, why):
    ticket, old = import_ticket(desk)
    finish(desk, old)
    confirm(desk, old, "路灯已修复。")
    if why == "archived":
        desk.post(ARCHIVIST, f"{old}/archive", {})
    else:
        petition = """UPDATE cases SET stated_traits = stated_traits || '{"procedure": "petition"}'"""
        change(desk, "intake", f"{petition} WHERE case_id = :id", id=old.removeprefix("/cases/"))
    before = desk.get(DISPATCHER, old)
    assert send_back(desk, ticket) == "new_case"
    new, after = desk.get(DISPATCHER, case_of(desk, ticket)), desk.get(DISPATCHER, old)
    assert (after["state"], after["version"]) == (before["state"], before["version"])
    assert (new["text"], REASON in new["city_returns"][0]["text"]) == (ticket["text"], True)
    links = [
        (each["linked_tickets"][0]["case_id"], each["linked_tickets"][0]["is_earlier"])
        for each in (new, after)
    ]
    assert links == [(after["case_id"], True), (new["case_id"], False)]
    assert owners(desk, new["case_id"])[DISPATCHER] == "triage"
    assert (find(desk, CLERK, new["case_id"]), new["city_ticket"]["number"]) == (None, ticket["number"])


def test_a_refused_ticket_goes_back_to_the_dispatcher_unless_the_row_may_be_our_own_refusal(desk):
    ticket, case = import_ticket(desk)
    desk.post(DISPATCHER, f"{case}/refusal", {"channel": "court", "reason": "in_court"})
    assert send_back(desk, ticket, due=ticket["due"]) is None
    assert send_back(desk, ticket, due=ticket["due"], return_count=1) == "restored"
    assert owners(desk, case)[DISPATCHER] == "triage"


def test_a_merged_tickets_reason_reaches_the_department_and_it_leaves_a_finished_main_case(desk):
    (main, order), (ticket, case) = dispatch(desk), import_ticket(desk)
    desk.post(DISPATCHER, f"{case}/merge", {"master": main.removeprefix("/cases/")})
    assert send_back(desk, ticket) == "added"
    assert REASON in desk.get(CITY_OFFICER, f"/department{order}")["case"]["city_returns"][0]["text"]
    assert REASON not in json.dumps(desk.get(RESIDENT, main), ensure_ascii=False)
    complete(desk, order)
    desk.post(WORKER, f"{main}/checks", {"evidence": photos(desk, WORKER)})
    desk.post(CLERK, f"{main}/visits/satisfied", {"channel": "phone", "resolved": True, "score": 5})
    assert send_back(desk, ticket, return_reason="我家门口的还是不亮") == "separated"
    assert (owners(desk, case)[DISPATCHER], desk.get(DISPATCHER, main)["state"]) == ("triage", "closed")


def test_the_reason_of_a_confidential_ticket_is_for_the_dispatcher(desk):
    ticket, case = import_ticket(desk, confidential=True)
    _, order = dispatch(desk, case)
    assert send_back(desk, ticket) == "added"
    assert REASON in desk.get(DISPATCHER, case)["city_returns"][0]["text"]
    seen = desk.get(CITY_OFFICER, f"/department{order}")
    assert (len(seen["case"]["city_returns"]), REASON in json.dumps(seen, ensure_ascii=False)) == (1, False)


def test_a_quoted_ticket_is_linked_both_ways_for_those_who_may_read_both(desk):
    (known, earlier), (secret, _) = import_ticket(desk), import_ticket(desk, confidential=True)
    _, case = import_ticket(desk, text=f"此前工单{known['number']}和{secret['number']}都没有解决")

    def linked(login, path):
        return {each["ticket"] for each in desk.get(login, path).get("linked_tickets", ())}

    assert linked(DISPATCHER, case) == {known["number"], secret["number"]}
    assert linked(HOTLINE, case) == {known["number"]}
    assert linked(HOTLINE, earlier) == {desk.get(HOTLINE, case)["city_ticket"]["number"]}


def test_a_faulty_record_is_reported_by_its_place_and_the_others_are_imported(desk):
    good = {"number": uuid4().hex, "text": "井盖松动，请联系13912345678", "place": HOME_GRID}
    found = send(desk, {"text": "没有编号"}, good, {"number": uuid4().hex, "text": "不知在哪里"})
    assert [(each["row"], each["cause"]) for each in found["faults"]] == [(1, "no_number")]
    assert (found["new"], "1391234" in desk.get(HOTLINE, case_of(desk, good))["text"]) == (2, False)
    with pytest.raises(RefusedError, match="invalid"):
        send(desk, good | {"deadline": "tomorrow"})


def test_a_cursor_gives_each_reply_once_through_a_correction_a_new_case_and_a_restore(desk):
    cursor = desk.get(HOTLINE, "/city-tickets?replies=true")["next_cursor"]

    def read_on():
        nonlocal cursor
        page = desk.get(HOTLINE, f"/city-tickets?cursor={cursor}")
        cursor = page["next_cursor"]
        return [
            (each["text"], each["round"], each["is_current"], each["returned_as"]) for each in page["replies"]
        ]

    ticket, case = import_ticket(desk)
    finish(desk, case)
    assert read_on() == []
    confirm(desk, case, "一")
    assert (read_on(), read_on()) == ([("一", 1, True, None)], [])
    confirm(desk, case, "二")
    desk.post(ARCHIVIST, f"{case}/archive", {})
    assert send_back(desk, ticket, number=(suffixed := f"{ticket['number']}-1")) == "new_case"
    finish(desk, case := case_of(desk, ticket))
    confirm(desk, case, "三")
    assert read_on() == [("二", 1, False, None), ("三", 2, True, suffixed)]
    change(desk, "intake", "DELETE FROM ticket_reply WHERE text = '三'")
    confirm(desk, case, "四")
    assert read_on() == [("四", 2, True, suffixed)]
    with pytest.raises(RefusedError, match="malformed_cursor"):
        desk.get(HOTLINE, "/city-tickets?cursor=nonsense")
    with pytest.raises(RefusedError, match="forbidden"):
        desk.get(DISPATCHER, "/city-tickets?replies=true")


def test_a_reply_is_due_today_until_it_is_confirmed_even_if_its_case_is_closed(desk):
    (due, case), (other, _) = import_ticket(desk, due=in_hours(-1)), import_ticket(desk, due=in_hours(25))

    def due_today():
        listed = {each["ticket"] for each in desk.get(HOTLINE, "/city-tickets")["due_today"]}
        return listed & {due["number"], other["number"]}

    finish(desk, case)
    assert due_today() == {due["number"]}
    confirm(desk, case, "路灯已修复。")
    assert due_today() == set()
