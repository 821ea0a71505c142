"""Lists, searches and public answers follow a case's audience, also for the cases of earlier releases."""

import importlib
from uuid import uuid4

import pytest
import sqlalchemy as sa

from contracts.intake import queries as q
from contracts.intake.commands import cases as asks
from contracts.intake.commands.corrections import AddText, CorrectCategory
from contracts.intake.hotline_queries import FindProgress
from contracts.vocabulary import Kind, Urgency
from services.intake.case.queries.case_lists import find_calls, list_cases
from services.intake.hotline.progress import find_progress
from services.intake.publication.queries import list_published_cases
from tests.integration.intake.case.test_merged_outcomes import finished, saying
from tests.integration.intake.case.test_reporters_words import (
    COMMITTEE,
    FLAT,
    NAME,
    do,
    finds,
    planted,
    read_by,
    to_redact,
    view,
)
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    WORKER,
    a_merging,
    categories,
    closed,
    kinds,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.incident.test_incident_joining import PLAIN, members_after_timer, opened
from tests.support.categories import VIOLENCE, WRONGDOING
from tests.support.traits import redefine

LOCAL = (WORKER, CLERK, COMMITTEE)
FRUIT, BEATEN = f"网格员说不给她买水果就不给{NAME}报修路灯", f"我是{NAME}，我老公正在打我，救命"
DISPUTE = "0601"


@pytest.fixture(autouse=True)
def _categories(intake):
    _, lamp = next(categories())
    for code, kind, urgency in (
        (DISPUTE, Kind.DISPUTE, Urgency.MEDIATION),
        (WRONGDOING, Kind.SERVICE, Urgency.PETITION),
        (VIOLENCE, Kind.EVENT, Urgency.URGENT),
    ):
        defined = redefine(lamp, code=code, parent=code[:2], kind=kind, urgency=urgency)
        intake.tell("registry", (f"category:{code}", defined))


def listed(intake, who):
    return {each.case_id for each in list_cases(intake.database, who, q.ListCases()).items}


def test_local_staff_neither_read_nor_search_a_report_until_it_has_a_category(intake):
    case = planted(intake, category=None)
    for who in LOCAL:
        assert listed(intake, who) == {case.case_id}
        assert (read_by(intake, case, who), finds(intake, who, NAME), finds(intake, who, FLAT)) == (
            set(),
            False,
            False,
        )
    do(intake, asks.ClassifyCase, case, DISPATCHER, category="0202")
    assert (NAME in read_by(intake, case, WORKER), finds(intake, WORKER, NAME)) == (True, True)


def test_only_the_clerk_who_took_it_down_finds_an_unread_report_by_its_words_or_caller(intake):
    reported(intake, CLERK, text=FRUIT, channel="counter", caller=RESIDENT.account)
    for query in (q.FindCalls(q=NAME), q.FindCalls(q="无此内容", callers=(RESIDENT.account,))):
        found = (
            find_calls(intake.database, who, query).items
            for who in (CLERK, somebody("clerk", community="c01"))
        )
        assert list(map(len, found)) == [1, 0]


def test_held_words_are_on_the_dispatchers_list_in_any_state_until_she_releases_them(intake):
    case = closed(intake)
    receipt(do(intake, AddText, case, RESIDENT, text=FRUIT))
    assert (NAME in read_by(intake, case, WORKER), NAME in read_by(intake, case, OFFICER)) == (False, False)
    assert kinds(intake, case)[-1] == "confidentiality_changed"
    by_due = list_cases(intake.database, DISPATCHER, q.ListCases(to_redact=True, order="due")).items
    assert [each.case_id for each in by_due] == [case.case_id]
    assert "release" in {each.step for each in view(intake, case, DISPATCHER).actions}
    receipt(do(intake, asks.LiftConfidentiality, case, DISPATCHER))
    assert (to_redact(intake), NAME in read_by(intake, case, WORKER)) == ([], True)


def test_a_report_that_names_a_post_joins_no_incident_even_if_its_reporter_chose_one(intake):
    reported(intake, text=FRUIT, incident=opened(intake), **PLAIN)
    assert not members_after_timer(intake)


def test_a_report_stays_unread_if_only_a_guess_has_joined_it_to_an_incident(intake):
    incident = opened(intake)
    guessed = reported(intake, category=None, **PLAIN)
    chosen = reported(intake, NEIGHBOUR, category=None, incident=incident, **PLAIN)
    assert members_after_timer(intake) == {guessed.case_id, chosen.case_id}
    assert [view(intake, each, WORKER).withheld for each in (guessed, chosen)] == [True, False]


def test_a_dispatchers_merge_releases_a_report_only_into_a_repair(intake):
    for category, is_withheld in (("0202", False), (DISPUTE, True)):
        case = reported(intake, NEIGHBOUR, category=None)
        receipt(intake.ask((a_merging(case, reported(intake, category=category)), DISPATCHER))[0])
        assert view(intake, case, WORKER).withheld is is_withheld


def test_the_public_learns_neither_kind_nor_place_of_a_danger_to_a_person(intake):
    case = reported(intake, text=BEATEN, category=VIOLENCE, address=FLAT)
    assert list_published_cases(intake.database, q.ListPublishedCases()).items == ()
    assert list_published_cases(intake.database, q.ListPublishedCases(numbers=(case.number,))).items == ()
    assert [read_by(intake, case, who) for who in LOCAL] == [{FLAT}, set(), set()]
    assert not any(finds(intake, who, NAME) for who in LOCAL)


def test_no_list_of_local_staff_has_a_complaints_rescue(intake):
    case = reported(intake, text=f"网格员带人上门，{BEATEN}", complaint=True, danger=True)
    assert listed(intake, DISPATCHER) == {case.case_id, view(intake, case, DISPATCHER).rescue_id}
    assert [listed(intake, who) for who in LOCAL] == [set()] * 3


def test_the_hotline_finds_no_hidden_danger_by_its_number(intake):
    cases = (reported(intake, text=text, category=VIOLENCE) for text in (BEATEN, f"主任在场，{BEATEN}"))
    found = (
        find_progress(intake.database, somebody("hotline"), FindProgress(number=each.number))
        for each in cases
    )
    assert [each.case is not None for each in found] == [True, False]


@pytest.mark.parametrize("is_later", [False, True])
def test_a_households_own_case_is_as_private_as_the_main_case_that_it_left(intake, is_later):
    main, hers = finished(intake)
    steps = [
        lambda: do(
            intake, CorrectCategory, main, DISPATCHER, category=DISPUTE, lead="CGJ", reason="是邻里纠纷"
        ),
        lambda: intake.ask((saying(hers), NEIGHBOUR))[0],
    ]
    for step in reversed(steps) if is_later else steps:
        receipt(step())
    assert [view(intake, hers, who).withheld for who in LOCAL] == [True, False, True]


def test_the_migration_gives_earlier_cases_the_audience_that_new_ones_get(intake):
    reported(intake)
    reported(intake, category=None)
    reported(intake, WORKER, category=None)
    reported(intake, text=FRUIT)
    reported(intake, text="楼道里有很浓的煤气味", category=None)
    reported(intake, text=BEATEN)
    reported(intake, text=f"主任的儿子在场，{BEATEN}", category=VIOLENCE)
    reported(intake, text=BEATEN, complaint=True, danger=True)
    reported(intake, CLERK, category=None, channel="counter", caller=RESIDENT.account)
    dispute, second = reported(intake, category=DISPUTE), uuid4()
    receipt(do(intake, asks.SplitCase, dispute, DISPATCHER, second_id=second, text="路灯也不亮了"))
    receipt(
        intake.ask((asks.ClassifyCase(command_id=uuid4(), case_id=second, category="0202"), DISPATCHER))[0]
    )
    stored = (
        "SELECT number, audience, privacy -> 'taken_by', privacy -> 'inherited' FROM cases ORDER BY number"
    )
    before = intake.rows(stored)
    assert {each[1] for each in before} == {None, "window", "centre", "hidden"}
    migration = importlib.import_module("services.intake.migrations.versions.0058_privacy")
    with intake.database.engine.begin() as connection:
        connection.execute(
            sa.text("UPDATE cases SET audience = NULL, privacy = '{}', alarm = alarm - 'public'")
        )
        migration.narrow_audiences(connection)
    assert intake.rows(stored) == before
    assert len(listed(intake, DISPATCHER)) == len(before)
