"""The reporter of a merged case has the last word."""

from datetime import timedelta
from uuid import uuid4

import pytest

from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake.commands.incidents import EndIncident
from contracts.intake.commands.outcomes import AnswerOutcome, ShareResult
from contracts.intake.outcome_queries import GetOutcome, ListCallBacks
from contracts.intake.queries import ListCases
from contracts.intake.views.cases import CaseReceipt, Channel
from services.intake.case.queries.case_lists import list_cases
from services.intake.incident.answers import queries
from services.intake.incident.answers.handlers import ask_all_reporters
from tests.integration.intake.case.test_corrections import take, view
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    WORKER,
    a_bad_answer,
    a_check,
    a_completion,
    a_good_answer,
    a_merging,
    a_reopening,
    an_order,
    code_of,
    kinds,
    move_clock,
    reported,
    somebody,
)
from tests.support.incidents import an_opening

HOTLINE = somebody("hotline")


def complete(intake, main):
    order = uuid4()
    steps = (an_order(each, main, order) for each in (WorkOrderOffered, WorkOrderSigned))
    intake.tell("dispatch", *steps, a_completion(main, order))


def finished(intake, by=NEIGHBOUR, **fields):
    main, hers = reported(intake), reported(intake, by, category=None, **fields)
    take(intake, a_merging(hers, main))
    complete(intake, main)
    take(intake, a_check(main), WORKER)
    return main, hers


def saying(case, *, fixed=False, **fields):
    return AnswerOutcome(command_id=uuid4(), case_id=case.case_id, fixed=fixed, channel=Channel.APP, **fields)


def outcome(intake, case, by=NEIGHBOUR):
    return queries.get_outcome(intake.database, by, GetOutcome(case_id=case.case_id))


def to_ring(intake, by):
    return queries.list_call_backs(intake.database, by, ListCallBacks()).items


@pytest.mark.parametrize("no", [saying, a_bad_answer, a_reopening])
def test_no_opens_her_own_case_even_after_a_yes(intake, no):
    main, hers = finished(intake)
    closed = take(intake, a_good_answer(main), CLERK)
    assert take(intake, a_good_answer(hers), NEIGHBOUR).state == "merged"
    assert outcome(intake, hers).score == 5
    take(intake, no(hers), NEIGHBOUR)
    own = view(intake, hers)
    assert (own.state, own.category, own.lead, len(own.additions)) == ("classified", "0202", "CGJ", 1)
    assert view(intake, main).version == closed.version
    assert intake.rows("SELECT fixed FROM merged_answer") == [(False,)]


def test_she_is_asked_once_and_reads_only_what_was_written_for_her(intake):
    main, hers = finished(intake)
    ask_all_reporters(intake.database)
    ask_all_reporters(intake.database)
    assert kinds(intake, hers).count("outcome_asked") == 1
    own = list_cases(intake.database, NEIGHBOUR, ListCases(mine=True)).items
    assert [each.case_id for each in own if each.asks_if_fixed] == [hers.case_id]
    assert outcome(intake, hers).result == ""
    shared = ShareResult(command_id=uuid4(), case_id=main.case_id, text="线路已修好。")
    assert code_of(intake.ask((shared, RESIDENT))[0]) == "forbidden"
    take(intake, shared, OFFICER)
    assert outcome(intake, hers).result == shared.text


def test_nobody_says_yes_for_her_and_she_has_fifteen_days(intake):
    _, hers = finished(intake)
    refused = intake.ask((saying(hers, fixed=True), CLERK), (saying(hers), RESIDENT))
    assert list(map(code_of, refused)) == ["forbidden", "not_found"]
    move_clock(intake, timedelta(days=16))
    assert code_of(intake.ask((saying(hers), NEIGHBOUR))[0]) == "too_late_to_reopen"


def test_a_danger_in_her_reason_raises_the_alarm(intake):
    _, hers = finished(intake)
    assert take(intake, saying(hers, reason="家里有很浓的煤气味"), NEIGHBOUR).danger is True


def test_a_caller_stays_on_the_list_until_she_answers(intake):
    _, hers = finished(intake, HOTLINE, channel=Channel.HOTLINE)
    ask_all_reporters(intake.database)
    take(intake, saying(hers, fixed=None), HOTLINE)
    assert [len(to_ring(intake, by)[0].attempts) for by in (HOTLINE, CLERK, DISPATCHER)] == [1, 1, 1]
    assert not to_ring(intake, somebody("clerk", community="c02"))
    assert take(intake, saying(hers), CLERK).state == "classified"
    assert not to_ring(intake, HOTLINE)


def test_the_end_of_an_incident_asks_along_a_chain_of_merges(intake):
    between, hers = reported(intake), reported(intake, NEIGHBOUR)
    intake.ask((opening := an_opening(), DISPATCHER))
    main = CaseReceipt(case_id=opening.incident_id, number="", state="classified", cycle=1, version=2)
    take(intake, a_merging(hers, between))
    take(intake, a_merging(between, main))
    complete(intake, main)
    assert code_of(intake.ask((saying(hers), NEIGHBOUR))[0]) == "illegal_transition"
    intake.ask((EndIncident(command_id=uuid4(), incident_id=main.case_id, text="已恢复。"), DISPATCHER))
    ask_all_reporters(intake.database)
    assert (kinds(intake, hers)[-1], outcome(intake, hers).result) == ("outcome_asked", "已恢复。")
    assert take(intake, saying(hers), NEIGHBOUR).state == "classified"


def test_an_upgrade_asks_nobody_who_is_too_late_to_answer(intake):
    _, hers = finished(intake)
    move_clock(intake, timedelta(days=16))
    ask_all_reporters(intake.database)
    assert "outcome_asked" not in kinds(intake, hers)


def test_a_question_lapses_when_the_case_between_is_open_again(intake):
    main, between = reported(intake), reported(intake, NEIGHBOUR)
    hers = reported(intake, HOTLINE, channel=Channel.HOTLINE)
    take(intake, a_merging(hers, between))
    take(intake, a_merging(between, main))
    complete(intake, main)
    take(intake, a_check(main), WORKER)
    ask_all_reporters(intake.database)
    assert to_ring(intake, HOTLINE)
    take(intake, saying(between), NEIGHBOUR)
    assert not to_ring(intake, HOTLINE)


def test_staff_do_not_replace_a_callers_own_rating(intake):
    _, hers = finished(intake, HOTLINE, channel=Channel.HOTLINE, caller=NEIGHBOUR.account)
    take(intake, saying(hers, fixed=True, score=1), NEIGHBOUR)
    intake.ask((saying(hers, fixed=True, score=5), CLERK))
    assert outcome(intake, hers).score == 1
