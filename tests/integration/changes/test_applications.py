"""A daughter applies by phone for her mother, and life goes on while the application is open."""

import pytest

from contracts.changes import Change
from services.intake.proceedings.application.approvals import publish_approvals
from tests.integration.changes.probes.cases import PAPERS, list_told
from tests.integration.changes.test_cases import APPROVAL, BUREAU, FAR_CLERK, die, refusal_of
from tests.integration.changes.world import CLERK, DISPATCHER, FAR_GRID, NEXT_GRID, WORKER

pytestmark = pytest.mark.extended


@pytest.fixture
def mother(cast):
    return cast.persons["application"]


@pytest.fixture
def daughter(world, mother):
    world.move(world.neighbours[1], mother.household)
    world.settle()
    for each in (world.neighbours[1], mother.id):
        world.give_password(each)
    return world.neighbours[1]


def send(world, who, mother):
    case_id = world.post(who, "/applications", {"item": "old-age", "applicant": mother.id})["case_id"]
    world.settle()
    return case_id


@pytest.fixture
def case_id(world, daughter, mother):
    return send(world, daughter, mother)


def check(world, case_id, body, who=CLERK):
    state = world.post(who, f"/applications/{case_id}/papers", body)["state"]
    world.settle()
    return state


def conclude(world, case_id, body):
    world.post(BUREAU, f"/cases/{case_id}/conclusion", body)
    world.settle()


def read_messages(world, who):
    return [each["text_zh"] for each in world.get(who, "/messages")["items"]]


def test_the_window_ends_the_application_of_a_dead_applicant_and_asks_for_no_papers(
    world, mother, daughter, case_id
):
    ending = {"on_absence": "discontinue"}
    assert refusal_of(check, world, case_id, ending).status == 409
    die(world, mother)
    assert refusal_of(check, world, case_id, {"received": PAPERS[:1]}).code == "invalid"
    assert refusal_of(check, world, case_id, ending, daughter).status == 403
    assert "discontinue" in {
        each["step"] for each in world.get(CLERK, f"/cases/{case_id}/proceeding")["actions"]
    }
    assert check(world, case_id, ending) == "cancelled"
    assert world.get(daughter, f"/cases/{case_id}")["cancelled_for"] == "applicant_died"
    assert "已有结果" in read_messages(world, daughter)[0]
    world.apply(Change.DEATH_UNDONE, [mother], {})
    world.post(daughter, f"/cases/{case_id}/restoration", {"reason": "登记有误，母亲健在。"})
    assert check(world, case_id, {"received": PAPERS}) == "classified"


def test_a_death_ends_the_wait_for_papers_and_the_window_can_pass_the_application_on(
    world, mother, daughter, case_id
):
    assert check(world, case_id, {"received": PAPERS[:1]}) == "awaiting_reporter"
    die(world, mother)
    assert world.get(CLERK, f"/cases/{case_id}")["waits_for"] == "clerk"
    assert not world.get(daughter, f"/cases/{case_id}/proceeding").get("actions")
    assert check(world, case_id, {"received": PAPERS[:1], "on_absence": "pass_on"}) == "classified"
    assert list_told(world, case_id).count((daughter, "case.papers_missing")) == 1
    assert refusal_of(conclude, world, case_id, APPROVAL).code == "invalid"


@pytest.mark.parametrize("was_withdrawn", [False, True])
def test_an_application_follows_the_building_to_which_its_applicant_has_moved(
    world, cast, mother, daughter, was_withdrawn
):
    case_id = send(world, daughter, mother)
    if was_withdrawn:
        world.post(daughter, f"/cases/{case_id}/withdrawal")
    world.move(mother.id, cast.homes[NEXT_GRID])
    world.settle()
    world.apply(Change.BUILDING_TRANSFER, [mother], {})
    if was_withdrawn:
        world.post(daughter, f"/cases/{case_id}/restoration", {"reason": "撤回错了，还要申请。"})
        world.settle()
    assert world.get(FAR_CLERK, f"/cases/{case_id}")["grid"] == FAR_GRID
    assert world.get(CLERK, "/applications")["items"] == []


def test_a_corrected_decision_is_told_as_a_correction(world, daughter, case_id):
    check(world, case_id, {"received": PAPERS})
    conclude(world, case_id, {"finding": "refused", "text": "户籍不在本区。"})
    assert "已有结果" in read_messages(world, daughter)[0]
    conclude(world, case_id, APPROVAL)
    latest = read_messages(world, daughter)[0]
    assert "已更正" in latest
    assert "批准" not in latest


def test_she_is_shown_her_open_or_approved_application_in_place_of_a_second(world, mother, daughter, case_id):
    def list_own():
        found = world.get(daughter, f"/applications?mine=true&applicant={mother.id}")["items"]
        return [(each["case_id"], each["item"], each.get("finding")) for each in found]

    assert refusal_of(send, world, daughter, mother).code == "invalid"
    assert list_own() == [(case_id, "old-age", None)]
    check(world, case_id, {"received": PAPERS})
    conclude(world, case_id, APPROVAL)
    assert refusal_of(send, world, daughter, mother).code == "invalid"
    assert list_own() == [(case_id, "old-age", "approved")]


def test_an_application_that_she_may_not_see_is_shown_only_to_the_window(world, mother, daughter):
    first, of_mother = send(world, mother.id, mother), f"/applications?applicant={mother.id}"
    assert world.get(daughter, f"{of_mother}&mine=true")["items"] == []
    assert refusal_of(world.get, daughter, "/applications").status == 403
    second = send(world, daughter, mother)
    assert {each["case_id"] for each in world.get(CLERK, of_mother)["items"]} == {first, second}


def test_whoever_applied_is_told_of_an_extension(world, daughter, case_id):
    check(world, case_id, {"received": PAPERS})
    order_id = world.row("dispatch", "SELECT id FROM work_order WHERE case_id = :id", id=case_id).id
    world.post(BUREAU, f"/department/orders/{order_id}/signature")
    world.post(
        BUREAU, f"/department/orders/{order_id}/extension", {"text": "需要向外地核实户籍。", "days": 2}
    )
    world.post(DISPATCHER, f"/orders/{order_id}/extension/grant")
    world.settle()
    assert "新的期限" in read_messages(world, daughter)[0]


def test_only_the_window_learns_who_applied_and_that_is_logged(world, daughter, case_id):
    check(world, case_id, {"received": PAPERS})
    shown = {
        who: world.post(who, f"/cases/{case_id}/persons").get("submitter") for who in (CLERK, WORKER, BUREAU)
    }
    assert (shown[WORKER], shown[BUREAU]) == (None, None)
    assert (shown[CLERK]["name"], shown[CLERK].get("address")) == ("池巧云", None)
    logged = "SELECT FROM reveal WHERE person_id = :id AND starts_with(reason, '办理事项')"
    assert len(world.rows("registry", logged, id=daughter)) == 1


def read_decision(world, who, case_id):
    view = world.get(who, f"/cases/{case_id}/proceeding")
    return view["proceeding"]["conclusion"]["finding"], view["conclusion_text"]


def test_a_corrected_result_is_the_decision_that_she_reads_and_is_told_of(world, daughter, case_id):
    check(world, case_id, {"received": PAPERS})
    conclude(world, case_id, {"finding": "approved", "text": "每月500元。"})
    world.post(BUREAU, f"/cases/{case_id}/result-correction", {"text": "每月50元。"})
    world.settle()
    assert read_decision(world, daughter, case_id) == ("approved", "每月50元。")
    assert "已更正" in read_messages(world, daughter)[0]


@pytest.mark.parametrize("score", [None, 5])
def test_only_the_bureau_corrects_a_decision_after_its_handover(world, mother, daughter, case_id, score):
    def list_approvals():
        publish_approvals(world.cell.databases["intake"])
        world.settle()
        return world.rows("registry", "SELECT FROM service_approval WHERE person_id = :id", id=mother.id)

    check(world, case_id, {"received": PAPERS})
    conclude(world, case_id, APPROVAL)
    world.post(CLERK, f"/cases/{case_id}/follow-up", {"holds": True, "score": score})
    assert len(list_approvals()) == 1
    refusal = {"finding": "refused", "text": "户籍不在本区。"}
    assert refusal_of(world.post, CLERK, f"/cases/{case_id}/conclusion", refusal).status == 403
    assert world.get(BUREAU, f"/cases/{case_id}/proceeding")["actions"][0]["step"] == "conclude"
    conclude(world, case_id, refusal)
    assert read_decision(world, daughter, case_id) == ("refused", "户籍不在本区。")
    assert "已更正" in read_messages(world, daughter)[0]
    assert list_approvals() == []
    die(world, mother)
    assert refusal_of(conclude, world, case_id, APPROVAL).code == "invalid"
