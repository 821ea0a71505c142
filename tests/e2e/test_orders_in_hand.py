"""Those who work on an order reach its reporter, and may be a community's staff."""

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import CLERK, eventually
from tests.e2e.walking import PHONE, RESIDENT, Trail

OFFICER, COMMITTEE = "officer-cgj", "committee-c01"
PLUMBING = "0302"


@pytest.fixture
def trail(district: District) -> Trail:
    return Trail(district)


def contact(trail: Trail, order_id: str, login: str = OFFICER) -> str:
    """Ask for the reporter's number; return it, or the code of the refusal."""
    told = trail.person(login).post(f"/department/orders/{order_id}/contact", None).json()
    return told.get("phone") or told["type"].rpartition(":")[2]


def test_a_department_gets_the_number_from_signing_to_completing_and_on_record(trail: Trail) -> None:
    caller = trail.caller(CLERK)
    case_id = trail.report(CLERK, **caller)
    order_id = trail.offered(case_id, "case.classified")
    assert contact(trail, order_id) == "not_in_hand"
    trail.by_hand(order_id, "offered command sign signed", "signature")
    assert [contact(trail, order_id, each) for each in (OFFICER, "officer-jyj", COMMITTEE)] == [
        PHONE,
        "unknown_order",
        "unknown_order",
    ]
    (record,) = trail.person("inspector").get(f"/people/{caller['caller']}/reveals").json()["items"]
    assert (record["fields"], record["reason"]) == (
        ["name", "phone"],
        f"办理工单 {trail.case(case_id)['number']}（CGJ）",
    )
    trail.by_hand(order_id, "signed command complete completed", "completion", trail.result(OFFICER))
    assert contact(trail, order_id) == "not_in_hand"


def test_the_reporter_of_a_danger_can_be_rung_on_record_while_it_lasts(trail: Trail) -> None:
    def ring(login: str) -> str:
        told = trail.person(login).post(f"/cases/{case_id}/danger/contact", None).json()
        return told.get("phone") or told["type"].rpartition(":")[2]

    caller, worker = trail.caller(CLERK), "worker-c01-g01"
    case_id = trail.report(CLERK, **caller)
    assert ring("dispatcher") == "no_live_danger"
    trail.take("dispatcher", case_id, "danger/confirmation")
    asking = ("dispatcher", worker, "worker-c05-g01", CLERK)
    # A danger of unknown kind is private until the dispatcher says otherwise.
    assert ring(worker) == "phone_withheld"
    trail.take("dispatcher", case_id, "confidentiality/lifting")
    assert [ring(each) for each in asking] == [PHONE, PHONE, "not_found", "forbidden"]
    records = trail.person("inspector").get(f"/people/{caller['caller']}/reveals").json()["items"]
    assert [each["reason"] for each in records] == [f"生命危险案件 {trail.case(case_id)['number']}"] * 2
    trail.take("dispatcher", case_id, "danger/dismissal")
    assert ring(worker) == "no_live_danger"


def test_a_department_that_is_complained_about_asks_through_the_case(trail: Trail) -> None:
    case_id = trail.report(text="城管不作为，路灯报了三次都没有修。")
    order_id = trail.signed(case_id)
    assert contact(trail, order_id) == "phone_withheld"
    trail.take(OFFICER, case_id, "department-question", {"question": "是哪一盏？"})
    assert trail.person(RESIDENT).get(f"/cases/{case_id}").json()["question"] == "是哪一盏？"
    trail.take(RESIDENT, case_id, "answer", {"text": "东门口那一盏"})
    seen = trail.person(OFFICER).get(f"/department/orders/{order_id}").json()["case"]
    assert (seen["state"], seen["answer"]) == ("in_progress", "东门口那一盏")


def test_a_number_that_is_given_in_an_answer_reaches_the_crew(trail: Trail) -> None:
    case_id = trail.report()
    order_id = trail.signed(case_id)
    assert contact(trail, order_id) == "no_phone"
    trail.case_when(case_id, "in_progress")
    trail.take(OFFICER, case_id, "department-question", {"question": "请留一个电话"})
    trail.take(RESIDENT, case_id, "answer", {"text": "5号楼502，电话199 0000 0007，下午在家"})
    assert contact(trail, order_id) == "19900000007"
    seen = trail.person(OFFICER).get(f"/department/orders/{order_id}").json()["case"]
    assert seen["answer"].startswith("5号楼502，电话****")


def test_a_communitys_own_work_is_for_its_own_staff_alone(trail: Trail) -> None:
    case_id = trail.report(category=PLUMBING)
    order_id, other = (
        trail.offered(case_id, "case.classified"),
        trail.offered(trail.report(), "case.classified"),
    )

    def listed(login: str) -> list[str]:
        found = trail.person(login).get("/department/orders", number=trail.case(case_id)["number"])
        return [each["order_id"] for each in found.json()["items"]]

    def signing(login: str, order: str) -> int:
        return trail.person(login).post(f"/department/orders/{order}/signature", {}).status_code

    def waiting(login: str) -> int:
        counts = trail.person(login).get("/desks/todos").json()["counts"]
        return next(each["waiting"] for each in counts if each["kind"] == "order")

    def told(login: str) -> list[str]:
        return [each["template"] for each in trail.person(login).messages_about(case_id)]

    assert [listed(each) for each in (CLERK, COMMITTEE, "clerk-c02")] == [[order_id], [order_id], []]
    assert waiting(CLERK) >= 1
    eventually(lambda: told(COMMITTEE), lambda templates: "order.offered" in templates)
    assert told("committee-c02") == []
    assert (signing("clerk-c02", order_id), signing(CLERK, other)) == (404, 404)
    assert trail.person(CLERK).get(f"/department/orders/{other}").status_code == 404
    assert signing(COMMITTEE, order_id) == 200
    assert contact(trail, order_id, CLERK) == "no_phone"


def test_an_order_cannot_be_assigned_to_somebody_of_another_department(district: District) -> None:
    trail = Trail(district)
    order_id = trail.offered(trail.report(), "case.classified")
    stranger = district.person("officer-jyj").get("/department/colleagues").json()["items"][0]["account_id"]
    refused = district.person(OFFICER).post(
        f"/department/orders/{order_id}/assignment", {"assignee": stranger}
    )
    assert refused.status_code == 422


@pytest.mark.extended
def test_a_photo_that_a_department_has_replaced_is_no_longer_listed(district: District) -> None:
    trail = Trail(district)
    case_id = trail.report()
    trail.answered(case_id)
    (order,) = district.person("dispatcher").get(f"/cases/{case_id}/orders").json()["items"]
    wrong, right = order["evidence"][0]["media_id"], district.person("officer-cgj").photo()
    correction = {"text": "这张是另一盏灯的。", "media": wrong, "evidence": [right]}
    trail.take("officer-cgj", case_id, "result-correction", correction)
    files = district.person("resident").get(f"/cases/{case_id}/evidence").json()["items"]
    assert [each["media_id"] for each in files if each["stage"] == "result"] == [right]
