import re
from datetime import date
from typing import Any
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa
from sqlalchemy.exc import DBAPIError

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.registry.queries.people import FindCaller, GetPerson, ListPersons, ListReveals, RevealPerson
from contracts.registry.queries.reference import FindGrid
from contracts.registry.views.people import CallerFound, PersonRevealed, Relation, Revealable
from contracts.vocabulary import Point, Role
from services.registry.hooks import ENCRYPTED_TABLES
from services.registry.places import locating
from services.registry.privacy import key_rotation
from services.registry.privacy.key_rotation import reseal
from services.registry.residents.people import queries
from services.registry.residents.people.reasons import WATCH_ALARM
from services.registry.residents.people.sealed import SEALED
from services.registry.residents.people.settings import get_person_settings
from services.registry.service import COMMANDS
from tests.support.messages import a_command, answer_of, rows, sent
from tests.unit.registry.neighbours import an_id_number, moving, registering

HOME, NEXT_DOOR, FOREIGN = "c02-g01-s01-d1-h101", "c02-g01-s01-d1-h102", "c02-g01-s01"
PHONE, NUMBER, NAME, ADDRESS = "19912345678", an_id_number(date(1970, 1, 1), 777), "欧阳小花", "桥头街9号"
REASON = "电话回访, 核实漏水情况"


def somebody(role: Role, community: str | None = "c02") -> Principal:
    scope = {} if community is None else {"community": community}
    return Principal(subject=str(uuid4()), roles=frozenset({role}), scope=scope)


CLERK, COMMITTEE = somebody(Role.CLERK), somebody(Role.COMMITTEE)
FOREIGNER, DISPATCHER = somebody(Role.CLERK, "c01"), somebody(Role.DISPATCHER, None)
OUTSIDERS = [somebody(role) for role in Role if role not in (Role.CLERK, Role.COMMITTEE)]


def do(database: Database, *asked: Any, by: Principal | None = CLERK) -> list[dict[str, Any]]:
    return [answer_of(body) for body in COMMANDS.process(database, [a_command(each, by) for each in asked])]


def flower(database: Database, **changes: Any) -> UUID:
    """Put somebody on record whose every detail is known; return who it is."""
    given = {"name": NAME, "phone": PHONE, "id_number": NUMBER, "address": ADDRESS}
    (receipt,) = do(database, registering(HOME, **given | changes))
    return UUID(receipt["person_id"])


def refused(ask: Any) -> str:
    with pytest.raises(Refusal) as refusal:
        ask()
    return refusal.value.code


def reveal(
    database: Database, by: Principal, person_id: UUID, *fields: str, reason: str = REASON
) -> PersonRevealed:
    context = Context(principal=by, correlation_id="t")
    wanted = tuple(Revealable(field) for field in fields)
    return queries.reveal(database, context, RevealPerson(person_id=person_id, fields=wanted, reason=reason))


def everything(database: Database) -> bytes:
    """The whole database as text, sealed columns as the bytes that they are."""
    tables = sa.inspect(database.engine).get_table_names()
    said = []
    for table in tables:
        for row in rows(database, f'SELECT * FROM "{table}"'):  # noqa: S608
            said.extend(bytes(each) if isinstance(each, memoryview) else repr(each).encode() for each in row)
    return b"\n".join(said)


def test_a_person_is_shown_behind_masks(estate: Database) -> None:
    person_id = flower(estate, relation=Relation.HEAD)
    view = queries.get_person(estate, CLERK, GetPerson(person_id=person_id))
    assert (view.name, view.id_number, view.phone, view.address) == (
        "欧*",
        f"990303********{NUMBER[-4:]}",
        "199****5678",
        "****",
    )
    assert (view.born_in, view.household, view.relation, view.since) == (1970, HOME, "head", date(2012, 6, 1))
    (listed,) = queries.list_persons(
        estate, DISPATCHER, ListPersons(place="c02-g01", cursor=None, limit=20)
    ).items
    assert listed == view


def test_what_names_a_person_is_readable_nowhere_in_the_database_and_told_to_nobody(estate: Database) -> None:
    person_id = flower(estate)
    told = len(sent(estate))
    reveal(estate, COMMITTEE, person_id, *Revealable)
    kept = everything(estate)
    for secret in (NAME, PHONE, NUMBER, ADDRESS):
        assert secret.encode() not in kept
    assert len(sent(estate)) == told


def test_what_is_revealed_is_put_on_record_with_its_reason(estate: Database) -> None:
    person_id = flower(estate)
    assert reveal(estate, COMMITTEE, person_id, "phone") == PersonRevealed(person_id=person_id, phone=PHONE)
    shown = reveal(estate, CLERK, person_id, *Revealable)
    assert (shown.name, shown.birthday, shown.id_number, shown.address) == (
        NAME,
        date(1970, 1, 1),
        NUMBER,
        ADDRESS,
    )
    with estate.engine.begin() as connection:
        account = {"id": CLERK.subject, "name": "王芳"}
        connection.execute(
            sa.text(
                "INSERT INTO account (account_id, display_name, roles, emitted) VALUES (:id, :name, '[]', 1)"
            ),
            account,
        )
    second, first = queries.list_reveals(estate, DISPATCHER, ListReveals(person_id=person_id)).items
    assert (first.name, second.name) == (None, "王芳")
    assert (first.revealed_to, first.fields, first.reason) == (COMMITTEE.subject, ("phone",), REASON)
    assert (second.revealed_to, second.fields) == (CLERK.subject, tuple(sorted(Revealable)))


@pytest.mark.parametrize(
    "reason", ["办理事项 140303-20270104-000025", "回访案件 140303-20270104-000025", WATCH_ALARM]
)
def test_only_an_inspector_reads_the_looks_that_tie_a_person_to_a_case(estate: Database, reason: str) -> None:
    person_id = flower(estate)
    log = "INSERT INTO reveal (person_id, revealed_to, fields, reason) VALUES (:id, :by, '{phone}', :reason)"
    with estate.engine.begin() as connection:
        connection.execute(sa.text(log), {"id": person_id, "by": CLERK.subject, "reason": reason})
    inspector = Principal(subject=str(uuid4()), roles=frozenset({Role.INSPECTOR}))
    counts = [
        len(queries.list_reveals(estate, each, ListReveals(person_id=person_id)).items)
        for each in (CLERK, COMMITTEE, DISPATCHER, inspector)
    ]
    assert counts == [0, 0, 0, 1]


def test_a_record_of_what_was_revealed_never_changes(estate: Database) -> None:
    reveal(estate, CLERK, flower(estate), "name")
    for statement in ("UPDATE reveal SET reason = 'none'", "DELETE FROM reveal"):
        with pytest.raises(DBAPIError, match="stays on record"), estate.engine.begin() as connection:
            connection.execute(sa.text(statement))


@pytest.mark.parametrize(("reason", "fields"), [("", ("name",)), ("四个字吧", ("name",)), (REASON, ())])
def test_nothing_is_revealed_without_a_reason_or_a_field(
    estate: Database, reason: str, fields: tuple[str, ...]
) -> None:
    person_id = flower(estate)
    assert refused(lambda: reveal(estate, CLERK, person_id, *fields, reason=reason)) == "invalid"
    assert rows(estate, "SELECT 1 FROM reveal") == []


def test_the_persons_of_another_community_do_not_exist(estate: Database) -> None:
    person_id = flower(estate)
    assert (
        refused(lambda: queries.get_person(estate, FOREIGNER, GetPerson(person_id=person_id))) == "not_found"
    )
    assert (
        refused(lambda: queries.list_reveals(estate, FOREIGNER, ListReveals(person_id=person_id)))
        == "not_found"
    )
    assert refused(lambda: reveal(estate, FOREIGNER, person_id, "name")) == "not_found"
    listing = {"place": "c02", "cursor": None, "limit": 20}
    assert refused(lambda: queries.list_persons(estate, FOREIGNER, ListPersons(**listing))) == "not_found"
    (moved,) = do(estate, moving(person_id, None, date(2020, 1, 1)), by=FOREIGNER)
    (registered,) = do(estate, registering(HOME), by=FOREIGNER)
    assert (moved["code"], registered["code"]) == ("not_found", "unknown_household")
    assert rows(estate, "SELECT 1 FROM reveal") == []


@pytest.mark.parametrize("principal", [*OUTSIDERS, None], ids=lambda by: min(by.roles) if by else "nobody")
def test_who_does_not_keep_persons_changes_and_reveals_nothing(
    estate: Database, principal: Principal | None
) -> None:
    person_id = flower(estate)
    asked = (registering(NEXT_DOOR), moving(person_id, NEXT_DOOR, date(2020, 1, 1)))
    assert [each["code"] for each in do(estate, *asked, by=principal)] == ["forbidden", "forbidden"]
    if principal is not None:
        assert refused(lambda: reveal(estate, principal, person_id, "name")) == "forbidden"
        sees = principal.has(Role.DISPATCHER, Role.INSPECTOR)
        assert (
            sees
            or refused(lambda: queries.get_person(estate, principal, GetPerson(person_id=person_id)))
            == "forbidden"
        )


@pytest.mark.parametrize(
    ("changes", "code"),
    [
        ({"household": FOREIGN}, "unknown_household"),
        ({"household": "\0"}, "unknown_household"),
        ({"since": date(1900, 5, 31)}, "unknown_household"),
        ({"since": date(2099, 1, 1)}, "unknown_household"),
        ({"id_number": "110105194912310021"}, "invalid"),
        ({"id_number": NUMBER}, "conflict"),
        ({"name": NAME, "birthday": date(1970, 1, 1)}, "conflict"),
        ({"name": NAME, "birthday": date(1970, 1, 2)}, "conflict"),
        ({"relation": Relation.HEAD}, "household_has_head"),
    ],
)
def test_a_registration_that_is_not_right_is_refused_and_changes_nothing(
    estate: Database, changes: dict[str, Any], code: str
) -> None:
    flower(estate, relation=Relation.HEAD)
    asked = {"household": HOME, "id_number": None, **changes}
    assert do(estate, registering(**asked))[0]["code"] == code
    assert rows(estate, "SELECT count(*) FROM person") == [(1,)]


def test_two_registrations_at_once_of_one_person_are_one(estate: Database) -> None:
    first, second = (registering(home, id_number=NUMBER) for home in (HOME, NEXT_DOOR))
    assert [each.get("code") for each in do(estate, first, second)] == [None, "conflict"]
    assert rows(estate, "SELECT count(*) FROM person") == [(1,)]


def test_persons_are_listed_page_by_page(estate: Database) -> None:
    people = [flower(estate)] + [
        UUID(each["person_id"]) for each in do(estate, registering(NEXT_DOOR), registering(HOME))
    ]
    seen: list[UUID] = []
    cursor: str | None = None
    for _ in people:
        page = queries.list_persons(estate, COMMITTEE, ListPersons(place="c02", cursor=cursor, limit=1))
        seen.extend(each.person_id for each in page.items)
        cursor = page.next_cursor
    assert (cursor, sorted(seen)) == (None, sorted(people))
    bad = {"place": "c02", "cursor": "x", "limit": 1}
    assert refused(lambda: queries.list_persons(estate, COMMITTEE, ListPersons(**bad))) == "malformed_cursor"


def test_everybody_is_sealed_again_under_a_new_key(estate: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    person_id = flower(estate)
    do(estate, registering(NEXT_DOOR))
    monkeypatch.setenv("QIAOTOU_SEALING_KEYS", f"1:{'1' * 64},2:{'2' * 64}")
    get_person_settings.cache_clear()
    with estate.writing(Context(correlation_id="t")) as uow:
        assert key_rotation._reseal_batch(uow, limit=1) == 1
    assert [reseal(estate), reseal(estate)] == [1, 0]
    monkeypatch.setenv("QIAOTOU_SEALING_KEYS", f"2:{'2' * 64}")
    get_person_settings.cache_clear()
    try:
        assert reveal(estate, CLERK, person_id, *Revealable).phone == PHONE
        assert do(estate, registering(NEXT_DOOR, name=NAME, id_number=NUMBER))[0]["code"] == "conflict"
    finally:
        monkeypatch.undo()
        get_person_settings.cache_clear()


def test_every_encrypted_column_is_sealed_again_since_its_key_is_destroyed(estate: Database) -> None:
    """A feature attaches each of its encrypted tables to `ENCRYPTED_TABLES`."""
    columns = "SELECT table_name, column_name FROM information_schema.columns WHERE data_type = 'bytea'"
    own = f"{columns} AND table_schema = 'public' AND table_name !~ '^(inbox|outbox|command|message)'"
    found = {(table, column) for table, column in rows(estate, own)}
    resealed = {(each.name, column) for each in ENCRYPTED_TABLES.collect() for column in each.columns}
    persons = {("person", column) for column in (*SEALED, "facts")}
    hashes = {(table, column) for table, column in found if re.search("hash|index$", column)}
    # Encrypted for registry as a recipient, and deleted after a day.
    files = {
        ("import_job", "content"),
        ("import_job", "result"),
        ("import_job", "excerpts"),
        ("reference_job", "content"),
    }
    public = {("district_profile", "emblem")}
    assert found - hashes - files - public == resealed | persons


def test_a_report_without_a_grid_is_from_the_building_the_position_or_the_home(estate: Database) -> None:
    person_id = flower(estate)
    home = Principal(subject=str(person_id), roles=frozenset({Role.RESIDENT}))
    lamp, nowhere = Point(longitude_deg=113.57, latitude_deg=37.87), Point(longitude_deg=112, latitude_deg=37)

    def found(by: Principal = home, **given: Any) -> str | None:
        return locating.find_grid(estate, by, FindGrid(**given)).grid

    assert found() == found(points=(nowhere,)) == "c02-g01"
    assert found(points=(nowhere, lamp)) == "c01-g01"
    assert found(points=(lamp,), building="c03-g02-b01") == "c03-g02"
    assert found(building="c99-g01-b01") is None
    assert found(somebody(Role.RESIDENT)) is None
    assert found(Principal(subject=str(person_id), roles=frozenset({Role.CLERK}))) is None


def test_a_chosen_household_is_found_with_its_building_and_a_chosen_grid_without_one(
    estate: Database,
) -> None:
    by = somebody(Role.RESIDENT)
    place = locating.find_grid(estate, by, FindGrid(building="c02-g01-s01-d1-h101")).place
    assert place
    assert (place.grid, place.household) == ("c02-g01", "c02-g01-s01-d1-h101")
    assert (place.building.name.zh, place.name) == ("四矿小区1号楼", "四矿小区1号楼1单元101")
    assert place.point is not None
    found = locating.find_grid(estate, by, FindGrid(building="c02-g01"))
    assert (found.grid, bool(found.place)) == ("c02-g01", False)


def test_a_caller_is_found_by_phone_behind_a_mask_and_for_those_who_report_for_callers(
    estate: Database,
) -> None:
    person_id = flower(estate)
    for by in (somebody(Role.HOTLINE, None), FOREIGNER):
        found = queries.find_caller(estate, by, FindCaller(phone=PHONE))
        assert found == CallerFound(account_id=person_id, name="欧*", grid="c02-g01")
        assert refused(lambda by=by: queries.find_caller(estate, by, FindCaller(phone="19900000000"))) == (
            "not_found"
        )
    for by in (DISPATCHER, somebody(Role.RESIDENT)):
        assert refused(lambda by=by: queries.find_caller(estate, by, FindCaller(phone=PHONE))) == "forbidden"


def test_a_caller_who_shares_a_phone_is_found_by_name(estate: Database) -> None:
    flower(estate)
    (child,) = do(estate, registering(HOME, name="欧阳小宝", phone=PHONE))
    hotline = somebody(Role.HOTLINE, None)
    assert refused(lambda: queries.find_caller(estate, hotline, FindCaller(phone=PHONE))) == "several_persons"
    found = queries.find_caller(estate, hotline, FindCaller(phone=PHONE, name="欧阳 小宝"))
    assert str(found.account_id) == child["person_id"]
    stranger = FindCaller(phone=PHONE, name="王小花")
    assert refused(lambda: queries.find_caller(estate, hotline, stranger)) == "not_found"
