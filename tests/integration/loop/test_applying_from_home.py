"""A resident applies from her phone, through the gateway and all services."""

import json
from pathlib import Path
from runpy import run_path
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.intake.erasure import DeletedPerson
from contracts.intake.erasure_queries import EraseInCase, ErasePerson, ListQueuedErasures
from contracts.intake.queries import GetEvidence
from contracts.registry.commands.lists import ReleaseList
from contracts.registry.views.lists import ListColumn, PeopleFilter
from demo.http_client import RefusedError
from demo.life.setting import get_head_id
from gateway.app import create_app
from gateway.app_services import close
from gateway.settings import GatewaySettings
from services.intake.case.queries.cases import get_evidence
from services.intake.erasure import erasing
from services.intake.erasure.persons import erase_person
from services.intake.proceedings.application.approvals import publish_approvals
from services.registry.demo import CLERK, COMMITTEE, RESIDENT, WORKER, derive_account_id
from services.registry.lists.releases import release_list
from services.registry.residents.people.repository import PersonStore
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, OFFICER, Desk
from tests.support.dumps import find_tables
from tests.support.messages import rows
from tests.support.migrations import run_again
from tools.bench.participants import make_photo

PAPERS = ["身份证", "户口簿", "本人银行卡或社保卡"]


class Household(Desk):
    """The demo's resident, who applies for the oldest member of her household."""

    def members(self):
        return [each["person_id"] for each in self.get(RESIDENT, "/me/home?members=true")["members"]]

    def photos(self, *papers):
        token = self._token(RESIDENT)
        ids = [
            self._client.upload(f"{API}/media", "a.jpg", make_photo(), token=token)["media_id"]
            for _ in papers
        ]
        shown = [{"paper": paper, "media_id": each} for paper, each in zip(papers, ids, strict=True)]
        return {"evidence": ids, "photos": shown}

    def apply(self, *papers, item="old-age"):
        body = {"item": item, "applicant": self.members()[1], **self.photos(*papers)}
        return self.post(RESIDENT, "/applications", body)["case_id"]

    def accept(self, case_id, papers=PAPERS):
        return self.post(CLERK, f"/applications/{case_id}/papers", {"received": papers})["state"]

    def told(self, person, case_id):
        query = "SELECT template FROM message WHERE person = :person AND case_id = :case_id"
        return [
            each for (each,) in rows(self.cell.databases["notify"], query, person=person, case_id=case_id)
        ]

    def id_of(self, login):
        return derive_account_id(login)


@pytest.fixture(scope="module")
def household(urls, cell, tmp_path_factory):
    settings = GatewaySettings(database_url=urls["gateway"], media_dir=str(tmp_path_factory.mktemp("media")))
    app = create_app(settings, cell)
    yield Household(app, cell)
    close(app)


@pytest.fixture
def home(household):
    """The household, whose undecided applications are withdrawn after each test."""
    yield household
    for each in household.get(RESIDENT, "/cases")["items"]:
        if each["state"] in {"reported", "awaiting_reporter", "classified", "in_progress"}:
            household.post(RESIDENT, f"/cases/{each['case_id']}/withdrawal", {})


def refusal(act, *arguments):
    with pytest.raises(RefusedError) as raised:
        act(*arguments)
    return raised.value.status


def test_it_waits_at_the_window_until_the_window_has_accepted_every_paper(home):
    case_id = home.apply(*PAPERS[:2])
    view = home.get(RESIDENT, f"/cases/{case_id}")
    assert (view["state"], view["waits_for"], view["mine"]) == ("reported", "clerk", True)
    assert case_id not in {each["case_id"] for each in home.get(DISPATCHER, "/desks/triage")["items"]}
    (listed,) = (each for each in home.get(CLERK, "/applications")["items"] if each["case_id"] == case_id)
    assert (listed["to_check"], listed["check_by"]) == (True, view["due_at"])
    assert home.told(home.id_of(CLERK), case_id) == ["case.papers_to_check"]
    assert len(home.get(CLERK, "/desks/todos?kind=application")["items"]) == 1

    assert home.accept(case_id, PAPERS[:1]) == "awaiting_reporter"
    for person in home.members()[:2]:
        assert "case.papers_missing" in home.told(person, case_id)
    papers = f"/applications/{case_id}/papers"
    assert refusal(home.post, RESIDENT, papers, {"received": PAPERS}) == 403
    assert home.post(RESIDENT, papers, home.photos(*PAPERS[1:]))["state"] == "reported"
    assert home.get(RESIDENT, f"/cases/{case_id}")["waits_for"] == "clerk"
    assert home.told(home.id_of(CLERK), case_id) == ["case.papers_to_check"] * 2
    assert home.accept(case_id) == "classified"


def test_a_paper_that_the_window_has_accepted_stays_accepted_when_she_adds_another(home):
    def unchecked():
        return home.get(RESIDENT, f"/cases/{case_id}/proceeding")["proceeding"]["application"]["unchecked"]

    case_id = home.apply(*PAPERS[:2])
    assert unchecked() == PAPERS[:2]
    home.accept(case_id, PAPERS[:2])
    home.post(RESIDENT, f"/applications/{case_id}/papers", home.photos(PAPERS[2]))
    assert unchecked() == PAPERS[2:]


def test_her_own_list_alone_says_whom_an_application_is_for_and_how_it_was_decided(home):
    def listed(login, path):
        (row,) = (each for each in home.get(login, path)["items"] if each["case_id"] == case_id)
        return row.get("applicant_id"), row.get("finding")

    case_id, mother = home.apply(*PAPERS), home.members()[1]
    home.accept(case_id)
    assert listed(RESIDENT, "/cases?mine=true") == (mother, None)
    order_id = home.get(OFFICER, f"/cases/{case_id}/orders")["items"][0]["order_id"]
    home.post(OFFICER, f"/department/orders/{order_id}/signature", {})
    home.post(OFFICER, f"/cases/{case_id}/conclusion", {"finding": "refused", "text": "未满八十周岁。"})
    assert listed(RESIDENT, "/cases?mine=true") == (mother, "refused")
    assert listed(DISPATCHER, "/cases") == (None, None)


def test_she_applies_only_for_her_own_household_and_only_once(home):
    stranger = {"item": "old-age", "applicant": get_head_id("4-302")}
    assert refusal(home.post, RESIDENT, "/applications", stranger) == 422
    own = {"item": "old-age", "applicant": home.members()[0]}
    assert refusal(home.post, RESIDENT, "/applications", own | {"received": PAPERS}) == 403
    home.post(RESIDENT, "/applications", own)
    assert refusal(home.post, RESIDENT, "/applications", own) == 422


def test_urgent_relief_does_not_wait_for_the_window(home):
    assert home.get(RESIDENT, f"/cases/{home.apply(item='relief')}")["state"] == "classified"


def test_only_the_two_the_window_and_the_bureau_see_the_papers(home):
    case_id = home.apply(*PAPERS)
    home.accept(case_id)
    logins = (RESIDENT, CLERK, OFFICER, DISPATCHER, "inspector", WORKER, COMMITTEE, "archivist")
    files = {each: home.get(each, f"/cases/{case_id}/evidence")["items"] for each in logins}
    assert {each for each in logins if files[each]} == {RESIDENT, CLERK, OFFICER}

    def read_as(person):
        query = GetEvidence(case_id=UUID(case_id), media_id=UUID(files[CLERK][0]["media_id"]))
        principal = Principal(subject=person, roles=frozenset({"resident"}), scope={"community": "c02"})
        return get_evidence(home.cell.databases["intake"], principal, query)

    _, applicant, other, *_ = home.members()
    assert read_as(applicant)
    (named,) = home.post(RESIDENT, f"/cases/{case_id}/persons", {})["items"]
    assert {name for name, value in named.items() if value} == {"person_id", "name"}
    assert named["person_id"] == applicant
    with pytest.raises(NotFound):
        read_as(other)


def test_she_can_withdraw_until_the_bureau_decides_and_the_window_sees_the_decision(home):
    def sign():
        case_id = home.apply(*PAPERS, item="old-age")
        home.accept(case_id)
        order_id = home.get(OFFICER, f"/cases/{case_id}/orders")["items"][0]["order_id"]
        home.post(OFFICER, f"/department/orders/{order_id}/signature", {})
        return case_id

    case_id = sign()
    assert home.post(RESIDENT, f"/cases/{case_id}/withdrawal", {})["state"] == "cancelled"
    assert "order.recalled" in home.told(home.id_of(OFFICER), case_id)

    case_id = sign()
    home.post(OFFICER, f"/cases/{case_id}/conclusion", {"finding": "refused", "text": "未满八十周岁。"})
    assert refusal(home.post, RESIDENT, f"/cases/{case_id}/withdrawal", {}) == 409
    earlier = f"/applications?applicant={home.members()[1]}"
    assert {each["case_id"]: each.get("finding") for each in home.get(CLERK, earlier)["items"]}[
        case_id
    ] == "refused"
    assert (refusal(home.get, "clerk-c01", earlier), refusal(home.get, WORKER, earlier)) == (404, 403)


def list_approved(home, login=CLERK, **conditions):
    """Return the column of approvals by person, once registry has been told."""
    publish_approvals(home.cell.databases["intake"])
    home.cell.deliver()
    wanted = {"service": "old-age", **conditions}
    body = {"filter": wanted, "columns": ["approved"], "purpose": "official_form"}
    return {each["person_id"]: each["cells"][0] for each in home.post(login, "/residents/list", body)["rows"]}


def approve(home):
    case_id = home.apply(*PAPERS)
    home.accept(case_id)
    home.post(OFFICER, f"/cases/{case_id}/conclusion", {"finding": "approved", "text": "经审核符合条件。"})
    return case_id


def overturn(home, case_id):
    home.post(OFFICER, f"/cases/{case_id}/conclusion", {"finding": "refused", "text": "户籍不在本区。"})


def test_a_clerks_list_follows_a_decision_and_its_correction(home):
    submitter, applicant, *_ = home.members()
    case_id = approve(home)
    assert list_approved(home, approved=True) == {applicant: "true"}
    assert applicant not in list_approved(home, approved=False)
    assert (list_approved(home)[submitter], list_approved(home, service="birth")[applicant]) == (
        "false",
        "false",
    )
    wanted = {"filter": {"service": "old-age", "approved": True}}
    assert home.post(CLERK, "/residents/counts", wanted)["total"]["people"] == 1
    assert (
        refusal(list_approved, home, WORKER) == refusal(home.post, WORKER, "/residents/counts", wanted) == 403
    )
    overturn(home, case_id)
    assert list_approved(home, approved=True) == {}


def test_approvals_are_released_only_to_the_department_that_gave_them(home):
    case_id = approve(home)
    list_approved(home)

    def release(department):
        clerk = Principal(
            subject=str(home.id_of(CLERK)), roles=frozenset({"clerk"}), scope={"community": "c02"}
        )
        wanted = PeopleFilter(service="old-age", approved=True)
        command = ReleaseList(
            command_id=uuid4(),
            release_id=uuid4(),
            department=department,
            filter=wanted,
            columns=(ListColumn.NAME,),
        )
        with home.cell.databases["registry"].writing(replace(Context.for_system(), principal=clerk)) as uow:
            return release_list(command, uow).people

    assert release("MZJ") == 1
    with pytest.raises(Forbidden):
        release("CGJ")
    overturn(home, case_id)


def test_approvals_from_before_the_upgrade_reach_the_lists(home):
    case_id = approve(home)
    (path,) = Path("services/intake/migrations/versions").glob("*_approval_feed.py")
    with home.cell.databases["intake"].engine.begin() as connection:
        connection.execute(sa.text("DELETE FROM approval_feed WHERE case_id = :id"), {"id": case_id})
    assert list_approved(home, approved=True) == {}
    with (
        home.cell.databases["intake"].engine.begin() as connection,
        Operations.context(MigrationContext.configure(connection)),
    ):
        run_path(str(path))["upgrade"]()
    assert list(list_approved(home, approved=True)) == [home.members()[1]]
    overturn(home, case_id)


def test_an_approval_leaves_no_data_of_the_register_in_clear_and_its_code_only_in_the_case(home, urls):
    applicant = UUID(home.members()[1])
    planted = {"name": "欧阳植入", "phone": "12087654321", "address": "植入街77号院3排"}
    with home.cell.databases["registry"].writing(Context.for_system()) as uow:
        person = replace(uow.store(PersonStore).get(applicant), **planted)
        uow.store(PersonStore).put(applicant, person)

    case_id = approve(home)

    assert len(list_approved(home, approved=True)) == 1
    code = ('"old-age"', "\told-age\t")  # In JSON, or as a column.
    holders = find_tables(urls, *planted.values(), person.id_number), find_tables(urls, *code)
    overturn(home, case_id)
    assert holders == (set(), {"intake.cases"})


def test_approvals_that_were_stored_in_clear_are_encrypted_by_the_upgrade(home, urls):
    case_id, applicant = approve(home), home.members()[1]
    list_approved(home)
    intake, registry = home.cell.databases["intake"], home.cell.databases["registry"]
    approval = {"person_id": applicant, "code": "planted-service", "department": "MZJ"}
    body = json.dumps({"data": {"case_id": case_id, "approval": approval}}).encode()
    old = {"case_id": case_id, "subject": f"approval:{case_id}", "body": body, **approval}
    with intake.engine.begin() as connection:
        connection.execute(sa.text("UPDATE outbox SET body = :body WHERE ordering_key = :subject"), old)
    with registry.engine.begin() as connection:
        connection.execute(sa.text("DROP TABLE service_approval"))
    run_again(registry, "services.registry.migrations.versions.0086_service_approvals")
    with registry.engine.begin() as connection:
        for statement in (
            "INSERT INTO service_approval VALUES (:case_id, :person_id, :code, :department)",
            "INSERT INTO inbox_waiting VALUES ('intake', :subject, 99, :case_id, :body)",
        ):
            connection.execute(sa.text(statement), old)
    assert len(find_tables(urls, "planted-service")) == 3

    run_again(registry, "services.registry.migrations.versions.0106_encrypted_approvals")
    run_again(intake, "services.intake.migrations.versions.0089_encrypted_approvals")

    assert find_tables(urls, "planted-service") == set()
    assert list(list_approved(home, approved=True)) == [applicant]
    overturn(home, case_id)


def test_the_approval_of_a_confidential_application_is_in_no_list(home):
    case_id = approve(home)
    assert list(list_approved(home, approved=True)) == [home.members()[1]]
    home.post(RESIDENT, f"/cases/{case_id}/confidentiality", {})
    assert list_approved(home, approved=True) == {}
    overturn(home, case_id)


def test_the_papers_go_when_the_applicant_is_deleted(home):
    case_id, database, system = home.apply(*PAPERS), home.cell.databases["intake"], Context.for_system()
    home.post(RESIDENT, f"/cases/{case_id}/withdrawal", {})
    photos = {UUID(each["media_id"]) for each in home.get(CLERK, f"/cases/{case_id}")["evidence"]}
    with database.reading() as connection:
        person = DeletedPerson(person_id=UUID(home.members()[1]), deleted_at=cell_now(connection))
    erase_person(database, system, ErasePerson(person=person))
    unused = {
        file
        for each in erasing.list_queued(database, system, ListQueuedErasures())
        for file in erasing.erase_in_case(database, system, EraseInCase(erasure_id=each)).unused_files
    }
    assert len(photos) == len(PAPERS)
    assert photos <= unused
    assert home.get(CLERK, f"/cases/{case_id}")["evidence"] == []


def test_a_lodger_and_the_family_do_not_see_each_other(home):
    me, *family = home.members()

    def relate(person_id, relation):
        home.post(CLERK, f"/people/{person_id}/corrections", {"relation": relation, "reason": "与户口簿核对"})

    flat = home.get(CLERK, f"/people/{me}")["household"]
    lodger = {"name": "迟小满", "birthday": "1999-01-02", "relation": "other", "since": "2020-01-01"}
    home.post(CLERK, "/people", {**lodger, "household": flat})
    assert home.members() == [me, *family]
    relate(me, "other")
    assert home.members() == [me]
    relate(me, "sibling")
