"""The catalogue of services, and applications from the window to those who decide."""

from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.principal import Principal, require_account_id
from chassis.refusal import Invalid, NotFound
from contracts.intake.application_queries import GetCatalogue, ListApplications
from contracts.intake.commands.applications import (
    SaveCatalogueItem,
    SupplyPapers,
    TakeApplication,
    VoidCertificate,
)
from contracts.intake.commands.cases import AnswerQuestion, MergeCase, WithdrawCase
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.erasure import DeletedPerson
from contracts.intake.erasure_queries import ErasePerson
from contracts.intake.queries import GetCasePersons, ListOwnReports
from contracts.intake.views.cases import CaseReceipt
from contracts.procedures import Finding
from contracts.registry.events import DepartmentDefined
from contracts.vocabulary import Building, ChosenPlace, Kind, Name, Urgency
from services.intake.case import timers
from services.intake.case.queries.own_reports import list_own_reports
from services.intake.case.store import reads
from services.intake.erasure.persons import erase_person
from services.intake.proceedings.application.catalogue import get_catalogue
from services.intake.proceedings.application.handlers import list_applications
from services.intake.proceedings.application.rules import check_conclusion
from services.intake.proceedings.common.persons import get_case_persons
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    FOREIGN_OFFICER,
    OFFICER,
    RESIDENT,
    WORKER,
    categories,
    code_of,
    kinds,
    move_clock,
    receipt,
    somebody,
)
from tests.integration.intake.running import Intake
from tests.support.traits import redefine

PAPERS = ("身份证", "户口簿", "本人银行卡或社保卡")
APPLICANT = require_account_id(RESIDENT)
HOME = ChosenPlace(
    grid="c01-g01", building=Building(code="s1", name=Name(zh="1号楼", en="1")), name="101", household="h101"
)
NEXT_DOOR = somebody("clerk", community="c02")


@pytest.fixture(autouse=True)
def _service_categories(intake: Intake) -> None:
    service = replace(next(categories())[1], parent="08", kind=Kind.SERVICE)
    defined = (
        redefine(service, code="0804"),
        redefine(service, code="0802", urgency=Urgency.URGENT),
        redefine(service, code="0880", department="COM"),
    )
    community = DepartmentDefined(code="COM", name_zh="社区", name_en="Community")
    intake.tell(
        "registry", ("department:COM", community), *((f"category:{each.code}", each) for each in defined)
    )


def do(intake: Intake, by: Principal, command: Any, **fields: Any) -> Any:
    return intake.ask((command(command_id=uuid4(), **fields), by))[0]


def take(intake: Intake, **fields: Any) -> CaseReceipt:
    given = {"case_id": uuid4(), "item": "old-age", "applicant": APPLICANT, "grid": "c01-g01"}
    return receipt(do(intake, CLERK, TakeApplication, **given | fields))


def stored(intake: Intake, case: CaseReceipt) -> Any:
    with intake.database.reading() as connection:
        return reads.find_case(connection, case.case_id)


def test_an_application_goes_on_only_when_its_window_has_all_papers(intake: Intake) -> None:
    case = take(intake, received=PAPERS[:1])

    def supply(by: Principal, received: tuple[str, ...]) -> Any:
        return do(intake, by, SupplyPapers, case_id=case.case_id, received=received)

    assert (
        code_of(do(intake, RESIDENT, AnswerQuestion, case_id=case.case_id, text="好")) == "illegal_transition"
    )
    assert {code_of(supply(each, PAPERS)) for each in (NEXT_DOOR, RESIDENT, WORKER)} == {"forbidden"}
    assert {code_of(supply(CLERK, each)) for each in (PAPERS[:1], ("护照",))} == {"invalid"}
    assert receipt(supply(CLERK, PAPERS[:2])).state == "awaiting_reporter"
    assert receipt(supply(CLERK, PAPERS)).state == "classified"
    assert kinds(intake, case) == ["reported", "proceeded", "classified"]
    application = stored(intake, case).proceeding.application
    assert application.due_on - application.accepted_on >= timedelta(days=10)
    other = take(intake, received=PAPERS, applicant=uuid4())
    assert (
        code_of(do(intake, DISPATCHER, MergeCase, case_id=other.case_id, master_id=case.case_id)) == "invalid"
    )
    refusal = ConcludeCase(
        command_id=uuid4(), case_id=case.case_id, finding=Finding.REFUSED, text="不符合条件。"
    )
    with pytest.raises(Invalid):
        check_conclusion(stored(intake, case), refusal)


def test_papers_are_awaited_for_thirty_days_but_never_in_an_emergency(intake: Intake) -> None:
    assert take(intake, item="relief").state == "classified"
    danger = take(intake, text="家里煤气泄漏，老人昏迷了")
    assert (danger.danger, danger.state) == (True, "reported")
    case = take(intake)
    for days, state in ((29, "awaiting_reporter"), (32, "cancelled")):
        move_clock(intake, timedelta(days=days))
        timers.enforce_all_limits(intake.database)
        assert stored(intake, case).state == state


def test_a_resident_gets_a_certificate_at_once_and_a_wrong_one_is_voided(intake: Intake) -> None:
    asked = {"item": "residence", "received": ("身份证", "房产证或租赁合同")}
    assert take(intake, **asked).state == "classified"
    case = take(intake, **asked, found_place=HOME)
    assert (case.state, stored(intake, case).conclusion.finding) == ("closed", "approved")
    receipt(do(intake, CLERK, VoidCertificate, case_id=case.case_id, reason="选错了人"))
    assert stored(intake, case).conclusion is None


def test_an_edited_example_is_the_districts_own_and_running_applications_keep_their_terms(
    intake: Intake,
) -> None:
    running, operator = take(intake), somebody("operator")
    edit = {
        "code": "old-age",
        "name": "津贴",
        "eligibility": "满90岁",
        "category": "0804",
        "department": "ZJJ",
        "working_days": 3,
    }
    assert code_of(do(intake, CLERK, SaveCatalogueItem, **edit)) == "forbidden"
    for wrong in ({"category": "0202"}, {"department": "X"}, {"certificate_text": "特此证明"}, {"name": " "}):
        assert code_of(do(intake, operator, SaveCatalogueItem, **edit | wrong)) == "invalid"
    do(intake, operator, SaveCatalogueItem, **edit)
    offered = {
        each.code: each.is_example
        for each in get_catalogue(intake.database, GetCatalogue()).items
        if each.offered
    }
    assert offered == {"old-age": False, "relief": True, "residence": True}
    do(intake, CLERK, SupplyPapers, case_id=running.case_id, received=PAPERS)
    assert [stored(intake, each).work.lead for each in (running, take(intake))] == ["CGJ", "ZJJ"]


def test_only_those_who_handle_an_application_learn_who_applies_for_what(intake: Intake) -> None:
    errand = uuid4()
    case = take(intake, received=PAPERS, errand=errand)

    def named(to: Principal) -> tuple[int, bool]:
        found = get_case_persons(
            intake.database, to, GetCasePersons(case_id=case.case_id, department_name="民政局")
        )
        return len(found.person_ids), found.with_identity

    assert [*map(named, (CLERK, OFFICER, DISPATCHER, WORKER))] == [
        (1, True),
        (1, True),
        (1, False),
        (0, False),
    ]
    for stranger in (NEXT_DOOR, FOREIGN_OFFICER):
        with pytest.raises(NotFound):
            named(stranger)
    for query in (ListApplications(), ListApplications(errand=errand)):
        lists = (list_applications(intake.database, each, query) for each in (CLERK, WORKER, NEXT_DOOR))
        assert [[item.name for item in each.items] for each in lists] == [["高龄津贴"], [""], []]
    receipt(do(intake, CLERK, WithdrawCase, case_id=case.case_id))
    assert named(OFFICER) == (0, False)


def test_export_and_deletion_find_a_person_in_somebody_elses_case(intake: Intake) -> None:
    case = take(intake)
    with intake.database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE cases SET reporter_id = gen_random_uuid()")
    assert [each.number for each in list_own_reports(intake.database, RESIDENT, ListOwnReports()).joined] == [
        case.number
    ]
    erasure = ErasePerson(
        person=DeletedPerson(person_id=APPLICANT, deleted_at=stored(intake, case).report.reported_at)
    )
    system = Context.for_system()
    assert erase_person(intake.database, system, erasure), "it waits for the open case"
    receipt(do(intake, CLERK, WithdrawCase, case_id=case.case_id))
    assert not erase_person(intake.database, system, erasure)
