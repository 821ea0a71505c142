"""Walks that take days: the cell clock is moved once for all of them."""

from datetime import timedelta
from functools import partial

from tests.e2e.district import CLERK, eventually
from tests.e2e.walking import DISPATCHER, REASON, RESIDENT, Trail, walks
from tests.support import clock


@walks(
    cases="""
        awaiting_reporter timer give_up cancelled
        awaiting_reporter timer resume_triage reported
        checked command record_unreachable closed
        closed timer archive archived
    """,
    orders="""
        offered timer offer_again offered
        suspended timer resume signed
    """,
)
def sixteen_days(trail: Trail) -> None:
    unanswered = trail.report(category=None)
    trail.take(DISPATCHER, unanswered, "question", {"question": REASON})
    main = trail.report(category=None)
    trail.take(DISPATCHER, trail.report(category=None), "merge", {"master": main})
    trail.take(DISPATCHER, main, "question", {"question": REASON})
    closed = trail.report()
    trail.checked(closed)
    trail.take(RESIDENT, closed, "visits/satisfied", {"resolved": True, "score": 4, "channel": "phone"})
    away = trail.report()
    trail.checked(away)
    _call(trail, away)
    suspended = trail.signed(trail.report())
    asked = {"reason": "season", "review_on": str(trail.day(10))}
    trail.by_hand(suspended, "signed command ask_suspension signed", "suspension", asked)
    until = {"review_on": str(trail.day(10))}
    trail.decide(suspended, "signed command grant_suspension suspended", "suspension/grant", until)
    unsigned = trail.offered(trail.report(), "case.classified")
    stood = {order_id: trail.order(order_id) for order_id in (suspended, unsigned)}

    clock.advance(trail.district, timedelta(days=16))
    trail.case_when(unanswered, "cancelled")
    trail.case_when(main, "reported")
    trail.take(DISPATCHER, main, "classification", {"category": "0202"})
    trail.case_when(closed, "archived")
    for _ in range(2):
        _call(trail, away)
    trail.take(CLERK, away, "visits/unreachable")
    trail.came_to(stood[suspended], "suspended timer resume signed")
    again = trail.came_to(stood[unsigned], "offered timer offer_again offered")
    assert again["again"] >= 1


def _call(trail: Trail, case_id: str) -> None:
    trail.take(CLERK, case_id, "visits/attempts", {"channel": "phone", "at": trail.now()})


@walks(
    cases="""
        reported command confirm_danger reported
        reported command dismiss_danger reported
        reported timer confirm_danger reported
        awaiting_reporter command confirm_danger awaiting_reporter
        awaiting_reporter command dismiss_danger awaiting_reporter
        awaiting_reporter timer confirm_danger awaiting_reporter
        classified command confirm_danger classified
        classified command dismiss_danger classified
        classified timer confirm_danger classified
        in_progress command confirm_danger in_progress
        in_progress command dismiss_danger in_progress
        in_progress timer confirm_danger in_progress
        suspended command confirm_danger suspended
        suspended command dismiss_danger suspended
        suspended timer confirm_danger suspended
        awaiting_reporter command classify classified
        classified command answer_question classified
        in_progress command answer_question in_progress
        suspended command answer_question suspended
    """
)
def dangers_answered_and_unanswered(trail: Trail) -> None:
    timed = [_a_danger(trail, state) for state in ("reported", "awaiting_reporter")]
    for state in ("reported", "awaiting_reporter"):
        case_id = _a_danger(trail, state)
        for step in ("dismissal", "confirmation", "dismissal"):
            trail.take(DISPATCHER, case_id, f"danger/{step}")
    for state in ("classified", "in_progress", "suspended"):
        timed.append(_a_danger(trail, state))
        for step in ("dismissal", "confirmation", "dismissal"):
            trail.take(DISPATCHER, timed[-1], f"danger/{step}")
        trail.take(RESIDENT, timed[-1], "answer", {"text": "现在着火了"})

    clock.advance(trail.district, timedelta(minutes=6))
    for case_id in timed:
        eventually(
            partial(trail.timeline, case_id),
            lambda life: any((each["kind"], each["step"]) == ("timer", "confirm_danger") for each in life),
        )
        trail.take(DISPATCHER, case_id, "danger/dismissal")


def _a_danger(trail: Trail, state: str) -> str:
    """Return a ticked danger in a state; after `reported`, a question to its reporter is open."""
    case_id = trail.report(category=None, danger=True)
    if state != "reported":
        trail.take(DISPATCHER, case_id, "question", {"question": REASON})
    if state in ("reported", "awaiting_reporter"):
        return case_id
    trail.take(DISPATCHER, case_id, "classification", {"category": "0202"})
    if state == "classified":
        return case_id
    order_id = trail.signed(case_id)
    if state == "suspended":
        until = {"review_on": str(trail.day(10))}
        trail.by_hand(
            order_id, "signed command ask_suspension signed", "suspension", {"reason": "season", **until}
        )
        trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", until)
    trail.case_when(case_id, state)
    return case_id
