from uuid import UUID

import pytest

from contracts.dispatch import events as dispatch
from contracts.intake import events as intake
from services.notify.message.followers import CaseFollowers, build_initial_followers
from services.notify.message.rules import needs_followers
from tests.unit.notify.builders import REPORTER, an_event

A, B, C = (UUID(int=i) for i in (21, 22, 23))


@pytest.mark.parametrize("kind", [intake.CaseReported, intake.CaseSettled])
def test_a_case_begins_with_its_reporter(kind: type[intake.CaseEvent]) -> None:
    assert build_initial_followers(an_event(kind)) == CaseFollowers(REPORTER)
    assert build_initial_followers(an_event(kind, reporter_id=None)) == CaseFollowers()


def test_nothing_else_begins_a_case() -> None:
    assert build_initial_followers(an_event(intake.CaseClassified)) is None


def test_a_merged_cases_reporter_and_supporters_support_the_other_one_each_once() -> None:
    assert CaseFollowers(A).add_followers(CaseFollowers(B, (C,))) == CaseFollowers(A, (B, C))
    assert CaseFollowers(A, (B,)).add_followers(CaseFollowers(B, (A, C))) == CaseFollowers(A, (B, C))
    assert CaseFollowers(None).add_followers(CaseFollowers(None, (C,))) == CaseFollowers(None, (C,))


@pytest.mark.parametrize(
    "kind",
    [
        intake.CaseMerged,
        intake.CaseSupported,
        intake.CaseAnswered,
        intake.CaseClosed,
        dispatch.WorkOrderExtended,
    ],
    ids=lambda kind: kind.type,
)
def test_what_concerns_those_behind_a_case_asks_for_them(kind: type[intake.CaseEvent]) -> None:
    assert needs_followers(an_event(kind))


def test_what_names_its_reporter_itself_asks_for_nobody() -> None:
    assert not needs_followers(an_event(intake.CaseStarted))
    assert not needs_followers(an_event(dispatch.WorkOrderOffered))
