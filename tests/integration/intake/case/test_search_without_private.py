"""A search that may be for a name finds a private matter by its number only."""

import pytest
from msgspec.structs import replace

from contracts.intake import queries as q
from contracts.intake.table import GetTablePage
from contracts.vocabulary import Kind, Urgency
from services.intake.case.queries.case_lists import find_calls, list_cases
from services.intake.table.queries import get_table_page
from tests.integration.intake.district import CLERK, DISPATCHER, RESIDENT, categories, reported, somebody
from tests.support.categories import VIOLENCE, WRONGDOING
from tests.support.traits import redefine

NAME, PHONE, FLAT, DISPUTE = "王桂兰", "13900000001", "12号楼2单元201", "0601"
TEXT = f"{FLAT}的{NAME}（{PHONE}）家门口有事"
HOTLINE = somebody("hotline")
PRIVATE = {
    "dispute": {"category": DISPUTE},
    "complaint": {"category": WRONGDOING},
    "violence": {"category": VIOLENCE},
    "confidential": {"confidential": True},
    "unread, naming a post": {"category": None, "text": f"网格员不管：{TEXT}"},
}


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


def found(intake, who, text, *, without_private=True):
    page = list_cases(intake.database, who, q.ListCases(q=text, without_private=without_private))
    return {each.case_id for each in page.items}


@pytest.mark.parametrize("fields", PRIVATE.values(), ids=PRIVATE)
def test_a_private_matter_is_found_by_its_number_only(intake, fields):
    repair, private = reported(intake, text=TEXT), reported(intake, **{"text": TEXT} | fields)
    assert private.case_id in found(intake, DISPATCHER, NAME, without_private=False)
    for who in (DISPATCHER, CLERK):
        for text in (NAME, PHONE, FLAT, "12-2-201"):
            assert found(intake, who, text) == {repair.case_id}
    for text in (private.number, private.number[-4:], f"尾号{private.number[-4:]}"):
        assert private.case_id in found(intake, DISPATCHER, text)
    in_table = get_table_page(
        intake.database, DISPATCHER, GetTablePage(q=NAME, without_private=True, limit=100)
    )
    assert [each.case_id for each in in_table.items] == [repair.case_id]


def test_the_hotline_finds_a_callers_repair_and_unread_report_but_not_their_dispute(intake):
    repair, unread, _ = (
        reported(intake, HOTLINE, text=TEXT, channel="hotline", caller=RESIDENT.account, category=category)
        for category in ("0202", None, DISPUTE)
    )
    for query in (q.FindCalls(q=NAME, related=True), q.FindCalls(q="无此内容", callers=(RESIDENT.account,))):
        page = find_calls(intake.database, HOTLINE, replace(query, without_private=True))
        assert {each.case_id for each in page.items} == {repair.case_id, unread.case_id}
