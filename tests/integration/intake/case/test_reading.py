import time
from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from chassis.local_time import SHANGHAI
from chassis.principal import UNCONFIRMED, Principal
from chassis.refusal import Forbidden, IllegalTransition, Invalid, MalformedCursor, NotFound
from contracts.intake.commands.cases import SupportCase
from contracts.intake.queries import (
    GetCase,
    GetCaseForDepartment,
    GetEvidence,
    GetReporterToCall,
    GetSeal,
    GetTimeline,
    ListCases,
    ListEvidence,
    ListExcerpts,
    ListOwnReports,
)
from contracts.intake.views.cases import CaseReceipt, PageOrder, ReporterToCall
from services.intake.case.queries import cases as queries
from services.intake.case.queries import own_reports
from services.intake.case.queries.case_lists import list_cases, list_excerpts
from tests.integration.intake.district import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    FOREIGN_OFFICER,
    LAMP_POST,
    NEIGHBOUR,
    OFFICER,
    PHOTO,
    RESIDENT,
    TEXT,
    WORKER,
    a_check,
    a_question,
    a_report,
    an_answer,
    answered,
    closed,
    move_clock,
    move_clock_to,
    reported,
)
from tests.integration.intake.running import Intake


def test_a_case_is_seen_by_those_concerned_and_not_found_by_others(intake: Intake) -> None:
    case = reported(intake)
    own = queries.get_case(intake.database, RESIDENT, GetCase(case_id=case.case_id))
    assert (own.mine, own.address, own.point) == (True, "桥头街 8 号", LAMP_POST)
    assert own.evidence == (PHOTO,)
    assert queries.get_case(intake.database, ARCHIVIST, GetCase(case_id=case.case_id)).address is None
    for ask, query in (
        (queries.get_case, GetCase),
        (queries.get_timeline, GetTimeline),
        (queries.get_seal, GetSeal),
        (queries.get_case_for_department, GetCaseForDepartment),
    ):
        with pytest.raises(NotFound):
            ask(intake.database, NEIGHBOUR, query(case_id=case.case_id))
    for principal in (RESIDENT, OFFICER):
        with pytest.raises(NotFound):
            queries.get_case(intake.database, principal, GetCase(case_id=uuid4()))


def test_the_clerk_learns_whom_to_call_while_the_return_visit_is_due_and_nobody_else_does(
    intake: Intake,
) -> None:
    def ask(case: CaseReceipt, by: Principal) -> ReporterToCall:
        return queries.get_reporter_to_call(intake.database, by, GetReporterToCall(case_id=case.case_id))

    case = answered(intake)
    intake.ask((a_check(case), WORKER))
    assert ask(case, CLERK) == ReporterToCall(account_id=UUID(RESIDENT.subject), number=case.number)
    for somebody_else in (RESIDENT, WORKER, ARCHIVIST):
        with pytest.raises(Forbidden):
            ask(case, somebody_else)
    with pytest.raises(IllegalTransition):
        ask(reported(intake), CLERK)


def test_the_departments_that_handle_it_read_the_case_and_its_evidence(intake: Intake) -> None:
    case = reported(intake)
    view = queries.get_case_for_department(
        intake.database, OFFICER, GetCaseForDepartment(case_id=case.case_id)
    )
    assert (view.text, view.address, view.point) == (TEXT, "桥头街 8 号", LAMP_POST)
    assert RESIDENT.subject not in repr(view)
    # Its list of cases names this one, so it can also be opened from there.
    assert queries.get_case(intake.database, OFFICER, GetCase(case_id=case.case_id)) == view
    assert (
        queries.get_evidence(
            intake.database, OFFICER, GetEvidence(case_id=case.case_id, media_id=PHOTO.media_id)
        )
        == PHOTO
    )
    for principal in (FOREIGN_OFFICER, NEIGHBOUR):
        with pytest.raises(NotFound):
            queries.get_evidence(
                intake.database, principal, GetEvidence(case_id=case.case_id, media_id=PHOTO.media_id)
            )
    for ask, query in ((queries.get_case_for_department, GetCaseForDepartment), (queries.get_case, GetCase)):
        with pytest.raises(NotFound):
            ask(intake.database, FOREIGN_OFFICER, query(case_id=case.case_id))
    with pytest.raises(NotFound):
        queries.get_evidence(intake.database, OFFICER, GetEvidence(case_id=case.case_id, media_id=uuid4()))


def test_evidence_is_listed_with_its_stage_and_who_works_at_the_place_may_know_where_it_was(
    intake: Intake,
) -> None:
    case = closed(intake)
    listed = queries.list_evidence(intake.database, RESIDENT, ListEvidence(case_id=case.case_id))
    stages = [(each.media_id, each.stage, each.cycle) for each in listed.items]
    assert stages[0] == (PHOTO.media_id, "report", 1)
    assert [stage for _, stage, _ in stages] == ["report", "result", "check"]
    for principal in (RESIDENT, WORKER, CLERK, DISPATCHER):
        assert queries.list_evidence(intake.database, principal, ListEvidence(case_id=case.case_id)).exactly
    for principal in (ARCHIVIST, OFFICER):
        assert (
            queries.list_evidence(intake.database, principal, ListEvidence(case_id=case.case_id)).items
            == listed.items
        )
        assert not queries.list_evidence(
            intake.database, principal, ListEvidence(case_id=case.case_id)
        ).exactly
    for principal in (NEIGHBOUR, FOREIGN_OFFICER):
        with pytest.raises(NotFound):
            queries.list_evidence(intake.database, principal, ListEvidence(case_id=case.case_id))


def test_a_reader_waits_for_what_it_has_caused_and_no_longer_than_said(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = answered(intake)
    looks: list[float] = []

    def meanwhile(seconds: float) -> None:
        looks.append(seconds)
        if len(looks) == 3:
            intake.ask((a_check(case), WORKER))

    monkeypatch.setattr(time, "sleep", meanwhile)
    assert (
        queries.get_case(intake.database, CLERK, GetCase(case_id=case.case_id, min_version=6)).state
        == "checked"
    )
    assert len(looks) == 3
    monkeypatch.setattr(queries, "WAIT_S", 0.0)
    assert (
        queries.get_case(intake.database, CLERK, GetCase(case_id=case.case_id, min_version=99)).version == 6
    )


@pytest.mark.parametrize("order", [None, *PageOrder])
def test_a_list_is_read_page_by_page_in_its_order_and_nothing_comes_twice(
    intake: Intake, order: PageOrder | None
) -> None:
    intake.ask(*((a_report(), RESIDENT) for _ in range(4)))
    intake.ask(*((a_report(), RESIDENT) for _ in range(3)))
    oldest = [row[0] for row in intake.rows("SELECT case_id FROM cases ORDER BY reported_at, case_id")]
    page = list_cases(intake.database, DISPATCHER, ListCases(order=order, limit=3))
    read: list[UUID] = []
    for _ in range(2):
        read += [item.case_id for item in page.items]
        page = list_cases(intake.database, DISPATCHER, ListCases(cursor=page.next_cursor, limit=3))
    read += [item.case_id for item in page.items]
    assert read == (oldest if order in (PageOrder.OLDEST, PageOrder.DUE) else oldest[::-1])
    assert page.next_cursor is None


def test_what_is_due_first_comes_first_whatever_its_age_and_a_danger_before_it(intake: Intake) -> None:
    asked, calm = reported(intake, category=None), reported(intake, category=None)
    intake.ask((a_question(asked), DISPATCHER))
    # Longer than any holidays: only working time is given back.
    move_clock(intake, timedelta(days=12))
    danger = reported(intake, category=None, danger=True)
    intake.ask((an_answer(asked), RESIDENT))
    closed(intake)
    found, cursor = [], None
    for _ in range(3):
        query = ListCases(order=None if cursor else PageOrder.DUE, cursor=cursor, limit=1)
        page = list_cases(intake.database, DISPATCHER, query)
        found += [(each.case_id, each.due_at) for each in page.items]
        cursor = page.next_cursor
    assert [case_id for case_id, _ in found] == [danger.case_id, calm.case_id, asked.case_id]
    assert found[1][1] < found[2][1]
    assert cursor is None


def test_a_list_does_not_turn_round_in_the_middle(intake: Intake) -> None:
    intake.ask(*((a_report(), RESIDENT) for _ in range(2)))
    page = list_cases(intake.database, DISPATCHER, ListCases(order=PageOrder.OLDEST, limit=1))
    with pytest.raises(Invalid):
        list_cases(intake.database, DISPATCHER, ListCases(order=PageOrder.NEWEST, cursor=page.next_cursor))
    again = list_cases(
        intake.database, DISPATCHER, ListCases(order=PageOrder.OLDEST, cursor=page.next_cursor, limit=1)
    )
    assert again.items != page.items


def test_a_list_shows_what_the_caller_may_see_and_asks_for(intake: Intake) -> None:
    mine = reported(intake)
    other = reported(intake, NEIGHBOUR, grid="c02-g01", category="0301")
    waiting = reported(intake, NEIGHBOUR, grid="c01-g02", category=None)

    def listed(principal: Principal, **filters: Any) -> set[UUID]:
        return {item.case_id for item in list_cases(intake.database, principal, ListCases(**filters)).items}

    ids = {case.case_id for case in (mine, other, waiting)}
    assert listed(DISPATCHER) == ids
    assert listed(DISPATCHER, state="reported") == {waiting.case_id}
    assert listed(DISPATCHER, state="archived") == set()
    assert listed(DISPATCHER, community="c01", category="0202") == {mine.case_id}
    assert listed(DISPATCHER, grid="c02-g01") == {other.case_id}
    assert listed(DISPATCHER, lead="CGJ") == {mine.case_id, other.case_id}
    assert listed(DISPATCHER, mine=True) == set()
    assert listed(RESIDENT) == listed(RESIDENT, mine=True) == {mine.case_id}
    assert listed(RESIDENT, community="c02") == set()
    assert listed(WORKER) == {mine.case_id}
    assert listed(CLERK) == {mine.case_id, waiting.case_id}
    assert listed(OFFICER) == {mine.case_id, other.case_id}
    assert listed(FOREIGN_OFFICER) == set()
    assert listed(Principal(subject="system")) == set()


@pytest.mark.parametrize("q", [None, "路灯"])
def test_a_list_has_the_cases_of_a_month_by_local_days(intake: Intake, q: str | None) -> None:
    seen = datetime(2026, 3, 31, 20, 0, tzinfo=SHANGHAI)
    move_clock_to(intake, datetime(2026, 3, 31, 23, 30, tzinfo=SHANGHAI))
    last_of_march = reported(intake, occurred_at=seen)
    move_clock_to(intake, datetime(2026, 4, 1, 0, 30, tzinfo=SHANGHAI))
    first_of_april = reported(intake, occurred_at=seen)

    def listed(**period: date) -> set[UUID]:
        page = list_cases(intake.database, DISPATCHER, ListCases(q=q, **period))
        return {item.case_id for item in page.items}

    assert listed(since=date(2026, 3, 1), until=date(2026, 4, 1)) == {last_of_march.case_id}
    assert listed(since=date(2026, 4, 1)) == {first_of_april.case_id}


def test_a_list_says_what_its_cases_are_about_as_far_as_the_caller_may_know(intake: Intake) -> None:
    case = reported(intake)

    def listed(principal: Principal) -> tuple[str, str | None, bool, UUID | None]:
        (item,) = list_cases(intake.database, principal, ListCases()).items
        return item.excerpt, item.address, item.mine, item.picture

    assert listed(RESIDENT) == (TEXT, "桥头街 8 号", True, PHOTO.media_id)
    assert listed(OFFICER) == (TEXT, "桥头街 8 号", False, PHOTO.media_id)
    assert listed(ARCHIVIST) == (TEXT, None, False, PHOTO.media_id)
    query = ListExcerpts(case_ids=(case.case_id, uuid4()))
    (excerpt,) = list_excerpts(intake.database, OFFICER, query).items
    assert (excerpt.case_id, excerpt.excerpt, excerpt.address) == (case.case_id, TEXT, "桥头街 8 号")
    (own,) = list_excerpts(intake.database, RESIDENT, query).items
    assert (own.mine, excerpt.mine) == (True, False)
    for principal in (NEIGHBOUR, FOREIGN_OFFICER):
        assert list_excerpts(intake.database, principal, query).items == ()
    with pytest.raises(Invalid):
        list_excerpts(intake.database, OFFICER, ListExcerpts(case_ids=(case.case_id,) * 101))


def test_an_unconfirmed_number_gets_no_excerpt_of_an_earlier_confidential_report(intake: Intake) -> None:
    case = reported(intake, confidential=True)
    since = datetime(2099, 1, 1, tzinfo=SHANGHAI).isoformat()
    unconfirmed = msgspec.structs.replace(RESIDENT, scope={**RESIDENT.scope, UNCONFIRMED: since})
    query = ListExcerpts(case_ids=(case.case_id,))
    assert list_excerpts(intake.database, RESIDENT, query).items[0].excerpt == TEXT
    assert list_excerpts(intake.database, unconfirmed, query).items == ()


@pytest.mark.parametrize(
    "filters",
    [
        {"limit": 0},
        {"limit": 101},
        {"state": "lost"},
        {"grid": "c01\0"},
        {"lead": ""},
        {"community": "é"},
        {"since": date(2026, 3, 2), "until": date(2026, 3, 2)},
    ],
)
def test_a_filter_that_makes_no_sense_is_refused(intake: Intake, filters: dict[str, Any]) -> None:
    with pytest.raises(Invalid):
        list_cases(intake.database, DISPATCHER, ListCases(**filters))


def test_a_malformed_cursor_is_refused(intake: Intake) -> None:
    with pytest.raises(MalformedCursor):
        list_cases(intake.database, DISPATCHER, ListCases(cursor="bm90IG91cnM"))


def test_somebody_is_told_of_all_their_reports_and_of_those_that_they_joined(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(own_reports, "_PAGE", 2)
    own = [reported(intake, evidence=(PHOTO,)) for _ in range(3)]
    neighbours = reported(intake, NEIGHBOUR)
    intake.ask((SupportCase(command_id=uuid4(), case_id=neighbours.case_id), RESIDENT))

    first = own_reports.list_own_reports(intake.database, RESIDENT, ListOwnReports())
    rest = own_reports.list_own_reports(intake.database, RESIDENT, ListOwnReports(cursor=first.next_cursor))
    told = (*first.items, *rest.items)
    assert {each.case_id for each in told} == {each.case_id for each in own}
    assert (len(first.items), rest.next_cursor) == (2, None)
    assert [each.number for each in first.joined] == [neighbours.number]
