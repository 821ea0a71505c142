import os
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime, timedelta
from typing import Any

import msgspec
import pytest
import sqlalchemy as sa
from sqlalchemy.exc import IntegrityError

from chassis.context import Context
from chassis.data.clock import ClockIsFixedError, set_offset
from chassis.data.engine import Database
from chassis.refusal import NotFound
from contracts.envelope import decode_data
from contracts.registry.events import CategoryDefined, DepartmentDefined, PlaceDefined, Tier
from contracts.registry.queries.people import GetCommunity
from contracts.registry.queries.reference import ListCategories, ListDepartments, ListPlaces
from demo.district.seed import seed as seed_demo
from ops.errors import OperatorError
from ops.program import run_module
from services.registry import demo, seed
from services.registry.accounts.codes.repository import metadata as code_tables
from services.registry.accounts.first_administrator import build_open_command, open_first_administrator
from services.registry.accounts.repository import metadata as account_tables
from services.registry.amendments import Amendments
from services.registry.messaging.delivery.repository import metadata as delivery_tables
from services.registry.places import reference_data
from services.registry.places.calendar.repository import metadata as calendar_tables
from services.registry.places.district.repository import metadata as district_tables
from services.registry.places.organisation import queries
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.models import metadata as organisation_tables
from services.registry.places.organisation.version_repository import metadata as reference_tables
from services.registry.places.outlines.repository import metadata as outline_tables
from services.registry.places.reference_data import ReferenceData
from services.registry.residents.people.models import metadata as people_tables
from services.registry.residents.property.repository import metadata as property_tables
from services.registry.residents.roll.repository import metadata as roll_tables
from services.registry.seed import SeedCounts, WrongCellError
from tests.support.messages import rows, sent

pytestmark = pytest.mark.extended

DISTRICT = "140303"
# They reach a fixed distance into the future.
YEARS = len(reference_data.read_template().years)


def seeded(database: Database, mode: str = "production") -> SeedCounts:
    return (seed.seed if mode == "production" else seed_demo)(database, mode=mode)


def test_a_cells_own_department_is_told_and_has_an_officer(staffed: Database) -> None:
    before = len(sent(staffed))
    forestry = Department(code="LYJ", name_zh="林业局", name_en="Forestry")
    amended = Amendments(added=(forestry,))
    defined = seed_demo(staffed, mode="test", district=DISTRICT, amended=amended)
    assert (defined.departments, defined.accounts, sum(defined)) == (1, 1, 2)
    told = {event.subject: event for event in sent(staffed)[before:]}
    assert decode_data(told["department:LYJ"].data, DepartmentDefined).name_zh == "林业局"
    assert str(demo.derive_account_id("officer-lyj")) in told
    assert rows(staffed, "SELECT count(*) FROM credential WHERE login = 'officer-lyj'") == [(1,)]


def test_nobody_signs_in_for_a_removed_department_and_it_stays_on_record(staffed: Database) -> None:
    before = len(sent(staffed))
    seed_demo(staffed, mode="test", district=DISTRICT, amended=Amendments(removed=("CGJ",)))
    officers = "SELECT login FROM credential WHERE login LIKE 'officer-%' ORDER BY login LIMIT 2"
    assert rows(staffed, officers) == [("officer-clh",), ("officer-com",)]
    assert rows(staffed, "SELECT count(*) FROM department, account WHERE department = 'CGJ'")[0][0] > 0
    [told] = sent(staffed)[before:]
    assert decode_data(told.data, DepartmentDefined).removed
    seeded(staffed, "test")
    assert rows(staffed, "SELECT count(*) FROM credential WHERE login = 'officer-cgj'") == [(1,)]


def test_a_production_cell_ends_the_sign_ins_of_a_removed_department_too(founded: Database) -> None:
    with founded.writing(Context.for_system()) as uow:
        uow.connection.execute(
            sa.text(
                "INSERT INTO account (account_id, display_name, roles, department, emitted) "
                "VALUES (gen_random_uuid(), 'x', '[\"department\"]', 'CGJ', 1); "
                "INSERT INTO credential SELECT 'li', account_id, '$argon2id$x' FROM account"
            )
        )
    seed.seed(founded, mode="production", amended=Amendments(removed=("CGJ",)))
    assert rows(founded, "SELECT count(*) FROM credential") == [(0,)]


def test_a_real_district_never_gets_the_accounts_of_a_demo(founded: Database) -> None:
    found = build_open_command(login="wang", display_name="王芳", password="horse battery")
    open_first_administrator(founded, found)
    with pytest.raises(WrongCellError, match="a demo would open them to everybody"):
        seeded(founded, "demo")
    assert rows(founded, "SELECT login FROM credential") == [("wang",)]


def test_a_production_cell_never_starts_with_a_moved_clock(database: Database) -> None:
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(days=1), mode="test")
    try:
        with pytest.raises(ClockIsFixedError, match="was moved, as in a demo"):
            seeded(database)
    finally:
        with database.engine.begin() as connection:
            set_offset(connection, timedelta(0), mode="test")


def define(database: Database, data: ReferenceData) -> SeedCounts:
    with database.writing(Context.for_system()) as uow:
        return seed.define(data, uow)


def test_the_migration_makes_the_tables_that_the_code_declares(database: Database) -> None:
    inspector = sa.inspect(database.engine)
    dialect = database.engine.dialect
    for metadata in (
        organisation_tables,
        account_tables,
        calendar_tables,
        people_tables,
        property_tables,
        roll_tables,
        code_tables,
        delivery_tables,
        reference_tables,
        outline_tables,
        district_tables,
    ):
        for table in metadata.sorted_tables:
            made = {each["name"]: each for each in inspector.get_columns(table.name)}
            assert {
                name: (each["type"].compile(dialect), each["nullable"]) for name, each in made.items()
            } == {each.name: (each.type.compile(dialect), each.nullable) for each in table.columns}
            assert inspector.get_pk_constraint(table.name)["constrained_columns"] == [
                each.name for each in table.primary_key
            ]


def test_a_production_cell_begins_with_departments_and_categories_and_no_place(database: Database) -> None:
    assert seeded(database) == SeedCounts(places=0, departments=30, categories=103, years=YEARS, accounts=0)
    told = sent(database)
    assert Counter(event.type for event in told) == {
        "registry.department.defined.v1": 30,
        "registry.category.defined.v1": 91,
        "registry.calendar.published.v1": YEARS,
    }
    assert rows(database, "SELECT count(*) FROM account, credential") == [(0,)]


def test_everything_is_told_once_under_a_subject_of_its_own(staffed: Database) -> None:
    told = sent(staffed)
    subjects = [event.subject for event in told]
    assert len(set(subjects)) == len(subjects) == 501 + 35 + 91 + YEARS + 441
    assert {event.sequence for event in told} == {1}
    assert all(event.orderingkey == event.subject and event.source == "registry" for event in told)
    worker = str(demo.derive_account_id("worker-c01-g01"))
    assert {"place:c01", "place:c01-g01-b03", "department:CGJ", "category:0202", worker} <= set(subjects)


def test_what_is_told_of_a_place_is_what_the_file_says(founded: Database) -> None:
    (event,) = (event for event in sent(founded) if event.subject == "place:c03")
    told = decode_data(event.data, PlaceDefined)
    assert (told.tier, told.parent, told.fictional) == (Tier.COMMUNITY, DISTRICT, True)
    assert told.valid_from == date(2012, 6, 1)


def test_seeding_again_tells_nothing(staffed: Database) -> None:
    before = sent(staffed)
    assert seeded(staffed, "test") == SeedCounts(places=0, departments=0, categories=0, years=0, accounts=0)
    assert sent(staffed) == before


def test_a_changed_row_is_told_again_and_nothing_else_is(founded: Database) -> None:
    data = reference_data.read()
    changed = [
        msgspec.structs.replace(each, department="ZJJ") if each.code == "0202" else each
        for each in data.categories
    ]
    assert define(founded, data._replace(categories=changed)) == SeedCounts(0, 0, 1, 0, 0)
    event = sent(founded)[-1]
    assert (event.subject, event.sequence) == ("category:0202", 2)
    assert decode_data(event.data, CategoryDefined).department == "ZJJ"


def test_a_running_cell_takes_new_names_of_known_codes_at_its_next_start(database: Database) -> None:
    data = reference_data.read()
    renamed = {"0705", "CLH"}

    def before(each: Any) -> Any:
        return msgspec.structs.replace(each, name_zh="旧名", name_en="old") if each.code in renamed else each

    define(
        database,
        data._replace(
            categories=list(map(before, data.categories)), departments=list(map(before, data.departments))
        ),
    )
    assert seeded(database) == SeedCounts(places=0, departments=1, categories=1, years=0, accounts=0)
    department, category = sent(database)[-2:]
    assert (department.subject, category.subject) == ("department:CLH", "category:0705")
    assert decode_data(department.data, DepartmentDefined).name_zh == "残疾人联合会"
    assert decode_data(category.data, CategoryDefined).name_zh == "多人共同诉求"


def test_an_upgrade_neither_adds_a_recommended_category_nor_reroutes_one(database: Database) -> None:
    data = reference_data.read_template()
    older = [
        msgspec.structs.replace(each, department="SFJ") if each.code == "0602" else each
        for each in data.categories
        if each.code != "0180"
    ]
    define(database, data._replace(categories=older))
    assert seeded(database).categories == 0


def test_a_heading_changes_in_silence(founded: Database) -> None:
    before = len(sent(founded))
    data = reference_data.read()
    changed = [
        msgspec.structs.replace(each, name_en="Streets") if each.code == "01" else each
        for each in data.categories
    ]
    assert define(founded, data._replace(categories=changed)) == SeedCounts(0, 0, 1, 0, 0)
    assert len(sent(founded)) == before


def test_the_files_of_another_district_are_refused(database: Database) -> None:
    with pytest.raises(WrongCellError, match="140303"):
        seed_demo(database, mode="demo", district="140302")
    assert rows(database, "SELECT count(*) FROM place") == [(0,)]


def test_a_production_cell_that_holds_demo_accounts_refuses_to_be_seeded(staffed: Database) -> None:
    with pytest.raises(WrongCellError, match="demo accounts"):
        seeded(staffed, "production")


def test_a_password_that_was_changed_stays_when_the_cell_is_seeded_again(staffed: Database) -> None:
    with staffed.writing(Context(correlation_id="t")) as uow:
        uow.connection.execute(
            sa.text("UPDATE credential SET password_hash = '$argon2id$other' WHERE login = 'operator'")
        )
    seeded(staffed, "test")
    assert rows(staffed, "SELECT password_hash FROM credential WHERE login = 'operator'") == [
        ("$argon2id$other",)
    ]


def test_the_tree_is_read_as_it_stood_on_a_day(database: Database) -> None:
    data = reference_data.read()
    end = date(2020, 1, 1)
    places = [
        msgspec.structs.replace(each, valid_to=end) if each.code == "c05-g10-b03" else each
        for each in data.places
    ]
    define(database, data._replace(places=places))

    def buildings(on: date | None) -> list[str]:
        return [
            each.code
            for each in queries.list_places(database, ListPlaces(on=on, parent="c05-g10", tier=Tier.BUILDING))
        ]

    assert buildings(date(2012, 5, 31)) == []
    assert buildings(date(2019, 12, 31)) == ["c05-g10-b01", "c05-g10-b02", "c05-g10-b03"]
    assert buildings(end) == ["c05-g10-b01", "c05-g10-b02"]
    assert buildings(None) == ["c05-g10-b01", "c05-g10-b02"]


def test_today_is_the_cells(founded: Database) -> None:
    before_the_reform = datetime(2012, 5, 31, tzinfo=UTC) - datetime.now(UTC)
    with founded.engine.begin() as connection:
        set_offset(connection, before_the_reform, mode="test")
    try:
        assert queries.list_places(founded, ListPlaces(on=None, parent=None, tier=None)) == ()
    finally:
        with founded.engine.begin() as connection:
            set_offset(connection, before_the_reform * 0, mode="test")


def test_categories_and_departments_are_listed(founded: Database) -> None:
    categories = queries.list_categories(founded, ListCategories())
    assert [each.code for each in categories[:2]] == ["01", "0101"]
    lamp = next(each for each in categories if each.code == "0202")
    assert (lamp.name_zh, lamp.kind, lamp.department, lamp.limit) == ("路灯故障", "C", "CGJ", "3wd")
    departments = queries.list_departments(founded, ListDepartments())
    assert len(departments) == 30
    assert next(each for each in departments if each.code == "YJJ").former == "安监局 AJJ (to 2019)"


def test_two_seeds_at_once_define_everything_once(database: Database) -> None:
    with ThreadPoolExecutor(2) as threads:
        outcomes = list(threads.map(lambda _: seeded(database, "test"), range(2)))
    assert sorted(outcomes) == [SeedCounts(0, 0, 0, 0, 0), SeedCounts(3856, 35, 103, YEARS, 441, persons=225)]
    assert len(sent(database)) == 501 + 35 + 91 + YEARS + 441


@pytest.mark.parametrize(
    ("mode", "district", "code", "event"),
    [
        ("demo", DISTRICT, 0, "registry.seeded"),
        ("production", DISTRICT, 0, "registry.seeded"),
        ("demo", "140302", 1, "registry.not_seeded"),
    ],
)
def test_the_command_says_one_line_and_no_secret(
    database: Database, mode: str, district: str, code: int, event: str
) -> None:
    url = database.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    told = {"QIAOTOU_DATABASE_URL": url, "QIAOTOU_MODE": mode, "QIAOTOU_DISTRICT": district}
    done = subprocess.run(
        [sys.executable, "-m", "services.registry.seed" if mode == "production" else "demo.district.seed"],
        env=os.environ | told,
        capture_output=True,
        text=True,
        check=False,
    )
    (line,) = done.stdout.splitlines()
    said = msgspec.json.decode(line)
    assert (done.returncode, said["event"], said["mode"], done.stderr) == (code, event, mode, "")
    assert demo.PASSWORD not in line
    assert str(database.engine.url.password) not in line
    accounts = {"demo": 441, "production": 0}[mode] if code == 0 else 0
    assert rows(database, "SELECT count(*) FROM account") == [(accounts,)]


def test_the_command_gives_the_reason_in_one_sentence_for_the_person_who_starts_a_cell(
    staffed: Database,
) -> None:
    url = staffed.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    with pytest.raises(OperatorError) as refused:
        run_module(("services.registry.seed",), {"QIAOTOU_DATABASE_URL": url, "QIAOTOU_MODE": "production"})
    assert str(refused.value).startswith("These databases hold demo accounts, whose password is public.")
    assert "\n" not in str(refused.value)


def test_the_command_says_in_one_sentence_that_the_clock_was_moved(database: Database) -> None:
    url = database.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(days=1), mode="demo")
    with pytest.raises(OperatorError, match=r"^The clock of these databases was moved, as in a demo, .*$"):
        run_module(("services.registry.seed",), {"QIAOTOU_DATABASE_URL": url, "QIAOTOU_MODE": "production"})


def test_the_people_of_a_demo_cell_move_in_once_and_whoever_moved_stays_away(database, monkeypatch):
    # Children are born as the days pass.
    monkeypatch.setattr("demo.district.seed.to_local_day", lambda _: date(2027, 1, 5))
    assert seeded(database, "demo").persons == 7753
    counts = "SELECT (SELECT count(*) FROM person), (SELECT count(*) FROM property_unit)"
    assert rows(database, counts) == [(7753, 3050)]
    with database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE residence SET valid_to = valid_from + 1"))
    assert seeded(database, "demo").persons == 0
    assert rows(database, "SELECT 1 FROM residence WHERE valid_to IS NULL") == []


def test_a_demo_cell_of_an_earlier_release_gives_its_resident_a_home(staffed: Database) -> None:
    resident = {"id": demo.derive_account_id("resident")}
    with staffed.engine.begin() as connection:
        connection.execute(sa.text("DELETE FROM residence WHERE person_id = :id"), resident)
        connection.execute(sa.text("DELETE FROM person WHERE person_id = :id"), resident)
    assert seeded(staffed, "test").persons == 1
    assert seeded(staffed, "test").persons == 0


def test_a_production_cell_has_no_invented_people(founded: Database) -> None:
    assert rows(founded, "SELECT count(*) FROM person, property_unit") == [(0,)]


def test_a_community_has_one_body_of_each_kind_and_its_resident_groups(founded: Database) -> None:
    seeded(founded)
    found = queries.get_community(founded, GetCommunity(code="c02"))
    assert [each.kind for each in found.bodies] == [
        "party_committee",
        "residents_committee",
        "service_centre",
    ]
    assert found.bodies[1].name_zh == "段南沟社区居民委员会"
    assert len(found.groups) == 60
    assert sum(each.households for each in found.groups) == 3050
    assert (found.groups[0].code, found.groups[0].households) == ("c02-rg01", 50)
    assert len(queries.get_community(founded, GetCommunity(code="c01")).bodies) == 3
    for code in ("c99", "c02-g01", "%"):
        with pytest.raises(NotFound):
            queries.get_community(founded, GetCommunity(code=code))


def test_a_second_body_of_a_kind_is_kept_out_by_the_database(founded: Database) -> None:
    second = "INSERT INTO community_body VALUES ('x', 'c02', 'service_centre', 'x', 'x', '2020-01-01')"
    with pytest.raises(IntegrityError, match="community_body_one"), founded.engine.begin() as connection:
        connection.execute(sa.text(second))
    with founded.engine.begin() as connection:
        connection.execute(
            sa.text("UPDATE community_body SET valid_to = '2020-01-01' WHERE code = 'c02-service-centre'")
        )
        connection.execute(sa.text(second))
    assert "x" in [each.code for each in queries.get_community(founded, GetCommunity(code="c02")).bodies]
