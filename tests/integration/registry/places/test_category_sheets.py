"""A district's own sheet of categories goes in as it is, and a preview shows every change and fault."""

from uuid import uuid4

import pytest

from contracts.categories import REQUIRED_PURPOSES, Purpose
from contracts.procedures import Procedure
from contracts.registry.commands.reference import StartReferenceJob
from contracts.registry.queries.reference import GetReferenceJob
from contracts.registry.views.category_sheets import CategoryChoice, CategoryChoices, ListedState
from contracts.registry.views.reference import ReferenceSheet
from contracts.tables import TableChoice
from services.registry.places.organisation.repository import list_all_categories
from services.registry.reference_jobs import handlers, outcome
from services.registry.reference_jobs.runner import REFERENCE_JOBS
from tests.integration.registry.places.test_reference_changes import OPERATOR, TODAY, be_on, change

SHEET = """一级编号,一级分类,二级编号,二级分类,三级编号,三级分类,责任单位,时限
04,文体,41,场馆,0402,图书馆开放时间,文化旅游体育局,3个工作日
,,,,0304,球场预约,,
7,城市运行,71,管线,711,管道气泄漏,,
,,72,市容,721,店招破损,属地街道,
8,纪检,81,干部,811,失职渎职,,
"""


@pytest.fixture
def registry(founded):
    be_on(founded, TODAY)
    return founded


def run(database, text, **how):
    command = StartReferenceJob(command_id=uuid4(), job_id=uuid4(), content=text.encode(), **how)
    change(database, command)
    REFERENCE_JOBS.run_next(database)
    return handlers.get_job(database, OPERATOR, GetReferenceJob(job_id=command.job_id))


def list_open(database):
    with database.reading() as connection:
        return {each.code: each for each in list_all_categories(connection) if each.valid_to is None}


def test_a_sheet_that_takes_our_codes_leaves_every_danger_a_rescuer(registry):
    done = run(
        registry, SHEET, categories=CategoryChoices(purposes={Purpose.GAS_LEAK: "711"}, close_rest=True)
    )
    assert done.refusal is None
    assert "0491" not in {each.code for each in done.outcome.others}
    redefined = [
        each.replaces for each in done.outcome.categories.items if each.state is ListedState.REDEFINED
    ]
    assert redefined == ["公共安全", "燃气泄漏", "电梯困人故障"]
    found = list_open(registry)
    serving = {purpose: each for each in found.values() for purpose in each.traits.purposes}
    assert set(REQUIRED_PURPOSES) <= set(serving)
    assert (serving[Purpose.GAS_LEAK].code, serving[Purpose.GAS_LEAK].department) == ("711", "RQS")
    assert (serving[Purpose.LIFT_RESCUE].code, serving[Purpose.FIRE].parent) == ("S-0304", "S-04")
    assert serving[Purpose.STAFF_COMPLAINT].code == "0702"
    assert (found["0402"].department, found["0402"].limit, found["0402"].traits.meaning) == ("WTJ", "3wd", 2)
    assert found["721"].street_leads
    assert "0101" not in found
    assert found["0801"].traits.procedure is Procedure.APPLICATION


def test_the_same_sheet_again_changes_nothing_and_keeps_what_was_chosen(registry):
    chosen = CategoryChoices(
        items={"7": CategoryChoice(limit="7天"), "711": CategoryChoice(limit="1h")},
    )
    assert run(registry, SHEET, categories=chosen).outcome.changed > 0
    assert run(registry, SHEET).outcome.changed == 0
    found = list_open(registry)
    assert (found["721"].limit, found["711"].limit) == ("7d", "1h")
    assert found["S-0402"].traits.serves(Purpose.GAS_LEAK)


def test_an_unknown_column_is_asked_for(registry):
    text = "大类,具体情形\n市容,店招破损\n"
    asked = run(registry, text, choice=TableChoice(ask=True)).outcome
    assert (asked.holds, asked.match.missing, asked.changed) == (ReferenceSheet.CATEGORIES, ("minor",), 0)
    assert run(registry, text).refusal.fields["file"] == "column_missing"
    answered = run(registry, text, choice=TableChoice(columns={"minor": "具体情形"}, ask=True)).outcome
    assert [each.name_zh for each in answered.categories.items] == ["市容", "店招破损"]


@pytest.mark.parametrize(
    "text",
    [
        "code,dept,valid_to\n0101,NOBODY,\n0102,ZJJ,\n0103,CGJ,someday\n0104,NOBODY,\n",
        "大类,小类,时限\n市容,甲,尽快\n市容,乙,2天\n市容,丙,马上\n市容,丁,0天\n",
    ],
)
def test_every_faulty_row_is_named_and_nothing_is_imported(registry, text):
    before = list_open(registry)
    refused = run(registry, text)
    details = [each.detail for each in (refused.refusal, *refused.more_refusals)]
    assert [each.split()[1].rstrip(":") for each in details] == ["2", "4", "5"]
    assert list_open(registry) == before


def test_a_preview_counts_the_changes_that_it_does_not_list(registry, monkeypatch):
    monkeypatch.setattr(outcome, "_MAX_LISTED", 2)
    found = run(registry, "code,dept\n0101,ZJJ\n0102,ZJJ\n0103,ZJJ\n", dry_run=True).outcome
    assert (len(found.others), found.unlisted, found.totals[0].changed) == (2, 1, 3)
