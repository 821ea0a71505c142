from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.changes import Change, PersonStatus
from contracts.dispatch import events as dispatch
from contracts.intake import events as intake
from contracts.intake.events import WeekSummed
from contracts.intake.incident_events import IncidentNews
from contracts.notify.commands import ChangeNotifications
from contracts.notify.events import Notice, NoticesDue
from contracts.notify.queries import GetNotifications, PreviewTexts
from contracts.notify.views import NotificationSettings
from contracts.procedures import CaseAudience, Restriction
from contracts.registry.events import AccountOpened, PersonChanged, PersonDeleted, Reach, ReachChanged
from contracts.vocabulary import Card, DeliveryChannel, Role
from services.notify.delivery import handlers, preferences
from services.notify.message.queries import preview_texts
from services.notify.service import COMMANDS, EVENTS
from tests.contract.samples.incidents import CHANGED
from tests.integration.notify.message.test_telling import A_LOOP, ACCOUNTS, LAMP, hear, mark, messages, person
from tests.support.messages import a_command, an_event, answer_of, rows, sent
from tests.unit.notify.builders import AT, CASE, DISPATCHER, NUMBER, OFFICER, REPORTER, WORKER
from tests.unit.notify.builders import an_event as a_fact

SMS, WECHAT = DeliveryChannel.SMS, DeliveryChannel.WECHAT
ANSWERED = ("intake", a_fact(intake.CaseAnswered))
Clock = Callable[[str], None]


@pytest.fixture
def at(database: Database) -> Clock:
    """Set the cell's clock to a local time of today or tomorrow, always forward."""

    def set_to(local: str) -> None:
        with database.engine.begin() as connection:
            there: datetime = connection.execute(sa.text("SELECT cell_now() + interval '8 h'")).scalar_one()
            hour, minute = map(int, local.split(":"))
            wanted = there.replace(hour=hour, minute=minute, second=0)
            wanted += timedelta(days=wanted <= there)
            moved = sa.text("UPDATE cell_clock SET ahead = ahead + :by")
            connection.execute(moved, {"by": wanted - there})

    set_to("12:00")
    return set_to


def reach(database: Database, person: UUID, *channels: DeliveryChannel, version: int = 1) -> None:
    told = ReachChanged(persons=(Reach(person_id=person, version=version, channels=channels),))
    EVENTS.process(database, [an_event(told, subject=str(uuid4()), sequence=1, source="registry")])


def handed_over(database: Database) -> list[Notice]:
    """Hand over what is due, and return all that registry was ever given."""
    handlers.hand_over(database)
    batches = [
        msgspec.json.decode(each.data, type=NoticesDue)
        for each in sent(database)
        if each.type == NoticesDue.type
    ]
    return [notice for batch in batches for notice in batch.notices]


def test_a_reporter_who_does_not_look_is_sent_the_answer_once(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    hear(database, ("registry", LAMP), *A_LOOP[:7])
    assert handed_over(database) == []
    at("12:02")
    (notice,) = handed_over(database)
    assert (notice.person_id, notice.template, notice.channels) == (REPORTER, "case.answered", (SMS,))
    assert (notice.number, notice.path) == (NUMBER, f"/cases/{CASE}")
    assert (notice.subject_zh, "“路灯故障”" in notice.text_zh) == ("路灯故障", True)
    assert handed_over(database) == [notice]
    assert rows(database, "SELECT * FROM planned_delivery") == []


def test_a_notice_has_only_the_number_of_a_case_that_has_become_private(
    database: Database, at: Clock
) -> None:
    reach(database, REPORTER, SMS)
    private = a_fact(intake.CaseDangerConfirmed, restriction=Restriction(audience=CaseAudience.CENTRE))
    hear(database, ("registry", LAMP), *A_LOOP[:7], ("intake", private))
    at("12:02")
    (notice,) = handed_over(database)
    assert (notice.subject_zh, NUMBER in notice.text_zh, NUMBER in notice.text_en) == ("", True, True)


@pytest.mark.parametrize(("is_undone", "count"), [(False, 0), (True, 1)])
def test_nothing_is_sent_to_somebody_who_has_died(
    database: Database, at: Clock, *, is_undone: bool, count: int
) -> None:
    reach(database, REPORTER, SMS)
    hear(database, ANSWERED)
    death = PersonChanged(person_id=REPORTER, change=Change.DEATH, status=PersonStatus.DECEASED)
    undoing = replace(death, change=Change.DEATH_UNDONE, status=PersonStatus.RESIDENT)
    for sequence, told in enumerate([death, undoing][: 1 + is_undone], 1):
        EVENTS.process(database, [an_event(told, subject="person", sequence=sequence, source="registry")])
    at("12:02")
    assert len(handed_over(database)) == count
    assert rows(database, "SELECT * FROM planned_delivery") == []


def test_who_has_read_a_message_meanwhile_is_not_sent_it(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    hear(database, ANSWERED)
    (message,) = messages(database, REPORTER).items
    mark(database, message.message_id, by=REPORTER)
    at("12:02")
    assert handed_over(database) == []
    assert rows(database, "SELECT * FROM planned_delivery") == []


def test_nothing_is_planned_for_people_whom_no_channel_reaches(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    reach(database, REPORTER, version=2)
    # Late, as two batches may overtake each other.
    reach(database, REPORTER, SMS, version=1)
    hear(database, ANSWERED)
    assert rows(database, "SELECT * FROM planned_delivery") == []


def test_what_is_due_at_night_is_sent_in_the_morning(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    at("20:59")
    hear(database, ANSWERED)
    at("21:05")
    assert handed_over(database) == []
    at("07:29")
    assert handed_over(database) == []
    at("07:31")
    assert [each.template for each in handed_over(database)] == ["case.answered"]


@pytest.mark.parametrize(
    ("fact", "channels", "is_read", "repeats"),
    [
        (intake.CaseReporterAsked, (WECHAT, SMS), False, [(SMS,)]),
        (intake.CaseReporterAsked, (WECHAT, SMS), True, []),
        (intake.CaseReporterAsked, (WECHAT,), False, []),
        (intake.CaseReporterAsked, (SMS, DeliveryChannel.EMAIL), False, []),
        (intake.CaseAnswered, (WECHAT, SMS), False, []),
    ],
)
def test_only_a_mandatory_message_that_stays_unread_after_wechat_takes_the_next_channel(
    database, at, *, fact, channels, is_read, repeats
):
    reach(database, REPORTER, *channels)
    hear(database, ("intake", a_fact(fact)))
    at("12:02")
    (first,) = handed_over(database)
    if is_read:
        mark(database, messages(database, REPORTER).items[0].message_id, by=REPORTER)
    at("12:15")
    assert handed_over(database) == [first]
    at("12:19")
    assert handed_over(database) == [first, *(replace(first, channels=each) for each in repeats)]
    assert rows(database, "SELECT * FROM planned_delivery") == []


def test_an_unread_message_is_not_repeated_at_night(database, at):
    reach(database, REPORTER, WECHAT, SMS)
    hear(database, ("intake", a_fact(intake.CaseReporterAsked)))
    for time, count in (("20:55", 1), ("21:20", 1), ("07:31", 2)):
        at(time)
        assert len(handed_over(database)) == count
    assert handed_over(database)[-1].channels == (SMS,)


def choose(database: Database, **chosen: Any) -> None:
    given = {"person": REPORTER, "channels": '["sms"]', "optional": True, "daily": False} | chosen
    statement = "INSERT INTO preference VALUES (:person, CAST(:channels AS jsonb), :optional, :daily)"
    with database.engine.begin() as connection:
        connection.execute(sa.text(statement), given)


def test_who_declines_is_not_sent_what_was_planned_before(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    hear(database, ANSWERED, ("intake", a_fact(intake.CaseReporterAsked)))
    choose(database, optional=False)
    at("12:02")
    assert [each.template for each in handed_over(database)] == ["case.asked"]


def test_the_news_of_a_day_are_one_message_in_the_evening(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    choose(database, daily=True)
    hear(database, *A_LOOP)
    at("12:02")
    assert handed_over(database) == []
    at("18:01")
    (notice,) = handed_over(database)
    assert (notice.template, notice.number, notice.path) == ("daily", "3", "/messages")
    assert notice.text_zh.count("\n") == 2


def test_the_news_of_a_day_stay_together_however_many_people_have_some(
    database: Database, at: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(handlers, "BATCH_SIZE", 3)
    neighbour = UUID(int=200)
    for each in (REPORTER, neighbour):
        reach(database, each, SMS)
        choose(database, person=each, daily=True)
    for kind in (intake.CaseAnswered, intake.CaseChecked):
        theirs = a_fact(kind, case_id=UUID(int=300), reporter_id=neighbour)
        hear(database, ("intake", a_fact(kind)), ("intake", theirs))
    at("12:02")
    assert handed_over(database) == []
    at("18:01")
    assert [(each.person_id, each.number) for each in handed_over(database)] == [
        (REPORTER, "2"),
        (neighbour, "2"),
    ]


def test_what_somebody_chooses_is_shown_and_applies_to_what_waits(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    hear(database, ANSWERED)
    command = ChangeNotifications(command_id=uuid4(), channels=(WECHAT, SMS), optional=False, daily=False)
    (body,) = COMMANDS.process(database, [a_command(command, person(REPORTER))])
    found = preferences.get_preferences(database, person(REPORTER), GetNotifications())
    assert msgspec.convert(answer_of(body), NotificationSettings) == found
    assert found == NotificationSettings(
        channels=(WECHAT, SMS), reached_by=(SMS,), optional=False, daily=False
    )
    at("12:02")
    assert handed_over(database) == []


def test_whoever_has_chosen_nothing_is_told_by_any_channel(database: Database) -> None:
    found = preferences.get_preferences(database, person(REPORTER), GetNotifications())
    assert (found.channels, found.reached_by, found.optional) == (tuple(DeliveryChannel), (), True)


def test_a_channel_is_named_once(database: Database) -> None:
    command = ChangeNotifications(command_id=uuid4(), channels=(SMS, SMS), optional=True, daily=False)
    (body,) = COMMANDS.process(database, [a_command(command, person(REPORTER))])
    assert answer_of(body)["code"] == "invalid"


def test_nothing_is_left_of_somebody_whose_data_was_deleted(database: Database, at: Clock) -> None:
    reach(database, REPORTER, SMS)
    choose(database)
    hear(database, ANSWERED)
    deleted = PersonDeleted(person_id=REPORTER)
    EVENTS.process(database, [an_event(deleted, subject="deletion", sequence=1, source="registry")])
    for table in ("planned_delivery", "preference", "message"):
        assert rows(database, f"SELECT * FROM {table}") == []  # noqa: S608 - a constant
    at("12:02")
    assert handed_over(database) == []


def test_an_officer_without_software_is_led_to_the_orders(database: Database, at: Clock) -> None:
    hear(database, *(("registry", each) for each in ACCOUNTS))
    reach(database, OFFICER, DeliveryChannel.EMAIL)
    hear(database, ("dispatch", a_fact(dispatch.WorkOrderOffered)))
    at("12:02")
    (notice,) = handed_over(database)
    assert (notice.template, notice.path, notice.mandatory) == ("order.offered", "/orders", True)


def test_danger_wakes_those_who_have_to_act_at_once(database, at):
    hear(database, *(("registry", each) for each in ACCOUNTS))
    for each in (DISPATCHER, WORKER, OFFICER):
        reach(database, each, SMS)
        choose(database, person=each, optional=False, channels="[]")
    at("02:00")
    hear(
        database,
        *(("intake", a_fact(each, danger=True)) for each in (intake.CaseReported, intake.CaseClassified)),
    )
    assert {(each.person_id, each.template, each.urgent) for each in handed_over(database)} == {
        (DISPATCHER, "case.danger", True),
        (WORKER, "case.danger", True),
        (OFFICER, "order.danger", True),
    }


def test_a_proposed_incident_wakes_the_centre_and_a_passed_estimate_the_lead_too(database, at):
    centre, company = UUID(int=401), UUID(int=402)
    hear(
        database,
        ("registry", AccountOpened(account_id=centre, roles=(Role.DISPATCHER,))),
        ("registry", AccountOpened(account_id=company, roles=(Role.DEPARTMENT,), department="GRS")),
    )
    for each in (centre, company):
        reach(database, each, DeliveryChannel.EMAIL)
    at("23:30")
    for news in IncidentNews:
        EVENTS.process(
            database, [an_event(replace(CHANGED, news=news), subject=news, sequence=1, source="intake")]
        )
    assert {
        (each.person_id, each.template)
        for each in handed_over(database)
        if each.person_id in {centre, company}
    } == {
        (centre, "incident.proposed"),
        (centre, "incident.proposal_overdue"),
        (centre, "incident.estimate_passed"),
        (company, "incident.estimate_passed"),
    }


def test_a_leader_gets_the_weeks_figures_and_programs_for_cases_do_not(database, at):
    leader = UUID(int=400)
    hear(database, ("registry", AccountOpened(account_id=leader, roles=(Role.INSPECTOR,))))
    reach(database, leader, DeliveryChannel.EMAIL)
    week = WeekSummed(monday=AT.date(), reported=44, closed=41, open=35, late=2, at=AT)
    EVENTS.process(database, [an_event(week, subject="week", sequence=1, source="intake")])
    at("12:02")
    (notice,) = handed_over(database)
    assert (notice.text_zh, notice.path) == (
        "上周全区收到上报44件，期间结案41件。现在在办35件，其中超期2件。",
        "/cockpit/review#unit=week",
    )
    assert [each.text_zh for each in messages(database, leader, everything=True).items] == [notice.text_zh]
    assert messages(database, leader, votes=True).unread == messages(database, leader).unread == 0


def test_an_operator_reads_every_text_with_the_latest_case(database):
    hear(database, ("registry", LAMP), A_LOOP[0], ANSWERED)
    operator = Principal(subject="an operator", roles=frozenset({Role.OPERATOR}))
    texts = {each.template: each for each in preview_texts(database, operator, PreviewTexts()).items}
    assert "“路灯故障 尾号0123”" in texts["order.offered"].text_zh
    assert [texts[each].kind for each in ("case.danger", "case.archived")] == ["urgent", None]
    with pytest.raises(Forbidden):
        preview_texts(database, person(REPORTER), PreviewTexts())


@pytest.mark.parametrize("confidential", [True, False])
def test_a_notice_says_when_its_confidential_report_was_made(
    database: Database, at: Clock, *, confidential: bool
) -> None:
    reach(database, REPORTER, SMS)
    reported = a_fact(intake.CaseReported, restriction=Restriction(confidential=confidential))
    hear(database, ("intake", reported), ANSWERED)
    at("12:02")
    assert {each.secret_since for each in handed_over(database)} == {AT if confidential else None}


def remind(database: Database, kind: type, number: int, **fields: Any) -> None:
    fact = a_fact(kind, case_id=UUID(int=500 + number), number=f"QT-2026-{number:06}", **fields)
    EVENTS.process(database, [an_event(fact, subject=str(uuid4()), sequence=1, source="dispatch")])


def test_reminders_of_orders_are_sent_as_one_and_a_danger_does_not_wait(
    database: Database, at: Clock
) -> None:
    hear(database, *(("registry", each) for each in ACCOUNTS))
    reach(database, OFFICER, DeliveryChannel.WECOM)
    remind(database, dispatch.WorkOrderCardShown, 1, card=Card.YELLOW, party="CGJ")
    with database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE cell_clock SET ahead = ahead + interval '30 s'"))
    remind(database, dispatch.WorkOrderCardShown, 2, card=Card.RED, party="CGJ")
    remind(database, dispatch.WorkOrderOfferedAgain, 3)
    remind(database, dispatch.WorkOrderOfferedAgain, 4, danger=True)
    (danger,) = handed_over(database)
    assert danger.urgent
    with database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE cell_clock SET ahead = ahead + interval '31 s'"))
    _, one = handed_over(database)
    assert (one.template, one.mandatory, one.path) == ("order.overdue", True, "/orders")
    assert [line[:2] for line in one.text_zh.splitlines()] == ["3条", "红牌", "催签", "黄牌"]


def test_a_text_message_stands_only_for_reminders_of_its_own_template(database: Database, at: Clock) -> None:
    hear(database, *(("registry", each) for each in ACCOUNTS))
    reach(database, OFFICER, WECHAT, SMS)
    for number in (1, 2):
        remind(database, dispatch.WorkOrderCardShown, number, card=Card.RED, party="CGJ")
    remind(database, dispatch.WorkOrderOfferedAgain, 3)
    at("12:02")
    first = handed_over(database)
    assert sorted(each.template for each in first) == ["order.offered_again", "order.overdue"]
    at("12:19")
    repeats = {(each.notice_id, each.channels) for each in handed_over(database)[2:]}
    assert repeats == {(each.notice_id, (SMS,)) for each in first}


def test_the_centre_has_one_unread_reminder_for_each_unit(database: Database) -> None:
    hear(database, *(("registry", each) for each in ACCOUNTS))
    for number, department in enumerate(["AAA", "AAA", "BBB", "AAA"]):
        remind(database, dispatch.WorkOrderOfferedAgain, number, department=department, at=AT)
    other, first = messages(database, DISPATCHER).items
    assert ("另有2条" in first.text_zh, "另有" in other.text_zh) == (True, False)
    mark(database, first.message_id, by=DISPATCHER)
    remind(database, dispatch.WorkOrderOfferedAgain, 5, department="AAA")
    remind(database, dispatch.WorkOrderOfferedAgain, 6, department="AAA", danger=True)
    assert len(messages(database, DISPATCHER).items) == 4
