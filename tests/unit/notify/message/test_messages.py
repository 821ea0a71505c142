import re
from collections import defaultdict
from string import Formatter

import pytest

from chassis.principal import Principal, get_system_principal
from contracts.dispatch import events as dispatch
from contracts.errors import CODES
from contracts.intake import events as intake
from contracts.notify.commands import MarkRead
from contracts.procedures import Procedure
from contracts.registry.events import AccountOpened
from contracts.vocabulary import Building, DeadlineReason, Name, Role
from services.notify.message.listing import MessageRow
from services.notify.message.message import (
    InvalidCount,
    NoSuchMessage,
    NotAPerson,
    Received,
    read,
    require_reader,
)
from services.notify.message.queries import build_view
from services.notify.message.rules import RULES, To
from services.notify.reference.relations import Account, Relation
from services.notify.reference.repository import Category
from services.notify.texts.keys import TEMPLATES, get_template
from services.notify.texts.subject import CaseSubject
from services.notify.texts.templates import CATALOGUE, Template
from services.notify.texts.variants import VARIANTS
from services.notify.texts.votes import VOTE_TEXTS, VoteTemplate
from tests.unit.notify.builders import AT, CASE, CLERK, NUMBER, REPORTER, an_event, told

LAMP = Category("0202", "路灯故障", "street lamp", publishable=True)
BUILDING = Building(code="c01-g01-b03", name=Name(zh="四矿小区3号楼", en="Building 3"))
GRID = Name(zh="桥头第一网格", en="Grid 1")
AT_THE_BUILDING = CaseSubject(
    CASE, BUILDING, confidential=False, grid_name=GRID, reported_at=AT, private=False
)
IN_THE_GRID = CaseSubject(CASE, None, confidential=False, grid_name=GRID, reported_at=AT, private=False)


def fields(text: str) -> set[str]:
    return {name for _, name, _, _ in Formatter().parse(text) if name is not None}


def a_line(template: Template = Template.TO_CHECK, category: str | None = "0202") -> MessageRow:
    return MessageRow(CASE, template, CASE, NUMBER, category, AT, None, 1)


def test_a_text_names_the_case_in_both_languages_and_puts_in_nothing_about_a_person() -> None:
    for template in Template:
        text = CATALOGUE[template]
        assert fields(text.zh) == fields(text.en) == {"subject"}


def test_a_text_is_written_in_its_language() -> None:
    for template in Template:
        text = CATALOGUE[template]
        assert any("\u4e00" <= letter <= "\u9fff" for letter in text.zh)
        assert text.en.isascii()


def test_no_two_texts_are_alike() -> None:
    assert len(set(CATALOGUE)) == len({text.zh for text in CATALOGUE.values()}) == len(Template)


def test_a_text_about_a_vote_names_neither_the_vote_nor_anybody() -> None:
    assert len({text.zh for text in VOTE_TEXTS.values()}) == len(VoteTemplate)
    for template in VoteTemplate:
        assert get_template(template.value) is template
        assert not fields(VOTE_TEXTS[template].zh) | fields(VOTE_TEXTS[template].en)


def test_every_text_names_its_case_in_words() -> None:
    for template in Template:
        shown = build_view(a_line(template), AT_THE_BUILDING, LAMP)
        assert "路灯故障" in shown.text_zh
        assert "street lamp" in shown.text_en
        assert NUMBER not in shown.text_zh + shown.text_en


@pytest.mark.parametrize(
    ("subject", "category", "name"),
    [
        (AT_THE_BUILDING, LAMP, "“四矿小区3号楼 路灯故障 尾号0123”"),
        (AT_THE_BUILDING, None, "“四矿小区3号楼 6月18日09:02上报 尾号0123”"),
        (IN_THE_GRID, LAMP, "“桥头第一网格 路灯故障 尾号0123”"),
        (IN_THE_GRID, None, "“桥头第一网格 6月18日09:02上报 尾号0123”"),
        (CaseSubject(CASE, None, confidential=False), LAMP, "“路灯故障 尾号0123”"),
        (IN_THE_GRID, Category("0202", "{subject}", "x"), "“桥头第一网格 {subject} 尾号0123”"),
        (CaseSubject(CASE, None, confidential=False), None, NUMBER),
    ],
)
def test_an_alert_names_what_is_known_of_its_case(subject, category, name) -> None:
    assert (
        build_view(a_line(Template.DANGER), subject, category).text_zh
        == f"紧急：案件{name}可能危及生命，请立即查看。"
    )


@pytest.mark.parametrize(
    ("subject", "category"),
    [
        (CaseSubject(CASE, BUILDING, confidential=True, grid_name=GRID, reported_at=AT), LAMP),
        (CaseSubject(CASE, BUILDING, None, GRID, AT), LAMP),
        (None, LAMP),
    ],
    ids=["confidential", "not known to be open", "from an earlier release"],
)
def test_a_case_that_may_be_confidential_has_only_its_number(subject, category) -> None:
    for template in Template:
        assert build_view(a_line(template), subject, category).text_zh == CATALOGUE[template].zh.format(
            subject=NUMBER
        )


@pytest.mark.parametrize("private", [True, None], ids=["private", "from an earlier release"])
def test_no_message_to_a_resident_names_a_matter_that_may_be_private(private) -> None:
    subject = CaseSubject(CASE, BUILDING, False, GRID, AT, "暴力", private=private)  # noqa: FBT003
    for rule in (rule for each in RULES.values() for rule in each):
        for procedure in Procedure:
            shown = build_view(a_line(rule.template)._replace(figures={procedure: 1}), subject, LAMP).text_zh
            if rule.to in (To.REPORTER, To.SUPPORTERS):
                assert NUMBER in shown
                assert not re.search("路灯|暴力|3号楼|网格|申请|调解|纠纷|信访|投诉", shown), shown
            else:
                assert NUMBER not in shown


def test_nobody_is_told_a_building_who_may_not_know_the_place() -> None:
    rules = [rule for each in RULES.values() for rule in each]
    for rule in (each for each in rules if each.to in (To.SUPPORTERS, To.ARCHIVIST, To.COLLEAGUE)):
        assert "3号楼" not in build_view(a_line(rule.template), AT_THE_BUILDING, LAMP).text_zh


def test_a_reporter_in_danger_reads_whom_to_call_first_and_no_digits_of_the_case() -> None:
    assert build_view(a_line(Template.REPORTED_DANGER), IN_THE_GRID, None).text_zh == (
        "如有生命危险，请立即拨打119、120或110，不要等待答复。您的上报“桥头第一网格 6月18日09:02上报”已收到。"
    )


def test_staff_get_the_end_of_the_number_and_residents_do_not() -> None:
    for rule in (rule for each in RULES.values() for rule in each):
        has_digits = "尾号0123" in build_view(a_line(rule.template), IN_THE_GRID, LAMP).text_zh
        assert has_digits == (rule.to not in (To.REPORTER, To.SUPPORTERS)), rule.template


def shown_for(event) -> dict[str, str]:
    lines = (a_line(note.template)._replace(figures=note.figures) for note in told(event))
    return {line.template.value: build_view(line, AT_THE_BUILDING, LAMP).text_zh for line in lines}


@pytest.mark.parametrize(
    ("reason", "opening"),
    [
        (DeadlineReason.INITIAL, "新工单"),
        (DeadlineReason.REWORK, "返工"),
        (DeadlineReason.REOPENING, "重新办理"),
    ],
)
def test_work_that_comes_back_is_not_announced_as_new(reason, opening) -> None:
    shown = shown_for(an_event(dispatch.WorkOrderOffered, reason=reason))
    assert {key: text.partition("：")[0] for key, text in shown.items()} == {
        "order.offered": opening,
        "order.part_offered": opening,
    }


@pytest.mark.parametrize(
    "kind", [dispatch.WorkOrderExtended, dispatch.WorkOrderCorrected, dispatch.WorkOrderResumed]
)
def test_a_message_about_a_new_due_time_gives_it_by_the_districts_clock(kind) -> None:
    shown = shown_for(an_event(kind, due_at=AT.replace(day=21, hour=17)))
    assert {"6月22日01:02" in text for text in shown.values()} == {True}


def test_a_variant_has_the_same_placeholders_in_both_languages() -> None:
    for text in VARIANTS.values():
        assert {"subject"} <= fields(text.zh) == fields(text.en) <= {"subject", "due"}


def test_only_messages_that_warn_of_a_danger_are_marked() -> None:
    lines = (a_line(each)._replace(figures=defaultdict(int)) for each in TEMPLATES)
    assert {line.template.value for line in lines if build_view(line, None, None).danger} == {
        "case.danger",
        "case.reported_danger",
        "order.danger",
        "case.danger_escalated",
        "announcement.danger",
        "care.roll_call_arrived",
        "watch.missed",
        "watch.worker_called",
    }


def test_a_note_carries_the_case_and_the_time_of_the_step() -> None:
    (note,) = told(an_event(intake.CaseStarted))
    assert (note.case_id, note.number, note.category, note.at) == (CASE, NUMBER, "0202", AT)


def test_a_message_is_read_by_its_reader_once() -> None:
    first = read(Received(REPORTER, None), REPORTER, now=AT)
    assert first.read_at == AT
    assert read(first, REPORTER, now=AT.replace(year=2013)) == first


@pytest.mark.parametrize("message", [None, Received(CLERK, None)], ids=["unknown", "another's"])
def test_what_is_not_ones_own_is_as_if_it_were_not_there(message: Received | None) -> None:
    with pytest.raises(NoSuchMessage):
        read(message, REPORTER, now=AT)


def test_only_a_person_has_messages() -> None:
    assert require_reader(Principal(subject=str(REPORTER))) == REPORTER
    with pytest.raises(NotAPerson):
        require_reader(get_system_principal())


@pytest.mark.parametrize(
    ("roles", "relations"),
    [
        ((Role.RESIDENT,), set()),
        ((Role.OPERATOR, Role.INSPECTOR, Role.HOTLINE), {Relation(Role.INSPECTOR)}),
        ((Role.COMMITTEE,), {Relation(Role.COMMITTEE, "c01")}),
        ((Role.GRID_WORKER,), {Relation(Role.GRID_WORKER, "c01-g01")}),
        ((Role.CLERK,), {Relation(Role.CLERK, "c01")}),
        ((Role.DEPARTMENT,), {Relation(Role.DEPARTMENT, "CGJ")}),
        ((Role.DISPATCHER, Role.ARCHIVIST), {Relation(Role.DISPATCHER), Relation(Role.ARCHIVIST)}),
    ],
)
def test_an_account_is_found_by_its_roles_and_its_place(
    roles: tuple[Role, ...], relations: set[Relation]
) -> None:
    account = Account(account_id=CLERK, roles=roles, community="c01", grid="c01-g01", department="CGJ")
    assert account.relations() == relations


def test_a_role_without_its_place_leads_to_nobody() -> None:
    opened = AccountOpened(account_id=CLERK, roles=(Role.CLERK, Role.GRID_WORKER, Role.DEPARTMENT))
    account = Account(
        account_id=opened.account_id, roles=opened.roles, community=None, grid=None, department=None
    )
    assert account.relations() == frozenset()


def test_every_refusal_has_a_public_code() -> None:
    found = [NoSuchMessage, NotAPerson, InvalidCount]
    assert {each.code for each in found} <= CODES.keys()


def test_marking_is_a_command_of_its_own() -> None:
    assert MarkRead.method == "mark_read"
