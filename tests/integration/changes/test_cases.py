"""What staff see and may do after a person of a case has died or left, or its building has moved."""

from datetime import timedelta

import pytest

from contracts.changes import Change
from demo.http_client import RefusedError
from services.registry.demo import derive_account_id
from tests.integration.changes.probes.cases import apply, list_told, mediate, name_parties, petition, report
from tests.integration.changes.world import CLERK, DISPATCHER, FAR_GRID, WORKER

BUREAU, FAR_CLERK, FAR_WORKER = "officer-mzj", "clerk-c06", f"worker-{FAR_GRID}"
APPROVAL = {"finding": "approved", "text": "下月起发放。"}
AGREEMENT = {"finding": "agreed_orally", "text": "花盆一周内搬回屋里。"}


@pytest.fixture
def person(cast):
    return cast.persons["application"]


def die(world, person):
    world.apply(Change.DEATH, [person], {})


def refusal_of(call, *args):
    with pytest.raises(RefusedError) as caught:
        call(*args)
    return caught.value


def absences(world, who, case_id):
    return [(each["part"], each["cause"]) for each in world.get(who, f"/cases/{case_id}").get("absences", ())]


def is_told(world, login, case_id, template):
    return (str(derive_account_id(login)), template) in list_told(world, case_id)


def timeline(world, who, case_id):
    return world.get(who, f"/cases/{case_id}/timeline")["entries"]


def test_a_bureau_approves_for_a_dead_applicant_only_knowingly(world, person):
    case_id = apply(world, person)
    die(world, person)
    for login in (BUREAU, CLERK):
        assert absences(world, login, case_id) == [("applicant", "deceased")]
        assert is_told(world, login, case_id, "case.person_died")
    assert absences(world, WORKER, case_id) == []
    assert [timeline(world, each, case_id)[-1]["detail"].get("absence") for each in (BUREAU, WORKER)] == [
        "deceased",
        None,
    ]
    path = f"/cases/{case_id}/conclusion"
    assert refusal_of(world.post, BUREAU, path, APPROVAL).code == "invalid"
    world.post(BUREAU, path, APPROVAL | {"absence_noted": True})
    world.settle()
    assert any(each["detail"].get("absence_noted") for each in timeline(world, CLERK, case_id))


def test_a_plain_result_does_not_complete_the_order_of_a_dead_applicant(world, person):
    case_id = apply(world, person)
    order_id = world.row("dispatch", "SELECT id FROM work_order WHERE case_id = :id", id=case_id).id
    world.post(BUREAU, f"/department/orders/{order_id}/signature")
    die(world, person)
    result = {"text": "已批准，下月起发放。", "contact": {"at": world.now.isoformat(), "channel": "phone"}}
    completion = (BUREAU, f"/department/orders/{order_id}/completion", result)
    assert refusal_of(world.post, *completion).code == "person_absent"
    assert world.get(BUREAU, f"/department/orders/{order_id}")["case"]["absences"][0]["cause"] == "deceased"
    world.apply(Change.DEATH_UNDONE, [person], {})
    assert refusal_of(world.post, *completion).code == "evidence_missing"


def test_an_undone_death_leaves_an_application_as_it_was(world, person):
    case_id = apply(world, person)
    die(world, person)
    assert refusal_of(apply, world, person).code == "invalid"
    world.apply(Change.DEATH_UNDONE, [person], {})
    assert absences(world, BUREAU, case_id) == []
    assert is_told(world, BUREAU, case_id, "case.person_returned")
    path = f"/cases/{case_id}/conclusion"
    assert (
        refusal_of(world.post, BUREAU, path, {"finding": "discontinued", "text": "终止。"}).code == "invalid"
    )
    world.post(BUREAU, path, APPROVAL)


def test_a_discontinued_application_closes_without_a_call(world, person):
    case_id = apply(world, person)
    die(world, person)
    world.post(BUREAU, f"/cases/{case_id}/conclusion", {"finding": "discontinued", "text": "申请人已去世。"})
    world.settle()
    if world.post(CLERK, f"/cases/{case_id}/follow-up", {"holds": True})["state"] == "checked":
        assert refusal_of(world.post, CLERK, f"/cases/{case_id}/contact").code == "reporter_unknown"
        world.post(CLERK, f"/cases/{case_id}/visits/unreachable")
    assert world.get(CLERK, f"/cases/{case_id}")["state"] == "closed"


def test_the_window_of_her_new_home_takes_over_an_application(world, cast, person):
    case_id = apply(world, person)
    world.apply(Change.MOVE_TO_OTHER_COMMUNITY, [person], cast.homes)
    assert [each["case_id"] for each in world.get(FAR_CLERK, "/applications")["items"]] == [case_id]
    assert is_told(world, FAR_CLERK, case_id, "case.moved_with_applicant")


def test_a_dead_party_agrees_to_nothing_but_an_heir_does(world, person):
    case_id, (other, heir) = mediate(world, person), world.neighbours
    die(world, person)
    assert "agreed_orally" not in world.get(CLERK, f"/cases/{case_id}/proceeding")["findings"]
    assert refusal_of(world.post, CLERK, f"/cases/{case_id}/conclusion", AGREEMENT).code == "invalid"
    assert refusal_of(name_parties, world, case_id, [person.id, other]).code == "invalid"
    name_parties(world, case_id, [heir, other])
    world.post(CLERK, f"/cases/{case_id}/conclusion", AGREEMENT)


def test_a_question_does_not_wait_for_a_dead_reporter(world, person):
    case_id = report(world, person, category=None)
    question = (DISPATCHER, f"/cases/{case_id}/question", {"question": "是哪一盏灯？"})
    world.post(*question)
    die(world, person)
    assert world.get(DISPATCHER, f"/cases/{case_id}")["state"] == "reported"
    assert refusal_of(world.post, *question).code == "reporter_unknown"
    assert refusal_of(world.post, DISPATCHER, f"/cases/{case_id}/question/contact").code == "reporter_unknown"


def test_only_the_centre_can_tell_that_a_confidential_reporter_has_died(world, person):
    case_id = report(world, person)
    world.post(DISPATCHER, f"/cases/{case_id}/confidentiality")
    world.settle()

    def read_locally():
        pages = (f"/cases/{case_id}", f"/cases/{case_id}/timeline")
        return [world.get(who, page) for who in (CLERK, WORKER, "officer-cgj") for page in pages]

    before, told = read_locally(), set(list_told(world, case_id))
    die(world, person)
    assert read_locally() == before
    assert set(list_told(world, case_id)) <= told
    assert absences(world, DISPATCHER, case_id) == [("reporter", "deceased")]


def test_the_community_does_not_learn_that_a_petitioner_has_died(world, person):
    case_id = petition(world, person)
    before = timeline(world, WORKER, case_id)
    die(world, person)
    assert absences(world, DISPATCHER, case_id) == [("petitioner", "deceased")]
    assert (absences(world, CLERK, case_id), timeline(world, WORKER, case_id)) == ([], before)
    assert not is_told(world, CLERK, case_id, "case.person_died")


def test_the_danger_of_a_missed_check_in_goes_with_its_building(world, person):
    _, case_id = raise_alarm(world, person)
    world.apply(Change.BUILDING_TRANSFER, [person], {})
    assert world.get(FAR_WORKER, f"/cases/{case_id}")["grid"] == FAR_GRID
    assert world.row("dispatch", "SELECT community FROM work_order WHERE case_id = :id", id=case_id) == (
        "c06",
    )
    assert all(is_told(world, each, case_id, "case.danger") for each in (FAR_WORKER, FAR_CLERK))


def raise_alarm(world, person):
    terms = {"weekdays": [1, 2, 3, 4, 5, 6, 7], "hour": 10, "about": "窗帘拉开", "signed": True}
    agreed = world.post(WORKER, "/watches", {"person_id": person.id, "neighbours": world.neighbours, **terms})
    for hours in (25.1, 1.1, 1.1):
        world.advance(timedelta(hours=hours))
    return agreed["commitment_id"], world.row("intake", "SELECT case_id::text FROM cases WHERE danger")[0]


def alarm_news(world, case_id):
    world.settle()
    details = (each["detail"] for each in timeline(world, CLERK, case_id))
    return [each["alarm_news"] for each in details if "alarm_news" in each]


@pytest.mark.parametrize(
    ("path", "body", "news"),
    [
        ("/watches/{}/signs", {}, "seen_well"),
        ("/watches/{}/absence", None, "away"),
        ("/round/{}/end", {"reason": "不需要了"}, "watch_ended"),
    ],
)
def test_no_tap_calls_off_a_rescue_or_hides_its_address(world, person, path, body, news):
    template = "case.alarm_stands" if news == "watch_ended" else "case.alarm_answered"
    watch_id, case_id = raise_alarm(world, person)
    world.post(WORKER, path.format(watch_id), {"until": world.day()} if body is None else body)
    assert alarm_news(world, case_id) == [news]
    assert world.get(CLERK, f"/cases/{case_id}")["danger"]
    for login in (CLERK, DISPATCHER):
        assert is_told(world, login, case_id, template)
        assert len(world.get(login, f"/watches?case_id={case_id}")["items"]) == 1
        assert world.post(login, f"/watches/{watch_id}/contacts", {"case_id": case_id})["items"]
    for login in (FAR_WORKER, BUREAU):
        assert world.get(login, f"/watches?case_id={case_id}")["items"] == []
    with world.cell.databases["intake"].engine.begin() as connection:
        connection.exec_driver_sql("UPDATE cases SET state = 'cancelled' WHERE danger")
    assert world.get(DISPATCHER, f"/watches?case_id={case_id}")["items"] == []
    assert refusal_of(world.post, DISPATCHER, f"/watches/{watch_id}/contacts", {"case_id": case_id})


def test_the_case_of_an_alarm_hears_of_a_visit_and_of_its_withdrawal(world, person):
    _, case_id = raise_alarm(world, person)
    visit = {"household": person.household, "person_id": person.id, "met": "spoke", "heard": "人在家。"}
    entry_id = world.post(WORKER, "/diary", visit)["entry_id"]
    world.post(WORKER, f"/diary/{entry_id}/withdrawal", {"reason": "记错了门"})
    assert alarm_news(world, case_id) == ["seen_well", "sign_retracted"]


def miss_next_day(world):
    for hours in (21.8, 1.1, 1.1):
        world.advance(timedelta(hours=hours))
    world.settle()
    return world.row("intake", "SELECT count(*) FROM cases WHERE danger")[0]


@pytest.mark.parametrize("was_seen", [False, True])
def test_a_missed_check_in_adds_to_its_open_alarm(world, person, was_seen):
    watch_id, case_id = raise_alarm(world, person)
    if was_seen:
        world.post(WORKER, f"/watches/{watch_id}/signs", {})
    assert miss_next_day(world) == 1
    (watch,) = world.get(DISPATCHER, f"/watches?case_id={case_id}")["items"]
    assert watch["case_id"] == case_id
    told = "SELECT array_agg(DISTINCT template) FROM message WHERE figures ->> 'alarm_repeated' = '1'"
    assert world.row("notify", told) == (["case.danger", "order.danger"],)
    world.post(WORKER, f"/watches/{watch_id}/signs", {})
    assert alarm_news(world, case_id)[was_seen:] == ["missed_again", "seen_well"]


def test_a_missed_check_in_at_a_new_home_opens_a_case_there(world, cast, person):
    raise_alarm(world, person)
    world.move(person.id, cast.homes[FAR_GRID])
    assert miss_next_day(world) == 2
    assert world.row("intake", "SELECT grid FROM cases WHERE danger ORDER BY reported_at DESC LIMIT 1") == (
        FAR_GRID,
    )


def test_a_missed_check_in_opens_a_case_if_its_alarm_was_answered(world, person):
    raise_alarm(world, person)
    with world.cell.databases["intake"].engine.begin() as connection:
        connection.exec_driver_sql("UPDATE cases SET state = 'answered' WHERE danger")
    assert miss_next_day(world) == 2
