"""Erasures through the gateway's eraser, over the real databases of registry, intake and dispatch."""

from contextlib import closing
from hashlib import sha256
from uuid import uuid4

import msgspec
import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.crypto import period_keys
from chassis.data.engine import Database
from chassis.refusal import Forbidden
from contracts.dispatch.queries import EraseInOrders
from contracts.intake.commands.cases import ArchiveCase, SplitCase
from contracts.intake.commands.corrections import AddText, RemoveEvidence
from contracts.intake.commands.erasure import DecideErasure, ProposeErasure
from contracts.intake.commands.hotline import AddHistory, RaiseTicketDanger, RecordQuestion
from contracts.intake.commands.notes import AddNote
from contracts.intake.erasure import DeletedPerson, Wording
from contracts.intake.erasure_queries import ListErasures, ListProposedErasures
from contracts.intake.hotline_queries import FindTickets
from contracts.intake.queries import GetSeal, ListCases
from contracts.registry.queries.privacy import ListDueErasures
from gateway.background.eraser import Eraser
from services.dispatch import service as dispatch_service
from services.intake import service as intake_service
from services.intake.case.model import seal
from services.registry import service as registry_service
from services.registry.privacy.erasures import PersonsToErase
from services.registry.residents.people.settings import get_person_settings
from tests.integration.intake.case.test_corrections import change, take, view
from tests.integration.intake.district import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    DONE,
    INSPECTOR,
    NEIGHBOUR,
    PHOTO,
    RESIDENT,
    a_withdrawal,
    closed,
    code_of,
    reported,
    somebody,
)
from tests.integration.intake.hotline.test_hotline import HOTLINE, OPERATOR, PAST, a_ticket
from tests.support.features import find_missed_tables
from tests.support.patience import patient_database
from tests.support.statements import noted_statements

NAME, PHONE = "欧阳素琴", "13912345678"
TEXT = f"{NAME}家门口的楼道灯坏了，电话139 1234 5678。"
ERASED = "████家门口的楼道灯坏了，电话█████████████。"
SYSTEM = Context.for_system()
SERVICES = {"intake": intake_service, "dispatch": dispatch_service, "registry": registry_service}


class Services:
    """Three services without a broker; `files` are those that the eraser has deleted."""

    def __init__(self, **databases):
        self.databases, self.files, self.fails_at = databases, set(), ()

    def query(self, query, *, context, **_):
        if isinstance(query, self.fails_at):
            raise TimeoutError
        handler = SERVICES[query.service].QUERIES.routes[query.method].handler
        found = handler(self.databases[query.service], context, query)
        return msgspec.json.decode(msgspec.json.encode(found), type=query.answer_type())

    def read(self, query, by=DISPATCHER):
        return self.query(query, context=replace(SYSTEM, principal=by))

    def erase(self):
        Eraser(self, self.files.add).erase_all()

    def delete_resident(self, name=NAME, community="c01"):
        with self.databases["registry"].writing(SYSTEM) as uow:
            wording = Wording(passages=(name,), numbers=(PHONE,))
            person = DeletedPerson(
                person_id=RESIDENT.account, deleted_at=uow.now, community=community, wording=wording
            )
            uow.store(PersonsToErase).put(person.person_id, person)
        self.erase()

    def in_registry(self, statement):
        with self.databases["registry"].engine.begin() as connection:
            return connection.exec_driver_sql(statement).rowcount


@pytest.fixture
def services(intake, database, monkeypatch, tmp_path):
    period_keys.replace(tmp_path / "keys.json", period_keys.generate_file())
    monkeypatch.setenv("QIAOTOU_PERIOD_KEYS", str(tmp_path / "keys.json"))
    monkeypatch.setenv("QIAOTOU_SEALING_KEYS", f"1:{'1' * 64}")
    monkeypatch.setenv("QIAOTOU_INDEX_KEY", "a" * 64)
    get_person_settings.cache_clear()
    intake.commands = intake_service.COMMANDS
    with (
        closing(patient_database(database("registry"), source="registry")) as registry,
        closing(patient_database(database("dispatch"), source="dispatch")) as dispatch,
    ):
        yield Services(intake=intake.database, registry=registry, dispatch=dispatch)
    get_person_settings.cache_clear()


def do(intake, command, by, **fields):
    """Return the code of the refusal, or None."""
    (outcome,) = intake.ask((command(command_id=uuid4(), **fields), by))
    return None if isinstance(outcome, bytes) else code_of(outcome)


def propose(intake, case, by=CLERK, **what):
    erasure_id = uuid4()
    return (
        do(intake, ProposeErasure, by, erasure_id=erasure_id, case_id=case.case_id, cause="requested", **what)
        or erasure_id
    )


def black_out(intake, services, case, by=CLERK, **what):
    assert (
        do(intake, DecideErasure, INSPECTOR, erasure_id=propose(intake, case, by, **what), agreed=True)
        is None
    )
    services.erase()


def split(intake, case):
    return take(intake, SplitCase(command_id=uuid4(), case_id=case.case_id, second_id=uuid4(), text=TEXT))


def tables_with(intake, words):
    tables = [name for (name,) in intake.rows("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")]
    found = "SELECT 1 FROM {} AS t WHERE strpos(t::text, :words) > 0"
    return {each for each in tables if intake.rows(found.format(each), words=words)}


def test_a_deleted_person_is_in_no_table_of_intake(intake, services):
    own = reported(intake, text=TEXT, address=f"{NAME}家")
    do(intake, AddText, RESIDENT, case_id=own.case_id, text=f"{NAME}的新号码是15800001111")
    do(intake, AddNote, CLERK, case_id=own.case_id, text=f"已联系{NAME}")
    take(intake, a_withdrawal(own), RESIDENT)
    reported(intake, NEIGHBOUR, text=f"{NAME}家门口堆了很多垃圾")
    by_number = reported(intake, NEIGHBOUR, text="楼道灯坏了，请打139-1234-5678")
    do(
        intake,
        RecordQuestion,
        HOTLINE,
        question_id=uuid4(),
        text=TEXT,
        answer="已告知",
        caller=RESIDENT.account,
    )
    past = replace(PAST[0], text=f"{NAME}反映路灯不亮", community="c01", confidential=False)
    do(intake, AddHistory, OPERATOR, import_id=uuid4(), cases=(past,))
    assert len(tables_with(intake, NAME)) == 6
    services.delete_resident()
    assert [tables_with(intake, each) for each in ("素琴", "1234 5678", "15800001111")] == [set()] * 3
    assert (view(intake, own).text, view(intake, by_number).text) == (ERASED, "楼道灯坏了，请打" + "█" * 13)
    assert len(services.read(ListCases(q="楼道灯")).items) == 2
    assert services.in_registry("SELECT FROM person_to_erase") == 0


def test_an_informers_open_case_waits_and_local_staff_never_learn_of_its_erasure(intake, services):
    case = reported(intake, text=TEXT, confidential=True)
    services.delete_resident()
    assert view(intake, case).text == TEXT
    take(intake, a_withdrawal(case), RESIDENT)
    seen = view(intake, case, CLERK)
    services.in_registry("UPDATE person_to_erase SET tried_at = tried_at - interval '61 minutes'")
    services.erase()
    assert (view(intake, case).text, view(intake, case, CLERK)) == (ERASED, seen)
    listed = [services.read(ListErasures(case_id=case.case_id), by).items for by in (INSPECTOR, CLERK)]
    assert [*map(len, listed)] == [1, 0]


def test_the_accused_does_not_leave_an_accusation_by_being_deleted(intake, services):
    case = reported(intake, NEIGHBOUR, text=TEXT, confidential=True)
    services.delete_resident()
    assert view(intake, case).text == TEXT


def test_a_guest_takes_only_their_number_out_of_a_report_about_them_once_it_is_settled(intake, services):
    case = reported(intake, NEIGHBOUR, text=f"墙上贴满小广告{PHONE}")
    services.delete_resident("小广告", community=None)
    assert PHONE in view(intake, case).text
    take(intake, a_withdrawal(case), NEIGHBOUR)
    services.in_registry("UPDATE person_to_erase SET tried_at = NULL")
    services.erase()
    assert view(intake, case).text == "墙上贴满小广告" + "█" * 11


def test_deleting_somebody_named_like_a_common_word_erases_nothing(intake, services):
    for number in range(21):
        reported(intake, somebody("resident"), text=f"居委会不管{number}号楼的路灯")
    services.delete_resident("居委会")
    assert not tables_with(intake, "█")


def test_a_passage_leaves_every_copy_once_a_second_person_of_the_centre_agrees(intake, services):
    case = reported(intake, text=TEXT, category=None)
    split(intake, split(intake, case))
    proposal = propose(intake, case, DISPATCHER, passage=NAME)
    for by in (DISPATCHER, CLERK):
        assert do(intake, DecideErasure, by, erasure_id=proposal, agreed=True) == "forbidden"
    services.erase()
    assert view(intake, case).text == TEXT
    assert [each.passage for each in services.read(ListProposedErasures(), INSPECTOR).items] == [NAME]
    do(intake, DecideErasure, INSPECTOR, erasure_id=proposal, agreed=True)
    services.erase()
    assert not tables_with(intake, "素琴")
    (record,) = services.read(ListErasures(case_id=case.case_id)).items
    assert (record.state, record.proposed_by, record.decided_by) == (
        "done",
        DISPATCHER.account,
        INSPECTOR.account,
    )


def test_a_withdrawn_proposal_erases_nothing_and_keeps_no_words(intake, services):
    proposal = propose(intake, reported(intake, text=TEXT), passage=NAME)
    do(intake, DecideErasure, CLERK, erasure_id=proposal, agreed=False)
    assert do(intake, DecideErasure, INSPECTOR, erasure_id=proposal, agreed=True) == "conflict"
    services.erase()
    assert tables_with(intake, NAME) == {"cases", "case_words"}


def test_only_staff_who_may_read_a_report_propose_and_only_the_system_erases(intake, services):
    case = reported(intake, text=TEXT, confidential=True)
    callers = (CLERK, RESIDENT, somebody("clerk", community="c02"))
    assert [propose(intake, case, by, passage=NAME) for by in callers] == [
        "forbidden",
        "forbidden",
        "not_found",
    ]
    for wrong in ({}, {"passage": " 欧 "}, {"media": uuid4()}, {"media": PHOTO.media_id, "passage": NAME}):
        assert propose(intake, case, DISPATCHER, **wrong) == "invalid"
    with pytest.raises(Forbidden):
        services.read(ListDueErasures(), OPERATOR)


def test_a_removed_photo_leaves_split_cases_and_the_disk_unless_another_report_has_it(intake, services):
    case, other = (
        reported(intake, by, category=None, evidence=(PHOTO, DONE)) for by in (RESIDENT, NEIGHBOUR)
    )
    second = split(intake, case)
    do(intake, RemoveEvidence, RESIDENT, case_id=case.case_id, media=PHOTO.media_id)
    services.erase()
    assert (view(intake, second).evidence, services.files) == ((DONE,), set())
    do(intake, RemoveEvidence, NEIGHBOUR, case_id=other.case_id, media=PHOTO.media_id)
    services.erase()
    assert services.files == {PHOTO.media_id}


def test_a_seal_stays_and_only_its_erased_documents_can_no_longer_be_tested(intake, services):
    case = closed(intake)
    do(intake, ArchiveCase, ARCHIVIST, case_id=case.case_id)
    before = services.read(GetSeal(case_id=case.case_id))
    black_out(intake, services, case, media=PHOTO.media_id)
    black_out(intake, services, case, passage="晚上很黑")
    after = services.read(GetSeal(case_id=case.case_id))
    assert replace(after, erased=msgspec.UNSET) == before
    assert [(each.position, each.document) for each in after.erased] == [(0, "text"), (1, "evidence")]
    blindings = [each for (each,) in intake.rows("SELECT blinding FROM sealed_document ORDER BY position")]
    assert (blindings[:2], len(blindings)) == ([None, None], len(after.commitments))
    assert sha256(blindings[2] + seal.evidence_document(DONE)).hexdigest() == after.commitments[2]
    assert not intake.rows("SELECT 1 FROM case_salt")
    assert not intake.rows("SELECT 1 FROM command_log WHERE fingerprint <> '' AND method !~ 'Erasure'")


def test_the_citys_file_brings_back_neither_erased_words_nor_their_digest(intake, services):
    text = f"{NAME}家里燃气泄漏，有人晕倒"
    row = replace(a_ticket("T1"), text=text)
    raising = {"row": row, "owns_number": True, "fingerprint": "f" * 16}
    assert do(intake, RaiseTicketDanger, HOTLINE, passages={"a" * 16: text}, **raising) is None
    black_out(intake, services, row, HOTLINE, passage=NAME)
    assert do(intake, RaiseTicketDanger, HOTLINE, passages={"a" * 16: text}, **raising) is None
    assert not tables_with(intake, NAME) | tables_with(intake, "a" * 16)
    assert services.read(FindTickets(tickets=("T1",))).items[0].text_digest is None
    do(intake, RaiseTicketDanger, HOTLINE, passages={"b" * 16: "楼上着火了，有人被困"}, **raising)
    assert "cases" in tables_with(intake, "着火了")


def test_an_interrupted_erasure_is_finished_and_a_restore_repeats_it(intake, services, tmp_path):
    case, tables = reported(intake, text=TEXT), ("cases", "case_words", "case_erasure")
    change(intake, ";".join(f"CREATE TABLE old_{each} AS TABLE {each}" for each in tables))
    services.fails_at = (EraseInOrders,)
    with pytest.raises(TimeoutError):
        black_out(intake, services, case, passage=NAME)
    services.fails_at = ()
    black_out(intake, services, case, media=PHOTO.media_id)
    erased = view(intake, case), services.read(ListErasures(case_id=case.case_id))
    restoring = "DELETE FROM {0}; INSERT INTO {0} TABLE old_{0}; DROP TABLE old_{0}"
    change(intake, ";".join(map(restoring.format, tables)))
    services.in_registry("DELETE FROM recorded_erasure")
    services.files.clear()
    get_person_settings.cache_clear()
    assert view(intake, case).text == TEXT
    services.erase()
    assert (view(intake, case), services.read(ListErasures(case_id=case.case_id))) == erased
    assert (tables_with(intake, NAME), services.files) == (set(), {PHOTO.media_id})
    assert NAME not in (tmp_path / "keys.json").read_text("utf-8")


def test_a_deletion_reaches_every_table_that_is_declared_as_erased(intake, services):
    take(intake, a_withdrawal(reported(intake, text=TEXT)), RESIDENT)
    with noted_statements() as statements:
        services.delete_resident()
    assert find_missed_tables("intake", statements) | find_missed_tables("dispatch", statements) == set()


def test_one_scan_of_the_command_log_serves_all_cases_of_a_deleted_person(intake, services):
    own = [reported(intake, text=f"{TEXT}{number}") for number in range(3)]
    other = reported(intake, NEIGHBOUR, text="路边的井盖坏了")
    for case in own:
        take(intake, a_withdrawal(case), RESIDENT)
    elsewhere = (
        f'{{"case_id":"{other.case_id}","master_id":"{own[0].case_id}"}}',
        f'{{"items":["{own[1].case_id}"]}}',
    )
    with intake.database.engine.begin() as connection:
        for reply in elsewhere:
            row = (uuid4(), reply.encode())
            connection.exec_driver_sql("INSERT INTO command_log VALUES (%s, 'Other', 'hash', %s)", row)
    with noted_statements() as statements:
        services.delete_resident()
    assert sum("UPDATE command_log" in each for each in statements) == 1
    ((kept,),) = intake.rows("SELECT reply FROM command_log WHERE fingerprint <> ''")
    assert msgspec.json.decode(kept)["number"] == other.number
    assert intake.rows("SELECT state FROM case_erasure") == [("done",)] * 3


def test_an_erasure_finishes_although_its_scan_takes_longer_than_a_request_may(intake, services):
    case = reported(intake, text=TEXT)
    url = intake.database.engine.url.render_as_string(hide_password=False)
    with intake.database.engine.begin() as connection:
        connection.exec_driver_sql(
            "CREATE FUNCTION dawdle() RETURNS trigger LANGUAGE plpgsql AS "
            "'BEGIN PERFORM pg_sleep(4.5); RETURN NULL; END'; "
            "CREATE TRIGGER slow BEFORE UPDATE ON command_log EXECUTE FUNCTION dawdle()"
        )
    with closing(Database(url, source="intake", timeout_s=4.0)) as hasty:
        services.databases["intake"] = hasty
        black_out(intake, services, case, passage=NAME)
    assert intake.rows("SELECT state FROM case_erasure") == [("done",)]
