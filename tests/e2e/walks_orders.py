"""Walks of work orders: returning, recalling, extending, suspending, parts; by hand and on the bus."""

from functools import partial

from qiaotou_department import steps

from tests.e2e.district import WORKER, eventually
from tests.e2e.walking import DISPATCHER, REASON, WORDS, Row, Trail, phone, walks

LEGAL_BASIS = "部门职责清单第三条"


@walks(
    cases="""
        classified fact work_order.returned classified
        classified fact work_order.recalled classified
        in_progress fact work_order.recalled classified
    """,
    orders="""
        offered command return returned
        returned command redirect offered
        offered command recall recalled
        recalled command redirect offered
        signed command recall recalled
    """,
)
def returned_redirected_and_recalled(trail: Trail) -> None:
    case_id = trail.report()
    first = trail.offered(case_id, "case.classified")
    trail.on_the_bus(
        first,
        "offered command return returned",
        steps.return_,
        reason=REASON,
        legal_basis=LEGAL_BASIS,
        suggested="GDS",
    )
    trail.heard(case_id, "work_order.returned")
    second = trail.redirected(first, "returned", "GDS")
    trail.decide(second, "offered command recall recalled", "recall", {"reason": REASON})
    third = trail.redirected(second, "recalled", "ZJJ")
    trail.by_hand(third, "offered command sign signed", "signature")
    trail.case_when(case_id, "in_progress")
    trail.decide(third, "signed command recall recalled", "recall", {"reason": REASON})
    trail.case_when(case_id, "classified")


@walks(cases="in_progress fact work_order.returned classified", orders="signed command return returned")
def returned_after_signing(trail: Trail) -> None:
    case_id = trail.report()
    order_id = trail.signed(case_id)
    trail.case_when(case_id, "in_progress")
    stated = {"text": REASON, "legal_basis": LEGAL_BASIS}
    trail.by_hand(order_id, "signed command return returned", "return", stated)
    trail.case_when(case_id, "classified")
    case = trail.case(case_id)
    assert case["waits_for"] == "dispatcher"
    trail.redirected(order_id, "returned", "GDS")
    for typed in (case["number"], f"尾号{case['number'][-4:]}"):
        found = (
            trail.person("officer-cgj")
            .post("/department/orders/search", {"q": typed, "limit": 100})
            .json()["items"]
        )
        assert order_id in [each["order_id"] for each in found]


@walks(orders="offered command return returned")
def returned_by_hand(trail: Trail) -> None:
    order_id = trail.offered(trail.report(), "case.classified")
    returned = {"text": REASON, "legal_basis": LEGAL_BASIS, "suggested": "GDS"}
    after = trail.by_hand(order_id, "offered command return returned", "return", returned)
    assert (after["ending"]["text"], after["ending"]["suggested"]) == (REASON, "GDS")
    waiting = trail.person(DISPATCHER).get("/orders", waiting="redirect", limit=100).json()["items"]
    assert order_id in [each["order_id"] for each in waiting]


@walks(
    cases="in_progress fact work_order.extended in_progress",
    orders="""
        signed command ask_extension signed
        signed command grant_extension signed
        signed command deny_extension signed
    """,
)
def extended_and_not(trail: Trail) -> None:
    case_id = trail.report()
    order_id = trail.signed(case_id)
    asked = trail.on_the_bus(
        order_id,
        "signed command ask_extension signed",
        steps.ask_extension,
        days=1,
        reason=REASON,
        attempt=1,
    )
    waiting = trail.person(DISPATCHER).get("/orders", waiting="approval", limit=100).json()["items"]
    assert order_id in [each["order_id"] for each in waiting]
    granted = trail.decide(order_id, "signed command grant_extension signed", "extension/grant")
    assert granted["due_at"] > asked["due_at"]
    trail.heard(case_id, "work_order.extended")
    reasons = [each["reason"] for each in trail.deadlines(case_id) if each["party"] == "CGJ"]
    assert reasons == ["initial", "extension"]
    other = trail.signed(trail.report())
    trail.by_hand(other, "signed command ask_extension signed", "extension", {"days": 1, "text": REASON})
    trail.decide(other, "signed command deny_extension signed", "extension/denial", {"reason": REASON})


@walks(
    cases="""
        in_progress fact work_order.suspended suspended
        suspended fact work_order.resumed in_progress
        suspended command support suspended
        suspended command ask_by_department suspended
        in_progress command ask_by_department in_progress
    """,
    orders="""
        signed command ask_suspension signed
        signed command deny_suspension signed
        signed command grant_suspension suspended
        suspended command resume signed
    """,
)
def suspended_and_not(trail: Trail) -> None:
    case_id = trail.report()
    order_id = trail.signed(case_id)
    trail.on_the_bus(
        order_id,
        "signed command ask_suspension signed",
        steps.ask_suspension,
        reason="season",
        until=trail.day(10),
        text=REASON,
        attempt=1,
    )
    trail.decide(order_id, "signed command deny_suspension signed", "suspension/denial", {"reason": REASON})
    asked = {"reason": "third_party", "review_on": str(trail.day(10))}
    trail.by_hand(order_id, "signed command ask_suspension signed", "suspension", asked)
    until = {"review_on": str(trail.day(10))}
    trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", until)
    trail.case_when(case_id, "suspended")
    trail.take(WORKER, case_id, "support")
    trail.take("officer-cgj", case_id, "department-question", {"question": REASON})
    trail.decide(order_id, "suspended command resume signed", "resumption")
    trail.case_when(case_id, "in_progress")
    trail.take("officer-cgj", case_id, "department-question", {"question": REASON})


@walks(
    orders="""
        signed command complete_part signed
        signed command excuse_part signed
        signed command complete completed
    """
)
def done_in_parts(trail: Trail) -> None:
    case_id = trail.report(category=None)
    parts = {"category": "0202", "lead": "CGJ", "co_handlers": ["GDS", "ZJJ", "GSS"]}
    trail.take(DISPATCHER, case_id, "classification", parts)
    order_id = trail.signed(case_id)
    said = {"text": WORDS, "photos": [trail.district.photo], "papers": [], "contact": phone()}
    done = "signed command complete_part signed"
    trail.on_the_bus(order_id, done, steps.complete_part, by="GDS", **said)
    trail.by_hand(order_id, done, "parts", trail.result("officer-zjj"), by="ZJJ")
    excused = "signed command excuse_part signed"
    trail.decide(order_id, excused, "parts/GSS/excuse", {"reason": REASON})
    trail.on_the_bus(order_id, "signed command complete completed", steps.complete, **said)
    trail.case_when(case_id, "answered")


@walks(
    orders="""
        signed fact case.merged recalled
        suspended fact case.merged recalled
        returned fact case.merged recalled
    """
)
def merged_while_the_news_was_on_its_way(trail: Trail) -> None:
    """Intake still takes the cases for classified: what their departments did has not reached it."""
    master = trail.report()
    cases = [trail.report() for _ in range(3)]
    signed, suspended, returned = orders = [trail.offered(case_id, "case.classified") for case_id in cases]
    for case_id in cases:
        trail.heard(case_id, "work_order.offered")
    with trail.district.without("relay"):
        for order_id in (signed, suspended):
            trail.by_hand(order_id, "offered command sign signed", "signature")
        asked = {"reason": "budget", "review_on": str(trail.day(10))}
        trail.by_hand(suspended, "signed command ask_suspension signed", "suspension", asked)
        until = {"review_on": str(trail.day(10))}
        trail.decide(suspended, "signed command grant_suspension suspended", "suspension/grant", until)
        stated = {"text": REASON, "legal_basis": LEGAL_BASIS}
        trail.by_hand(returned, "offered command return returned", "return", stated)
        for case_id in cases:
            trail.take(DISPATCHER, case_id, "merge", {"master": master})
        stood = [trail.order(order_id) for order_id in orders]
    for before in stood:
        trail.came_to(before, f"{before['state']} fact case.merged recalled")


def _change_handling(trail: Trail, case_id: str, *, written: bool) -> None:
    trail.take(DISPATCHER, case_id, "handling", {"written": written, "reason": REASON})


@walks(
    cases="""
        classified command change_handling classified
        in_progress command change_handling in_progress
        suspended command change_handling suspended
        in_progress fact work_order.completed checked
        checked command change_handling answered
        answered command change_handling checked
    """,
    orders="""
        offered fact case.handling_changed offered
        signed fact case.handling_changed signed
        suspended fact case.handling_changed suspended
    """,
)
def answered_in_writing(trail: Trail) -> None:
    case_id = trail.report()
    order_id = trail.offered(case_id, "case.classified")

    def change(state: str, *, written: bool) -> None:
        row = f"{state} fact case.handling_changed {state}"
        trail.moved(order_id, row, lambda: _change_handling(trail, case_id, written=written))

    change("offered", written=True)
    trail.signed(case_id)
    change("signed", written=False)
    review = {"review_on": trail.day(5).isoformat()}
    trail.by_hand(
        order_id, "signed command ask_suspension signed", "suspension", review | {"reason": "season"}
    )
    trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", review)
    trail.case_when(case_id, "suspended")
    change("suspended", written=True)
    trail.decide(order_id, "suspended command resume signed", "resumption")
    trail.by_hand(order_id, "signed command complete completed", "completion", _written_result(trail))
    trail.case_when(case_id, "checked")
    _change_handling(trail, case_id, written=False)
    _change_handling(trail, case_id, written=True)


@walks(
    cases="""
        in_progress fact work_order.completed closed
        answered command change_handling closed
    """
)
def answered_in_writing_to_nobody(trail: Trail) -> None:
    before, after = (
        trail.report("hotline", channel="hotline", anonymous=True, category=None, separate=True)
        for _ in range(2)
    )
    trail.take(DISPATCHER, before, "classification", {"category": "0202", "written": True})
    trail.by_hand(
        trail.signed(before), "signed command complete completed", "completion", _written_result(trail)
    )
    trail.case_when(before, "closed")
    trail.take(DISPATCHER, after, "classification", {"category": "0202"})
    trail.answered(after)
    _change_handling(trail, after, written=True)


@walks(
    orders="""
        offered command answer_for_unit offered
        signed command answer_for_unit signed
    """
)
def answered_for_a_unit(trail: Trail) -> None:
    for state in ("offered", "signed"):
        case_id = trail.report(category=None)
        trail.take(
            DISPATCHER, case_id, "classification", {"category": "0202", "lead": "COM", "written": True}
        )
        order_id = trail.offered(case_id, "case.classified")
        if state == "signed":
            clerk = trail.person(f"clerk-{trail.case(case_id)['community']}")
            assert clerk.post(f"/department/orders/{order_id}/signature", {}).ok
        # No community's staff work for an unknown place.
        trail.take(DISPATCHER, case_id, "place", {"grid": "unknown", "reason": REASON})
        eventually(partial(trail.order, order_id), lambda order: "answer_for_unit" in str(order["actions"]))
        trail.decide(order_id, f"{state} command complete completed", "answer", _written_result(trail))
        trail.orders.add(Row(state, "command", "answer_for_unit", state))


@walks(
    orders="""
        offered command pass_down offered
        signed command pass_down signed
        suspended command pass_down suspended
        signed command submit_draft signed
        signed command send_draft_back signed
        signed command approve_draft signed
    """
)
def passed_down_and_reviewed(trail: Trail) -> None:
    case_id = trail.report(category=None, grid="c12-g01")
    trail.take(DISPATCHER, case_id, "classification", {"category": "0202", "lead": "YLJD", "written": True})
    order_id = trail.offered(case_id, "case.classified")
    order, review = f"/department/orders/{order_id}", {"review_on": trail.day(5).isoformat()}
    trail.by_hand(order_id, "offered command sign signed", "passing", {"community": "c11"})
    trail.orders.add(Row("offered", "command", "pass_down", "offered"))
    trail.by_hand(
        order_id, "signed command ask_suspension signed", "suspension", {"reason": "season"} | review
    )
    trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", review)
    trail.by_hand(order_id, "suspended command pass_down suspended", "passing")
    trail.decide(order_id, "suspended command resume signed", "resumption")
    trail.by_hand(order_id, "signed command pass_down signed", "passing", {"community": "c12"})

    def submit() -> dict[str, str]:
        post = partial(trail.person("committee-c12").post, f"{order}/completion", _written_result(trail))
        trail.moved(order_id, "signed command submit_draft signed", post)
        return {"result_id": trail.person("officer-yljd").get(order).json()["draft"]["result_id"]}

    trail.by_hand(
        order_id, "signed command send_draft_back signed", "draft/return", submit() | {"reason": REASON}
    )
    trail.by_hand(order_id, "signed command complete completed", "draft/approval", submit())
    trail.orders.add(Row("signed", "command", "approve_draft", "signed"))
    trail.case_when(case_id, "checked")


def _written_result(trail: Trail) -> dict[str, object]:
    return {"text": WORDS, "contact": {"at": trail.now(), "channel": "phone"}}
