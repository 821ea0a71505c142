"""Who reads a report: never another resident, a department without numbers, few if it is confidential."""

from datetime import UTC, date, datetime
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound, Refusal
from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake import queries as q
from contracts.intake.commands import cases as asks
from contracts.intake.commands.notes import AddNote
from contracts.intake.views.cases import CaseReceipt, CaseView
from contracts.registry.events import CategoryDefined
from contracts.vocabulary import Kind, Point, Urgency
from services.intake.case.access.disclosure import NOT_REDACTED_YET
from services.intake.case.queries.case_lists import list_cases, list_excerpts
from services.intake.case.queries.cases import (
    get_case,
    get_case_for_department,
    get_evidence,
    get_reporter_to_call,
    get_timeline,
    list_evidence,
)
from services.intake.case.queries.department_search import find_handled_cases
from services.intake.case.queries.own_reports import list_own_reports
from services.intake.note.queries import list_case_notes, list_earlier_cases
from services.intake.overview.following import refresh_current_cases
from services.intake.triage.nearby import list_nearby_cases
from tests.integration.intake.district import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    FOREIGN_OFFICER,
    INSPECTOR,
    NEIGHBOUR,
    OFFICER,
    PHOTO,
    RESIDENT,
    WORKER,
    a_check,
    a_completion,
    a_good_answer,
    a_merging,
    a_question,
    a_refusal,
    an_attempt,
    an_order,
    code_of,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.categories import WRONGDOING
from tests.support.traits import traits_of

NAME, FLAT, PHONE, IDENTITY = "赵示例", "3栋502", "138-0000-0000", "110101199003070011"
TEXT = f"我是{NAME}，电话{PHONE}，身份证{IDENTITY}，楼下的路灯不亮。"
ANSWER = f"再说一遍，我是{NAME}，电话{PHONE}。"
SECRETS = {NAME, FLAT, PHONE, IDENTITY, str(PHOTO.media_id)}
REDACTION = "有居民反映公交站旁的照明损坏。"
COMMITTEE = somebody("committee", community="c01")
LOCAL_AND_DEPARTMENTS = (WORKER, CLERK, COMMITTEE, ARCHIVIST, OFFICER, FOREIGN_OFFICER)


def define(intake: Intake, code: str, name: str, kind: Kind) -> None:
    defined = CategoryDefined(
        traits=traits_of(code, kind, Urgency.NORMAL),
        groups=(code[:2],),
        code=code,
        parent=code[:2],
        name_zh=name,
        name_en=name,
        kind=kind,
        department="CGJ",
        urgency=Urgency.NORMAL,
        limit="15d",
        small=False,
        valid_from=date(2012, 1, 1),
    )
    intake.tell("registry", (f"category:{code}", defined))


@pytest.fixture(autouse=True)
def _wrongdoing(intake: Intake) -> None:
    define(intake, WRONGDOING, "检举控告", Kind.SERVICE)


def do(intake: Intake, kind: type[Any], case: CaseReceipt, by: Principal, **fields: Any) -> Any:
    return intake.ask((kind(command_id=uuid4(), case_id=case.case_id, **fields), by))[0]


def planted(intake: Intake, **fields: Any) -> CaseReceipt:
    return reported(intake, text=TEXT, address=FLAT, **fields)


def dispatched(intake: Intake, category: str = "0202", **fields: Any) -> CaseReceipt:
    """Return a case whose reporter has answered a question, with a lead and a co-handler."""
    case = planted(intake, category=None, **fields)
    intake.ask((a_question(case), DISPATCHER))
    do(intake, asks.AnswerQuestion, case, RESIDENT, text=ANSWER)
    return receipt(do(intake, asks.ClassifyCase, case, DISPATCHER, category=category, co_handlers=("ZJJ",)))


def view(intake: Intake, case: CaseReceipt, who: Principal) -> CaseView:
    return get_case(intake.database, who, q.GetCase(case_id=case.case_id))


def read_by(intake: Intake, case: CaseReceipt, who: Principal) -> set[str]:
    """Return the secrets in any answer that somebody can get about a case."""
    refresh_current_cases(intake.database)
    of: dict[str, Any] = {"case_id": case.case_id}
    questions: list[tuple[Any, Any]] = [
        (get_case, q.GetCase(**of)),
        (get_case_for_department, q.GetCaseForDepartment(**of)),
        (get_timeline, q.GetTimeline(**of)),
        (list_evidence, q.ListEvidence(**of)),
        (get_evidence, q.GetEvidence(**of, media_id=PHOTO.media_id)),
        (list_excerpts, q.ListExcerpts(case_ids=(case.case_id,))),
        (list_cases, q.ListCases()),
        (list_nearby_cases, q.ListNearbyCases(grid="c01-g01")),
        (list_case_notes, q.ListNotes(**of)),
        (list_earlier_cases, q.ListEarlierCases(**of)),
    ]
    answers = []
    for answer, query in questions:
        try:
            answers.append(answer(intake.database, who, query))
        except NotFound, Forbidden:
            continue
    told = msgspec.json.encode(answers).decode()
    return {each for each in SECRETS if each in told}


def finds(intake: Intake, who: Principal, words: str) -> bool:
    found: list[UUID] = [
        each.case_id for each in list_cases(intake.database, who, q.ListCases(q=words)).items
    ]
    if who.has("department"):
        found += find_handled_cases(intake.database, who, q.FindHandledCases(q=words)).case_ids
    return bool(found)


def to_redact(intake: Intake) -> list[UUID]:
    return [
        each.case_id for each in list_cases(intake.database, DISPATCHER, q.ListCases(to_redact=True)).items
    ]


def test_a_neighbour_reads_nothing_of_a_report_before_or_after_supporting_it(intake: Intake) -> None:
    case = dispatched(intake)
    assert read_by(intake, case, RESIDENT) == read_by(intake, case, WORKER) == SECRETS
    assert read_by(intake, case, NEIGHBOUR) == set()
    receipt(do(intake, asks.SupportCase, case, NEIGHBOUR))
    assert read_by(intake, case, NEIGHBOUR) == set()
    seen = view(intake, case, NEIGHBOUR)
    assert (seen.category, seen.grid, seen.state, seen.withheld) == ("0202", "c01-g01", "classified", True)
    assert [finds(intake, NEIGHBOUR, each) for each in (NAME, FLAT, case.number[-6:])] == [False, False, True]
    assert finds(intake, RESIDENT, NAME)


def test_the_reporter_of_a_merged_case_reads_nothing_of_the_main_case(intake: Intake) -> None:
    main, own = dispatched(intake), reported(intake, NEIGHBOUR, category=None, evidence=())
    receipt(intake.ask((a_merging(own, main), DISPATCHER))[0])
    assert view(intake, main, NEIGHBOUR).state == "classified"
    assert read_by(intake, main, NEIGHBOUR) == set()


def test_the_nearby_list_confirms_neither_a_guessed_name_nor_the_reporters_door(intake: Intake) -> None:
    door = Point(longitude_deg=113.5803, latitude_deg=37.8603)
    planted(intake, point=door)

    def distances(who: Principal, **asked: Any) -> list[int | None]:
        query = q.ListNearbyCases(**msgspec.structs.asdict(door), **asked)
        return [each.distance_m for each in list_nearby_cases(intake.database, who, query).items]

    guess = f"{NAME}垃圾"
    assert (distances(NEIGHBOUR, text=guess), distances(WORKER, text=guess)) == ([], [0])
    assert distances(NEIGHBOUR, text="路灯不亮了") == [43]


def test_the_nearby_list_tells_a_neighbour_of_public_matters_only(intake: Intake) -> None:
    define(intake, "0104", "私搭乱建", Kind.EVENT)
    lamp, complaint = reported(intake), reported(intake, category="0104")

    def listed(who: Principal) -> set[UUID]:
        queries = (q.ListNearbyCases(grid="c01-g01", category=each) for each in ("0202", "0104"))
        return {
            each.case_id for query in queries for each in list_nearby_cases(intake.database, who, query).items
        }

    assert listed(NEIGHBOUR) == {lamp.case_id}
    assert listed(RESIDENT) == listed(WORKER) == {lamp.case_id, complaint.case_id}


@pytest.mark.parametrize("department", [OFFICER, FOREIGN_OFFICER], ids=["lead", "co-handler"])
def test_a_department_neither_reads_nor_finds_phone_and_identity_numbers(
    intake: Intake, department: Principal
) -> None:
    case = dispatched(intake)
    assert read_by(intake, case, department) == SECRETS - {PHONE, IDENTITY}
    sought = (NAME, FLAT, "138 0000", "19900307")
    assert [finds(intake, department, each) for each in sought] == [True, True, False, False]
    assert all(finds(intake, CLERK, each) for each in sought)


@pytest.mark.parametrize("how", [{"confidential": True}, {"category": WRONGDOING}])
def test_only_reporter_dispatcher_and_inspector_read_a_confidential_report(
    intake: Intake, how: dict[str, Any]
) -> None:
    case = dispatched(intake, **how)
    do(intake, AddNote, case, DISPATCHER, text=f"上报人是{NAME}")
    later = reported(intake, evidence=(), category=None)
    for who in (*LOCAL_AND_DEPARTMENTS, somebody("operator"), NEIGHBOUR):
        assert read_by(intake, case, who) | read_by(intake, later, who) == set(), who
        assert not any(finds(intake, who, each) for each in (NAME, FLAT)), who
    for who in (RESIDENT, DISPATCHER, INSPECTOR):
        assert view(intake, case, who).text == TEXT
        assert finds(intake, who, NAME)
    assert code_of(do(intake, asks.SupportCase, case, NEIGHBOUR)) == "not_found"
    listed = list_nearby_cases(intake.database, NEIGHBOUR, q.ListNearbyCases(grid="c01-g01")).items
    assert listed == ()


@pytest.mark.parametrize(
    ("how", "state"),
    [
        ({"confidential": True}, "reported"),
        ({"category": WRONGDOING}, "reported"),
        ({"anonymous": True}, "classified"),
    ],
)
def test_a_confidential_report_waits_for_the_dispatcher_and_a_programs_anonymous_one_does_not(
    intake: Intake, how: dict[str, Any], state: str
) -> None:
    assert planted(intake, **how).state == state


def test_an_urgent_confidential_report_goes_out_at_once_with_its_place_and_without_its_words(
    intake: Intake,
) -> None:
    case = planted(intake, category="0401", confidential=True)
    seen = view(intake, case, OFFICER)
    assert (seen.state, seen.text, seen.address) == ("classified", NOT_REDACTED_YET, FLAT)
    assert seen.point is not None
    assert read_by(intake, case, OFFICER) == {FLAT}
    assert to_redact(intake) == [case.case_id]


def test_departments_and_local_staff_read_and_find_the_latest_redaction_alone(intake: Intake) -> None:
    case = dispatched(intake, confidential=True)
    assert code_of(do(intake, asks.RedactCase, case, INSPECTOR, text=REDACTION)) == "forbidden"
    do(intake, asks.RedactCase, case, DISPATCHER, text=TEXT, with_place=True, with_files=True)
    assert read_by(intake, case, OFFICER) == SECRETS - {PHONE, IDENTITY}
    do(intake, asks.RedactCase, case, DISPATCHER, text=REDACTION)
    for who in LOCAL_AND_DEPARTMENTS:
        assert (view(intake, case, who).text, read_by(intake, case, who)) == (REDACTION, set())
        assert (finds(intake, who, "照明"), finds(intake, who, NAME)) == (True, False)
    entries = get_timeline(intake.database, INSPECTOR, q.GetTimeline(case_id=case.case_id)).entries
    assert [NAME in each.detail["text"] for each in entries if each.step == "redact"] == [True, False]
    assert to_redact(intake) == []


@pytest.mark.parametrize("by", [RESIDENT, WORKER, CLERK, DISPATCHER, INSPECTOR])
def test_a_report_can_be_marked_later_by_its_reporter_or_by_staff(intake: Intake, by: Principal) -> None:
    case = dispatched(intake)
    assert "mark_confidential" in {each.step for each in view(intake, case, by).actions}
    assert code_of(do(intake, asks.MarkConfidential, case, NEIGHBOUR)) == "forbidden"
    marked = receipt(do(intake, asks.MarkConfidential, case, by))
    assert receipt(do(intake, asks.MarkConfidential, case, by)) == marked
    assert (read_by(intake, case, OFFICER), finds(intake, WORKER, NAME)) == (set(), False)
    assert to_redact(intake) == [case.case_id]


def test_a_refused_report_can_still_be_marked(intake: Intake) -> None:
    case = planted(intake, category=None)
    intake.ask((a_refusal(case), DISPATCHER))
    assert receipt(do(intake, asks.MarkConfidential, case, RESIDENT)).state == "refused"
    assert read_by(intake, case, COMMITTEE) == set()


def test_a_dispatcher_lifts_the_mark_of_staff_and_only_the_reporter_their_own(intake: Intake) -> None:
    def lifts(case: CaseReceipt, who: Principal) -> bool:
        return not isinstance(do(intake, asks.LiftConfidentiality, case, who), Refusal)

    case = dispatched(intake)
    do(intake, asks.MarkConfidential, case, WORKER)
    assert [lifts(case, who) for who in (WORKER, DISPATCHER)] == [False, True]
    do(intake, asks.MarkConfidential, case, RESIDENT)
    assert [lifts(case, who) for who in (DISPATCHER, RESIDENT)] == [False, True]
    assert (read_by(intake, case, WORKER), finds(intake, WORKER, NAME)) == (SECRETS, True)
    assert not lifts(planted(intake, category=WRONGDOING), RESIDENT)


@pytest.mark.parametrize("when", ["before", "after", "classified"])
def test_all_cases_out_of_one_report_are_confidential_if_one_is(intake: Intake, when: str) -> None:
    first = planted(intake, category=None, confidential=when == "before")
    second = receipt(do(intake, asks.SplitCase, first, DISPATCHER, second_id=uuid4(), text=TEXT))
    third = receipt(do(intake, asks.SplitCase, second, DISPATCHER, second_id=uuid4(), text=TEXT))
    if when == "after":
        do(intake, asks.MarkConfidential, third, RESIDENT)
    if when == "classified":
        do(intake, asks.ClassifyCase, third, DISPATCHER, category=WRONGDOING)
    assert [read_by(intake, each, COMMITTEE) for each in (first, second, third)] == [set()] * 3


def test_a_merged_confidential_report_stays_so_and_its_reporters_file_says_it(intake: Intake) -> None:
    main, case = reported(intake, NEIGHBOUR, evidence=()), planted(intake, confidential=True)
    receipt(intake.ask((a_merging(case, main), DISPATCHER))[0])
    for who in (NEIGHBOUR, WORKER, OFFICER):
        assert read_by(intake, case, who) | read_by(intake, main, who) == set()
    own = list_own_reports(intake.database, RESIDENT, q.ListOwnReports())
    assert [each.confidential for each in (*own.items, *own.joined)] == [True, True]  # type: ignore[attr-defined]


def test_the_return_visit_of_a_confidential_case_passes_from_the_clerk_to_a_dispatcher(
    intake: Intake,
) -> None:
    case, order_id = planted(intake), uuid4()
    offered, signed = (an_order(kind, case, order_id) for kind in (WorkOrderOffered, WorkOrderSigned))
    intake.tell("dispatch", offered, signed, a_completion(case, order_id))
    intake.ask((a_check(case), WORKER))
    whom = q.GetReporterToCall(case_id=case.case_id)
    with pytest.raises(Forbidden):
        get_reporter_to_call(intake.database, DISPATCHER, whom)
    do(intake, asks.MarkConfidential, case, RESIDENT)
    with pytest.raises(Forbidden):
        get_reporter_to_call(intake.database, CLERK, whom)
    assert get_reporter_to_call(intake.database, DISPATCHER, whom).account_id == RESIDENT.account
    assert view(intake, case, DISPATCHER).waits_for == "dispatcher"
    assert list_cases(intake.database, CLERK, q.ListCases(state="checked", confidential=False)).items == ()
    assert code_of(intake.ask((a_good_answer(case), CLERK))[0]) == "forbidden"
    receipt(intake.ask((an_attempt(case, datetime.now(UTC)), DISPATCHER))[0])
    assert receipt(intake.ask((a_good_answer(case), DISPATCHER))[0]).state == "closed"
