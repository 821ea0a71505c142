"""当场解决, and what a meeting's resolution becomes."""

from datetime import timedelta
from typing import Any

import msgspec
import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, Refusal
from contracts.intake.events import CaseClassified, CaseReported, CaseSettled, Classifier, Closure
from contracts.intake.views.cases import DECIDED_WORK, Channel
from contracts.vocabulary import MediaKind, Urgency
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.errors import ForeignGrid, NotConfirmed, NotSmall
from services.intake.case.model.states import State
from services.intake.case.steps import archiving, reporting
from services.intake.case.steps.reporting import ReportContext
from services.refusals import EvidenceMissing, OccurredInFuture, TextTooShort, UnknownCategory, UnknownGrid
from tests.unit.intake.asked import a_certification, a_settlement
from tests.unit.intake.builders import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    FOREIGN_WORKER,
    GRID,
    LAMP,
    NOW,
    NUMBER,
    RESIDENT,
    RUBBISH,
    WORKER,
    a_photo,
    a_report,
    an_id,
)

NAMED = ReportContext(NUMBER, GRID, RUBBISH)


def settle(by: Principal = WORKER, named: ReportContext = NAMED, **fields: Any) -> Outcome:
    return reporting.settle_on_spot(a_settlement(**fields), by, named, now=NOW)


def certify(**fields: Any) -> Outcome:
    return reporting.create_from_resolution(
        a_certification(**fields), ReportContext(NUMBER, GRID, LAMP), now=NOW
    )


# 当场解决


def test_a_small_matter_is_reported_and_closed_in_one_step() -> None:
    decided = settle()
    case = decided.case
    assert (case.state, case.ending.closure, case.ending.closed_at) == (State.CLOSED, Closure.SELF, NOW)
    assert (case.number, case.report.reported_by) == (NUMBER, "grid_worker")
    assert case.report.reporter_id == an_id("worker")
    assert (case.classification.category, case.work.lead) == ("0101", None)
    assert (case.ending.score, case.ending.resolved) == (None, None)
    assert [(each.media_id, each.stage) for each in case.documents] == [
        (an_id("before"), "report"),
        (an_id("after"), "result"),
    ]
    (event,) = decided.events
    assert isinstance(event, CaseSettled)
    assert (event.closure, event.reported_by, event.urgency) == (Closure.SELF, "grid_worker", Urgency.NORMAL)
    assert event.evidence == (a_photo("before"), a_photo("after"))
    assert (case.version, case.emitted) == (1, 1)


@pytest.mark.parametrize(
    ("fields", "refusal", "code"),
    [
        ({"confirmed": False}, NotConfirmed, "not_confirmed"),
        ({"before": ()}, EvidenceMissing, "evidence_missing"),
        ({"after": ()}, EvidenceMissing, "evidence_missing"),
        ({"after": (a_photo("film", MediaKind.VIDEO),)}, EvidenceMissing, "evidence_missing"),
        ({"after": (a_photo("before"),)}, Invalid, "invalid"),
        ({"text": " ", "after": ()}, TextTooShort, "text_too_short"),
        ({"occurred_at": NOW + timedelta(hours=1)}, OccurredInFuture, "occurred_in_future"),
    ],
)
def test_a_settlement_is_shown_and_confirmed(
    fields: dict[str, Any], refusal: type[Refusal], code: str
) -> None:
    with pytest.raises(refusal) as refused:
        settle(**fields)
    assert refused.value.code == code


def test_a_settlement_with_photos_needs_no_words() -> None:
    assert settle(text="").case.state is State.CLOSED


def test_what_was_settled_without_mending_anything_public_needs_no_photos() -> None:
    noise = msgspec.structs.replace(RUBBISH, code="0502", photos=False)
    decided = settle(named=ReportContext(NUMBER, GRID, noise), before=(), after=())
    assert decided.case.state is State.CLOSED


@pytest.mark.parametrize(
    ("named", "refusal"),
    [
        (ReportContext(NUMBER, GRID, LAMP), NotSmall),
        (ReportContext(NUMBER, GRID, None), UnknownCategory),
        (ReportContext(NUMBER, None, RUBBISH), UnknownGrid),
    ],
)
def test_a_settlement_is_of_a_small_category_in_a_known_grid(
    named: ReportContext, refusal: type[Refusal]
) -> None:
    with pytest.raises(refusal):
        settle(named=named)


def test_only_the_grid_worker_of_the_grid_settles() -> None:
    for by in (RESIDENT, CLERK, DISPATCHER):
        with pytest.raises(Forbidden):
            settle(by)
    with pytest.raises(ForeignGrid):
        settle(FOREIGN_WORKER)


def test_the_archivist_need_not_wait_the_resident_has_confirmed_it() -> None:
    settled = settle()
    decided = archiving.archive(
        settled.case, settled.entries, ARCHIVIST, expected_version=None, salt=bytes(32), now=NOW
    )
    assert decided.case.state is State.ARCHIVED


# 决议交办


def test_a_certified_resolution_becomes_a_case_that_is_classified_by_rule() -> None:
    decided = certify()
    case = decided.case
    assert (case.case_id, case.state, case.work.lead) == (an_id("case"), State.CLASSIFIED, "CGJ")
    assert (case.report.reported_by, case.report.reporter_id) == ("governance", an_id("dispatcher"))
    assert (case.report.channel, case.report.occurred_at) == (Channel.MEETING, NOW)
    first, second = decided.events
    assert isinstance(first, CaseReported)
    assert (first.reported_by, first.channel) == ("governance", "meeting")
    assert isinstance(second, CaseClassified)
    assert second.by is Classifier.RULE
    assert decided.entries[0].detail == {
        "resolution_id": str(an_id("resolution")),
        "meeting_id": str(an_id("meeting")),
        "category": "0202",
    }
    assert [entry.role for entry in decided.entries] == ["governance", "rule"]


def test_its_text_refers_to_the_resolution_without_an_id() -> None:
    text = certify().case.report.text
    assert text.startswith(DECIDED_WORK)
    assert str(an_id("resolution")) not in text


def test_no_person_reports_by_the_channel_of_meetings() -> None:
    asked = msgspec.structs.replace(a_report(), channel=Channel.MEETING)
    with pytest.raises(Invalid):
        reporting.report(asked, RESIDENT, ReportContext(NUMBER, GRID), now=NOW)
