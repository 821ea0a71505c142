from datetime import timedelta
from typing import Any
from uuid import uuid4

import msgspec
import pytest

from chassis.context import Context
from chassis.principal import PROGRAM_NAME, Principal
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import Channel, PublishedCase
from services.intake.publication.queries import QUERIES, list_published_cases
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


@pytest.mark.parametrize("anonymous", [True, False])
def test_only_its_program_finds_an_unlisted_case_and_only_by_number(
    intake: Intake, *, anonymous: bool
) -> None:
    own, other = (
        Principal(subject=str(uuid4()), roles=frozenset({"hotline"}), scope={PROGRAM_NAME: name})
        for name in "ab"
    )
    case = reported(intake, by=own, category=None, channel=Channel.HOTLINE, anonymous=anonymous)

    def find(caller: Principal | None, **asked: Any) -> list[tuple[str, str]]:
        context = Context(principal=caller, correlation_id="t")
        found = QUERIES[0].handler(intake.database, context, ListPublishedCases(**asked))
        return [(each.number, each.grid) for each in found.items]

    assert find(own, numbers=(case.number,)) == find(own, case_ids=(case.case_id,)) == [(case.number, "")]
    assert find(own) == find(other, numbers=(case.number,)) == find(None, numbers=(case.number,)) == []
