from datetime import date, datetime, timedelta
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.principal import SHARED_PHONE, Principal
from chassis.refusal import Refusal
from contracts.registry.commands.rounds import EndCommitment, FinishErrand, HandInErrand, TakeErrand
from contracts.registry.commands.watches import AgreeWatch, LeaveWatch, ReportAway, SeeWell
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.queries.rounds import GetHomeLedger, ListEntries, ListWatches, RevealWatchContacts
from ops.runtime.delivery import find_problems
from services.registry.care.rounds.queries import get_ledger, list_entries
from services.registry.care.watches import contacts, handlers, queries
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.own_data import get_own_record
from services.registry.residents.changes.handlers import apply_person_changes
from services.retention import delete_old
from tests.integration.registry.accounts.test_codes import NOBODY
from tests.integration.registry.care.test_rounds import NEIGHBOUR, WORKER, the_round, wrote
from tests.integration.registry.residents.test_people import (
    CLERK,
    DISPATCHER,
    FOREIGNER,
    HOME,
    NEXT_DOOR,
    PHONE,
    do,
    everything,
)
from tests.support.messages import data_of, rows, sent
from tests.unit.registry.neighbours import moving, registering

ELDER, LEFT, RIGHT, DAUGHTER, STRANGER = (UUID(int=each) for each in range(1, 6))
ID, SIGN = uuid4(), "厨房的窗帘拉开了"


def resident(person_id):
    return Principal(subject=str(person_id), roles=frozenset({"resident"}))


def unproven(person_id):
    """Somebody who has signed in as this person on a shared phone, without the proof."""
    return Principal(subject=str(person_id), roles=frozenset({"resident"}), scope=SHARED_PHONE)


def local(moment):
    """A day and time of April 2030, whose first day is a Monday."""
    return datetime.fromisoformat(f"2030-04-{moment}+08:00")


def at(town, moment):
    """Move the clock, and return what the timer then says."""
    with town.engine.begin() as connection:
        connection.execute(
            sa.text("UPDATE cell_clock SET ahead = :at - clock_timestamp()"), {"at": local(moment)}
        )
    before = len(sent(town))
    for _ in range(5):
        apply_person_changes(town)
        handlers.raise_alarms(town)
    return [each.type.split(".")[2] for each in sent(town)[before:]]


def step(town, kind, by, **given):
    (answer,) = do(town, kind(**{"command_id": uuid4(), "commitment_id": ID} | given), by=by)
    return answer.get("code") or answer["state"]


def agree(town, by=WORKER, **changes):
    terms = {"person_id": ELDER, "neighbours": (LEFT, RIGHT), "weekdays": (1, 2, 3, 5), "hour": 9}
    return step(town, AgreeWatch, by, **terms | {"about": SIGN, "signed": True, "kin_phone": PHONE} | changes)


def seen_by(town, principal, **asked):
    return queries.list_watches(town, principal, ListWatches(**asked)).items


def ended_for(town, principal):
    return [(each.ending, each.reason) for each in queries.list_watches(town, principal, ListWatches()).ended]


def changes(town):
    """What the grid worker is told, and which helpers are told with them."""
    found = [data_of(each) for each in sent(town) if each.type == "registry.watch.changed.v1"]
    assert not any(word in str(found) for word in (HOME, str(ELDER)))
    return [(each["change"], [*map(UUID, each["helpers"])]) for each in found]


def dies(town, person_id):
    with town.engine.begin() as connection:
        connection.execute(
            sa.text("UPDATE person SET died_on = '2030-04-01' WHERE person_id = :id"), {"id": person_id}
        )


@pytest.fixture
def town(estate):
    do(estate, registering(HOME, person_id=ELDER), registering(HOME, person_id=DAUGHTER, phone=PHONE))
    do(estate, *(registering(NEXT_DOOR, person_id=each) for each in (LEFT, RIGHT, STRANGER)))
    at(estate, "01T12:00")
    return estate


def test_a_missed_sign_reaches_the_pair_then_the_worker_and_then_becomes_a_case(town):
    assert agree(town) == "open"
    assert at(town, "02T08:59") == []
    assert at(town, "02T09:00") == ["missed"]
    assert data_of(sent(town)[-1])["neighbours"] == [str(LEFT), str(RIGHT)]
    later = [
        at(town, each) for each in ("02T09:59", "02T10:00", "02T10:59", "02T11:00", "03T08:59", "03T09:00")
    ]
    assert later == [[], ["worker_called"], [], ["escalated"], [], ["missed"]]
    assert not any(word in str(data_of(each)) for each in sent(town) for word in (HOME, str(ELDER)))
    assert SIGN.encode() not in everything(town)


def test_a_sign_counts_until_the_next_agreed_day(town):
    agree(town)
    for day in ("02", "03"):
        assert at(town, f"{day}T07:00") == []
        assert step(town, SeeWell, resident(LEFT)) == "open"
    assert (at(town, "04T12:00"), at(town, "05T09:00")) == ([], ["missed"])


def test_a_sign_of_yesterday_that_arrives_today_stops_no_alarm(town):
    agree(town)
    at(town, "02T09:30")
    assert step(town, SeeWell, resident(LEFT), done_at=local("01T18:00")) == "missed"
    assert step(town, SeeWell, WORKER, done_at=local("02T09:20")) == "open"
    assert rows(town, "SELECT name, amount, times FROM community_count") == [("minutes_to_door", 20, 1)]


def test_kin_say_that_she_is_away_and_the_watch_goes_on_afterwards(town):
    agree(town)
    at(town, "02T09:30")
    assert step(town, ReportAway, resident(DAUGHTER), until=date(2031, 1, 1)) == "invalid"
    assert step(town, ReportAway, resident(DAUGHTER), until=date(2030, 4, 5)) == "open"
    assert (at(town, "08T08:00"), at(town, "08T09:00")) == ([], ["missed"])


def test_days_without_the_system_make_one_case(town):
    agree(town)
    assert at(town, "10T12:00") == ["missed", "worker_called", "escalated"]


@pytest.mark.parametrize(
    ("hour", "moments"),
    [
        (21, ["02T23:30", "03T00:10"]),
        (21, ["02T21:30", "03T00:10"]),
        (21, ["03T00:10"]),
        (21, ["02T23:30", "03T08:00"]),
        (9, ["02T11:30", "03T06:00"]),
    ],
)
def test_all_is_well_after_midnight_ends_yesterdays_alarm_and_does_not_skip_today(town, hour, moments):
    agree(town, hour=hour)
    for each in moments:
        at(town, each)
    assert step(town, SeeWell, WORKER) == "open"
    assert at(town, f"03T{hour:02}:00") == ["missed"]


def test_a_second_tap_at_night_does_not_skip_today_either(town):
    agree(town, hour=21)
    at(town, "03T00:10")
    assert [step(town, SeeWell, resident(each)) for each in (LEFT, RIGHT)] == ["open", "open"]
    assert at(town, "03T21:00") == ["missed"]
    assert step(town, SeeWell, WORKER, done_at=local("03T00:20")) == "missed"


def test_a_case_that_is_made_after_midnight_does_not_skip_today(town):
    agree(town, hour=21)
    assert (at(town, "03T00:10")[-1], at(town, "03T21:00")) == ("escalated", ["missed"])


def test_an_absence_reported_at_night_by_mistake_is_taken_back_at_once(town):
    agree(town)
    at(town, "02T00:10")
    step(town, ReportAway, resident(LEFT), until=date(2030, 4, 2))
    step(town, SeeWell, resident(LEFT))
    assert at(town, "02T09:00") == ["missed"]


def test_whoever_shares_a_phone_neither_ends_a_watch_nor_pauses_it_for_long(town):
    agree(town)
    for each in (ELDER, LEFT, DAUGHTER):
        assert step(town, LeaveWatch, unproven(each)) == "proof_needed"
        assert step(town, ReportAway, unproven(each), until=date(2030, 4, 4)) == "proof_needed"
    assert at(town, "02T09:00") == ["missed"]
    assert step(town, SeeWell, unproven(LEFT)) == "open"


def test_the_worker_sees_every_absence_while_it_lasts_and_is_told_once_of_a_long_one(town):
    agree(town)
    assert step(town, ReportAway, unproven(LEFT), until=date(2030, 4, 3)) == "open"
    assert (seen_by(town, WORKER)[0].away_reported_by, changes(town)) == ("neighbour", [])
    for _ in range(2):
        step(town, ReportAway, resident(DAUGHTER), until=date(2030, 4, 4))
    assert changes(town) == [("long_absence", [])]
    at(town, "04T23:00")
    (shown,) = seen_by(town, WORKER)
    assert (shown.away_until, shown.away_reported_by, shown.role) == (date(2030, 4, 4), "relative", "staff")
    at(town, "05T08:00")
    assert seen_by(town, WORKER) == ()


@pytest.mark.parametrize(
    ("end", "cause"),
    [
        (lambda town: step(town, LeaveWatch, resident(ELDER)), ("withdrawn", None)),
        (lambda town: step(town, EndCommitment, CLERK, reason="住进养老院"), ("by_staff", "住进养老院")),
        (lambda town: do(town, moving(ELDER, None, date(2030, 4, 2))), ("moved", None)),
    ],
)
def test_the_end_of_a_watch_is_reported_and_listed_for_a_week_with_its_cause_for_the_worker(town, end, cause):
    agree(town)
    at(town, "02T08:00")
    end(town)
    apply_person_changes(town)
    at(town, "09T07:00")
    assert changes(town) == [("ended", [LEFT, RIGHT, DAUGHTER])]
    assert (ended_for(town, WORKER), ended_for(town, resident(LEFT))) == ([cause], [(None, None)])
    assert ended_for(town, resident(STRANGER)) == ended_for(town, NEIGHBOUR) == []
    assert at(town, "17T12:00") == ended_for(town, WORKER) == []


@pytest.mark.parametrize(
    ("by", "named"), [(WORKER, WORKER.subject), (resident(LEFT), None)], ids=["staff", "resident"]
)
def test_a_change_names_its_author_only_if_they_are_staff(town, by, named):
    agree(town)
    step(town, ReportAway, by, until=date(2030, 4, 20))
    assert data_of(sent(town)[-1])["by"] == named


def test_a_new_watch_takes_the_ended_one_off_the_list(town):
    agree(town)
    step(town, LeaveWatch, resident(ELDER))
    agree(town, commitment_id=uuid4())
    assert ended_for(town, WORKER) == []


def test_after_a_death_no_alarm_is_raised_and_only_the_worker_is_told(town):
    agree(town)
    dies(town, ELDER)
    assert seen_by(town, resident(LEFT)) == ()
    assert (at(town, "02T12:00"), changes(town)) == (["changed"] * 2, [("ended", [])])
    assert (ended_for(town, WORKER), ended_for(town, resident(LEFT))) == ([("died", None)], [])


def test_a_watch_that_is_deleted_with_its_person_is_reported(town):
    agree(town)
    with town.writing(NOBODY) as uow:
        delete_person(uow, ELDER, at=uow.now)
    assert changes(town) == [("deleted", [LEFT, RIGHT, DAUGHTER])]
    assert rows(town, "SELECT 1 FROM commitment") == []


@pytest.mark.parametrize(("who", "told"), [(LEFT, [("neighbour_left", [])]), (DAUGHTER, [])])
@pytest.mark.parametrize("how", ["leaves", "moves", "dies", "is deleted"])
def test_the_worker_is_told_once_of_a_lost_neighbour_and_not_of_a_relative(town, how, who, told):
    agree(town)
    at(town, "02T07:00")
    if how == "leaves":
        step(town, LeaveWatch, resident(who))
    elif how == "moves":
        do(town, moving(who, "c02-g02-s11-d1-h101", date(2030, 4, 2)))
    elif how == "dies":
        dies(town, who)
    else:
        with town.writing(NOBODY) as uow:
            delete_person(uow, who, at=uow.now)
    at(town, "02T08:00")
    assert (changes(town), at(town, "02T09:00")) == (told, ["missed"])


def test_the_deletion_of_somebody_else_at_home_ends_no_watch(town):
    agree(town)
    with town.writing(NOBODY) as uow:
        delete_person(uow, DAUGHTER, at=uow.now)
    assert at(town, "02T09:00") == ["missed"]


def test_a_neighbour_leaves_without_a_reason_and_the_worker_finds_another(town):
    agree(town)
    assert seen_by(town, WORKER) == ()
    step(town, LeaveWatch, resident(LEFT))
    assert (seen_by(town, resident(LEFT)), seen_by(town, WORKER)[0].neighbours) == ((), 1)
    agree(town, commitment_id=uuid4(), neighbours=(RIGHT, STRANGER))
    assert at(town, "02T09:00") == ["missed"]


def test_a_watch_that_she_has_ended_is_deleted_after_thirty_days_and_a_promise_is_not(town):
    agree(town)
    wrote(town, household=HOME, promise="带药上门", promise_by=date(2030, 4, 1))
    wrote(town, heard="药已送到", keeps=the_round(town).items[0].commitment_id)
    assert step(town, LeaveWatch, resident(ELDER)) == "ended"
    assert at(town, "02T12:00") == []
    for days, left in ((29, ["promise", "watch"]), (31, ["promise"])):
        delete_old(town, now=local("01T12:00") + timedelta(days=days))
        assert [kind for (kind,) in rows(town, "SELECT kind FROM commitment ORDER BY 1")] == left


def test_nobody_else_sees_a_watch_and_the_dispatcher_only_while_it_is_a_case(town):
    agree(town)
    at(town, "02T11:00")
    case_id = UUID(data_of(sent(town)[-1])["case_id"])
    for other in (resident(STRANGER), NEIGHBOUR, FOREIGNER):
        assert seen_by(town, other, household=HOME) == seen_by(town, other, case_id=case_id) == ()
        assert step(town, SeeWell, other) == "not_found"
    assert (len(seen_by(town, DISPATCHER)), len(seen_by(town, DISPATCHER, case_id=case_id))) == (0, 1)
    step(town, SeeWell, CLERK)
    assert seen_by(town, DISPATCHER, case_id=case_id) == ()


@pytest.mark.parametrize(
    ("changes", "code"),
    [
        ({"signed": False}, "evidence_missing"),
        ({"neighbours": (LEFT, LEFT)}, "invalid"),
        ({"weekdays": (8,)}, "invalid"),
        ({"kin_phone": "199"}, "invalid"),
        ({"kin_phone": None, "kin_name": "儿子"}, "invalid"),
        ({"by": NEIGHBOUR}, "not_found"),
    ],
)
def test_a_watch_needs_consent_two_neighbours_and_days(town, changes, code):
    assert agree(town, **changes) == code


@pytest.mark.parametrize(
    "look",
    [
        the_round,
        lambda town: list_entries(town, WORKER, ListEntries()),
        lambda town: get_ledger(town, WORKER, GetHomeLedger(household=HOME)),
        lambda town: seen_by(town, WORKER, household=HOME),
    ],
)
def test_a_person_sees_who_has_looked_on_which_day(town, look):
    agree(town)
    wrote(town, household=HOME, promise="带药上门", promise_by=date(2030, 4, 1))
    look(town)
    look(town)
    record = get_own_record(town, resident(ELDER), GetOwnRecord())
    assert [each.revealed_to for each in record.seen_by] == [WORKER.subject]
    assert SIGN in {each.text for each in record.notes}


def test_after_a_death_the_papers_of_an_errand_only_go_back(town):
    said = {"about": "补办证件", "scope": "代为申请", "deputy": "李晓明", "originals": ("身份证",)}
    step(
        town, TakeErrand, WORKER, household=HOME, person_id=ELDER, until=date(2030, 5, 1), signed=True, **said
    )
    assert not the_round(town).items[0].lapsed
    dies(town, ELDER)
    assert the_round(town).items[0].lapsed
    assert step(town, HandInErrand, WORKER, office="区残联") == "illegal_transition"
    assert step(town, EndCommitment, WORKER, reason="不用办了") == "evidence_missing"
    assert step(town, FinishErrand, WORKER, signed=True) == "kept"


@pytest.mark.parametrize(
    ("when", "then"), [("02T08:00", ["missed", "worker_called"]), ("02T09:30", ["worker_called"])]
)
def test_a_new_pair_silences_no_alarm_of_the_day(town, when, then):
    agree(town)
    at(town, when)
    agree(town, commitment_id=uuid4(), neighbours=(RIGHT, STRANGER))
    assert at(town, "02T10:00") == then


def test_an_absence_that_arrives_days_late_silences_no_alarm(town):
    agree(town)
    at(town, "02T09:30")
    assert (
        step(town, ReportAway, resident(DAUGHTER), until=date(2030, 4, 7), done_at=local("01T13:00"))
        == "missed"
    )


def test_a_neighbour_who_has_moved_is_missed_and_sees_nothing(town):
    agree(town)
    at(town, "02T08:00")
    do(town, moving(LEFT, "c02-g02-s11-d1-h101", date(2030, 4, 2)))
    assert (seen_by(town, resident(LEFT)), seen_by(town, WORKER)[0].neighbours) == ((), 1)
    assert step(town, SeeWell, resident(LEFT)) == "not_found"


def test_the_first_case_keeps_its_address_on_the_second_day(town):
    agree(town)
    at(town, "02T11:00")
    first = UUID(data_of(sent(town)[-1])["case_id"])
    assert at(town, "03T11:00")[-1] == "escalated"
    assert [len(seen_by(town, DISPATCHER, case_id=each)) for each in (first, uuid4())] == [1, 0]


def test_doctor_says_when_no_alarm_would_reach_a_phone(town):
    url = town.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    assert list(find_problems({}, url)) == []
    agree(town)
    assert "watch.missed" in next(find_problems({}, url))


POLICE = Principal(subject=str(uuid4()), roles=frozenset({"department"}), scope={"department": "GA"})
COMMITTEE = Principal(subject=str(uuid4()), roles=frozenset({"committee"}), scope=CLERK.scope)
EVERYBODY = ["person", "neighbour", "neighbour", "relative"]


def to_ring(town, principal, field="role", **asked):
    context = Context(principal=principal, correlation_id=str(uuid4()))
    try:
        found = contacts.reveal_contacts(town, context, RevealWatchContacts(commitment_id=ID, **asked))
    except Refusal as refusal:
        return refusal.code
    return [getattr(each, field) for each in found.items]


def test_whoever_answers_an_alarm_has_people_to_ring_while_it_lasts(town):
    agree(town)
    staff = (WORKER, CLERK, COMMITTEE, DISPATCHER)
    assert to_ring(town, WORKER) == "no_watch_alarm"
    at(town, "02T09:00")
    assert [to_ring(town, each) for each in staff] == [EVERYBODY, EVERYBODY, "not_found", "not_found"]
    for moment in ("02T11:00", "03T09:00"):
        at(town, moment)
        assert [to_ring(town, each) for each in staff] == [EVERYBODY] * 4
    assert {to_ring(town, each) for each in (FOREIGNER, NEIGHBOUR, POLICE, resident(LEFT))} == {"not_found"}
    step(town, SeeWell, WORKER)
    assert {to_ring(town, each) for each in staff} == {"no_watch_alarm"}


def test_a_department_gets_address_and_numbers_only_by_the_order_of_this_alarm(town):
    agree(town)
    at(town, "02T11:00")
    case_id = seen_by(town, WORKER)[0].case_id
    assert [len(seen_by(town, POLICE, case_id=case_id, has_order=each)) for each in (True, False)] == [1, 0]
    assert to_ring(town, POLICE, case_id=case_id, has_order=True) == EVERYBODY
    assert to_ring(town, POLICE, case_id=uuid4(), has_order=True) == "not_found"
    step(town, LeaveWatch, resident(ELDER))
    assert to_ring(town, POLICE, case_id=case_id, has_order=True) == EVERYBODY


def test_each_look_up_is_on_the_record_of_everybody_who_still_takes_part(town):
    agree(town)
    at(town, "02T09:00")
    dies(town, RIGHT)
    assert [to_ring(town, WORKER, "phone")[-1] for _ in range(2)] == [PHONE] * 2
    logged = rows(
        town, "SELECT person_id, count(*) FROM reveal WHERE reason ^@ '邻里守望' GROUP BY 1 ORDER BY 1"
    )
    assert logged == [(ELDER, 2), (LEFT, 2), (DAUGHTER, 2)]
