import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, IllegalTransition, Invalid, Refusal
from contracts.vocabulary import MediaKind
from services.intake.case.lifecycle.guards import MAX_FILES
from services.intake.case.model.errors import ForeignGrid
from services.intake.case.model.states import State
from services.intake.case.model.values import Document, Stage
from services.intake.case.steps.corrections import add_evidence
from services.refusals import EvidenceMissing
from tests.unit.intake.asked import more_evidence
from tests.unit.intake.builders import (
    CLERK,
    DISPATCHER,
    FOREIGN_WORKER,
    INSPECTOR,
    NEIGHBOUR,
    NOW,
    OFFICER,
    RESIDENT,
    WORKER,
    a_case,
    a_photo,
    an_id,
    somebody,
)

HELPER = somebody("helper", "department", department="GDS")
STRANGER = somebody("stranger", "department", department="ZJJ")


@pytest.mark.parametrize(
    ("by", "role", "stage"),
    [
        (RESIDENT, "reporter", Stage.REPORT),
        (WORKER, "grid_worker", Stage.CHECK),
        (CLERK, "clerk", Stage.CHECK),
        (DISPATCHER, "dispatcher", Stage.CHECK),
        (OFFICER, "department", Stage.RESULT),
        (HELPER, "department", Stage.RESULT),
    ],
)
def test_whoever_works_on_a_case_adds_files_that_stand_on_its_timeline(
    by: Principal, role: str, stage: Stage
) -> None:
    case = a_case(state=State.ANSWERED, co_handlers=("GDS",))
    video = a_photo("video", MediaKind.VIDEO)
    decided = add_evidence(case, more_evidence(evidence=(video,)), by, now=NOW)
    (document,) = decided.case.documents
    assert (document.media_id, document.stage, document.cycle) == (video.media_id, stage, 1)
    assert (decided.case.state, decided.case.version, decided.events) == (State.ANSWERED, 3, ())
    (entry,) = decided.entries
    assert (entry.role, entry.actor, entry.late) == (role, by.account, False)
    assert entry.detail == {"files": "1", "stage": stage}


def test_what_a_grid_worker_adds_to_its_own_report_belongs_to_the_report() -> None:
    case = a_case(reporter_id=WORKER.account)
    assert add_evidence(case, more_evidence(), WORKER, now=NOW).case.documents[0].stage is Stage.REPORT


@pytest.mark.parametrize(
    ("by", "refusal"),
    [
        (NEIGHBOUR, Forbidden),
        (INSPECTOR, Forbidden),
        (STRANGER, Forbidden),
        (FOREIGN_WORKER, ForeignGrid),
    ],
)
def test_nobody_else_adds_any(by: Principal, refusal: type[Refusal]) -> None:
    with pytest.raises(refusal):
        add_evidence(a_case(), more_evidence(), by, now=NOW)


def test_an_archived_case_is_sealed_and_takes_no_more() -> None:
    assert add_evidence(a_case(state=State.CLOSED), more_evidence(), RESIDENT, now=NOW).case.documents
    with pytest.raises(IllegalTransition):
        add_evidence(a_case(state=State.ARCHIVED), more_evidence(), RESIDENT, now=NOW)


def test_a_file_is_new_and_a_case_has_a_hundred_at_most() -> None:
    held = tuple(
        Document(media_id=an_id(f"{n}"), sha256="ab" * 32, kind=MediaKind.PHOTO, stage=Stage.REPORT, cycle=1)
        for n in range(MAX_FILES)
    )
    with pytest.raises(EvidenceMissing) as refused:
        add_evidence(a_case(documents=held[:1]), more_evidence(evidence=(a_photo("0"),)), RESIDENT, now=NOW)
    assert refused.value.fields == {"missing": "file"}
    assert (
        len(add_evidence(a_case(documents=held[1:]), more_evidence(), RESIDENT, now=NOW).case.documents)
        == 100
    )
    with pytest.raises(Invalid):
        add_evidence(a_case(documents=held), more_evidence(), RESIDENT, now=NOW)
