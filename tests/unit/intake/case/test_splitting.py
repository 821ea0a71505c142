from datetime import timedelta
from typing import Any

import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, IllegalTransition, StaleVersion
from contracts.intake.events import CaseReported, CaseSplit
from services.intake.case.model.case import Case, copy_fields
from services.intake.case.model.states import State
from services.intake.case.model.values import Stage
from services.intake.case.steps import splitting
from services.intake.case.steps.splitting import SplitOutcome
from services.refusals import TextTooShort
from tests.unit.intake.asked import a_split
from tests.unit.intake.builders import (
    CLERK,
    DISPATCHER,
    GRID,
    NOW,
    RESIDENT,
    a_case,
    a_photo,
    an_id,
    reported,
)

LATER = NOW + timedelta(hours=2)
NUMBER = "140303-20260302-000009"
BOTH = "路灯不亮，另外小区南门的井盖也坏了，走路会踩空。"


def split(case: Case, by: Principal = DISPATCHER, **fields: Any) -> SplitOutcome:
    return splitting.split(case, a_split(**fields), by, GRID, NUMBER, now=LATER)


def test_the_second_case_has_the_reporter_the_time_and_the_evidence_of_the_first() -> None:
    case = reported(category=None, text=BOTH, evidence=(a_photo(),)).case
    first, second = (decided.case for decided in split(case))
    assert (second.case_id, second.number, second.state) == (an_id("second"), NUMBER, State.REPORTED)
    assert second.report.text == "另外小区南门的井盖也坏了，走路会踩空。"
    same = ("reporter_id", "reported_at", "occurred_at", "channel", "community", "grid", "point", "documents")
    assert copy_fields(second, same) == {name: copy_fields(case, same)[name] for name in same}
    assert (first.report.text, first.state, first.documents) == (BOTH, State.REPORTED, case.documents)


def test_both_cases_know_of_each_other() -> None:
    case = reported(category=None).case
    first, second = split(case)
    assert (first.case.split_with, second.case.split_with) == ((second.case.case_id,), (case.case_id,))
    assert first.entries[-1].detail == {"other_id": str(second.case.case_id), "other": NUMBER}
    assert second.entries[0].detail["other_id"] == str(case.case_id)
    assert second.entries[0].detail["other"] == case.number
    assert [type(each) for each in first.events] == [CaseSplit]
    assert [type(each) for each in second.events] == [CaseReported]


def test_the_second_case_counts_as_its_reporter_s() -> None:
    _, second = split(reported(category=None).case)
    (report,) = second.entries
    assert (report.step, report.role, report.at) == ("report", "resident", NOW)


def test_a_case_can_be_split_again_and_after_it_was_classified() -> None:
    once = split(a_case()).first.case
    twice = split(once, second_id=an_id("third")).first.case
    assert twice.state is State.CLASSIFIED
    assert twice.split_with == (an_id("second"), an_id("third"))


def test_only_what_came_with_the_report_goes_along() -> None:
    case = reported(category=None, evidence=(a_photo(),)).case
    (photo,) = case.documents
    _, second = split(a_case(documents=(photo, a_case_document(case))))
    assert second.case.documents == (photo,)


def a_case_document(case: Case) -> Any:
    (photo,) = case.documents
    return type(photo)(
        media_id=an_id("check"), sha256=photo.sha256, kind=photo.kind, stage=Stage.CHECK, cycle=1
    )


def test_what_does_not_fit_is_refused() -> None:
    case = reported(category=None).case
    for by in (CLERK, RESIDENT):
        with pytest.raises(Forbidden):
            split(case, by)
    with pytest.raises(TextTooShort):
        split(case, text=" ")
    with pytest.raises(StaleVersion):
        split(case, expected_version=7)
    with pytest.raises(IllegalTransition):
        split(a_case(state=State.IN_PROGRESS))
