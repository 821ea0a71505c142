"""Walks of cases: reporting, sorting, checking, visiting, closing, the conference."""

from functools import partial

from demo.life.setting import get_head_id, get_home_code
from tests.e2e.district import CLERK, WORKER, eventually
from tests.e2e.neighbours import heads_of, signed_in
from tests.e2e.walking import DISPATCHER, REASON, RESIDENT, Trail, walks

UNSATISFIED = {"reason": REASON, "channel": "phone"}
SATISFIED = {"resolved": True, "score": 5, "channel": "phone"}


@walks(
    cases="""
        - command report reported
        reported command ask_reporter awaiting_reporter
        awaiting_reporter command answer_question reported
        reported command withdraw cancelled
        awaiting_reporter command withdraw cancelled
    """
)
def asked_answered_and_taken_back(trail: Trail) -> None:
    case_id = trail.report(category=None)
    trail.take(DISPATCHER, case_id, "question", {"question": REASON})
    trail.take(RESIDENT, case_id, "answer", {"text": REASON})
    trail.take(RESIDENT, case_id, "withdrawal")
    case_id = trail.report(category=None)
    trail.take(DISPATCHER, case_id, "question", {"question": REASON})
    trail.take(RESIDENT, case_id, "withdrawal")


@walks(
    cases="""
        reported command classify classified
        reported command merge merged
        classified command merge merged
        reported command refuse refused
    """,
    orders="offered fact case.merged recalled",
)
def classified_merged_and_refused(trail: Trail) -> None:
    master = trail.report(category=None)
    trail.take(DISPATCHER, master, "classification", {"category": "0202"})
    trail.take(DISPATCHER, trail.report("hotline", category=None), "merge", {"master": master})
    classified = trail.report()
    order_id = trail.offered(classified, "case.classified")
    trail.moved(
        order_id,
        "offered fact case.merged recalled",
        lambda: trail.take(DISPATCHER, classified, "merge", {"master": master}),
    )
    assert trail.person(DISPATCHER).get(f"/cases/{master}").json()["supporters"] == 1
    refusal = {"reason": "other_district", "channel": "hotline_12345"}
    trail.take(DISPATCHER, trail.report(category=None), "refusal", refusal)


@walks(
    cases="""
        awaiting_reporter command merge merged
        in_progress command merge merged
        suspended command merge merged
    """
)
def merged_while_under_way(trail: Trail) -> None:
    master, signed, suspended = (trail.report() for _ in range(3))
    asked = trail.report(category=None)
    trail.take(DISPATCHER, asked, "question", {"question": REASON})
    trail.signed(signed)
    order_id, until = trail.signed(suspended), {"review_on": str(trail.day(10))}
    trail.by_hand(
        order_id, "signed command ask_suspension signed", "suspension", {"reason": "budget", **until}
    )
    trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", until)
    for case_id, state in ((asked, "awaiting_reporter"), (signed, "in_progress"), (suspended, "suspended")):
        trail.case_when(case_id, state)
        trail.take(DISPATCHER, case_id, "merge", {"master": master})


@walks(cases="reported command mediate_at_door answered")
def mediated_at_the_door(trail: Trail) -> None:
    dispute = {"category": "0602", "text": "两家为晾衣服争吵。", "terms": "各用一半。", "violence": False}
    answer = trail.person(WORKER).post("/disputes", dispute | {"occurred_at": trail.now()})
    assert answer.status_code == 201, answer.text
    trail.follow(answer.json()["case_id"])


@walks(
    cases="""
        reported command notify_missing awaiting_reporter
        awaiting_reporter command complete_papers reported
        reported command issue_certificate closed
    """
)
def certified_once_the_papers_are_complete(trail: Trail) -> None:
    clerk = trail.person("clerk-c02")
    taken = clerk.post(
        "/applications",
        {"item": "residence", "applicant": get_head_id("1-301"), "household": get_home_code("1-301")},
    )
    assert taken.status_code == 201, taken.text
    case_id = trail.follow(taken.json()["case_id"])
    clerk.post(f"/applications/{case_id}/papers", {"received": ["身份证", "房产证或租赁合同"]})


@walks(
    cases="""
        awaiting_reporter command send_papers reported
        in_progress command withdraw cancelled
        suspended command withdraw cancelled
    """
)
def applied_from_home_and_withdrawn(trail: Trail) -> None:
    resident, clerk, officer = (trail.person(each) for each in (RESIDENT, "clerk-c02", "officer-mzj"))
    applicant = resident.get("/me/home?members=true").json()["members"][0]["person_id"]
    for state in ("in_progress", "suspended"):
        taken = resident.post("/applications", {"item": "old-age", "applicant": applicant})
        assert taken.status_code == 201, taken.text
        case_id, photo = trail.follow(taken.json()["case_id"]), resident.photo()
        papers = f"/applications/{case_id}/papers"
        clerk.post(papers, {"received": ["户口簿", "本人银行卡或社保卡"]})
        resident.post(papers, {"evidence": [photo], "photos": [{"paper": "身份证", "media_id": photo}]})
        clerk.post(papers, {"received": ["身份证", "户口簿", "本人银行卡或社保卡"]})
        order = f"/orders/{trail.offered(case_id, 'case.classified')}"
        officer.post(f"/department{order}/signature", {})
        if state == "suspended":
            until = {"review_on": str(trail.day(10))}
            officer.post(f"/department{order}/suspension", {"reason": "budget", **until})
            trail.person(DISPATCHER).post(f"{order}/suspension/grant", until)
        trail.case_when(case_id, state)
        trail.take(RESIDENT, case_id, "withdrawal")


@walks(
    cases="""
        awaiting_reporter timer return_to_window reported
        reported timer resume_wait awaiting_reporter
        reported command discontinue cancelled
        awaiting_reporter command discontinue cancelled
    """
)
def discontinued_after_a_death_and_a_departure(trail: Trail) -> None:
    clerk, home, today = trail.person("clerk-c02"), get_home_code("1-301"), str(trail.day(0))
    lodger = {"birthday": "1941-03-02", "relation": "other", "since": "2020-01-01", "household": home}
    for name, route, change in (
        ("安润莲", "corrections", {"died_on": today, "reason": "家属持证明来登记"}),
        ("池巧云", "residence", {"on": today}),
    ):
        person_id = clerk.post("/people", {**lodger, "name": name}).json()["person_id"]
        taken = clerk.post("/applications", {"item": "old-age", "applicant": person_id, "household": home})
        case_id = trail.follow(taken.json()["case_id"])
        assert clerk.post(f"/people/{person_id}/{route}", change).ok
        eventually(partial(trail.case, case_id), lambda case: bool(case.get("absences")))
        if "died_on" in change:
            for again, state in (({"remove": ["died_on"]}, "awaiting_reporter"), (change, "reported")):
                assert clerk.post(f"/people/{person_id}/{route}", {"reason": "登记错了人"} | again).ok
                trail.case_when(case_id, state)
        ended = clerk.post(f"/applications/{case_id}/papers", {"on_absence": "discontinue"})
        assert ended.ok, ended.text


@walks(cases="- command settle_on_spot closed")
def settled_on_the_spot(trail: Trail) -> None:
    worker = trail.person(WORKER)
    settled = {
        "grid": "c01-g01",
        "category": "0101",
        "text": "单元门口堆放的杂物已和住户一起清走。",
        "occurred_at": trail.now(),
        "before": [worker.photo()],
        "after": [worker.photo()],
        "confirmed": True,
    }
    answer = worker.post("/cases/on-the-spot", settled)
    assert answer.status_code == 201, answer.text
    trail.follow(answer.json()["case_id"])


@walks(
    cases="""
        classified fact work_order.offered classified
        classified fact work_order.signed in_progress
        in_progress fact work_order.completed answered
        answered command pass_check checked
        checked command record_attempt checked
        checked command record_satisfied closed
        closed command archive archived
    """,
    orders="""
        - fact case.classified offered
        offered command sign signed
        signed command complete completed
    """,
)
def once_round(trail: Trail) -> None:
    case_id = trail.report()
    trail.checked(case_id)
    trail.take(CLERK, case_id, "visits/attempts", {"channel": "phone", "at": trail.now()})
    trail.take(RESIDENT, case_id, "visits/satisfied", SATISFIED)
    trail.take("archivist", case_id, "archive")


@walks(cases="answered command pass_check closed")
def reported_by_nobody(trail: Trail) -> None:
    case_id = trail.report(anonymous=True)
    trail.answered(case_id)
    trail.take(WORKER, case_id, "checks", {"evidence": [trail.person(WORKER).photo()]})


@walks(
    cases="answered command fail_check classified",
    orders="- fact case.reworked offered",
)
def not_done_at_all(trail: Trail) -> None:
    case_id = trail.report()
    trail.answered(case_id)
    photo = trail.person(WORKER).photo()
    trail.take(WORKER, case_id, "checks/failed", {"reason": REASON, "evidence": [photo]})
    trail.offered(case_id, "case.reworked")


@walks(
    cases="""
        checked command record_dissatisfied classified
        closed command reopen classified
        checked command record_dissatisfied awaiting_conference
        awaiting_conference command add_evidence awaiting_conference
        awaiting_conference command correct_place awaiting_conference
        awaiting_conference command support awaiting_conference
        awaiting_conference command add_text awaiting_conference
        awaiting_conference command remove_evidence awaiting_conference
        awaiting_conference command correct_category awaiting_conference
        awaiting_conference fact resolution.adopted classified
        awaiting_conference fact resolution.declined closed
        closed command reopen awaiting_conference
    """,
    orders="- fact case.reopened offered",
)
def before_the_conference_and_again(trail: Trail) -> None:
    case_id = trail.report()
    trail.checked(case_id)
    trail.take(CLERK, case_id, "visits/dissatisfied", UNSATISFIED)
    trail.checked(case_id, "case.reopened")
    trail.take(RESIDENT, case_id, "visits/satisfied", SATISFIED)
    trail.take("inspector", case_id, "reopening", {"reason": REASON})
    trail.checked(case_id, "case.reopened")
    trail.take(RESIDENT, case_id, "visits/dissatisfied", UNSATISFIED)
    _add(trail, case_id, 8)
    _recategorise(trail, case_id, "0201")
    trail.take(WORKER, case_id, "support")
    _decide(trail, case_id, "adopt", {"lead": "ZJJ", "due_on": str(trail.day(30)), "text": REASON})
    trail.case_when(case_id, "classified")
    trail.checked(case_id, "case.reopened")
    trail.take(CLERK, case_id, "visits/dissatisfied", UNSATISFIED)
    _decide(trail, case_id, "decline", {"reason": REASON})
    trail.case_when(case_id, "closed")
    trail.take(RESIDENT, case_id, "reopening", {"reason": REASON})


@walks(
    cases="""
        reported command add_evidence reported
        reported command correct_place reported
        awaiting_reporter command add_evidence awaiting_reporter
        awaiting_reporter command correct_place awaiting_reporter
        classified command add_evidence classified
        classified command correct_place classified
        in_progress command add_evidence in_progress
        in_progress command correct_place in_progress
        suspended command add_evidence suspended
        suspended command correct_place suspended
        answered command add_evidence answered
        answered command correct_place answered
        checked command add_evidence checked
        checked command correct_place checked
        closed command add_evidence closed
        reported command add_text reported
        reported command remove_evidence reported
        awaiting_reporter command add_text awaiting_reporter
        awaiting_reporter command remove_evidence awaiting_reporter
        classified command add_text classified
        classified command remove_evidence classified
        in_progress command add_text in_progress
        in_progress command remove_evidence in_progress
        suspended command add_text suspended
        suspended command remove_evidence suspended
        answered command add_text answered
        answered command remove_evidence answered
        checked command add_text checked
        checked command remove_evidence checked
        closed command add_text closed
        closed command correct_rating closed
        closed command remove_evidence closed
        answered command correct_result answered
        checked command correct_result checked
        answered command correct_category answered
        checked command correct_category checked
    """
)
def added_to_on_the_way(trail: Trail) -> None:
    case_id = trail.report(category=None)
    _add(trail, case_id, 1)
    trail.take(DISPATCHER, case_id, "question", {"question": REASON})
    _add(trail, case_id, 2)
    trail.take(RESIDENT, case_id, "answer", {"text": REASON})
    trail.take(DISPATCHER, case_id, "classification", {"category": "0202"})
    _add(trail, case_id, 3)
    order_id = trail.signed(case_id)
    _add(trail, case_id, 4)
    until = {"review_on": str(trail.day(10))}
    asked = {"reason": "third_party", **until}
    trail.by_hand(order_id, "signed command ask_suspension signed", "suspension", asked)
    trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", until)
    trail.case_when(case_id, "suspended")
    _add(trail, case_id, 5)
    trail.decide(order_id, "suspended command resume signed", "resumption")
    trail.case_when(case_id, "in_progress")
    officer = f"officer-{trail.order(order_id)['department'].lower()}"
    trail.by_hand(order_id, "signed command complete completed", "completion", trail.result(officer))
    trail.case_when(case_id, "answered")
    _add(trail, case_id, 6)
    trail.take(officer, case_id, "result-correction", {"text": REASON})
    _recategorise(trail, case_id, "0201")
    trail.take(WORKER, case_id, "checks", {"evidence": [trail.person(WORKER).photo()]})
    _add(trail, case_id, 7)
    trail.take(officer, case_id, "result-correction", {"text": REASON})
    _recategorise(trail, case_id, "0202")
    trail.take(RESIDENT, case_id, "visits/satisfied", SATISFIED)
    trail.take(RESIDENT, case_id, "rating-correction", {"resolved": True, "score": 3})
    trail.take(WORKER, case_id, "evidence", {"evidence": [trail.person(WORKER).photo()]})
    _amend(trail, case_id)


def _amend(trail: Trail, case_id: str) -> None:
    """Add words with a photo to a report, and remove the photo again."""
    photo = trail.person(RESIDENT).photo()
    trail.take(RESIDENT, case_id, "additions", {"text": REASON, "evidence": [photo]})
    trail.take(RESIDENT, case_id, "evidence-removal", {"media": photo})


def _recategorise(trail: Trail, case_id: str, category: str, **more: str) -> None:
    trail.take(DISPATCHER, case_id, "category", {"category": category, "reason": REASON, **more})


@walks(
    cases="""
        classified command correct_category classified
        classified fact work_order.corrected classified
        in_progress command correct_category in_progress
        in_progress fact work_order.corrected in_progress
        suspended command correct_category suspended
    """,
    orders="""
        offered fact case.category_corrected offered
        signed fact case.category_corrected signed
    """,
)
def given_another_category(trail: Trail) -> None:
    case_id = trail.report()
    order_id = trail.offered(case_id, "case.classified")
    lead = trail.order(order_id)["department"]
    correct = partial(_recategorise, trail, case_id, lead=lead)
    trail.moved(order_id, "offered fact case.category_corrected offered", lambda: correct("0201"))
    trail.signed(case_id)
    trail.moved(order_id, "signed fact case.category_corrected signed", lambda: correct("0202"))
    until = {"review_on": str(trail.day(10))}
    asked = {"reason": "third_party", **until}
    trail.by_hand(order_id, "signed command ask_suspension signed", "suspension", asked)
    trail.decide(order_id, "signed command grant_suspension suspended", "suspension/grant", until)
    trail.case_when(case_id, "suspended")
    correct("0201", lead="GDS")
    eventually(lambda: trail.case(case_id)["lead"], lambda now: now == "GDS")
    assert trail.order(order_id)["state"] == "recalled"


@walks(
    cases="""
        awaiting_reporter command resume_triage reported
        reported command answer_question reported
        merged command add_text merged
        merged command remove_evidence merged
        merged command unmerge reported
        refused command add_text refused
        refused command remove_evidence refused
        refused command restore reported
        classified command withdraw cancelled
        cancelled command remove_evidence cancelled
        cancelled command restore reported
    """
)
def set_aside_and_restored(trail: Trail) -> None:
    photo, why = trail.person(RESIDENT).photo(), {"reason": REASON}
    case_id = trail.report(category=None, evidence=[photo])
    trail.take(DISPATCHER, case_id, "question", {"question": REASON})
    trail.take(DISPATCHER, case_id, "triage-resumption", why)
    trail.take(DISPATCHER, case_id, "answer", {"text": REASON})
    trail.take(DISPATCHER, case_id, "merge", {"master": trail.report()})
    _amend(trail, case_id)
    trail.take(DISPATCHER, case_id, "separation", why)
    trail.take(DISPATCHER, case_id, "refusal", {"reason": "other_district", "channel": "hotline_12345"})
    _amend(trail, case_id)
    trail.take(DISPATCHER, case_id, "restoration", why)
    trail.take(DISPATCHER, case_id, "classification", {"category": "0202"})
    order_id = trail.offered(case_id, "case.classified")
    trail.take(RESIDENT, case_id, "withdrawal")
    eventually(lambda: trail.order(order_id)["state"], lambda state: state == "recalled")
    trail.take(RESIDENT, case_id, "evidence-removal", {"media": photo})
    trail.take(RESIDENT, case_id, "restoration", why)
    trail.take(RESIDENT, case_id, "withdrawal")


def _add(trail: Trail, case_id: str, number: int) -> None:
    """Add a file and words to a case, and correct its address."""
    _amend(trail, case_id)
    trail.take(WORKER, case_id, "evidence", {"evidence": [trail.person(WORKER).photo()]})
    trail.take(DISPATCHER, case_id, "place", {"reason": REASON, "address": f"桥头街{number}号"})


@walks(
    cases="""
        classified command support classified
        in_progress command support in_progress
        answered command support answered
        checked command support checked
    """
)
def joined_by_neighbours(trail: Trail) -> None:
    """Each joins a case once: a grid worker two of them, and two neighbours the second."""
    first, second = heads_of("c02-g01", at_most=2)
    for phone in (first, second):
        signed_in(trail.district, phone)
    trail.take(WORKER, trail.report(), "support")
    case_id = trail.report()
    order_id = trail.signed(case_id)
    trail.take(WORKER, case_id, "support")
    officer = f"officer-{trail.order(order_id)['department'].lower()}"
    trail.by_hand(order_id, "signed command complete completed", "completion", trail.result(officer))
    trail.case_when(case_id, "answered")
    trail.take(first, case_id, "support")
    trail.take(WORKER, case_id, "checks", {"evidence": [trail.person(WORKER).photo()]})
    trail.take(second, case_id, "support")


@walks(
    cases="""
        reported command split reported
        classified command split classified
    """
)
def split_in_two(trail: Trail) -> None:
    """The second case is there at once, and knows of the first."""
    for category in (None, "0202"):
        case_id = trail.report(category=category)
        split = trail.person(DISPATCHER).post(f"/cases/{case_id}/split", {"text": REASON})
        assert split.status_code == 201, split.text
        second = trail.case(split.json()["case_id"])
        assert (second["state"], second["split_with"]) == ("reported", [case_id])
        assert trail.case(case_id)["split_with"] == [second["case_id"]]


@walks(cases="- fact resolution.certified reported")
def made_by_a_resolution(trail: Trail) -> None:
    dispatcher = trail.person(DISPATCHER)
    meeting = dispatcher.post("/conference/meetings", {"held_on": trail.now()[:10], "title": "联席会议"})
    assert meeting.status_code == 201, meeting.text
    certified = dispatcher.post(
        f"/conference/meetings/{meeting.json()['meeting_id']}/resolutions",
        {"grid": "c01-g01", "category": "0202", "lead": "CGJ", "text": REASON, "due_on": str(trail.day(30))},
    )
    assert certified.status_code == 201, certified.text
    case_id = certified.json()["case_id"]
    trail.until_there(case_id)


def _decide(trail: Trail, case_id: str, decision: str, body: dict[str, str]) -> None:
    """Convene a meeting and have it decide about a case that waits for one."""
    dispatcher = trail.person(DISPATCHER)
    item_id = trail.agenda_item(case_id)
    meeting = dispatcher.post("/conference/meetings", {"held_on": trail.now()[:10], "title": "联席会议"})
    assert meeting.status_code == 201, meeting.text
    item = f"/conference/meetings/{meeting.json()['meeting_id']}/items/{item_id}"
    decided = dispatcher.post(f"{item}/{decision}", body)
    assert decided.status_code == 201, decided.text
