"""What is dispatched without a dispatcher, what never is, and when it stops."""

from uuid import uuid4

import msgspec
import pytest

from chassis.principal import GUEST
from chassis.refusal import Forbidden
from contracts.categories import Traits
from contracts.dispatch.events import WorkOrderOffered, WorkOrderReturned
from contracts.intake.commands.automatic import SetAutomaticDispatch
from contracts.intake.commands.corrections import CorrectCategory
from contracts.intake.commands.hotline import AddHistory
from contracts.intake.commands.notes import AddNote
from contracts.intake.events import CaseClassified
from contracts.intake.queries import GetAutomaticDispatch, ListAutomaticCases
from contracts.intake.views.hotline import HistoricalCase
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.store.repository import Timeline
from services.intake.suggestion import repository, suggesting
from services.intake.triage.automatic.dispatching import dispatch_all
from services.intake.triage.automatic.handlers import get_switch, list_cases
from services.intake.triage.training_program import learn_all
from tests.integration.intake.district import (
    DISPATCHER,
    RESIDENT,
    a_question,
    an_answer,
    an_order,
    categories,
    code_of,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.hotline.test_hotline import OPERATOR
from tests.integration.intake.triage.test_triage_desk import UNUSUAL, triage
from tests.support.categories import WRONGDOING
from tests.support.learning import calls
from tests.support.traits import redefine

ROOF = "我们这里的屋顶漏雨"


@pytest.fixture(autouse=True)
def _learned(intake):
    _, sample = next(categories())
    for code, lead in ((WRONGDOING, "CGJ"), ("0399", "ZJJ")):
        name = "屋顶漏雨" if lead == "ZJJ" else "检举"
        intake.tell(
            "registry",
            (f"category:{code}", redefine(sample, code=code, department=lead, name_zh=name)),
        )
    past = (HistoricalCase(number=text, text=text, lead=lead) for text, lead in calls(300))
    intake.ask((AddHistory(command_id=uuid4(), import_id=uuid4(), cases=tuple(past)), OPERATOR))
    learn_all(intake.database)
    # The invented calls are so alike that their own threshold would pass no other wording.
    with intake.database.engine.begin() as connection:
        models = msgspec.structs.replace(
            repository.load(connection), thresholds={97: repository.Threshold(margin=1.0, share=0.5)}
        )
        repository.save(connection, models, marker="")


def switch(intake, by=DISPATCHER, **fields):
    return intake.ask((SetAutomaticDispatch(command_id=uuid4(), **{"enabled": True} | fields), by))[0]


def report(intake, **fields):
    return reported(intake, **{"category": None, "text": ROOF, "point": None} | fields)


def dispatched(intake):
    dispatch_all(intake.database)
    return {
        each.case_id: each for each in list_cases(intake.database, DISPATCHER, ListAutomaticCases()).items
    }


def setting(intake):
    return get_switch(intake.database, DISPATCHER, GetAutomaticDispatch())


def correct(intake, case, lead):
    correction = CorrectCategory(
        command_id=uuid4(), case_id=case.case_id, category="0202", lead=lead, reason="是路灯，不是屋顶漏水。"
    )
    receipt(intake.ask((correction, DISPATCHER))[0])


def test_only_reports_made_while_it_is_on_are_dispatched_and_the_lead_can_return_them(intake):
    report(intake, grid="c02-g01")
    assert (dispatched(intake), setting(intake).enabled) == ({}, False)
    switch(intake)
    case = report(intake)
    assert list(dispatched(intake)) == [case.case_id]
    event = msgspec.json.decode(intake.emitted(case.case_id)[-1].data, type=CaseClassified)
    assert (event.lead, event.category, event.designated) == ("ZJJ", "0399", False)
    with intake.database.reading() as connection:
        assert Timeline.read(connection, "WHERE step = 'classify'", {})[0].detail["automatic"]
    switch(intake, enabled=False)
    report(intake, text="我们这里的路灯不亮", grid="c01-g02")
    assert list(dispatched(intake)) == [case.case_id]
    assert [each.saved_by for each in setting(intake).changes] == [DISPATCHER.account] * 2


@pytest.mark.parametrize(
    "fields",
    [
        {"danger": True},
        {"confidential": True},
        {"text": "屋顶漏雨，检举干部贪污受贿，滥用职权，以权谋私，违纪"},
        {"text": UNUSUAL},
        {"by": somebody("resident", **{GUEST: "phone"})},
        {"evidence": (Evidence(media_id=uuid4(), sha256="ab" * 32, kind=MediaKind.SOUND),)},
        {"place_in_doubt": True},
    ],
    ids=["danger", "confidential", "wrongdoing", "unclear", "guest", "unheard", "elsewhere"],
)
def test_a_report_that_needs_a_person_stays_at_the_desk(intake, fields):
    switch(intake)
    report(intake, **fields)
    assert (dispatched(intake), len(triage(intake))) == ({}, 1)


def test_a_category_that_leaves_its_lead_to_the_dispatcher_is_skipped(intake, monkeypatch):
    monkeypatch.setattr(suggesting, "READ_AGAIN_S", 0.0)
    _, sample = next(categories())
    roofs = redefine(sample, code="0399", department="DDC", name_zh="屋顶漏雨")
    intake.tell("registry", ("category:0399", roofs))
    switch(intake)
    report(intake)
    assert (dispatched(intake), len(triage(intake))) == ({}, 1)


def test_a_code_that_has_just_got_another_meaning_is_given_to_no_report(intake, monkeypatch):
    monkeypatch.setattr(suggesting, "READ_AGAIN_S", 3600.0)
    switch(intake)
    first = report(intake, grid="c02-g01")
    assert list(dispatched(intake)) == [first.case_id]
    _, sample = next(categories())
    buses = msgspec.structs.replace(
        sample, code="0399", department="ZJJ", name_zh="公交晚点", traits=Traits(meaning=2)
    )
    intake.tell("registry", ("category:0399", buses))
    report(intake)
    assert (list(dispatched(intake)), len(triage(intake))) == ([first.case_id], 1)


def test_duplicates_and_what_a_dispatcher_has_begun_stay_at_the_desk(intake):
    switch(intake)
    report(intake)
    report(intake)
    asked = report(intake, grid="c02-g01")
    intake.ask((a_question(asked), DISPATCHER), (an_answer(asked), RESIDENT))
    assert (dispatched(intake), len(triage(intake))) == ({}, 3)


def test_a_report_with_an_internal_note_stays_at_the_desk(intake):
    switch(intake)
    note = AddNote(command_id=uuid4(), case_id=report(intake).case_id, text="先别派，我去核实")
    intake.ask((note, DISPATCHER))
    assert (dispatched(intake), len(triage(intake))) == ({}, 1)


def test_it_falls_back_after_corrections_returns_and_redirections_until_switched_on_again(intake):
    switch(intake)
    corrected, redirected = report(intake), report(intake, grid="c02-g01")
    returned = report(intake, grid="c01-g02", text="南边巷的路灯不亮了")
    assert len(dispatched(intake)) == 3
    correct(intake, corrected, "ZJJ")
    found = dispatched(intake)[corrected.case_id]
    assert (found.recategorised, found.misdirected) == (True, False)
    correct(intake, corrected, "CGJ")
    order_id = uuid4()
    intake.tell(
        "dispatch",
        an_order(WorkOrderOffered, returned, order_id),
        an_order(WorkOrderReturned, returned, order_id),
        an_order(WorkOrderOffered, redirected, uuid4()),
    )
    report(intake, text="那边巷的路灯不亮", grid="c02-g01")
    assert [each.misdirected for each in dispatched(intake).values()] == [True] * 3
    assert (setting(intake).enabled, setting(intake).fell_back) == (False, True)
    switch(intake)
    report(intake, text=UNUSUAL)
    dispatch_all(intake.database)
    assert (setting(intake).enabled, setting(intake).fell_back) == (True, False)


def test_it_is_for_dispatchers_and_for_the_offered_precisions(intake):
    assert code_of(switch(intake, RESIDENT)) == "forbidden"
    assert code_of(switch(intake, precision_percent=89)) == "invalid"
    for handler, query in ((get_switch, GetAutomaticDispatch()), (list_cases, ListAutomaticCases())):
        with pytest.raises(Forbidden):
            handler(intake.database, RESIDENT, query)
