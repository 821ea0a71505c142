from datetime import timedelta
from typing import Any

import msgspec

from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PublishedCase
from services.intake.publication.queries import list_published_cases
from tests.integration.intake.district import TEXT, closed, reported
from tests.integration.intake.running import Intake


def listed(intake: Intake, **asked: Any) -> list[str]:
    return [each.number for each in list_published_cases(intake.database, ListPublishedCases(**asked)).items]


def test_anybody_finds_single_cases_by_what_is_published_of_them(intake: Intake) -> None:
    done, new = closed(intake), reported(intake)
    assert listed(intake) == [new.number, done.number]
    assert listed(intake, open=True) == listed(intake, limit=1) == [new.number]
    assert listed(intake, open=False) == listed(intake, offset=1) == [done.number]
    assert listed(intake, numbers=(done.number, "x"), open=True) == [done.number]
    assert listed(intake, case_ids=(new.case_id,)) == [new.number]
    (case,) = list_published_cases(intake.database, ListPublishedCases(open=False)).items
    assert listed(intake, categories=(case.category or "",)) == [new.number, done.number]
    assert listed(intake, categories=("0999",)) == []
    after = case.reported_at + timedelta(microseconds=1)
    assert listed(intake, since=after) == [new.number]
    assert listed(intake, until=after) == [done.number]


def test_nothing_that_a_person_wrote_is_published_and_a_closed_case_keeps_its_day(intake: Intake) -> None:
    case = closed(intake)
    (found,) = list_published_cases(intake.database, ListPublishedCases(numbers=(case.number,))).items
    ((closed_at,),) = intake.rows("SELECT closed_at FROM cases")
    assert (found.state, found.open, found.updated_at) == ("closed", False, closed_at)
    assert TEXT not in msgspec.json.encode(found).decode()
    assert {"text", "address", "point", "reporter_id"}.isdisjoint(PublishedCase.__struct_fields__)
