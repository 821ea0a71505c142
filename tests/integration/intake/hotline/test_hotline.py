"""Questions answered on the spot, the city's tickets, and a previous system's cases."""

from datetime import UTC, date, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.intake import hotline_queries as asks
from contracts.intake.commands.cases import WithdrawCase
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.hotline import (
    AddHistory,
    ChangeTicketDeadline,
    ImportTicket,
    RecordQuestion,
    RemoveHistory,
    Renumbering,
    UpdateTicket,
    WithdrawQuestion,
)
from contracts.intake.commands.notes import WriteReply
from contracts.intake.queries import GetCase, ListNearbyCases
from contracts.intake.views.cases import CityTicket
from contracts.intake.views.hotline import HistoricalCase, ProgressOfCase, TicketReceipt
from services.intake.case.model.errors import PhoneWithheld, ReporterUnknown
from services.intake.case.queries.cases import get_case
from services.intake.hotline import history, open_tickets, progress, questions, tickets
from services.intake.hotline.ticket_results import find_ticket_results
from services.intake.triage.nearby import list_nearby_cases
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    INSPECTOR,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    TEXT,
    a_merging,
    code_of,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake

HOTLINE, COLLEAGUE, OPERATOR = somebody("hotline"), somebody("hotline"), somebody("operator")
NEXT_DOOR = somebody("clerk", community="c02")
ASKED, ANSWER = "高龄津贴在哪里申请？", "带身份证到社区服务中心办理。"
DUE = datetime(2031, 3, 7, 9, tzinfo=UTC)


def answer_question(intake: Intake, by: Principal, **fields: Any) -> UUID:
    command = RecordQuestion(command_id=uuid4(), question_id=uuid4(), text=ASKED, answer=ANSWER, **fields)
    assert isinstance(intake.ask((command, by))[0], bytes)
    return command.question_id


def offered(intake: Intake, to: Principal, text: str = "老人的高龄津贴怎么申请") -> list[str]:
    found = questions.find_answers(intake.database, to, asks.FindAnswers(text=text))
    return [each.answer for each in found.items]


def a_ticket(number: str, **fields: Any) -> ImportTicket:
    given = {"due_at": DUE, "occurred_at": None, "caller": None, "confidential": False} | fields
    return ImportTicket(
        command_id=uuid4(), case_id=uuid4(), ticket=number, grid="c01-g01", text=TEXT, address="", **given
    )


def imported(intake: Intake, *given: ImportTicket) -> list[TicketReceipt]:
    outcomes = intake.ask(*((each, HOTLINE) for each in given))
    return [msgspec.json.decode(each, type=TicketReceipt) for each in outcomes if isinstance(each, bytes)]


def rows_by_table(intake: Intake) -> dict[str, int]:
    with intake.database.reading() as connection:
        names = connection.scalars(
            sa.text("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        ).all()
        return {name: connection.scalar(sa.text(f"SELECT count(*) FROM {name}")) for name in names}  # noqa: S608


def test_an_answered_question_is_found_by_its_desk_and_by_who_asked_and_makes_no_case(intake: Intake) -> None:
    answer_question(intake, HOTLINE, caller=RESIDENT.account)
    answer_question(intake, CLERK)

    def found(by: Principal, **query: Any) -> int:
        return len(questions.find_questions(intake.database, by, asks.FindQuestions(**query)).items)

    assert [found(each, q="津贴 身份证") for each in (COLLEAGUE, CLERK, NEXT_DOOR)] == [1, 1, 0]
    assert [found(each, callers=(RESIDENT.account,)) for each in (COLLEAGUE, CLERK)] == [1, 0]
    assert [found(COLLEAGUE, q="医保"), found(COLLEAGUE), found(COLLEAGUE, callers=(uuid4(),))] == [0, 0, 0]
    own = (
        questions.list_own_questions(intake.database, each, asks.ListOwnQuestions())
        for each in (RESIDENT, NEIGHBOUR)
    )
    assert [len(each.items) for each in own] == [1, 0]
    assert rows_by_table(intake)["cases"] == 0
    with pytest.raises(Forbidden):
        found(RESIDENT, q="津贴")


def test_a_shared_answer_and_a_ready_made_text_are_offered_until_the_answer_is_marked_wrong(
    intake: Intake,
) -> None:
    answer_question(intake, HOTLINE)
    assert offered(intake, COLLEAGUE) == []
    ready = "高龄津贴每季度发放一次。"
    intake.ask((WriteReply(command_id=uuid4(), reply_id=uuid4(), text=ready, shared=True), OPERATOR))
    shared = answer_question(intake, CLERK, shared=True)
    assert (offered(intake, NEXT_DOOR), offered(intake, NEXT_DOOR, "楼下的井盖坏了")) == ([ANSWER, ready], [])
    wrong = WithdrawQuestion(command_id=uuid4(), question_id=shared)
    assert code_of(intake.ask((wrong, NEXT_DOOR))[0]) == "not_found"
    intake.ask((wrong, HOTLINE))
    assert offered(intake, NEXT_DOOR) == [ready]
    (kept,) = questions.find_questions(intake.database, CLERK, asks.FindQuestions(q="津贴")).items
    assert kept.withdrawn_at is not None


@pytest.mark.parametrize("desk", [HOTLINE, CLERK])
def test_a_callers_words_make_a_report_confidential_without_a_tick(intake: Intake, desk: Principal) -> None:
    case = reported(intake, desk, text="楼顶有人加盖，来电人要求保密", category="0202")
    assert (case.confidential, case.state) == (True, "reported")


@pytest.mark.parametrize(
    ("text", "is_secret"), [("别说是我", True), ("还没修", False), ("热线答复：可以匿名举报", False)]
)
def test_a_second_call_can_ask_for_secrecy(intake: Intake, text: str, *, is_secret: bool) -> None:
    (ticket,) = imported(intake, a_ticket("1"))
    added = receipt(intake.ask((AddText(command_id=uuid4(), case_id=ticket.case_id, text=text), HOTLINE))[0])
    case = get_case(intake.database, DISPATCHER, GetCase(case_id=ticket.case_id))
    assert (case.confidential, case.version) == (is_secret, added.version)


def test_a_question_that_asks_for_secrecy_is_not_shared(intake: Intake) -> None:
    asked = RecordQuestion(
        command_id=uuid4(), question_id=uuid4(), text=f"{ASKED}请保密", answer=ANSWER, shared=True
    )
    assert isinstance(intake.ask((asked, HOTLINE))[0], bytes)
    assert offered(intake, NEXT_DOOR) == []


def test_who_takes_calls_is_shown_unclassified_reports_that_they_may_read(intake: Intake) -> None:
    case = reported(intake, HOTLINE, category=None)
    query = ListNearbyCases(grid="c01-g01", text="街口的路灯不亮")
    shown = [list_nearby_cases(intake.database, each, query).items for each in (COLLEAGUE, CLERK, NEXT_DOOR)]
    assert [[each.case_id for each in items] for items in shown] == [[case.case_id], [case.case_id], []]


def test_a_ticket_makes_one_case_which_has_the_citys_number_and_deadline(intake: Intake) -> None:
    first, twin = imported(intake, a_ticket("0017"), a_ticket("0017"))
    (later,) = imported(intake, a_ticket("17", due_at=DUE + timedelta(days=1)))
    assert [(each.case_id, each.new) for each in (twin, later)] == [(first.case_id, False)] * 2
    case = get_case(intake.database, DISPATCHER, GetCase(case_id=first.case_id))
    assert (case.city_ticket, case.state) == (CityTicket(number="0017", due_at=DUE), "reported")
    assert (case.anonymous, case.confidential, rows_by_table(intake)["cases"]) == (True, False, 1)
    assert code_of(intake.ask((a_ticket("18"), CLERK))[0]) == "forbidden"


def test_a_ticket_is_displaced_only_once_and_only_to_a_free_number(intake: Intake) -> None:
    wrong, _ = imported(intake, a_ticket("2"), a_ticket("3"))
    tries = [a_ticket("2", displaces=Renumbering(case_id=wrong.case_id, ticket=each)) for each in "314"]
    assert [each.new for each in imported(intake, *tries)] == [False, True, False]
    case = get_case(intake.database, DISPATCHER, GetCase(case_id=wrong.case_id))
    assert case.city_ticket == CityTicket(number="1", due_at=DUE, former_numbers=("2",))


def test_a_changed_deadline_is_taken_over_once_and_the_former_stays_on_record(intake: Intake) -> None:
    (first,) = imported(intake, a_ticket("0017"))
    later, earlier = DUE + timedelta(days=3), DUE - timedelta(days=1)
    for due_at in (DUE, later, later, earlier):
        intake.ask((ChangeTicketDeadline(command_id=uuid4(), ticket="17", due_at=due_at), HOTLINE))
    ticket = get_case(intake.database, DISPATCHER, GetCase(case_id=first.case_id)).city_ticket
    assert isinstance(ticket, CityTicket)
    assert (ticket.due_at, [each.was_due_at for each in ticket.changes]) == (earlier, [DUE, later])
    unknown = ChangeTicketDeadline(command_id=uuid4(), ticket="18", due_at=DUE)
    assert [code_of(intake.ask((unknown, by))[0]) for by in (CLERK, HOTLINE)] == ["forbidden", "not_found"]


def test_a_merged_ticket_stays_open_with_its_main_case_and_a_confidential_one_shows_no_text(
    intake: Intake,
) -> None:
    merged, _ = imported(
        intake, a_ticket("1"), a_ticket("2", due_at=DUE - timedelta(days=1), confidential=True)
    )
    main = reported(intake, category="0202")
    merging = msgspec.structs.replace(a_merging(main, main), case_id=merged.case_id)
    receipt(intake.ask((merging, DISPATCHER))[0])
    secret, followed = open_tickets.list_open_tickets(intake.database, HOTLINE, asks.ListTickets()).items
    assert (secret.ticket, TEXT[:5] in secret.excerpt) == ("2", False)
    assert (secret.withheld, secret.text_digest, followed.withheld) == (True, None, False)
    assert (followed.handled_as, followed.state, followed.excerpt) == (main.case_id, "classified", TEXT)


def test_results_are_found_by_number_or_day_with_the_readable_texts_of_withdrawals(intake: Intake) -> None:
    plain, secret, _ = imported(intake, a_ticket("1"), a_ticket("2"), a_ticket("3"))
    reported(intake)
    for each in (plain, secret):
        receipt(intake.ask((AddText(command_id=uuid4(), case_id=each.case_id, text="属郊区"), HOTLINE))[0])
        receipt(intake.ask((WithdrawCase(command_id=uuid4(), case_id=each.case_id), HOTLINE))[0])
    secrecy = UpdateTicket(command_id=uuid4(), ticket="2", urgency="", confidential=True)
    assert isinstance(intake.ask((secrecy, HOTLINE))[0], bytes)
    today = to_local_day(get_case(intake.database, HOTLINE, GetCase(case_id=plain.case_id)).reported_at)

    def find(**fields: Any) -> tuple[set[str], dict[UUID, str]]:
        found = find_ticket_results(intake.database, HOTLINE, asks.FindTicketResults(**fields))
        return {each.ticket for each in found.items}, {
            key: each.text for key, each in found.withdrawals.items()
        }

    assert find(imported_on=today) == ({"1", "2", "3"}, {plain.case_id: "属郊区"})
    assert find(imported_on=today - timedelta(days=1)) == (set(), {})
    assert find(tickets=("3", "4")) == ({"3"}, {})


PAST = (
    HistoricalCase(
        number="LS001",
        text="路灯不亮",
        address="柳荫路8号",
        community="c01",
        category="道路照明",
        department="市政管理所",
        reported_on=date(2021, 5, 1),
    ),
    HistoricalCase(number="LS002", text="路灯杆歪了", reported_on=date(2022, 5, 1)),
    HistoricalCase(number="LS003", text="路灯工程有人收钱", community="c01", confidential=True),
)


def add_history(intake: Intake) -> UUID:
    command = AddHistory(command_id=uuid4(), import_id=uuid4(), cases=PAST)
    assert isinstance(intake.ask((command, OPERATOR))[0], bytes)
    return command.import_id


def found_in_history(intake: Intake, by: Principal, q: str = "路灯") -> list[str]:
    return [each.number for each in history.search_history(intake.database, by, asks.FindHistory(q=q)).items]


def test_history_goes_in_once_touches_no_other_table_and_can_be_removed(intake: Intake) -> None:
    before = rows_by_table(intake)
    first, _ = add_history(intake), add_history(intake)
    grown = {
        name: rows - before[name] for name, rows in rows_by_table(intake).items() if rows != before[name]
    }
    assert grown == {"historical_case": 3, "history_import": 1, "command_log": 2}
    assert (
        history.search_history(intake.database, DISPATCHER, asks.FindHistory(q="道路照明")).items == PAST[:1]
    )
    removal = RemoveHistory(command_id=uuid4(), import_id=first)
    assert code_of(intake.ask((removal, DISPATCHER))[0]) == "forbidden"
    intake.ask((removal, OPERATOR))
    (listed,) = history.list_imports(intake.database, OPERATOR, asks.ListHistoryImports()).items
    assert (found_in_history(intake, DISPATCHER), listed.removed_at is not None) == ([], True)


def test_history_is_searched_with_the_rights_that_hold_for_cases(intake: Intake) -> None:
    add_history(intake)
    assert [found_in_history(intake, each) for each in (INSPECTOR, HOTLINE, CLERK, NEXT_DOOR)] == [
        ["LS002", "LS001", "LS003"],
        ["LS002", "LS001"],
        ["LS001"],
        [],
    ]
    assert found_in_history(intake, CLERK, "柳荫路") == ["LS001"]
    for stranger in (RESIDENT, OFFICER, OPERATOR):
        with pytest.raises(Forbidden):
            found_in_history(intake, stranger)


def test_the_hotline_tells_the_progress_of_any_case_by_its_whole_number_unless_confidential(
    intake: Intake,
) -> None:
    def told(number: str, by: Principal = HOTLINE) -> ProgressOfCase | None:
        return progress.find_progress(intake.database, by, asks.FindProgress(number=number)).case

    main, merged = reported(intake), reported(intake, NEIGHBOUR, category=None)
    secret = reported(intake, confidential=True)
    receipt(intake.ask((a_merging(merged, main), DISPATCHER))[0])
    view = get_case(intake.database, DISPATCHER, GetCase(case_id=main.case_id))
    for number in (main.number, merged.number):
        assert told(number) == ProgressOfCase(
            number=number, state=view.state, lead=view.lead, due_at=view.due_at, waits_for=view.waits_for
        )
    assert [told(secret.number), told(main.number[-6:])] == [None, None]
    with pytest.raises(Forbidden):
        told(main.number, NEIGHBOUR)


def test_only_the_hotline_rings_a_tickets_caller_and_only_before_a_department_signs(intake: Intake) -> None:
    def caller_of(case, by=HOTLINE):
        return tickets.get_ticket_caller(intake.database, by, asks.GetTicketCaller(case_id=case.case_id))

    caller = uuid4()
    given = a_ticket("A", caller=caller), a_ticket("B", caller=caller, confidential=True), a_ticket("C")
    plain, secret, nameless = imported(intake, *given)
    assert caller_of(plain).account_id == caller
    for case, by, refusal in (
        (plain, CLERK, Forbidden),
        (secret, HOTLINE, PhoneWithheld),
        (nameless, HOTLINE, ReporterUnknown),
        (reported(intake), HOTLINE, NotFound),
    ):
        with pytest.raises(refusal):
            caller_of(case, by)
    with intake.database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE cases SET signed = true"))
    with pytest.raises(PhoneWithheld):
        caller_of(plain)


def test_a_danger_is_marked_among_the_open_tickets(intake: Intake) -> None:
    imported(intake, a_ticket("A"), msgspec.structs.replace(a_ticket("B"), text="燃气泄漏，有人晕倒"))
    found = open_tickets.list_open_tickets(intake.database, HOTLINE, asks.ListTickets())
    assert [each.danger for each in found.items] == [False, True]
