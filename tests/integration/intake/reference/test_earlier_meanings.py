"""Cases that got a category before its code had another meaning."""

from typing import Any

import pytest

from contracts.intake.queries import GetCase, ListCases, ListNearbyCases
from contracts.intake.table import ListExportedCases
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.queries.cases import get_case
from services.intake.table.queries import list_exported_cases
from services.intake.triage.nearby import list_nearby_cases
from tests.integration.intake.case.test_resolutions import a_certification
from tests.integration.intake.district import WORKER
from tests.integration.intake.reference.test_own_categories import DISPATCHER, define, reported
from tests.integration.intake.running import Intake


@pytest.fixture
def cases(intake: Intake) -> tuple[Any, Any]:
    """A case from each meaning of one code, in words that say nothing of either."""
    define(intake, "77", "井盖缺失")
    old = reported(intake, category="77", text="请派人来看看")
    define(intake, "77", "公共单车", meaning=2)
    define(intake, "77", "公共自行车", meaning=2)
    return old, reported(intake, category="77", text="已经好几天了")


def test_exports_name_the_meaning_that_each_case_got(intake: Intake, cases: tuple[Any, Any]) -> None:
    ids = tuple(each.case_id for each in cases)
    exported = list_exported_cases(intake.database, DISPATCHER, ListExportedCases(case_ids=ids)).items
    assert {each.case_id: each.meaning for each in exported} == dict(zip(ids, (1, 2), strict=True))


def test_a_search_for_the_new_meaning_leaves_the_old_case_out(intake: Intake, cases: tuple[Any, Any]) -> None:
    found = list_cases(intake.database, DISPATCHER, ListCases(q="公共自行车", related=True))
    assert [each.number for each in found.items] == [cases[1].number]


def test_the_old_case_is_no_duplicate_by_its_code(intake: Intake, cases: tuple[Any, Any]) -> None:
    found = list_nearby_cases(intake.database, WORKER, ListNearbyCases(category="77", grid="c01-g01"))
    assert [each.case_id for each in found.items] == [cases[1].case_id]


@pytest.mark.parametrize(
    ("stated", "expected"), [({}, ("reported", None)), ({"meaning": 2}, ("classified", "77"))]
)
def test_work_that_was_decided_under_an_earlier_meaning_goes_to_a_dispatcher(
    intake: Intake, stated: dict[str, int], expected: tuple[str, str | None]
) -> None:
    define(intake, "77", meaning=2)
    subject, fact = a_certification(category="77", **stated)
    intake.tell("governance", (subject, fact))
    view = get_case(intake.database, DISPATCHER, GetCase(case_id=fact.case_id))
    assert (view.state, view.category) == expected
