from datetime import timedelta

import msgspec
import pytest

from chassis.principal import Principal
from contracts.intake.commands.corrections import ResumeTriage
from contracts.intake.views.cases import Attempt, CaseView, Channel
from contracts.intake.views.mediation import Mediation
from contracts.intake.views.proceedings import CasePerson, CaseProceeding, PersonPart
from contracts.vocabulary import Card, MediaKind, Urgency
from services.intake.case.access import fields
from services.intake.case.access.authority import may_see_location
from services.intake.case.access.disclosure import OF_OTHER_RESIDENTS, WHOLE, Access
from services.intake.case.lifecycle.advancing import Actor, Entry
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.lifecycle.time_limits import start_wait
from services.intake.case.model import case as model
from services.intake.case.model import values
from services.intake.case.model.case import Case
from services.intake.case.model.privacy import Privacy
from services.intake.case.model.states import By, State
from services.intake.case.model.values import Document, Stage
from services.intake.case.queries import views
from services.intake.case.queries.views import (
    build_entry_view,
    build_excerpt,
    build_timeline_view,
    build_view,
)
from services.intake.case.steps import checking, confidentiality, return_visit, triage
from services.intake.case.store.reads import CaseExtras
from services.visibility import get_visibility
from tests.unit.chassis.calendars import CHINA
from tests.unit.intake.asked import ANSWER, QUESTION, a_failed_check, a_question, a_refusal, a_withdrawal
from tests.unit.intake.builders import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    FOREIGN_CLERK,
    FOREIGN_WORKER,
    HOTLINE,
    NEIGHBOUR,
    NOW,
    OFFICER,
    RESIDENT,
    SYSTEM,
    WORKER,
    a_bad_answer,
    a_case,
    a_photo,
    an_id,
    reported,
    somebody,
)

CASE = a_case()
COMMITTEE = somebody("committee", "committee", community="c01")
INSPECTOR = somebody("inspector", "inspector")
OPERATOR = somebody("operator", "operator")
EXACTLY = (RESIDENT, WORKER, CLERK, DISPATCHER)
ROUGHLY = (COMMITTEE, ARCHIVIST, INSPECTOR, OPERATOR)
NOT_AT_ALL = (NEIGHBOUR, FOREIGN_WORKER, FOREIGN_CLERK, HOTLINE, OFFICER, SYSTEM)


@pytest.mark.parametrize("principal", [*EXACTLY, *ROUGHLY])
def test_those_concerned_see_a_case(principal: Principal) -> None:
    assert get_visibility(principal).sees(CASE.access_scope)


@pytest.mark.parametrize("principal", NOT_AT_ALL)
def test_others_do_not(principal: Principal) -> None:
    assert not get_visibility(principal).sees(CASE.access_scope)


@pytest.mark.parametrize("principal", EXACTLY)
def test_those_who_work_on_it_know_the_place_exactly(principal: Principal) -> None:
    assert may_see_location(principal, CASE.access_scope)


@pytest.mark.parametrize("principal", [*ROUGHLY, *NOT_AT_ALL])
def test_others_know_the_grid(principal: Principal) -> None:
    assert not may_see_location(principal, CASE.access_scope)


def test_the_hotline_sees_what_it_has_reported() -> None:
    own = a_case(reporter_id=an_id("hotline"))
    assert get_visibility(HOTLINE).sees(own.access_scope)


def test_an_anonymous_case_is_nobodys_own() -> None:
    anonymous = a_case(reporter_id=None)
    assert not get_visibility(RESIDENT).sees(anonymous.access_scope)
    assert not build_view(anonymous, SYSTEM, WHOLE, CaseExtras()).mine


def test_a_role_without_a_place_sees_nothing_by_it() -> None:
    placeless = somebody("worker 3", "grid_worker", "clerk")
    assert not get_visibility(placeless).sees(CASE.access_scope)


def test_a_place_without_the_role_gives_no_visibility() -> None:
    assert not get_visibility(somebody("x", "resident", grid="c01-g01", community="c01")).sees(
        CASE.access_scope
    )


def test_the_lead_and_the_co_handlers_handle_a_case() -> None:
    shared = a_case(lead="CGJ", co_handlers=("SCJ",))
    assert [shared.work.handled_by(code) for code in ("CGJ", "SCJ", "ZJJ")] == [True, True, False]
    assert get_visibility(OFFICER).department == "CGJ"
    assert get_visibility(somebody("x", "clerk", department="CGJ")).department is None


def test_a_view_says_the_place_only_exactly_and_never_the_reporter() -> None:
    rough = build_view(CASE, OPERATOR, WHOLE._replace(exactly=False), CaseExtras())
    assert (rough.address, rough.point, rough.mine) == (None, None, False)
    own = build_view(CASE, RESIDENT, WHOLE, CaseExtras())
    assert (own.address, own.point, own.mine) == (CASE.place.address, CASE.place.point, True)
    assert str(CASE.report.reporter_id) not in repr(own)


def test_whoever_supports_a_case_gets_neither_its_words_nor_its_pictures_nor_its_address() -> None:
    photos = [
        Document(**msgspec.structs.asdict(a_photo(stage)), stage=Stage(stage), cycle=1)
        for stage in ("report", "result", "check")
    ]
    case = a_case(documents=tuple(photos), question=QUESTION, answer=ANSWER)
    seen = build_view(case, NEIGHBOUR, OF_OTHER_RESIDENTS, CaseExtras(supporters=2))
    assert (seen.text, seen.supporters, seen.mine) == ("", 2, False)
    assert (seen.address, seen.point, seen.question, seen.answer) == (None, None, None, None)
    assert (seen.evidence, seen.withheld) == ((), True)
    assert str(case.report.reporter_id) not in repr(seen)
    inside = build_view(case, RESIDENT, WHOLE, CaseExtras())
    assert (inside.question, inside.answer, len(inside.evidence)) == (QUESTION, ANSWER, 3)


def test_an_excerpt_is_how_a_report_begins_with_its_first_picture() -> None:
    paper, photo, later = a_photo("paper", MediaKind.DOCUMENT), a_photo("lamp"), a_photo("lamp 2")
    case = reported(text="路灯不亮。" * 20, address="桥头街 8 号", evidence=(paper, photo, later)).case
    excerpt = build_excerpt(case, WHOLE)
    assert (excerpt.excerpt, excerpt.address) == ("路灯不亮。" * 16, "桥头街 8 号")
    assert excerpt.picture == photo.media_id
    assert build_excerpt(case, WHOLE._replace(exactly=False)).address is None
    assert build_excerpt(case, OF_OTHER_RESIDENTS).picture is None


def test_a_supporter_is_not_told_what_people_have_said_on_the_way() -> None:
    checked = a_case(state=State.CHECKED)
    entry = return_visit.record_dissatisfied(checked, a_bad_answer(), CLERK, now=NOW).entries[0]
    assert build_entry_view(entry, WHOLE._replace(exactly=False)).detail == {
        "reason": a_bad_answer().reason,
        "channel": "phone",
    }
    assert build_entry_view(entry, OF_OTHER_RESIDENTS).detail == {}
    asked = triage.ask_reporter(
        reported(category=None).case, a_question(), DISPATCHER, CHINA, now=NOW
    ).entries[0]
    assert build_entry_view(asked, OF_OTHER_RESIDENTS).detail == {}


def test_a_new_detail_of_the_timeline_is_only_for_staff_who_read_the_report() -> None:
    case, entry = a_case(state=State.IN_PROGRESS), reported().entries[0]
    entries = [msgspec.structs.replace(entry, detail={"remark": "邻居说的"})]

    def reads(who: Principal, access: Access) -> bool:
        return "邻居说的" in repr(build_timeline_view(case, entries, WHOLE._replace(access=access), who))

    assert [access for access in Access if reads(CLERK, access)] == [Access.ORIGINAL, Access.MASKED]
    assert not any(reads(who, access) for who in (RESIDENT, OFFICER) for access in Access)


def test_the_note_of_a_follow_up_that_was_stored_as_a_plain_check_is_not_for_the_complainant() -> None:
    failed = checking.fail_check(
        a_case(state=State.ANSWERED), a_failed_check(reason="还是不亮"), WORKER, now=NOW
    )
    dispute = failed.case.with_changes(proceeding=CaseProceeding(mediation=Mediation()))
    stories = [build_timeline_view(each, failed.entries, WHOLE, RESIDENT) for each in (failed.case, dispute)]
    assert ["还是不亮" in repr(each) for each in stories] == [True, False]


def test_a_clerk_who_is_a_party_does_not_read_the_notes_as_staff() -> None:
    failed = checking.fail_check(
        a_case(state=State.ANSWERED), a_failed_check(reason="还是不亮"), WORKER, now=NOW
    )
    record = CaseProceeding(
        persons=(CasePerson(person_id=CLERK.account, part=PersonPart.PARTY),), mediation=Mediation()
    )
    dispute = failed.case.with_changes(proceeding=record)
    stories = [build_timeline_view(dispute, failed.entries, WHOLE, who) for who in (DISPATCHER, CLERK)]
    assert ["还是不亮" in repr(each) for each in stories] == [True, False]


def test_a_department_reads_why_it_is_sent_back_without_the_reporters_number() -> None:
    answer = a_bad_answer(reason="这盏还是不亮，请打13800000000")
    outcome = return_visit.record_dissatisfied(a_case(state=State.CHECKED), answer, CLERK, now=NOW)
    [entry] = build_timeline_view(
        outcome.case, outcome.entries, WHOLE._replace(exactly=False, access=Access.MASKED)
    )
    assert entry.detail == {"reason": "这盏还是不亮，请打****", "channel": "phone"}


def test_a_failed_check_of_a_confidential_case_is_explained_unless_the_worker_could_read_the_report() -> None:
    def reasons(case: Case, *earlier: Entry) -> list[str | None]:
        failed = checking.fail_check(case, a_failed_check(reason="还是不亮"), WORKER, now=NOW)
        shown = build_timeline_view(
            failed.case, (*earlier, *failed.entries), WHOLE._replace(exactly=False, access=Access.REDACTED)
        )
        return [each.detail.get("reason") for each in shown if each.step == "fail_check"]

    assert reasons(a_case(state=State.ANSWERED, confidential_by=By.REPORTER)) == ["还是不亮"]
    marked = confidentiality.apply_mark(a_case(state=State.ANSWERED), Actor(By.REPORTER, NOW))
    assert reasons(marked.case, *marked.entries) == [None]
    own = a_case(state=State.ANSWERED, confidential_by=By.REPORTER, reporter_id=WORKER.account)
    assert reasons(own) == [None]


def test_a_view_shows_how_a_case_ended_and_until_when_it_may_be_reopened() -> None:
    attempts = (Attempt(channel=Channel.PHONE, at=NOW),)
    closed = build_view(
        a_case(state=State.CLOSED, closed_at=NOW, attempts=attempts), CLERK, WHOLE, CaseExtras()
    )
    assert (closed.reopen_until, closed.attempts, closed.tried) == (NOW + REOPENING_PERIOD, 1, attempts)
    archived = build_view(a_case(state=State.ARCHIVED, closed_at=NOW), CLERK, WHOLE, CaseExtras())
    assert archived.reopen_until is None
    refused = triage.refuse(reported(category=None).case, a_refusal(), DISPATCHER, now=NOW).case
    shown = build_view(refused, RESIDENT, WHOLE, CaseExtras())
    assert (shown.refusal, shown.lawful_channel) == ("in_court", "court")
    withdrawn = triage.withdraw(reported(category=None).case, a_withdrawal(), RESIDENT, now=NOW).case
    assert build_view(withdrawn, RESIDENT, WHOLE, CaseExtras()).cancelled_for == "withdrawn"
    merged = a_case(state=State.MERGED, master_id=an_id("master"))
    assert build_view(merged, RESIDENT, WHOLE, CaseExtras()).master_id == an_id("master")


def test_a_view_says_what_the_case_waits_for() -> None:
    case = a_case(state=State.ANSWERED, due_at=NOW, urgency=Urgency.URGENT)
    wait = start_wait(case, CHINA)
    assert wait is not None
    seen = build_view(case, CLERK, WHOLE, CaseExtras(wait=msgspec.structs.replace(wait, card=Card.YELLOW)))
    assert (seen.due_at, seen.waits_for, seen.card) == (NOW + timedelta(hours=4), "grid_worker", "yellow")
    with_department = build_view(a_case(due_at=NOW, due_provisional=True), CLERK, WHOLE, CaseExtras())
    assert (with_department.due_at, with_department.provisional) == (NOW, True)
    assert with_department.waits_for is None


@pytest.mark.parametrize("access", Access)
def test_a_new_field_is_in_no_view_until_it_has_readers(monkeypatch, access):
    class Report(values.Report, frozen=True, kw_only=True):
        diary: str = ""

    class View(CaseView, frozen=True, kw_only=True):
        diary: str = ""

    monkeypatch.setitem(model.PARTS, "report", Report)
    monkeypatch.setitem(model._PART_OF, "diary", "report")
    monkeypatch.setitem(model.PATHS, "diary", "report.diary")
    monkeypatch.setattr(fields, "_find_blanks", fields._find_blanks.__wrapped__)
    monkeypatch.setattr(views, "CaseView", View)
    case, whole = a_case(diary="她的日记"), WHOLE._replace(access=access)
    assert build_view(case, RESIDENT, whole, CaseExtras()).diary == ""
    monkeypatch.setattr(fields, "ADDRESS", (*fields.ADDRESS, "diary"))
    assert build_view(case, RESIDENT, whole, CaseExtras()).diary == "她的日记"


def test_the_clerk_who_took_an_unread_report_reads_the_staffs_notes_on_it():
    case = a_case(
        state=State.AWAITING_REPORTER, category=None, privacy=Privacy(unread=True, taken_by=CLERK.account)
    )
    resume = ResumeTriage(command_id=an_id("resume"), case_id=case.case_id, reason="问错了，不必再等答复。")
    step = triage.resume_triage(case, resume, DISPATCHER, now=NOW)
    [entry] = build_timeline_view(step.case, step.entries, WHOLE, CLERK)
    assert entry.detail["reason"] == resume.reason
