"""A danger to life stands first at the triage desk, until a dispatcher confirms or dismisses it."""

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import eventually
from tests.e2e.walking import DISPATCHER, RESIDENT, Trail


def test_a_ticked_danger_is_read_before_an_earlier_report(district: District) -> None:
    trail = Trail(district)
    calm = trail.report(text="花坛边上的长椅有一条木板松了，坐着会晃。", category=None)
    case_id = trail.report(text="井口边上围了很多人，请快点派人过来。", category=None, danger=True)
    items = district.person(DISPATCHER).get("/desks/triage", limit=100).json()["items"]
    dangers = [each["case_id"] for each in items if each["danger"]]
    assert case_id in dangers
    assert [each["case_id"] for each in items[: len(dangers)]] == dangers
    trail.take(DISPATCHER, case_id, "danger/dismissal")
    for each in (calm, case_id):
        trail.take(RESIDENT, each, "withdrawal")


def test_a_possible_danger_is_asked_about_and_its_rescue_leads_the_cockpit(district: District) -> None:
    trail, dispatcher = Trail(district), district.person(DISPATCHER)
    case_id = trail.report(text="我爸歪在椅子上怎么摇都不睁眼", category="0303")
    for is_danger in (False, True):
        trail.take(RESIDENT, case_id, "danger/statement", {"in_danger": is_danger})
        (listed,) = (
            each for each in dispatcher.get("/desks/dangers").json()["items"] if each["case_id"] == case_id
        )
        assert listed.get("certain", True) is is_danger
    trail.take(DISPATCHER, case_id, "danger/confirmation")
    rescue_id = trail.case(case_id)["rescue_id"]
    eventually(lambda: dispatcher.get("/figures/overview").text, lambda overview: rescue_id in overview)
    trail.take(DISPATCHER, case_id, "danger/dismissal")
    trail.case_when(rescue_id, "merged")


def test_a_dismissed_danger_goes_to_its_usual_department_without_a_rescue(district: District) -> None:
    trail = Trail(district)
    case_id = trail.report(text="楼道里有很浓的煤气味", category="0305")
    trail.take(DISPATCHER, case_id, "danger/dismissal")
    case = trail.case_when(case_id, "classified")
    assert (case["danger"], case["lead"], case["rescue_id"]) == (False, "ZJJ", None)
    trail.take(DISPATCHER, case_id, "danger/confirmation")
    assert trail.case(case_id)["danger"]
    trail.take(DISPATCHER, case_id, "danger/dismissal")


def test_an_inspector_puts_a_candidate_on_the_duty_list(district: District) -> None:
    inspector = district.person("inspector")
    before = inspector.get("/duty-list").json()["levels"]
    candidate = inspector.get("/duty-list/candidates").json()["items"][0]["account_id"]
    levels = [{"after_min": 10, "accounts": [candidate]}]
    assert inspector.post("/duty-list", {"levels": levels}).ok
    assert district.person(DISPATCHER).get("/duty-list").json()["levels"] == levels
    assert inspector.post("/duty-list", {"levels": before}).ok


@pytest.mark.extended
def test_a_duty_number_reaches_the_service_that_sends_the_texts(district: District) -> None:
    dispatcher = district.person(DISPATCHER)
    before = district.count("registry", "duty_mobile")
    assert dispatcher.post("/duty-phones", {"unit": "SFJ", "phone": "13900000002"}).ok
    eventually(lambda: district.count("registry", "duty_mobile"), lambda count: count > before)
    assert dispatcher.post("/duty-phones", {"unit": "SFJ", "phone": ""}).ok
