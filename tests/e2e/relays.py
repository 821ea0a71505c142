"""Every text and choice of the loop: who enters it, and who needs it next.

`test_loop_fields.py` compares these with the OpenAPI document.
"""

from collections.abc import Callable
from typing import Any

from tests.e2e.district import CLERK, GRID, WORKER
from tests.e2e.relaying import Answer, Move, Relay, Step, word
from tests.e2e.walking import DISPATCHER, PHONE, REASON, RESIDENT

LEAD, CO_HANDLER, POWER = "officer-cgj", "officer-zjj", "officer-gds"
HERE = {"longitude_deg": 113.57, "latitude_deg": 37.87}
FAR_AWAY = {"longitude_deg": 113.6, "latitude_deg": 37.87}


def reported(login: str = RESIDENT, **changes: Any) -> Step:
    def report(relay: Relay) -> None:
        relay.case_id = relay.trail.report(login, **changes)

    return report


def taken(login: str, step: str, **body: Any) -> Step:
    return lambda relay: relay.trail.take(login, relay.case_id, step, body)


def until(state: str, cause: str = "case.classified") -> Callable[[Relay], object]:
    """Have the case `signed`, `answered` or `checked` in the usual way."""
    return lambda relay: getattr(relay.trail, state)(relay.case_id, cause)


def now(relay: Relay) -> str:
    return relay.trail.now()


def day(ahead: int) -> Callable[[Relay], str]:
    return lambda relay: str(relay.trail.day(ahead))


def photo(login: str) -> Callable[[Relay], list[str]]:
    return lambda relay: [relay.trail.person(login).photo()]


def first_photo(relay: Relay) -> str:
    files = relay.trail.person(DISPATCHER).get(f"/cases/{relay.case_id}/evidence").json()["items"]
    return str(files[0]["media_id"])


def another_case(relay: Relay) -> str:
    relay.notes["main"] = relay.trail.report()
    return relay.notes["main"]


def for_a_caller(relay: Relay) -> None:
    relay.case_id = relay.trail.report(CLERK, category=None, **relay.trail.caller(CLERK))


def with_a_photo(relay: Relay) -> None:
    relay.case_id = relay.trail.report(address="桥头街 8 号", evidence=photo(RESIDENT)(relay))


def split_off(relay: Relay) -> None:
    [relay.case_id] = relay.trail.case(relay.case_id)["split_with"]


def id_of_dispatcher(relay: Relay) -> str:
    return str(relay.trail.person(DISPATCHER).get("/me").json()["account"]["account_id"])


def lead_gets_the_number(relay: Relay) -> None:
    path = f"/department/orders/{relay.trail.signed(relay.case_id)}/contact"
    assert relay.trail.person(LEAD).post(path).json()["phone"] == PHONE


def lead_gets_the_photo(relay: Relay) -> None:
    path = f"/department/orders/{relay.trail.offered(relay.case_id, 'case.classified')}/evidence"
    assert [each["stage"] for each in relay.trail.person(LEAD).get(path).json()["items"]] == ["report"]


def before_the_conference(relay: Relay) -> None:
    trail = relay.trail
    while trail.case(relay.case_id)["state"] != "awaiting_conference":
        trail.checked(relay.case_id)
        trail.take(CLERK, relay.case_id, "visits/dissatisfied", {"reason": REASON, "channel": "phone"})
    relay.notes["item_id"] = trail.agenda_item(relay.case_id)
    dispatcher = trail.person(DISPATCHER)
    meeting = dispatcher.post("/conference/meetings", {"title": "联席会议", "held_on": str(trail.day(0))})
    relay.notes["meeting_id"] = meeting.json()["meeting_id"]
    attendance = {"members": 15, "present": 12}
    assert dispatcher.post(f"/conference/meetings/{relay.notes['meeting_id']}/attendance", attendance).ok


# The form names the building and the flat in the address.
PLACE = {
    "building": Answer("c02-g01-s05", "grid=c02-g01"),
    "household": Answer("c02-g01-s05-d1-h201", "grid=c02-g01"),
    "grid": "c02-g01",
    "address": word,
}
NEW = {"occurred_at": now, "channel": "app", "grid": GRID, "separate": True}
RESULT = {"text": word, "contact.channel": "door", "contact.note": word}
CHECK = {"reason": word, "afar_reason": word}
FROM_AFAR = {"evidence": photo(WORKER), "point": HERE}

# fmt: off
RELAYS: dict[str, tuple[Step, ...]] = {
    "a report": (
        Move(RESIDENT, "report_case", {"text": word, "category": "0202", **PLACE, "channel": "app"}, LEAD,
             more=NEW),
    ),
    "a danger that is reported in confidence": (
        Move(RESIDENT, "report_case", {"text": word, "danger": True, "confidential": True, "anonymous": True},
             DISPATCHER, more=NEW),
        taken(DISPATCHER, "danger/dismissal"),
        taken(DISPATCHER, "refusal", reason="not_public", channel="legal_aid"),
    ),
    "a complaint about a dispatcher": (
        Move(RESIDENT, "report_case",
             {"text": word, "complaint": Answer(value=True, found="confidential=true"),
              "accused_role": Answer("dispatcher", "confidential=true")},
             "inspector", more=NEW),
        Move("inspector", "name_accused", {"accused_role": "archivist", "accused_department": "GDS"},
             DISPATCHER, "name_accused"),
        taken(DISPATCHER, "refusal", reason="not_public", channel="legal_aid"),
    ),
    "a call": (
        Move("hotline", "report_case",
             {"caller": Answer(lambda relay: relay.trail.caller("hotline")["caller"], "anonymous=false"),
              "text": word, "category": "0202", "channel": "hotline"},
             LEAD, more=NEW, then=lead_gets_the_number),
    ),
    "a small matter": (
        Move("worker-c02-g01", "settle_on_spot",
             {"text": word, "category": "0502", **PLACE,
              "confirmed": Answer(value=True, found="step=settle")},
             "clerk-c02", more={"occurred_at": now}),
    ),
    "questions and the place": (
        reported(category=None),
        Move(DISPATCHER, "ask_reporter", {"question": word}, RESIDENT),
        Move(RESIDENT, "answer_question", {"text": word}, DISPATCHER),
        Move(DISPATCHER, "classify_case", {"category": "0203", "lead": "CGJ", "co_handlers": ["ZJJ"]}, LEAD,
             "classify"),
        Move(DISPATCHER, "correct_place",
             {"address": word, "building": Answer("c02-g01-s05", "四矿小区5号楼"), "grid": "c02-g01",
              "reason": word},
             LEAD),
        Move("clerk-c02", "add_note", {"text": word, "to": Answer(id_of_dispatcher, "周志强")}, DISPATCHER),
    ),
    "corrections": (
        with_a_photo,
        until("signed"),
        Move(RESIDENT, "add_text", {"text": word}, LEAD),
        Move(RESIDENT, "remove_evidence", {"media": Answer(first_photo, "reason="), "reason": word},
             DISPATCHER, "remove_evidence"),
        Move(LEAD, "ask_by_department", {"question": word}, RESIDENT),
        Move(DISPATCHER, "correct_category",
             {"category": "0203", "lead": "GDS", "co_handlers": ["ZJJ"], "reason": word},
             POWER, "correct_category"),
    ),
    "a result with a mistake": (
        reported(),
        until("answered"),
        Move(LEAD, "correct_result", {"text": word, "media": Answer(first_photo, "removed=")}, RESIDENT,
             "correct_result", {"evidence": photo(LEAD)}),
    ),
    "a question by mistake": (
        for_a_caller,
        taken(DISPATCHER, "question", question="是哪一盏？"),
        Move(DISPATCHER, "resume_triage", {"reason": word}, CLERK),
    ),
    "a refusal": (
        reported(category=None),
        Move(DISPATCHER, "refuse_case", {"reason": "in_arbitration", "channel": "legal_aid"}, RESIDENT,
             "refuse"),
        Move(DISPATCHER, "restore_case", {"reason": word}, RESIDENT),
    ),
    "a merge": (
        reported(category=None),
        Move(DISPATCHER, "merge_case",
             {"master": Answer(another_case, lambda relay: relay.trail.case(relay.notes["main"])["number"])},
             RESIDENT, "merge"),
        Move(DISPATCHER, "unmerge_case", {"reason": word}, RESIDENT, "unmerge"),
    ),
    "a split": (
        reported(category=None),
        Move(DISPATCHER, "split_case", {"text": word}, RESIDENT, then=split_off),
    ),
    "a confidential report": (
        with_a_photo,
        taken(RESIDENT, "confidentiality"),
        Move(DISPATCHER, "redact_case",
             {"text": word, "with_place": Answer(value=True, found="桥头街 8 号"),
              "with_files": Answer(value=True, found="text=")},
             LEAD),
        lead_gets_the_photo,
    ),
    "an order that goes back and forth": (
        reported(),
        Move(LEAD, "return_order", {"text": word, "legal_basis": word, "suggested": "GDS"}, DISPATCHER),
        Move(DISPATCHER, "redirect_order", {"department": "GDS", "reason": word}, POWER, "redirect"),
        Move(DISPATCHER, "recall_order", {"reason": word}, POWER),
    ),
    "more time": (
        reported(),
        until("signed"),
        Move(LEAD, "ask_extension", {"days": 2, "text": word}, DISPATCHER, "ask_extension"),
        Move(DISPATCHER, "deny_extension", {"reason": word}, LEAD),
        Move(LEAD, "ask_suspension", {"reason": "budget", "review_on": day(9), "text": word}, DISPATCHER,
             "ask_suspension"),
        Move(DISPATCHER, "deny_suspension", {"reason": word}, LEAD),
        Move(LEAD, "ask_suspension", {"reason": "season", "review_on": day(8)}, DISPATCHER, "ask_suspension"),
        Move(DISPATCHER, "grant_suspension", {"review_on": day(7)}, RESIDENT, "work_order.suspended"),
    ),
    "co-handlers": (
        reported(category=None),
        taken(DISPATCHER, "classification", category="0202", co_handlers=["ZJJ", "GDS"]),
        until("signed"),
        Move(DISPATCHER, "excuse_part", {"department": "GDS", "reason": word}, POWER, "excuse_part"),
        Move(CO_HANDLER, "complete_part", RESULT, LEAD, "complete_part",
             {"evidence": photo(CO_HANDLER), "contact.at": now}),
        Move(LEAD, "complete_order", RESULT, WORKER, "complete",
             {"evidence": photo(LEAD), "contact.at": now}),
    ),
    "checks and return visits": (
        reported(point=FAR_AWAY),
        until("answered"),
        Move(WORKER, "fail_check", CHECK, LEAD, "fail_check", FROM_AFAR),
        until("answered", "case.reworked"),
        taken(RESIDENT, "additions", text="还有一盏不亮"),
        Move(WORKER, "pass_check", CHECK, CLERK, "pass_check", FROM_AFAR),
        Move(CLERK, "record_attempt", {"channel": "door"}, DISPATCHER, "record_attempt", {"at": now}),
        Move(CLERK, "record_satisfied", {"resolved": False, "score": 1, "channel": "counter"}, LEAD,
             "record_satisfied"),
        Move(RESIDENT, "correct_rating", {"resolved": False, "score": 3}, DISPATCHER, "correct_rating"),
        Move(RESIDENT, "reopen_case", {"reason": word}, LEAD),
    ),
    "the joint conference": (
        reported(),
        until("checked"),
        Move(RESIDENT, "record_dissatisfied", {"reason": word, "channel": "app"}, LEAD,
             "record_dissatisfied"),
        before_the_conference,
        Move(DISPATCHER, "adopt_resolution", {"lead": "ZJJ", "text": word, "due_on": day(20)}, CO_HANDLER,
             "resolution.adopted"),
        before_the_conference,
        Move(DISPATCHER, "decline_item", {"reason": word}, RESIDENT),
    ),
}
# fmt: on
