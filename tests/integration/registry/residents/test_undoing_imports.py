from collections.abc import Callable
from datetime import date
from typing import Any
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa
from hypothesis import HealthCheck, event, given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import NotFound
from contracts.registry.commands.canvasses import EndCanvass
from contracts.registry.commands.imports import UndoImport
from contracts.registry.commands.people import CorrectPerson
from contracts.registry.events import PersonChanged, PersonDeleted
from contracts.registry.queries.canvasses import GetCanvass
from contracts.registry.queries.imports import ListImports
from contracts.registry.queries.people import KeepPersons
from contracts.registry.views.canvasses import CanvassResult, CanvassSubject
from contracts.registry.views.import_undo import KeptReason, RecentImports, UndoState
from contracts.registry.views.people import ImportKind
from contracts.registry.views.sessions import SessionEnd
from contracts.vocabulary import Role
from services.registry.accounts.codes.queries import refresh_account
from services.registry.accounts.sessions.phone_handlers import notify_old_numbers
from services.registry.care.canvasses.queries import get_canvass
from services.registry.privacy.deletion import delete_person
from services.registry.residents.changes.handlers import apply_person_changes
from services.registry.residents.imports.runner import IMPORTS
from services.registry.residents.imports.undo import applying
from services.registry.residents.imports.undo.handlers import UNDOS
from services.registry.residents.imports.undo.queries import list_imports
from services.registry.residents.people.keeping import keep_persons
from services.registry.residents.people.person import Person
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.people.repository import PersonStore, log_reveal
from services.registry.residents.property.buildings import BuildingRecords
from services.registry.service import COMMANDS
from tests.integration.registry.accounts import test_sessions as sessions
from tests.integration.registry.accounts.test_sessions import Resident, codes_file, resident  # noqa: F401 - fixtures
from tests.integration.registry.care import test_canvasses as checks
from tests.integration.registry.conftest import REFERENCE
from tests.integration.registry.residents.importing import an_import, run_import
from tests.integration.registry.residents.test_import_jobs import started
from tests.integration.registry.residents.test_imports import CLERK, FOREIGNER, HOME, NEXT_DOOR, UNITS, a_csv
from tests.support.messages import a_command, answer_of, rows
from tests.support.migrations import run_again
from tests.support.tables import empty
from tests.unit.registry.neighbours import an_id_number

OPERATOR = Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR}), scope={})
ROSTER = (
    "户编码",
    "网格",
    "住址",
    "与户主关系",
    "姓名",
    "身份证号",
    "电话",
    "是否独居",
    "是否低保",
    "死亡日期",
)
NAMES = ("安润莲", "白守义", "陈小满", "邓秋菊", "方立冬")
NUMBERS = [an_id_number(date(1950 + at, 1, 1), 700 + at) for at in range(len(NAMES))]
PHONE, OTHER_PHONE = "19912340001", "19912340002"
NEW_HOME = "槐柳小区1号楼1单元101"
TABLES = (
    "residence",
    "property_unit",
    "ownership",
    "organisation_owner",
    "place",
    "resident_group",
    "grouped_household",
)


def a_row(who: int, home: str = HOME, relation: str = "其他", **cells: str) -> tuple[str, ...]:
    place = (home, "", "") if home.isascii() else ("", "c02-g01", home)
    rest = (cells.get(each, "") for each in ("phone", "alone", "allowance", "died"))
    return (*place, relation, cells.get("name", NAMES[who]), NUMBERS[who], *rest)


def send(database: Database, command: Any, by: Principal = CLERK) -> dict[str, Any]:
    (body,) = COMMANDS.process(database, [a_command(command, by)])
    return answer_of(body)


def imported(database: Database, *lines: tuple[str, ...], correct: bool = False) -> UUID:
    content = a_csv(ROSTER, *lines)
    command = an_import(content, correct=correct)
    assert run_import(database, command, CLERK)["state"] == "done"
    return command.import_id


def undo(database: Database, import_id: UUID, by: Principal = CLERK) -> dict[str, Any]:
    receipt = send(database, UndoImport(command_id=uuid4(), import_id=import_id), by)
    UNDOS.run_queued(database)
    return receipt


def listed(database: Database, import_id: UUID | None = None, by: Principal = CLERK) -> RecentImports:
    return list_imports(database, by, ListImports(import_id=import_id))


def kept(database: Database, import_id: UUID) -> list[tuple[str | None, KeptReason]]:
    preview = listed(database, import_id).preview
    assert preview is not None
    return [(each.name, each.reason) for each in preview.kept]


def persons(database: Database) -> dict[str, Person]:
    with database.reading() as connection:
        return {each.name: each for each in PersonStore.read(connection, "", {})}


def execute(database: Database, statement: str, **params: Any) -> None:
    with database.engine.begin() as connection:
        connection.execute(sa.text(statement), params)


def read_register(database: Database) -> dict[str, Any]:
    """Return the register's tables, decrypted, since the same value is never encrypted alike twice."""
    with database.reading() as connection:
        vacant = {
            flat: day
            for each in BuildingRecords.read(connection, "", {})
            for flat, day in each.vacant.items()
        }
        found = set(PersonStore.read(connection, "", {}))
    tables = {each: set(map(tuple, rows(database, f"SELECT t::text FROM {each} t"))) for each in TABLES}  # noqa: S608
    indexes = set(map(tuple, rows(database, "SELECT person_id, phone_index, id_number_index FROM person")))
    return tables | {"person": found, "indexes": indexes, "vacant": vacant}


_HOMES = st.sampled_from([HOME, HOME, NEXT_DOOR, NEW_HOME, "槐柳小区1号楼2单元101", "槐柳小区2号楼1单元101"])
_ANSWERS = st.sampled_from(["", "是", "否"])
_WHO = st.integers(0, len(NAMES) - 1)
# Most rows name the home that their person has from the start, since only such a row corrects anything.
_RESIDENTS = st.builds(
    lambda who, home, *rest, **cells: a_row(who, home or (HOME if who < 2 else NEXT_DOOR), *rest, **cells),
    _WHO,
    st.sampled_from([None, None, None, NEXT_DOOR, NEW_HOME, "槐柳小区2号楼1单元101"]),
    st.sampled_from(["户主", "配偶", "其他", "其他"]),
    phone=st.sampled_from(["", PHONE, OTHER_PHONE]),
    alone=_ANSWERS,
    allowance=_ANSWERS,
    died=st.sampled_from(["", "", "", "", "", "2020-01-01"]),
)
_VACANT = _HOMES.map(lambda home: (*a_row(0, home)[:3], "", "空户", "", "", "", "", ""))
_OWNERS = _WHO.map(lambda who: (NAMES[who], NUMBERS[who], "")) | st.just(("", "", "槐柳物业公司"))
_ROSTERS = st.lists(
    st.integers(0, 4).flatmap(lambda draw: _VACANT if draw == 4 else _RESIDENTS),
    min_size=1,
    max_size=5,
    unique_by=lambda row: row[4],
)
_DEEDS = st.lists(st.tuples(st.sampled_from([HOME, NEXT_DOOR]), _OWNERS), min_size=1, max_size=3, unique=True)
_FILES = st.tuples(st.just(ImportKind.PERSONS), _ROSTERS, st.sampled_from([True, True, False])) | st.tuples(
    st.just(ImportKind.UNITS),
    _DEEDS,
    st.just(False),  # noqa: FBT003 - a value
)


@settings(
    suppress_health_check=list(HealthCheck),
    deadline=None,
    max_examples=max(30, settings().max_examples // 10),
)
@given(files=st.lists(_FILES, min_size=2, max_size=4))
def test_imports_that_are_undone_in_reverse_order_leave_the_register_as_it_was(
    founded: Database, files: list[tuple[ImportKind, list[Any], bool]]
) -> None:
    empty(founded, but=REFERENCE | {"removed_place"})
    imported(
        founded,
        a_row(0, relation="户主", phone=PHONE, alone="否"),
        a_row(1, relation="配偶"),
        a_row(2, NEXT_DOOR),
    )
    execute(founded, "UPDATE residence SET valid_to = '2019-01-01' WHERE household = :home", home=NEXT_DOOR)
    earlier = []
    for at, (kind, lines, correct) in enumerate(files):
        deeds = (
            [(home, "住宅", "80", *owner, f"201{4 + at}-01-01") for home, owner in lines]
            if kind == "units"
            else []
        )
        before = read_register(founded)
        content = a_csv(UNITS, *deeds) if deeds else a_csv(ROSTER, *lines)
        receipt = started(founded, content, kind=kind, correct=correct, skip_faulty=True)
        IMPORTS.run_queued(founded)
        apply_person_changes(founded)
        after = read_register(founded)
        if changed := [table for table in before if before[table] != after[table]]:
            event(f"changes {' '.join(changed)}")
            earlier.append((UUID(receipt["import_id"]), before))
    for import_id, before in reversed(earlier):
        undo(founded, import_id)
        apply_person_changes(founded)
        assert read_register(founded) == before
        assert not listed(founded, import_id).items[0].may_undo


def read_check(database: Database, canvass_id: UUID) -> tuple[Any, ...]:
    """Return what the clerk sees of a check, without its ids."""
    view = get_canvass(database, CLERK, GetCanvass(canvass_id=canvass_id))
    return view.counts, {replace(each, target_id=UUID(int=0)) for each in view.targets}


@settings(suppress_health_check=list(HealthCheck), deadline=None, max_examples=15)
@given(
    newcomers=st.lists(st.builds(a_row, st.integers(1, 4), _HOMES), min_size=1, unique_by=lambda row: row[4]),
    subject=st.sampled_from([CanvassSubject.PEOPLE, CanvassSubject.DOORS]),
    is_ended=st.booleans(),
)
def test_an_import_and_its_undoing_equal_no_import_although_a_check_has_listed_it(
    founded: Database, newcomers: list[tuple[str, ...]], subject: CanvassSubject, *, is_ended: bool
) -> None:
    def start_check() -> UUID:
        canvass_id = UUID(checks.start(founded, subject=subject, places=())["canvass_id"])
        if is_ended:
            assert "code" not in send(founded, EndCanvass(command_id=uuid4(), canvass_id=canvass_id))
        return canvass_id

    empty(founded, but=REFERENCE | {"removed_place"})
    imported(founded, a_row(0, relation="户主"))
    twin = read_register(founded), read_check(founded, start_check())
    import_id = imported(founded, *newcomers)
    check = start_check()
    undo(founded, import_id)
    apply_person_changes(founded)
    assert (read_register(founded), read_check(founded, check)) == twin


def test_a_check_of_nothing_but_an_imported_building_stays_and_lists_nobody(founded: Database) -> None:
    import_id = imported(founded, a_row(0, NEW_HOME))
    check = UUID(checks.start(founded, places=())["canvass_id"])
    undo(founded, import_id)
    assert (persons(founded), read_check(founded, check)[1]) == ({}, set())
    assert kept(founded, import_id) == [(None, KeptReason.IN_USE)]


def test_whom_a_check_has_found_not_at_home_stays(estate: Database) -> None:
    import_id = imported(estate, a_row(0))
    checks.start(estate)
    send(estate, checks.an_answer(estate, CanvassResult.NOT_HOME), checks.WORKER)
    assert kept(estate, import_id) == [("安*", KeptReason.VISITED)]


@pytest.mark.parametrize("reason", [None, "居民代表名册或会议签到", "选举中记录或公布姓名 naming somebody"])
def test_whom_a_case_a_seat_or_an_election_named_before_the_upgrade_stays(
    estate: Database, reason: str | None
) -> None:
    import_id = imported(estate, a_row(0))
    with estate.engine.begin() as connection:
        person_id = connection.scalar(sa.text("SELECT person_id FROM person"))
        if reason:
            log_reveal(connection, person_id=person_id, revealed_to="clerk", fields=["name"], reason=reason)
        else:
            connection.execute(sa.text("UPDATE import_entry SET is_in_case = true"))
    run_again(estate, "services.registry.migrations.versions.0107_named_persons")
    assert kept(estate, import_id) == [("安*", KeptReason.IN_USE)]


def test_the_preview_changes_nothing_and_the_undoing_is_on_record(founded: Database) -> None:
    import_id = imported(founded, a_row(0, NEW_HOME), a_row(1))
    before = read_register(founded)
    preview = listed(founded, import_id).preview
    assert preview is not None
    assert (preview.counts.removed, preview.counts.homes, preview.counts.buildings) == (2, 1, 1)
    assert read_register(founded) == before
    assert [undo(founded, import_id)["state"] for _ in range(2)] == ["queued", "done"]
    (done,) = listed(founded).items[0].undos
    assert (done.state, done.counts) == (UndoState.DONE, preview.counts)
    assert rows(founded, "SELECT principal->>'subject', jsonb_array_length(removed) FROM import_undo") == [
        (CLERK.subject, 2)
    ]


def test_a_home_that_stays_is_listed_by_its_address(founded: Database) -> None:
    import_id = imported(founded, a_row(0, NEW_HOME))
    _edit(founded, persons(founded)["安润莲"].person_id)
    preview = listed(founded, import_id).preview
    assert preview is not None
    assert [each.address for each in preview.kept] == [NEW_HOME, "槐柳小区1号楼"]


def test_a_removed_buildings_code_is_not_given_to_another(founded: Database) -> None:
    codes = set()
    for home in (NEW_HOME, "桃枫小区1号楼1单元101"):
        import_id = imported(founded, a_row(0, home))
        codes.add(rows(founded, "SELECT household FROM residence")[0][0])
        undo(founded, import_id)
    assert len(codes) == 2


def test_a_head_who_goes_back_from_a_new_building_moves_within_the_community(founded: Database) -> None:
    imported(founded, a_row(0, relation="户主"), a_row(1))
    before = read_register(founded)
    receipt = started(founded, a_csv(ROSTER, a_row(0, NEW_HOME, "户主"), a_row(2, NEW_HOME)), correct=True)
    IMPORTS.run_queued(founded)
    apply_person_changes(founded)
    undo(founded, UUID(receipt["import_id"]))
    apply_person_changes(founded)
    assert read_register(founded) == before
    bodies = rows(founded, f"SELECT body FROM outbox WHERE type = '{PersonChanged.type}'")  # noqa: S608
    assert [b"move_in_community" in bytes(body) for (body,) in bodies] == [True, True]


def test_a_correction_within_a_command_moves_a_head_into_a_new_home_and_back(founded: Database) -> None:
    imported(founded, a_row(0, relation="户主"))
    before = read_register(founded)
    moved = imported(founded, a_row(0, NEW_HOME, "户主"), a_row(1, relation="户主"), correct=True)
    homes = rows(founded, "SELECT name_zh FROM residence JOIN place ON code = household")
    assert (len(homes), (NEW_HOME,) in homes) == (2, True)
    undo(founded, moved)
    assert read_register(founded) == before


def test_two_requests_at_once_undo_an_import_once(estate: Database) -> None:
    imported(estate, a_row(0, phone=PHONE))
    import_id = imported(estate, a_row(0, phone=OTHER_PHONE), a_row(1), correct=True)
    send(estate, UndoImport(command_id=uuid4(), import_id=import_id))
    undo(estate, import_id)
    UNDOS.run_queued(estate)
    counts = [each.counts for each in listed(estate, import_id).items[0].undos]
    assert [each and (each.removed, each.restored) for each in counts] == [(1, 1), (0, 0)]


def test_an_undoing_brings_back_nobody_who_was_deleted_in_between(estate: Database) -> None:
    imported(estate, a_row(0, phone=PHONE))
    import_id = imported(estate, a_row(0, phone=OTHER_PHONE), a_row(1), correct=True)
    with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, persons(estate)["安润莲"].person_id, at=uow.now)
    undo(estate, import_id)
    assert persons(estate) == {}


def test_two_heads_who_were_swapped_swap_back(estate: Database) -> None:
    imported(estate, a_row(0, relation="户主"), a_row(1, relation="配偶"))
    before = read_register(estate)
    undo(estate, imported(estate, a_row(1, relation="户主"), a_row(0, relation="配偶"), correct=True))
    assert read_register(estate) == before


def test_a_former_head_stays_a_member_if_the_household_has_another_by_now(estate: Database) -> None:
    imported(estate, a_row(0, relation="户主"))
    demoted = imported(estate, a_row(0, phone=PHONE), correct=True)
    imported(estate, a_row(1, relation="户主"))
    undo(estate, demoted)
    assert (kept(estate, demoted), persons(estate)["安润莲"].phone) == ([("安*", KeptReason.CONFLICT)], None)


def _edit(database: Database, person_id: UUID) -> None:
    send(
        database,
        CorrectPerson(command_id=uuid4(), person_id=person_id, reason="本人来窗口更正", address="槐柳路1号"),
    )


def _visit_home(database: Database, _person_id: UUID) -> None:
    execute(
        database,
        "INSERT INTO diary_entry (entry_id, at, written_by, community, grid, household, met, heard) "
        "VALUES (gen_random_uuid(), cell_now(), gen_random_uuid(), 'c02', 'c02-g01', :home, true, 'x')",
        home=HOME,
    )


ACTS: dict[KeptReason, Callable[[Database, UUID], object]] = {
    KeptReason.EDITED: _edit,
    KeptReason.VISITED: _visit_home,
    KeptReason.IN_USE: lambda db, who: keep_persons(db, Context.for_system(), KeepPersons(person_ids=(who,))),
    KeptReason.LATER_IMPORT: lambda db, _: imported(db, a_row(0, allowance="是"), correct=True),
    KeptReason.ON_ROLL: lambda db, who: execute(
        db,
        "WITH r AS (INSERT INTO roll (roll_id, vote_id, place, kind, as_of, count, area_hundredths_m2, root, "
        "answered_at) VALUES (:id, :id, 'c02', 'adults', '2020-01-01', 1, 0, '', cell_now())) "
        "INSERT INTO roll_elector (person_id, roll_id) VALUES (:id, :id)",
        id=who,
    ),
}


@pytest.mark.parametrize("reason", ACTS)
def test_whom_somebody_has_acted_on_stays_without_the_imported_phone(
    estate: Database, reason: KeptReason
) -> None:
    import_id = imported(estate, a_row(0, phone=PHONE, alone="是"), a_row(1, NEXT_DOOR))
    ACTS[reason](estate, persons(estate)["安润莲"].person_id)
    assert kept(estate, import_id) == [("安*", reason)]
    undo(estate, import_id)
    (person,) = persons(estate).values()
    assert (person.name, person.phone, person.facts.lives_alone) == ("安润莲", None, None)


def test_what_a_later_import_held_back_is_undone_once_that_is_undone(estate: Database) -> None:
    imported(estate, a_row(0))
    before = read_register(estate)
    first, second = (imported(estate, a_row(0, phone=each), correct=True) for each in (PHONE, OTHER_PHONE))
    undo(estate, first)
    assert (persons(estate)["安润莲"].phone, kept(estate, first)) == (
        OTHER_PHONE,
        [("安*", KeptReason.LATER_IMPORT)],
    )
    undo(estate, second)
    with estate.reading() as connection:
        # An undoing makes no number more trusted than it was.
        assert find_unconfirmed(connection, [persons(estate)["安润莲"].person_id])
    undo(estate, first)
    assert read_register(estate) == before


def test_a_strangers_session_ends_and_his_number_gets_no_message(resident: Resident) -> None:  # noqa: F811
    database = resident.database
    resident.after(sessions.by_file(phone=sessions.OTHER_PHONE))
    wrong = sessions.by_file(phone=sessions.PHONE)
    resident.after(wrong)
    notify_old_numbers(database)
    session = resident.sign_in()
    undo(database, wrong.import_id)
    assert (resident.end(session), resident.is_linked()) == (SessionEnd.SIGNED_OUT, False)
    assert persons(database)[sessions.NAME].phone == sessions.OTHER_PHONE
    assert rows(database, "SELECT count(*), count(old_number) FROM phone_change") == [(3, 0)]
    assert rows(database, "SELECT count(*) FROM person_correction") == [(3,)]


def test_a_newcomer_who_has_an_account_stays_and_is_signed_out(estate: Database) -> None:
    import_id = imported(estate, a_row(0, phone=PHONE))
    with estate.writing(Context.for_system()) as uow:
        refresh_account(persons(estate)["安润莲"], uow)
    undo(estate, import_id)
    assert (kept(estate, import_id), persons(estate)["安润莲"].phone) == (
        [("安*", KeptReason.SIGNED_IN)],
        None,
    )
    assert rows(estate, "SELECT cause FROM sign_out") == [("phone_changed",)]


def test_the_access_log_and_the_homes_earlier_diary_outlast_a_removed_person(estate: Database) -> None:
    _visit_home(estate, uuid4())
    import_id = imported(estate, a_row(0), a_row(1))
    with estate.engine.begin() as connection:
        seen = persons(estate)["安润莲"].person_id
        log_reveal(
            connection, person_id=seen, revealed_to=CLERK.subject, fields=["name"], reason="核对登记信息"
        )
    undo(estate, import_id)
    apply_person_changes(estate)
    assert persons(estate) == {}
    assert rows(estate, "SELECT (SELECT count(*) FROM reveal), (SELECT count(*) FROM diary_entry)") == [
        (1, 1)
    ]
    assert rows(estate, "SELECT type FROM outbox") == [(PersonDeleted.type,)]


def test_other_services_hear_that_an_imported_death_is_undone(estate: Database) -> None:
    imported(estate, a_row(0))
    died = imported(estate, a_row(0, died="2020-01-01"), correct=True)
    apply_person_changes(estate)
    undo(estate, died)
    apply_person_changes(estate)
    bodies = rows(estate, f"SELECT body FROM outbox WHERE type = '{PersonChanged.type}' ORDER BY position")  # noqa: S608
    assert [b"death_undone" in bytes(body) for (body,) in bodies] == [False, True]


def test_a_community_undoes_only_the_buildings_that_it_has_today(founded: Database) -> None:
    receipt = started(founded, a_csv(ROSTER, a_row(0), a_row(1, NEW_HOME)), OPERATOR)
    IMPORTS.run_queued(founded)
    import_id = UUID(receipt["import_id"])
    with pytest.raises(NotFound):
        listed(founded, import_id, FOREIGNER)
    assert undo(founded, import_id, FOREIGNER)["code"] == "not_found"
    execute(founded, "UPDATE place SET parent = 'c01-g01' WHERE code = 'c02-g01-s01'")
    undo(founded, import_id)
    assert list(persons(founded)) == ["安润莲"]
    undo(founded, import_id, FOREIGNER)
    assert persons(founded) == {}


def test_an_operator_undoes_no_correction_and_nobody_an_old_import(estate: Database) -> None:
    import_id = imported(estate, a_row(0), correct=True)
    assert undo(estate, import_id, OPERATOR)["code"] == "forbidden"
    execute(estate, "UPDATE import_record SET imported_at = imported_at - interval '30 days'")
    assert (undo(estate, import_id)["code"], listed(estate).items[0].may_undo) == ("conflict", False)
    assert list(persons(estate)) == ["安润莲"]


def test_an_operator_reads_neither_names_nor_visits_from_a_clerks_import(estate: Database) -> None:
    import_id = imported(estate, a_row(0))
    _visit_home(estate, uuid4())
    preview = listed(estate, import_id, OPERATOR).preview
    assert preview is not None
    assert [(each.name, each.reason) for each in preview.kept] == [(None, KeptReason.IN_USE)]


def test_an_interrupted_undoing_changes_nothing_and_starts_again(
    estate: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    import_id = imported(estate, a_row(0))
    with monkeypatch.context() as patch:
        patch.setattr(applying, "remove_places", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            undo(estate, import_id)
    assert list(persons(estate)) == ["安润莲"]
    UNDOS.run_queued(estate)
    assert persons(estate) == {}


def test_what_is_kept_is_encrypted_and_deleted_with_the_person(estate: Database) -> None:
    imported(estate, a_row(0, phone=PHONE))
    ((content,),) = rows(estate, "SELECT content FROM import_entry")
    assert not any(each.encode() in bytes(content) for each in (PHONE, "安润莲"))
    with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, persons(estate)["安润莲"].person_id, at=uow.now)
    assert rows(estate, "SELECT count(*) FROM import_entry") == [(0,)]
