"""What the staff of a case write for each other, and what they see of earlier ones."""

from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.intake.commands.cases import MergeCase
from contracts.intake.commands.notes import AddNote, DropReply, WriteReply
from contracts.intake.events import CaseHandedOver
from contracts.intake.queries import GetCase, GetTimeline, ListCases, ListEarlierCases, ListNotes, ListReplies
from contracts.intake.views.cases import PageOrder
from contracts.intake.views.notes import NoteReceipt
from contracts.todo_queries import ListIntakeTodos
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.queries.cases import get_case, get_timeline
from services.intake.note.queries import list_case_notes, list_earlier_cases
from services.intake.reply.replies import list_replies
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    INSPECTOR,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    WORKER,
    a_correction,
    answered,
    closed,
    code_of,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.todos import count_todos

OPERATOR = somebody("operator")
NEXT_DOOR = somebody("clerk", community="c02")
NOTE = "上报人上午不在家，请下午六点后联系。"


def a_note(case_id: UUID, **fields: Any) -> AddNote:
    return AddNote(command_id=uuid4(), case_id=case_id, **{"text": NOTE, **fields})


def test_only_the_staff_of_a_case_write_and_read_its_notes(intake: Intake) -> None:
    case = answered(intake)
    staff = (CLERK, DISPATCHER, WORKER, INSPECTOR)
    for who in staff:
        (written,) = intake.ask((a_note(case.case_id), who))
        assert msgspec.json.decode(written, type=NoteReceipt).case_id == case.case_id
    for who in (RESIDENT, NEIGHBOUR, OFFICER, NEXT_DOOR):
        assert code_of(intake.ask((a_note(case.case_id), who))[0]) == "not_found"
        with pytest.raises(NotFound):
            list_case_notes(intake.database, who, ListNotes(case_id=case.case_id))
    items = list_case_notes(intake.database, CLERK, ListNotes(case_id=case.case_id)).items
    assert [each.by for each in items] == [who.account for who in reversed(staff)]
    assert {each.text for each in items} == {NOTE}


def test_a_note_changes_nothing_that_others_see(intake: Intake) -> None:
    case = answered(intake)
    before = get_case(intake.database, RESIDENT, GetCase(case_id=case.case_id))
    intake.ask((a_note(case.case_id), CLERK), (a_note(case.case_id, to=DISPATCHER.account), WORKER))
    assert get_case(intake.database, RESIDENT, GetCase(case_id=case.case_id)) == before
    timeline = get_timeline(intake.database, RESIDENT, GetTimeline(case_id=case.case_id))
    assert NOTE not in repr(timeline)


def test_the_colleague_is_told_of_a_case_that_is_handed_over_but_not_what_the_note_says(
    intake: Intake,
) -> None:
    case = reported(intake)
    intake.ask((a_note(case.case_id), CLERK), (a_note(case.case_id, to=DISPATCHER.account), CLERK))
    event = intake.emitted(case.case_id)[-1]
    assert event.type == CaseHandedOver.type
    assert msgspec.json.decode(event.data, type=CaseHandedOver).to == DISPATCHER.account
    assert NOTE not in repr(event)
    # The events of a case are numbered without gaps, whatever comes next.
    assert receipt(intake.ask((a_correction(case, address="公交站东侧"), WORKER))[0]).state == "classified"
    numbers = [each.sequence for each in intake.emitted(case.case_id)]
    assert numbers == list(range(1, len(numbers) + 1))


@pytest.mark.parametrize(("fields", "code"), [({"text": " \n"}, "invalid"), ({"text": "a\0b"}, "invalid")])
def test_an_unfit_note_is_refused(intake: Intake, fields: dict[str, str], code: str) -> None:
    case = reported(intake)
    assert code_of(intake.ask((a_note(case.case_id, **fields), CLERK))[0]) == code
    assert code_of(intake.ask((a_note(case.case_id, to=CLERK.account), CLERK))[0]) == "invalid"


def earlier(intake: Intake, who: Principal, case_id: UUID) -> tuple[list[UUID], list[UUID] | None]:
    found = list_earlier_cases(intake.database, who, ListEarlierCases(case_id=case_id))
    of_reporter = None if found.reporter is None else [each.case_id for each in found.reporter]
    return [each.case_id for each in found.place], of_reporter


def test_earlier_cases_are_those_of_the_same_place_and_for_who_may_know_of_the_same_reporter(
    intake: Intake,
) -> None:
    first = reported(intake, NEIGHBOUR).case_id
    elsewhere = reported(intake, address="矿山路 3 号", point=None).case_id
    away = reported(intake, grid="c02-g01", point=None, address="").case_id
    case = reported(intake)
    reported(intake)
    assert earlier(intake, CLERK, case.case_id) == ([first], [elsewhere])
    assert earlier(intake, DISPATCHER, case.case_id) == ([first], None)
    assert earlier(intake, CLERK, first) == ([], [])
    assert earlier(intake, NEXT_DOOR, away) == ([], [])
    for who in (RESIDENT, OFFICER, NEXT_DOOR):
        with pytest.raises(NotFound):
            earlier(intake, who, case.case_id)


def replies_of(intake: Intake, who: Principal) -> list[tuple[str, bool, bool]]:
    found = list_replies(intake.database, who, ListReplies()).items
    return [(each.text, each.shared, each.editable) for each in found]


def test_everybody_keeps_replies_and_operators_those_of_the_district(intake: Intake) -> None:
    mine = WriteReply(command_id=uuid4(), reply_id=uuid4(), text="请您再说明具体位置。")
    shared = WriteReply(command_id=uuid4(), reply_id=uuid4(), text="已转交责任部门。", shared=True)
    refused = msgspec.structs.replace(shared, command_id=uuid4(), reply_id=uuid4())
    outcomes = intake.ask((mine, CLERK), (shared, OPERATOR), (refused, CLERK))
    assert code_of(outcomes[2]) == "forbidden"
    assert replies_of(intake, CLERK) == [(mine.text, False, True), (shared.text, True, False)]
    assert replies_of(intake, WORKER) == [(shared.text, True, False)]

    def drop(reply_id: UUID, who: Principal) -> Any:
        return intake.ask((DropReply(command_id=uuid4(), reply_id=reply_id), who))[0]

    assert code_of(drop(mine.reply_id, WORKER)) == "not_found"
    assert code_of(drop(shared.reply_id, CLERK)) == "forbidden"
    drop(mine.reply_id, CLERK)
    drop(shared.reply_id, OPERATOR)
    assert replies_of(intake, CLERK) == []
    with pytest.raises(Forbidden):
        replies_of(intake, RESIDENT)


def handed_to(intake: Intake, who: Principal) -> set[UUID]:
    page = list_cases(intake.database, who, ListCases(handed_over=True, limit=100))
    return {each.case_id for each in page.items}


def test_a_closed_case_stays_on_the_list_of_whoever_it_was_handed_over_to(intake: Intake) -> None:
    case = closed(intake)
    intake.ask((a_note(case.case_id, to=DISPATCHER.account), CLERK))
    query = ListCases(handed_over=True, order=PageOrder.DUE)
    assert [each.case_id for each in list_cases(intake.database, DISPATCHER, query).items] == [case.case_id]


def test_a_case_is_on_the_list_of_whoever_it_was_handed_over_to_last(intake: Intake) -> None:
    case, other = answered(intake), answered(intake)
    intake.ask((a_note(case.case_id, to=DISPATCHER.account), CLERK), (a_note(other.case_id), CLERK))
    assert handed_to(intake, DISPATCHER) == {case.case_id}
    assert count_todos(intake.database, DISPATCHER, ListIntakeTodos, "handed_over") == (1, 0)
    assert handed_to(intake, CLERK) == set()
    intake.ask((a_note(case.case_id, to=INSPECTOR.account), DISPATCHER))
    intake.ask((a_note(case.case_id), DISPATCHER))
    assert handed_to(intake, DISPATCHER) == set()
    assert handed_to(intake, INSPECTOR) == {case.case_id}


def test_merged_copies_are_not_among_the_earlier_cases_of_a_place(intake: Intake) -> None:
    main, copy, new = (
        reported(intake, category=None, address="桥头", text=text).case_id
        for text in ("水管爆了", "满街是水", "路灯不亮")
    )
    receipt(intake.ask((MergeCase(command_id=uuid4(), case_id=copy, master_id=main), DISPATCHER))[0])
    assert earlier(intake, DISPATCHER, new)[0] == [main]
