"""A property company leads repairs in its places, and nothing that it must not see."""

from uuid import UUID

import pytest
from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.categories import Traits
from contracts.intake.commands import cases
from contracts.intake.commands.corrections import AddText, CorrectCategory
from contracts.intake.views.cases import Channel
from contracts.procedures import Procedure
from contracts.registry.remits import Remit, RemitKind
from contracts.vocabulary import Kind, Urgency
from services.dispatch.responsibility import repository as matrix
from services.intake.case.access.disclosure import find_department_disclosure, hide_unreadable
from services.intake.case.steps.local_leads import choose_lead, find_street_office, may_lead
from services.intake.reference.repository import CategoryStore, DepartmentStore, PlaceStore
from services.intake.reference.values import Department, LocalLead
from tests.unit.loop.loop import (
    CATEGORY,
    COMMUNITY,
    DISPATCHER,
    GRID,
    HELPER,
    LEAD,
    OFFICERS,
    OTHER,
    REPORTER,
    SLOW,
    Loop,
    deed,
)
from tests.unit.loop.test_rescues import CATEGORIES, RESCUES, running, send

# The loop has deeds for this code.
COMPANY, BUREAU, ELSEWHERE = OTHER, HELPER, "c01-g02"
REMIT = Remit(kind=RemitKind.PROPERTY, supervisor=BUREAU, places=(GRID,), categories=(CATEGORY,))
LOCAL = LocalLead(code=COMPANY, name="安居物业", remit=REMIT)
BLAME = "找了物业三次都没人管"


def report(loop, **fields):
    usual = {"grid": GRID, "text": "楼前路灯不亮", "category": CATEGORY, "channel": Channel.APP}
    send(loop, cases.ReportCase, REPORTER, occurred_at=loop.now, **usual | fields)


def estate(**fields):
    loop = Loop()
    tables = loop.services["intake"].tables
    tables[CategoryStore][CATEGORY] = replace(tables[CategoryStore][CATEGORY], local_leads=(LOCAL,))
    tables[DepartmentStore][COMPANY] = Department(code=COMPANY, name=LOCAL.name, remit=REMIT)
    tables[PlaceStore][ELSEWHERE] = replace(tables[PlaceStore][GRID], code=ELSEWHERE)
    loop.services["dispatch"].tables[matrix.Departments][COMPANY] = matrix.Department(
        COMPANY, "", "", supervisor=BUREAU
    )
    report(loop, **fields)
    return loop


def lead_of(loop):
    (order,) = (each for each in loop.orders() if each.is_running or each.waits)
    assert loop.case.work.lead == order.lead
    return order.lead


@pytest.mark.parametrize(
    ("fields", "lead"),
    [
        ({}, COMPANY),
        ({"text": "路灯不亮，请物业来修一下"}, COMPANY),
        ({"text": BLAME}, BUREAU),
        ({"text": "投诉安居公司，灯坏了一个月"}, BUREAU),
        ({"text": "The property company ignores our lamp"}, BUREAU),
        ({"grid": ELSEWHERE}, LEAD),
        ({"category": SLOW}, LEAD),
    ],
)
def test_the_lead_follows_place_category_and_words(fields, lead):
    assert lead_of(estate(**fields)) == lead


@pytest.mark.parametrize("places", [(COMMUNITY,), (GRID, ELSEWHERE)])
def test_the_narrowest_remit_wins_and_then_the_company(places):
    loop = estate()
    street = LocalLead(code="JDB", name="街道办", remit=replace(REMIT, kind=RemitKind.STREET, places=places))
    category = replace(loop.services["intake"].tables[CategoryStore][CATEGORY], local_leads=(street, LOCAL))
    assert [choose_lead(loop.case.with_changes(grid=each), category) for each in (GRID, ELSEWHERE)] == [
        COMPANY,
        "JDB",
    ]


def test_a_returned_order_goes_to_the_bureau_and_comes_back_only_through_intake():
    loop = estate(category=None)
    send(loop, cases.ClassifyCase, DISPATCHER, category=CATEGORY, lead=COMPANY)
    loop.walk(f"{COMPANY} returns")
    assert lead_of(loop) == BUREAU
    loop.walk("recall")
    assert isinstance(loop.attempt(deed("redirect")), Invalid)
    send(loop, CorrectCategory, DISPATCHER, category=CATEGORY, lead=COMPANY, reason="确属物业维修范围")
    assert lead_of(loop) == COMPANY


@pytest.mark.parametrize("fields", [{"grid": ELSEWHERE}, {"text": BLAME}, {"confidential": True}])
@pytest.mark.parametrize("named", [{"lead": COMPANY}, {"co_handlers": (COMPANY,)}])
def test_a_dispatcher_cannot_name_it_outside_its_remit(fields, named):
    with pytest.raises(Invalid, match="local body"):
        send(estate(category=None, **fields), cases.ClassifyCase, DISPATCHER, category=CATEGORY, **named)


@pytest.mark.parametrize(
    ("command", "by", "fields", "lead"),
    [
        (AddText, REPORTER, {"text": "是东边的那一盏"}, COMPANY),
        (AddText, REPORTER, {"text": BLAME}, BUREAU),
        (cases.MarkConfidential, REPORTER, {}, BUREAU),
        (cases.CorrectPlace, DISPATCHER, {"grid": ELSEWHERE, "reason": "在小区外面"}, LEAD),
    ],
)
def test_it_loses_a_case_that_leaves_its_remit(command, by, fields, lead):
    loop = estate()
    loop.walk(f"{COMPANY} signs")
    send(loop, command, by, **fields)
    assert lead_of(loop) == lead


def test_a_complaint_after_its_answer_is_hidden_and_the_rework_goes_to_the_bureau():
    loop = estate()
    loop.walk(f"{COMPANY} signs", f"{COMPANY} completes")
    send(loop, AddText, REPORTER, text=BLAME)
    assert (
        hide_unreadable(loop.case, find_department_disclosure(OFFICERS[COMPANY], loop.case)).report.additions
        == ()
    )
    loop.walk("fail the check")
    assert lead_of(loop) == BUREAU


@pytest.mark.parametrize("category", [CATEGORY, None])
def test_a_merged_complaint_keeps_the_main_case_from_it(category):
    loop = estate(category=category)
    main, loop.case_id = loop.case_id, UUID(int=3)
    report(loop, text=BLAME, category=None)
    send(loop, cases.MergeCase, DISPATCHER, master_id=main)
    loop.case_id = main
    if category is None:
        send(loop, cases.ClassifyCase, DISPATCHER, category=CATEGORY)
    assert lead_of(loop) != COMPANY


@pytest.mark.parametrize("blamed", [False, True])
def test_a_bureau_that_co_handles_takes_the_lead(blamed):
    loop = estate(category=None)
    send(loop, cases.ClassifyCase, DISPATCHER, category=CATEGORY, lead=COMPANY, co_handlers=(BUREAU,))
    send(loop, AddText, REPORTER, text=BLAME) if blamed else loop.walk(f"{COMPANY} returns")
    assert (lead_of(loop), running(loop)[CATEGORY].co_handlers) == (BUREAU, ())


def test_a_complaint_in_the_return_visit_sends_the_rework_to_the_bureau():
    loop = estate()
    loop.walk(f"{COMPANY} signs", f"{COMPANY} completes", "pass the check")
    send(loop, cases.RecordDissatisfied, REPORTER, reason=BLAME, channel=Channel.APP)
    assert lead_of(loop) == BUREAU


def test_it_loses_a_case_that_turns_out_to_be_a_danger():
    loop = estate()
    for each in map(CATEGORIES.get, RESCUES):
        loop.define(each.code, each.department, Urgency(each.urgency), each.limit, Kind(each.kind))
    loop.walk(f"{COMPANY} signs", "confirm the danger")
    orders = running(loop)
    assert orders[CATEGORY].lead == loop.case.work.lead == BUREAU
    assert RESCUES.intersection(orders)


STREET = LocalLead(
    code=COMPANY,
    name="河西街道办事处",
    remit=Remit(kind=RemitKind.STREET, supervisor=BUREAU, places=(COMMUNITY,), categories=()),
)


@pytest.mark.parametrize(
    ("of_case", "of_category", "lead"),
    [
        ({}, {}, COMPANY),
        ({}, {"street_leads": False}, LEAD),
        ({"community": "c09"}, {}, LEAD),
        ({"text": "找了街道三次都没人管"}, {}, BUREAU),
        ({"text": "找了镇政府三次都没人管"}, {}, BUREAU),
        ({}, {"urgency": Urgency.URGENT}, LEAD),
        ({"text": "投诉街道"}, {"traits": Traits(procedure=Procedure.PETITION)}, LEAD),
    ],
)
def test_the_street_office_of_the_place_leads_what_a_remit_could_give_it(of_case, of_category, lead):
    loop = estate()
    category = loop.services["intake"].tables[CategoryStore][CATEGORY]
    category = replace(category, **{"street_leads": True, "local_leads": (STREET,)} | of_category)
    assert choose_lead(loop.case.with_changes(**of_case), category) == lead


@pytest.mark.parametrize(
    ("of_case", "may"), [({}, True), ({"community": "c09"}, False), ({"text": "找了街道三次都没人管"}, False)]
)
def test_a_dispatcher_may_give_a_bureaus_category_to_the_street_of_the_place(of_case, may):
    loop = estate()
    case, category = (
        loop.case.with_changes(**of_case),
        loop.services["intake"].tables[CategoryStore][CATEGORY],
    )
    assert may_lead(STREET, case, category) is may
    assert find_street_office(case, [STREET]) == (COMPANY if may else None)
