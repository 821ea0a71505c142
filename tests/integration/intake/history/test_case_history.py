"""Which cases are listed under a person's name or address."""

from typing import Any
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from chassis.principal import Principal, require_account_id
from contracts.history import (
    HistoryCursor,
    HistoryKind,
    HistoryPart,
    HistoryRange,
    HistoryResident,
    HistorySubject,
)
from contracts.intake.commands.applications import SupplyPapers, TakeApplication
from contracts.intake.commands.cases import MarkConfidential
from contracts.intake.commands.corrections import AddText
from contracts.intake.history_queries import ListCaseHistory
from contracts.intake.views.cases import CaseReceipt
from contracts.registry.events import DepartmentDefined
from contracts.vocabulary import Kind, Urgency
from services.intake.history.queries import list_case_history
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    RESIDENT,
    WORKER,
    categories,
    closed,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.proceedings.test_applications import HOME, NEXT_DOOR, PAPERS, do, take
from tests.integration.intake.running import Intake
from tests.support.traits import redefine

HER = require_account_id(RESIDENT)
UPSTAIRS, BUILDING = replace(HOME, household="h201"), replace(HOME, household=None)
PERSON = HistorySubject(community="c01", residents=(HistoryResident(person_id=HER, household="h101"),))
WHOLE_BUILDING = replace(PERSON, building="s1")
LEAK, NOISE, MENTAL_HEALTH, DISPUTE, PETITION, COMPLAINT = "0301", "0502", "0906", "0602", "0703", "0702"


@pytest.fixture(autouse=True)
def _more_categories(intake: Intake) -> None:
    service = replace(next(categories())[1], kind=Kind.SERVICE)
    defined = (
        *(redefine(service, code=each) for each in ("0804", MENTAL_HEALTH, COMPLAINT)),
        redefine(service, code=NOISE, kind=Kind.EVENT),
        redefine(service, code=DISPUTE, kind=Kind.DISPUTE, urgency=Urgency.MEDIATION),
        redefine(service, code=PETITION, urgency=Urgency.PETITION),
    )
    centre = DepartmentDefined(code="DDC", name_zh="指导中心", name_en="Centre")
    intake.tell(
        "registry", ("department:DDC", centre), *((f"category:{each.code}", each) for each in defined)
    )


def read(
    intake: Intake, subject: HistorySubject = PERSON, by: Principal = CLERK, **wanted: Any
) -> HistoryPart:
    return list_case_history(
        intake.database, by, ListCaseHistory(subject=subject, range=HistoryRange(**wanted))
    )


def listed(intake: Intake, subject: HistorySubject = PERSON) -> set[UUID]:
    found = read(intake, subject)
    return {each.id for each in (*found.open, *found.items)}


def report(intake: Intake, by: Principal = RESIDENT, at: Any = HOME, **fields: Any) -> CaseReceipt:
    place = {"household": at.household} if at.household else {"building": at.building.code}
    return reported(intake, by, found_place=at, **place, **fields)


def test_public_reports_and_faults_of_her_own_home_are_listed(intake: Intake) -> None:
    lamp, leak = reported(intake), report(intake, category=LEAK)
    assert listed(intake) == {lamp.case_id, leak.case_id}
    assert {(each.person_id, each.household) for each in read(intake).open} == {(HER, "h101")}


UNLISTED: dict[str, dict[str, Any]] = {
    "unclassified": {"category": None},
    "noise": {"category": NOISE},
    "mental health": {"category": MENTAL_HEALTH},
    "dispute": {"category": DISPUTE},
    "petition": {"category": PETITION},
    "complaint": {"category": COMPLAINT},
    "a leak upstairs": {"category": LEAK, "at": UPSTAIRS},
    "a leak somewhere in the building": {"category": LEAK, "at": BUILDING},
    "rubbish upstairs": {"category": "0101", "at": UPSTAIRS},
    "her leak, by a neighbour": {"category": LEAK, "by": NEIGHBOUR},
    "her rubbish, by a neighbour": {"category": "0101", "by": NEIGHBOUR},
    "confidential": {"confidential": True},
    "anonymous": {"anonymous": True, "at": BUILDING},
}


@pytest.mark.parametrize("fields", UNLISTED.values(), ids=UNLISTED)
def test_a_private_matter_or_a_report_against_a_neighbour_is_on_no_page(
    intake: Intake, fields: dict[str, Any]
) -> None:
    report(intake, **fields)
    assert listed(intake) == listed(intake, WHOLE_BUILDING) == set()


def at_window(intake: Intake, **fields: Any) -> UUID:
    return report(intake, CLERK, channel="counter", caller=HER, **fields).case_id


def test_the_window_finds_what_it_took_and_an_unread_report_only_for_whoever_took_it(intake: Intake) -> None:
    noise, unread = at_window(intake, category=NOISE, at=UPSTAIRS), at_window(intake, category=None)
    assert listed(intake) == {noise, unread}
    assert [each.id for each in read(intake, by=somebody("clerk", community="c01")).open] == [noise]
    upstairs = replace(PERSON, residents=(HistoryResident(person_id=uuid4(), household="h201"),))
    assert listed(intake, upstairs) == listed(intake, WHOLE_BUILDING) == set()


def test_a_private_matter_is_on_no_page_even_if_the_window_took_it(intake: Intake) -> None:
    for name in ("dispute", "petition", "complaint", "confidential"):
        at_window(intake, **UNLISTED[name])
    for category in (None, NOISE):
        at_window(intake, category=category, text="我要举报网格员收钱不办事。")
    assert listed(intake) == set()


def test_a_report_leaves_the_page_when_it_becomes_confidential_or_may_accuse_staff(intake: Intake) -> None:
    marked, accusing = reported(intake), reported(intake)
    assert len(listed(intake)) == 2
    receipt(do(intake, RESIDENT, MarkConfidential, case_id=marked.case_id))
    receipt(do(intake, RESIDENT, AddText, case_id=accusing.case_id, text="我要举报网格员收钱不办事。"))
    assert listed(intake) == set()


def test_only_the_service_centre_of_the_community_gets_any(intake: Intake) -> None:
    reported(intake), take(intake)
    others = (WORKER, DISPATCHER, RESIDENT, NEXT_DOOR, somebody("committee", community="c01"))
    assert {read(intake, by=each) for each in others} == {HistoryPart()}


def test_a_building_has_public_reports_of_strangers_without_their_reporter(intake: Intake) -> None:
    case = report(intake, NEIGHBOUR, BUILDING)
    (entry,) = read(intake, WHOLE_BUILDING).open
    assert (entry.id, entry.person_id, entry.household) == (case.case_id, None, None)


def test_a_building_has_the_faults_in_its_homes_but_no_report_about_elsewhere(intake: Intake) -> None:
    elsewhere, leak = reported(intake), report(intake, category=LEAK)
    assert listed(intake) == {elsewhere.case_id, leak.case_id}
    assert listed(intake, WHOLE_BUILDING) == {leak.case_id}


def test_a_fault_follows_its_reporter_and_not_the_flat(intake: Intake) -> None:
    leak = report(intake, category=LEAK)
    tenant = HistoryResident(person_id=uuid4(), household="h101")
    moved = HistoryResident(person_id=HER, household="h909", former_households=("h101",))
    assert listed(intake, replace(WHOLE_BUILDING, residents=(tenant,))) == set()
    assert listed(intake, replace(PERSON, residents=(moved,))) == {leak.case_id}


def test_an_application_says_which_papers_it_waits_for(intake: Intake) -> None:
    case = take(intake, received=PAPERS[:2])
    (entry,) = read(intake).open
    assert (entry.kind, entry.person_id, entry.missing_papers) == (HistoryKind.APPLICATION, HER, PAPERS[2:])
    assert "高龄" in entry.title
    receipt(do(intake, CLERK, SupplyPapers, case_id=case.case_id, received=PAPERS))
    assert read(intake).open[0].missing_papers == ()


def test_an_application_by_a_relative_is_on_both_their_pages(intake: Intake) -> None:
    son = require_account_id(NEIGHBOUR)
    sent = {"item": "old-age", "applicant": HER, "found_grid": "c01-g01", "found_place": HOME}
    receipt(do(intake, NEIGHBOUR, TakeApplication, case_id=uuid4(), **sent))
    for subject in (PERSON, replace(PERSON, residents=(HistoryResident(person_id=son),))):
        assert [(each.person_id, each.submitter_id) for each in read(intake, subject).open] == [(HER, son)]


def test_a_confidential_application_is_not_listed(intake: Intake) -> None:
    receipt(do(intake, RESIDENT, MarkConfidential, case_id=take(intake).case_id))
    assert listed(intake) == set()


def test_her_new_community_sees_the_progress_of_an_application_but_no_report(intake: Intake) -> None:
    reported(intake), take(intake)
    (entry,) = read(intake, replace(PERSON, community="c02"), NEXT_DOOR).open
    assert (entry.kind, entry.case_id, entry.missing_papers) == (HistoryKind.APPLICATION, None, ())


def test_a_household_keeps_only_the_open_cases_of_a_member_who_has_died(intake: Intake) -> None:
    _, application = closed(intake), take(intake)
    dead = HistoryResident(person_id=HER, former_households=("h101",), open_only=True)
    assert listed(intake, replace(PERSON, residents=(dead,))) == {application.case_id}


def test_the_timeline_has_closed_cases_page_by_page(intake: Intake) -> None:
    first, second, _ = closed(intake), closed(intake), reported(intake)
    page = read(intake, limit=1)
    assert (len(page.open), [each.id for each in page.items]) == (1, [second.case_id])
    page = read(intake, limit=1, before=HistoryCursor(at=page.items[0].at, id=second.case_id))
    assert (page.open, [each.id for each in page.items]) == ((), [first.case_id])
    assert read(intake, kind=HistoryKind.APPLICATION).items == ()
