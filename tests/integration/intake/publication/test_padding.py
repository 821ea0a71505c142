"""Repeated reports and photos, late results and ratings by others do not improve the figures."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

from msgspec import UNSET
from msgspec.structs import replace
from qiaotou_verifier.check import verify

from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake.commands.cases import ArchiveCase, ReopenCase
from contracts.intake.commands.corrections import CorrectRating, RuleOnResultTime
from contracts.intake.queries import GetCase, ListCases
from contracts.intake.views.cases import CaseReceipt
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.queries.cases import get_case
from services.intake.recurring.repository import load_reports
from tests.integration.intake.district import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    DONE,
    LAMP_POST,
    NEIGHBOUR,
    OFFICER,
    PHOTO,
    RESIDENT,
    WORKER,
    a_check,
    a_completion,
    a_good_answer,
    a_report,
    an_order,
    answered,
    closed,
    code_of,
    receipt,
    reported,
)
from tests.integration.intake.figures.test_figures import archived, assert_verified, found, published
from tests.integration.intake.running import Intake


def a_file(kind: MediaKind = MediaKind.PHOTO) -> Evidence:
    return Evidence(media_id=uuid4(), sha256=uuid4().hex * 2, kind=kind)


def test_twenty_identical_reports_are_one_case_and_use_one_number(intake: Intake) -> None:
    first, *others = map(receipt, intake.ask(*((a_report(separate=UNSET), RESIDENT) for _ in range(19))))
    others.append(reported(intake, separate=UNSET))
    assert {(each.case_id, each.repeated) for each in others} == {(first.case_id, True)}
    assert found(intake)["*", "reporting"] == (0, 1)
    assert reported(intake, by=NEIGHBOUR, separate=UNSET).number.endswith("000002")


def test_a_repeat_brings_its_new_photo_to_the_case(intake: Intake) -> None:
    case, photo = reported(intake), a_file()
    reported(intake, separate=UNSET, evidence=(replace(PHOTO, media_id=uuid4()), photo))
    assert get_case(intake.database, RESIDENT, GetCase(case_id=case.case_id)).evidence == (PHOTO, photo)


def test_a_report_that_may_say_something_new_is_a_case_of_its_own(intake: Intake) -> None:
    answered(intake)
    differences: list[dict[str, Any]] = [
        {},
        *[{"danger": True}, {"anonymous": True}, {"by": CLERK}] * 2,
        {"confidential": True},
        {"address": "桥头街 9 号"},
        {"category": "0401"},
        {"point": replace(LAMP_POST, latitude_deg=37.861)},
        {"evidence": (a_file(MediaKind.SOUND),)},
        {"by": WORKER},
        {"by": WORKER, "evidence": (a_file(),)},
    ]
    assert [each for each in differences if reported(intake, separate=UNSET, **each).repeated] == []
    assert reported(intake, by=WORKER, separate=UNSET).repeated


def test_repeats_that_stay_apart_count_once_towards_a_recurring_problem(intake: Intake) -> None:
    for _ in range(3):
        reported(intake)
        reported(intake, anonymous=True)
    with intake.database.reading() as connection:
        assert sum(each.is_new for each in load_reports(connection)) == 2


def completed(intake: Intake, due_at: datetime | None = None, **result: Any) -> CaseReceipt:
    case, order = reported(intake), uuid4()
    offer = an_order(WorkOrderOffered, case, order, due_at=due_at)
    intake.tell(
        "dispatch", offer, an_order(WorkOrderSigned, case, order), a_completion(case, order, **result)
    )
    return case


def test_a_result_is_marked_if_its_photo_was_used_before(intake: Intake) -> None:
    secret = a_file()
    reported(intake, confidential=True, evidence=(secret,))
    for photo in (DONE, replace(DONE, media_id=uuid4()), PHOTO, secret):
        completed(intake, evidence=(photo,))
    marks = intake.rows(
        "SELECT detail ? 'photo_reused' FROM case_timeline WHERE step = 'work_order.completed' ORDER BY at"
    )
    assert [each for (each,) in marks] == [False, True, True, False]


def test_a_claimed_time_counts_only_while_a_dispatcher_accepts_it(intake: Intake, tmp_path: Path) -> None:
    def ruling(*, accepted: bool) -> RuleOnResultTime:
        return RuleOnResultTime(command_id=uuid4(), case_id=case.case_id, accepted=accepted, reason="已核实")

    def waiting() -> int:
        return len(list_cases(intake.database, DISPATCHER, ListCases(time_claimed=True)).items)

    archived(intake)
    due_at = datetime.now(UTC) - timedelta(hours=35)
    case = completed(intake, due_at, claimed_at=due_at - timedelta(hours=1))
    intake.ask((a_check(case), WORKER), (a_good_answer(case), CLERK))
    assert code_of(intake.ask((ruling(accepted=True), OFFICER))[0]) == "forbidden"
    assert (found(intake)["*", "on_time"], waiting()) == ((1, 2), 1)
    for accepted in (True, False):
        intake.ask((ruling(accepted=accepted), DISPATCHER))
        assert (found(intake)["*", "on_time"], waiting()) == ((1 + accepted, 2), 0)
        assert_verified(published(intake, tmp_path / str(accepted)))
    intake.ask((ArchiveCase(command_id=uuid4(), case_id=case.case_id), ARCHIVIST))
    assert code_of(intake.ask((ruling(accepted=True), DISPATCHER))[0]) == "illegal_transition"


def one_point(case: CaseReceipt) -> CorrectRating:
    return CorrectRating(command_id=uuid4(), case_id=case.case_id, resolved=False, score=1)


def test_a_corrected_rating_replaces_the_first_and_reopening_withdraws_it(
    intake: Intake, tmp_path: Path
) -> None:
    archived(intake)
    case, other = closed(intake), closed(intake)
    assert found(intake)["*", "satisfaction"] == (3, 3)
    intake.ask((one_point(case), RESIDENT))
    assert found(intake)["*", "satisfaction"] == found(intake)["*", "resolution"] == (2, 3)
    assert_verified(published(intake, tmp_path / "corrected"))
    for each in (case, other):
        intake.ask((ReopenCase(command_id=uuid4(), case_id=each.case_id, reason="又不亮了"), RESIDENT))
    assert found(intake)["*", "satisfaction"] == found(intake)["*", "resolution"] == (1, 1)
    assert_verified(folder := published(intake, tmp_path / "reopened"))

    events = folder / "events.jsonl"
    events.write_text(events.read_text().replace('"rating_withdrawn":true', ""))
    assert any("satisfaction" in each.text for each in verify(folder).findings)


def test_only_the_resident_corrects_a_rating_and_only_until_archiving(intake: Intake) -> None:
    case, of_worker = closed(intake), answered(intake, by=WORKER)
    intake.ask((a_check(of_worker), WORKER), (a_good_answer(of_worker), CLERK))
    refused = intake.ask(
        (one_point(case), CLERK), (one_point(case), NEIGHBOUR), (one_point(of_worker), WORKER)
    )
    assert set(map(code_of, refused)) == {"forbidden"}
    intake.ask((ArchiveCase(command_id=uuid4(), case_id=case.case_id), ARCHIVIST))
    assert code_of(intake.ask((one_point(case), RESIDENT))[0]) == "illegal_transition"
