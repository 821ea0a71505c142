"""Corrections, owners and clocks, over a real database."""

from collections.abc import Callable
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

import pytest
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.principal import DEVICE_CASES, Principal
from chassis.refusal import NotFound
from contracts.dispatch.events import WorkOrderOffered, WorkOrderReturned, WorkOrderSigned, WorkOrderSuspended
from contracts.intake.commands.cases import MarkConfidential
from contracts.intake.commands.corrections import AddText, RemoveEvidence, UnmergeCase
from contracts.intake.queries import (
    GetCallerWithQuestion,
    GetCase,
    GetEvidence,
    GetReporterInDanger,
    ListCases,
    ListEvidence,
    ListExcerpts,
)
from contracts.intake.views.cases import CaseReceipt, CaseView, PageOrder
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case import timers
from services.intake.case.model.errors import PhoneWithheld
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.queries.case_lists import list_cases, list_excerpts
from services.intake.case.queries.cases import get_caller_to_ask, get_case, get_evidence, list_evidence
from services.intake.incident.needs.queries import get_reporter_of_danger
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    OFFICER,
    PHOTO,
    RESIDENT,
    WORKER,
    a_bad_answer,
    a_check,
    a_merging,
    a_question,
    a_withdrawal,
    an_order,
    answered,
    code_of,
    move_clock,
    receipt,
    reported,
)
from tests.integration.intake.running import Intake
from tests.integration.intake.test_upgrade import stored_by_the_release_then_migrated

DUE = datetime.now(UTC) + timedelta(days=60)


def take(intake: Intake, command: Any, by: Principal = DISPATCHER) -> CaseReceipt:
    return receipt(*intake.ask((command, by)))


def view(intake: Intake, case: CaseReceipt, by: Principal = DISPATCHER) -> CaseView:
    return get_case(intake.database, by, GetCase(case_id=case.case_id))


def change(intake: Intake, statement: str) -> None:
    with intake.database.engine.begin() as connection:
        connection.execute(sa.text(statement))


def an_unmerging(case: CaseReceipt) -> UnmergeCase:
    return UnmergeCase(command_id=uuid4(), case_id=case.case_id, reason="不是同一盏路灯")


def ordered(intake: Intake, *kinds: Any) -> CaseReceipt:
    case, order_id = reported(intake), uuid4()
    more = {WorkOrderOffered: {"due_at": DUE}, WorkOrderSuspended: {"review_on": DUE.date()}}
    facts = (an_order(kind, case, order_id, **more.get(kind, {})) for kind in (WorkOrderOffered, *kinds))
    intake.tell("dispatch", *facts)
    return case


def checked(intake: Intake) -> CaseReceipt:
    return take(intake, a_check(answered(intake)), WORKER)


def escalated(intake: Intake) -> CaseReceipt:
    case = checked(intake)
    change(intake, "UPDATE cases SET escalation = 2 WHERE state = 'checked'")
    return take(intake, a_bad_answer(case), CLERK)


# A way to each open state, and whose list must show the case there.
WAYS: list[tuple[State, Principal, Callable[[Intake], CaseReceipt]]] = [
    (State.REPORTED, DISPATCHER, lambda intake: reported(intake, category=None)),
    (
        State.AWAITING_REPORTER,
        RESIDENT,
        lambda intake: take(intake, a_question(reported(intake, category=None))),
    ),
    (State.CLASSIFIED, OFFICER, ordered),
    (State.CLASSIFIED, DISPATCHER, lambda intake: ordered(intake, WorkOrderReturned)),
    (State.IN_PROGRESS, OFFICER, lambda intake: ordered(intake, WorkOrderSigned)),
    (State.SUSPENDED, DISPATCHER, lambda intake: ordered(intake, WorkOrderSigned, WorkOrderSuspended)),
    (State.ANSWERED, WORKER, answered),
    (State.AWAITING_CONFERENCE, DISPATCHER, escalated),
    (State.CHECKED, CLERK, checked),
]


def test_every_open_state_appears_with_its_due_time_in_the_list_of_whoever_must_act(intake: Intake) -> None:
    assert {state for state, _, _ in WAYS} == STILL_OPEN
    for state, owner, way in WAYS:
        case = way(intake)
        page = list_cases(intake.database, owner, ListCases(state=state, order=PageOrder.DUE))
        (line,) = (each for each in page.items if each.case_id == case.case_id)
        assert line.due_at is not None, state
        role = {None: "department", "reporter": "resident"}.get(line.waits_for, line.waits_for)
        assert role in owner.roles, state


def test_a_returned_case_is_listed_by_its_due_time_which_its_excerpt_has_too(intake: Intake) -> None:
    running, returned = ordered(intake), ordered(intake, WorkOrderReturned)
    page = list_cases(intake.database, DISPATCHER, ListCases(order=PageOrder.DUE))
    assert [each.case_id for each in page.items] == [returned.case_id, running.case_id]
    found = list_excerpts(
        intake.database, DISPATCHER, ListExcerpts(case_ids=(running.case_id, returned.case_id))
    )
    assert {each.redirect_by for each in found.items} == {None, page.items[0].due_at}


def test_a_main_case_lists_its_merged_reports_to_staff_and_loses_the_one_that_is_unmerged(
    intake: Intake,
) -> None:
    main = reported(intake)
    near, far = reported(intake, NEIGHBOUR), reported(intake, NEIGHBOUR, grid="c02-g01")
    intake.ask((a_merging(near, main), DISPATCHER), (a_merging(far, main), DISPATCHER))
    listed = {
        by.subject: [each.number for each in view(intake, main, by).merged]
        for by in (DISPATCHER, CLERK, RESIDENT)
    }
    assert [set(each) for each in listed.values()] == [{near.number, far.number}, {near.number}, set()]
    take(intake, an_unmerging(near))
    assert (view(intake, main).merged_count, view(intake, main, NEIGHBOUR).supporters) == (1, 1)
    take(intake, an_unmerging(far))
    with pytest.raises(NotFound):
        view(intake, main, NEIGHBOUR)


def test_reports_that_were_merged_twice_belong_to_the_live_case_until_their_own_main_case_leaves(
    intake: Intake,
) -> None:
    live, middle, first, second = (reported(intake) for _ in range(4))
    for merged, main in ((first, middle), (second, middle), (middle, live)):
        take(intake, a_merging(merged, main))
    found = view(intake, live)
    assert (found.merged_count, found.main_id) == (3, None)
    assert [(each.case_id, each.master_id) for each in found.merged] == [
        (middle.case_id, live.case_id),
        (first.case_id, middle.case_id),
        (second.case_id, middle.case_id),
    ]
    assert (view(intake, first).master_id, view(intake, first).main_id) == (middle.case_id, live.case_id)
    take(intake, an_unmerging(middle))
    assert [view(intake, each).merged_count for each in (live, middle)] == [0, 2]
    assert view(intake, first).main_id == middle.case_id


def test_a_department_reads_the_merged_reports_masked_and_nothing_confidential(intake: Intake) -> None:
    main = reported(intake)
    intake.tell("dispatch", an_order(WorkOrderOffered, main, uuid4()))
    for fields in ({"text": "也停水了，电话13800138000", "address": "7号楼"}, {"confidential": True}):
        take(intake, a_merging(reported(intake, NEIGHBOUR, **fields), main))
    found = view(intake, main, OFFICER)
    (listed,) = found.merged
    assert (found.merged_count, listed.address, listed.excerpt[:4]) == (1, "7号楼", "也停水了")
    assert "13800138000" not in listed.excerpt
    take(intake, MarkConfidential(command_id=uuid4(), case_id=main.case_id), RESIDENT)
    assert view(intake, main, OFFICER).merged == ()


def test_a_department_gets_the_files_of_reports_while_they_are_merged_and_not_confidential(
    intake: Intake,
) -> None:
    photo, secret = (replace(PHOTO, media_id=uuid4()) for _ in range(2))
    sound = replace(PHOTO, media_id=uuid4(), kind=MediaKind.SOUND)
    main, middle = ordered(intake), reported(intake, NEIGHBOUR, evidence=(PHOTO, photo))
    spoken = reported(intake, NEIGHBOUR, evidence=(sound,))
    confidential = reported(intake, NEIGHBOUR, evidence=(secret,), confidential=True)
    for case, into in ((spoken, middle), (middle, main), (confidential, main)):
        take(intake, a_merging(case, into))

    def assert_gets(by: Principal, *files: Evidence) -> None:
        listing = list_evidence(intake.database, by, ListEvidence(case_id=main.case_id))
        assert [each.media_id for each in listing.items] == [each.media_id for each in files]
        for file in (photo, sound, secret):
            query = GetEvidence(case_id=main.case_id, media_id=file.media_id)
            with nullcontext() if file in files else pytest.raises(NotFound):
                assert get_evidence(intake.database, by, query) == file

    assert_gets(OFFICER, PHOTO, photo, sound)
    assert_gets(RESIDENT, PHOTO)
    take(intake, an_unmerging(spoken))
    assert_gets(OFFICER, PHOTO, photo)
    take(intake, MarkConfidential(command_id=uuid4(), case_id=main.case_id), RESIDENT)
    assert_gets(OFFICER)


def test_only_a_dispatcher_may_ring_the_reporter_of_a_confidential_danger(intake: Intake) -> None:
    asked = GetReporterInDanger(case_id=reported(intake, confidential=True, danger=True).case_id)
    found = get_reporter_of_danger(intake.database, DISPATCHER, asked)
    assert (found.account_id, found.confidential) == (RESIDENT.account, True)
    with pytest.raises(PhoneWithheld):
        get_reporter_of_danger(intake.database, WORKER, asked)


def test_a_merge_in_the_same_batch_keeps_its_main_case_from_being_withdrawn(intake: Intake) -> None:
    main, anonymous = reported(intake), reported(intake, anonymous=True)
    _, refused = intake.ask((a_merging(anonymous, main), DISPATCHER), (a_withdrawal(main), RESIDENT))
    assert code_of(refused) == "others_follow"


def test_a_case_with_an_anonymous_merged_report_does_not_lapse(intake: Intake) -> None:
    main = reported(intake, category=None)
    take(intake, a_merging(reported(intake, anonymous=True), main))
    take(intake, a_question(main))
    move_clock(intake, timedelta(days=14))
    timers.enforce_all_limits(intake.database)
    assert view(intake, main).state == "reported"


def test_a_report_taken_at_the_window_does_not_lapse_over_a_question(
    intake: Intake,
) -> None:
    taken, own = reported(intake, CLERK, category=None), reported(intake, category=None)
    for case in (taken, own):
        take(intake, a_question(case))
    with pytest.raises(PhoneWithheld):
        get_caller_to_ask(intake.database, DISPATCHER, GetCallerWithQuestion(case_id=own.case_id))
    move_clock(intake, timedelta(days=14))
    timers.enforce_all_limits(intake.database)
    assert [view(intake, each).state for each in (taken, own)] == ["reported", "cancelled"]


def test_a_private_matter_from_a_shared_phone_does_not_lapse_over_a_question(intake: Intake) -> None:
    hers = replace(RESIDENT, scope=RESIDENT.scope | {DEVICE_CASES: ""})
    cases = [
        reported(intake, by, category=None, confidential=True)
        for by in (hers, replace(RESIDENT, subject=str(uuid4())))
    ]
    for case in cases:
        take(intake, a_question(case))
    move_clock(intake, timedelta(days=14))
    timers.enforce_all_limits(intake.database)
    assert [view(intake, each).state for each in cases] == ["reported", "cancelled"]


def test_added_words_are_stored_and_a_removed_photo_is_served_no_more(intake: Intake) -> None:
    case = reported(intake)
    take(intake, AddText(command_id=uuid4(), case_id=case.case_id, text="旁边那盏也不亮"), RESIDENT)
    take(intake, RemoveEvidence(command_id=uuid4(), case_id=case.case_id, media=PHOTO.media_id), RESIDENT)
    own = view(intake, case, RESIDENT)
    assert [each.text for each in (*view(intake, case, OFFICER).additions, *own.additions)] == [
        "旁边那盏也不亮"
    ] * 2
    with pytest.raises(NotFound):
        get_evidence(intake.database, OFFICER, GetEvidence(case_id=case.case_id, media_id=PHOTO.media_id))


def test_cases_that_were_stored_without_an_owner_get_one(intake: Intake) -> None:
    cases = [
        ordered(intake, WorkOrderReturned),
        ordered(intake, WorkOrderSigned, WorkOrderSuspended),
        escalated(intake),
    ]
    suspended_until = view(intake, cases[1]).due_at
    main, merged = reported(intake, category=None), reported(intake, NEIGHBOUR)
    take(intake, a_merging(merged, main))
    change(intake, "UPDATE cases SET state = 'cancelled', aside_at = now() WHERE state = 'reported'")
    change(intake, "DELETE FROM case_wait")
    forget = "UPDATE cases SET signed = false, returned = false, review_on = NULL"
    stored_by_the_release_then_migrated(intake, forget, "0030_corrections")
    stored_by_the_release_then_migrated(intake, "SELECT", "0084_complete_rows")
    timers.complete_waits(intake.database)
    timers.release_merged(intake.database)
    assert [view(intake, each).waits_for for each in (*cases, merged)] == ["dispatcher"] * 4
    assert view(intake, cases[1]).due_at == suspended_until
    assert intake.rows("SELECT count(*) FROM cases WHERE signed") == [(2,)]
