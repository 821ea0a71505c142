"""People ask to have their data corrected or deleted, and staff answer."""

from collections.abc import Iterator
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.crypto.period_keys import compute_period, generate_file, read, replace
from chassis.data.engine import Database
from chassis.principal import SHARED_PHONE, Principal
from contracts.intake.erasure import Wording
from contracts.registry.commands.people import NoteCaller
from contracts.registry.commands.privacy import AnswerDataRequest, AskAboutOwnData
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord, ListDataRequests
from contracts.registry.views.privacy import DataWish, PersonRecord
from contracts.vocabulary import Role
from services.registry.privacy import own_data
from services.registry.privacy.deletion import reapply_deletions
from services.registry.privacy.erasures import PersonsToErase
from services.registry.privacy.key_rotation import reseal
from services.registry.privacy.queries import list_data_requests
from services.registry.residents.people.settings import get_person_settings
from services.registry.service import COMMANDS
from tests.support.messages import a_command, answer_of, rows
from tests.unit.registry.neighbours import an_id_number, asking_for_deletion, correcting, registering

HOME, PHONE, NUMBER = "c02-g01-s01-d1-h101", "19912340001", an_id_number(date(1970, 1, 1), 771)

DELETED = datetime.now(UTC)


def a_clerk(community: str = "c02") -> Principal:
    return Principal(subject=str(uuid4()), roles=frozenset({Role.CLERK}), scope={"community": community})


CLERK, COLLEAGUE = a_clerk(), a_clerk()


def do(database: Database, asked: Any, by: Principal = CLERK) -> dict[str, Any]:
    return answer_of(COMMANDS.process(database, [a_command(asked, by)])[0])


@pytest.fixture
def flower(estate: Database) -> Principal:
    """Somebody who lives here, whose name was put right and who has called before."""
    asked = registering(HOME, name="欧阳小花", phone=PHONE, id_number=NUMBER)
    do(estate, asked)
    do(estate, correcting(asked.person_id, name="欧阳晓花"))
    return Principal(subject=str(asked.person_id), roles=frozenset({Role.RESIDENT}))


def ask(database: Database, by: Principal, kind: DataWish, text: str = "") -> dict[str, Any]:
    return do(database, AskAboutOwnData(command_id=uuid4(), request_id=uuid4(), kind=kind, text=text), by)


def answer(
    database: Database, person: Principal, request: dict[str, Any], by: Principal, **given: Any
) -> dict[str, Any]:
    asked = {"command_id": uuid4(), "request_id": UUID(request["request_id"]), "agreed": True} | given
    return do(database, AnswerDataRequest(person_id=UUID(person.subject), **asked), by)


def own(database: Database, by: Principal) -> PersonRecord:
    return own_data.get_own_record(database, by, GetOwnRecord())


def test_a_clerk_corrects_what_somebody_says_is_wrong_and_they_see_the_answer(
    estate: Database, flower: Principal
) -> None:
    asked = ask(estate, flower, DataWish.CORRECTION, "我叫欧阳小花，不是晓花")
    assert ask(estate, flower, DataWish.CORRECTION, "又问一次")["code"] == "data_asked_before"
    (waits,) = list_data_requests(estate, CLERK, ListDataRequests()).items
    assert (waits.name, waits.text, waits.still_needed) == ("欧*", "我叫欧阳小花，不是晓花", ())
    assert list_data_requests(estate, a_clerk("c01"), ListDataRequests()).items == ()
    assert answer(estate, flower, asked, a_clerk("c01"))["code"] == "not_found"
    do(estate, correcting(UUID(flower.subject), name="欧阳小花"))
    assert answer(estate, flower, asked, CLERK, answer="已更正")["state"] == "done"
    assert answer(estate, flower, asked, CLERK)["code"] == "illegal_transition"
    (told,) = own(estate, flower).requests
    assert (told.state, told.answer) == ("done", "已更正")
    kept = b"".join(
        bytes(each) for row in rows(estate, "SELECT text, answer FROM data_request") for each in row
    )
    assert "欧阳".encode() not in kept


def test_nobody_asks_without_saying_what_is_wrong_or_who_they_are(
    estate: Database, flower: Principal
) -> None:
    assert ask(estate, flower, DataWish.CORRECTION, " ")["code"] == "invalid"
    somebody_at_home = msgspec.structs.replace(flower, scope=SHARED_PHONE)
    assert ask(estate, somebody_at_home, DataWish.DELETION)["code"] == "proof_needed"
    asked = ask(estate, flower, DataWish.DELETION)
    assert answer(estate, flower, asked, CLERK, agreed=False)["code"] == "invalid"
    refused = answer(estate, flower, asked, CLERK, agreed=False, answer="请先办理迁出")
    assert (refused["state"], own(estate, flower).requests[0].answer) == ("declined", "请先办理迁出")


def test_two_members_of_staff_delete_somebody_and_nothing_names_them(
    estate: Database, flower: Principal
) -> None:
    do(estate, NoteCaller(command_id=uuid4(), caller_id=uuid4(), phone=PHONE, name="欧阳晓花"))
    do(estate, NoteCaller(command_id=uuid4(), caller_id=uuid4(), phone=PHONE, name="欧阳建国"))
    seen = HandOutRecord(person_id=UUID(flower.subject), reason="本人到窗口申请")
    own_data.hand_out_record(estate, Context(principal=CLERK, correlation_id="t"), seen)
    ask(estate, flower, DataWish.CORRECTION, "我叫欧阳小花")
    asked = do(estate, asking_for_deletion(UUID(flower.subject)))
    assert answer(estate, flower, asked, CLERK)["state"] == "checked"
    assert answer(estate, flower, asked, CLERK)["code"] == "another_clerk"
    assert own(estate, flower).person is not None
    assert answer(estate, flower, asked, COLLEAGUE)["state"] == "done"

    left = {
        table: rows(estate, f"SELECT count(*) FROM {table}")[0][0]  # noqa: S608
        for table in ("person", "residence", "person_correction", "noted_caller", "reveal", "person_deletion")
    }
    assert left == {
        "person": 0,
        "residence": 0,
        "person_correction": 0,
        "noted_caller": 1,
        "reveal": 1,
        "person_deletion": 1,
    }
    assert own(estate, flower).person is None
    assert rows(estate, "SELECT state, text, answer FROM data_request") == [("done", None, None)] * 2
    told = rows(
        estate,
        "SELECT convert_from(body, 'UTF8')::json -> 'data' ->> 'person_id' FROM outbox "
        "WHERE type = 'registry.person.deleted.v1'",
    )
    assert told == [(flower.subject,)]
    # The same person can come back, as somebody new.
    assert "code" not in do(estate, registering(HOME, name="欧阳晓花", phone=PHONE, id_number=NUMBER))


def test_data_that_is_still_needed_stays(estate: Database, flower: Principal) -> None:
    asked = ask(estate, flower, DataWish.DELETION)
    refused = answer(estate, flower, asked, CLERK, open_cases=1)
    assert (refused["code"], refused["fields"]) == ("data_still_needed", {"because": "case"})
    rows_of = "INSERT INTO roll VALUES (:id, :id, 'c02', 'adults', :day, 1, 0, '', now())"
    with estate.engine.begin() as connection:
        day = connection.scalar(sa.text("SELECT CAST(cell_now() AS date) - 179"))
        connection.execute(sa.text(rows_of), {"id": UUID(int=7), "day": day})
        connection.execute(
            sa.text("INSERT INTO roll_elector VALUES (:person, :id)"),
            {"id": UUID(int=7), "person": UUID(flower.subject)},
        )
    assert answer(estate, flower, asked, CLERK)["fields"] == {"because": "roll"}
    (waits,) = list_data_requests(estate, CLERK, ListDataRequests()).items
    assert waits.still_needed == ("roll",)


@pytest.fixture
def period_keys(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Let registry have keys that are destroyed, as in a cell."""
    path = tmp_path / "period-keys.json"
    replace(path, generate_file())
    monkeypatch.setenv("QIAOTOU_PERIOD_KEYS", str(path))
    get_person_settings.cache_clear()
    yield path
    monkeypatch.undo()
    get_person_settings.cache_clear()


def test_what_an_earlier_version_stored_is_found_and_encrypted_with_keys_that_are_destroyed(
    estate: Database, flower: Principal, period_keys: Path
) -> None:
    ask(estate, flower, DataWish.CORRECTION, "我叫欧阳小花")
    again = registering(HOME, name="欧阳晓花", id_number=NUMBER)
    assert do(estate, again)["code"] == "conflict"
    assert [reseal(estate), reseal(estate)] == [2, 0]
    assert read(period_keys).settled == compute_period(datetime.now(UTC))
    for column, table in (("name", "person"), ("earlier", "person_correction"), ("text", "data_request")):
        ((sealed,),) = rows(estate, f"SELECT {column} FROM {table}")  # noqa: S608
        assert bytes(sealed).startswith(get_person_settings().vault.header)
    found = own(estate, flower)
    assert found.person is not None
    assert (found.person.phone, found.requests[0].text) == (PHONE, "我叫欧阳小花")
    assert do(estate, again)["code"] == "conflict"


def test_a_restored_backup_brings_nobody_back_who_was_deleted(
    estate: Database, flower: Principal, period_keys: Path
) -> None:
    replace(period_keys, read(period_keys).with_deleted({UUID(flower.subject): DELETED}, now=DELETED))
    get_person_settings.cache_clear()
    reapply_deletions(estate)
    assert own(estate, flower).person is None
    assert rows(estate, "SELECT person_id, deleted_at FROM person_deletion") == [
        (UUID(flower.subject), DELETED)
    ]
    reapply_deletions(estate)
    assert rows(estate, "SELECT count(*) FROM outbox WHERE type = 'registry.person.deleted.v1'") == [(1,)]


def test_who_is_deleted_is_remembered_outside_of_the_database(
    estate: Database, flower: Principal, period_keys: Path
) -> None:
    asked = ask(estate, flower, DataWish.DELETION)
    for clerk in (CLERK, COLLEAGUE):
        answer(estate, flower, asked, clerk)
    reapply_deletions(estate)
    assert read(period_keys).deleted.keys() == {UUID(flower.subject)}


def test_present_and_former_names_are_kept_encrypted_for_their_erasure(
    estate: Database, flower: Principal
) -> None:
    asked = ask(estate, flower, DataWish.DELETION)
    for clerk in (CLERK, COLLEAGUE):
        answer(estate, flower, asked, clerk)
    with estate.reading() as connection:
        (person,) = PersonsToErase.read(connection, "", {})
    wording = Wording(passages=("欧阳小花", "欧阳晓花"), numbers=tuple(sorted((PHONE, NUMBER))))
    assert (person.community, person.wording) == ("c02", wording)
    assert PHONE.encode() not in rows(estate, "SELECT wording FROM person_to_erase")[0][0]
