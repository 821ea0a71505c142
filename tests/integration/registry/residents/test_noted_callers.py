from typing import Any
from uuid import UUID, uuid4

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.registry.commands.people import NoteCaller
from contracts.registry.queries.people import (
    CheckCasePersons,
    ListCallers,
    ListReveals,
    RevealCasePersons,
    RevealPerson,
)
from contracts.registry.views.people import PersonRevealed, Revealable
from contracts.vocabulary import Role
from services.registry.privacy.key_rotation import reseal
from services.registry.residents.people import case_persons, queries
from services.registry.residents.people.caller_handlers import delete_expired_callers
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.settings import get_person_settings
from services.registry.service import COMMANDS
from tests.integration.registry.residents.test_imports import CLERK
from tests.support.messages import a_command, answer_of, rows

HOTLINE = Principal(subject=str(uuid4()), roles=frozenset({Role.HOTLINE}))
INSPECTOR = Principal(subject=str(uuid4()), roles=frozenset({Role.INSPECTOR}))
REASON = "回访案件 2026-000001"


def noting(database: Database, by: Principal = HOTLINE, **said: Any) -> dict[str, Any]:
    command = NoteCaller(
        command_id=uuid4(), caller_id=uuid4(), **{"phone": "139 0353 0001", "name": "王女士"} | said
    )
    (body,) = COMMANDS.process(database, [a_command(command, by)])
    return answer_of(body)


def told(database: Database, caller: str, by: Principal = CLERK) -> PersonRevealed:
    fields = (Revealable.NAME, Revealable.PHONE)
    query = RevealPerson(person_id=UUID(caller), fields=fields, reason=REASON)
    return queries.reveal(database, Context(principal=by, correlation_id="t"), query)


def test_a_clerk_learns_whom_to_call_and_that_stays_on_record(estate: Database) -> None:
    caller = noting(estate)["caller"]
    found = told(estate, caller)
    assert (found.name, found.phone) == ("王女士", "13903530001")
    (entry,) = queries.list_reveals(estate, INSPECTOR, ListReveals(person_id=UUID(caller))).items
    assert (entry.revealed_to, entry.fields, entry.reason) == (CLERK.subject, ("name", "phone"), REASON)


def test_only_the_hotline_and_the_window_find_who_has_called_from_a_number(estate: Database) -> None:
    both = {UUID(noting(estate, name=name)["caller"]) for name in ("王女士", None)}
    noting(estate, phone="139 0353 0002")
    assert set(queries.list_callers(estate, HOTLINE, ListCallers(phone="139-0353-0001"))) == both
    assert queries.list_callers(estate, HOTLINE, ListCallers(phone="20260302-000001")) == ()
    assert set(queries.list_callers(estate, CLERK, ListCallers(phone="13903530001"))) == both
    committee = Principal(subject="c", roles=frozenset({Role.COMMITTEE}), scope=CLERK.scope)
    with pytest.raises(Forbidden):
        queries.list_callers(estate, committee, ListCallers(phone="13903530001"))


def test_a_caller_is_encrypted_and_forgotten_in_time(estate: Database) -> None:
    caller = noting(estate, name=None)["caller"]
    ((phone,),) = rows(estate, "SELECT phone FROM noted_caller")
    assert b"13903530001" not in bytes(phone)
    delete_expired_callers(estate)
    assert told(estate, caller).phone == "13903530001"
    with estate.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE noted_caller SET expires_at = now() - interval '1 second'")
    with pytest.raises(UnknownPerson):
        told(estate, caller)
    delete_expired_callers(estate)
    assert rows(estate, "SELECT 1 FROM noted_caller") == []
    assert len(rows(estate, "SELECT 1 FROM caller_reveal")) == 1


def test_only_who_answers_calls_notes_them_and_only_a_clerk_is_told(estate: Database) -> None:
    inspected = noting(estate, by=INSPECTOR)
    assert inspected["code"] == "forbidden"
    caller = noting(estate)["caller"]
    for other in (HOTLINE, Principal(subject="x", roles=frozenset({Role.COMMITTEE}), scope=CLERK.scope)):
        with pytest.raises(Forbidden):
            told(estate, caller, by=other)


@pytest.mark.parametrize(
    ("said", "field"),
    [({"phone": "123"}, "phone"), ({"phone": "13903530001、13903530002"}, "phone"), ({"name": " "}, "name")],
)
def test_what_is_no_phone_or_name_is_refused(estate: Database, said: dict[str, str], field: str) -> None:
    refused = noting(estate, **said)
    assert (refused["code"], refused["fields"]["field"]) == ("invalid", field)


def test_callers_are_sealed_again_under_a_new_key(estate: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    caller = noting(estate)["caller"]
    for keys, resealed in ((f"1:{'1' * 64},2:{'2' * 64}", [1, 0]), (f"2:{'2' * 64}", [0, 0])):
        monkeypatch.setenv("QIAOTOU_SEALING_KEYS", keys)
        get_person_settings.cache_clear()
        assert [reseal(estate), reseal(estate)] == resealed
    assert told(estate, caller).phone == "13903530001"
    monkeypatch.undo()
    get_person_settings.cache_clear()


def test_somebody_without_a_phone_can_be_named_in_a_case(estate: Database) -> None:
    assert noting(estate, phone=None, name=None)["code"] == "invalid"
    ids = (UUID(noting(estate, phone=None)["caller"]),)
    assert case_persons.check_case_persons(estate, CLERK, CheckCasePersons(person_ids=ids))
    query = RevealCasePersons(person_ids=ids, number="1", with_contact=True)
    (found,) = case_persons.reveal_case_persons(
        estate, Context(principal=CLERK, correlation_id="t"), query
    ).items
    assert (found.name, found.phone) == ("王女士", None)
