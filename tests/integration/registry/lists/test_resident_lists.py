from datetime import date
from typing import Any
from uuid import UUID, uuid4

import psycopg
import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import NotFound
from contracts.registry.commands.lists import ReleaseList
from contracts.registry.queries.lists import CountResidents, RevealReleasedList, RevealResidentList
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.views.facts import HomeTenure, Hukou, Sex
from contracts.registry.views.lists import CareNeed, ListColumn, ListPurpose, PeopleFilter, ResidentNumbers
from contracts.vocabulary import Role
from ops.admin import audit
from services.registry.lists import queries, releases
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.own_data import get_own_record
from tests.integration.registry.care.test_care_needs import AS_CLERK, BUILDING, change
from tests.integration.registry.residents.test_people import (
    CLERK,
    COMMITTEE,
    DISPATCHER,
    FOREIGNER,
    HOME,
    NAME,
    NUMBER,
    PHONE,
    do,
    flower,
    refused,
    somebody,
)
from tests.support.messages import rows
from tests.unit.registry.neighbours import correcting, moving, registering

ELDER = "李桂兰"
WORKER = replace(somebody(Role.GRID_WORKER), scope={"community": "c02", "grid": "c02-g02"})
TWO_NEEDS = (CareNeed.LIVES_ALONE, CareNeed.NEEDS_POWER)


def listed(database: Database, by: Principal, columns: Any, **wanted: Any) -> list[tuple[str, ...]]:
    query = RevealResidentList(filter=PeopleFilter(**wanted), columns=columns, purpose=ListPurpose.VISITS)
    listing = queries.reveal_list(database, Context(principal=by, correlation_id="t"), query)
    return [row.cells for row in listing.rows]


def names(database: Database, by: Principal = CLERK, **wanted: Any) -> list[str]:
    return [name for (name,) in listed(database, by, (ListColumn.NAME,), **wanted)]


def counted(database: Database, by: Principal = CLERK, **wanted: Any) -> ResidentNumbers:
    return queries.count_residents(database, by, CountResidents(filter=PeopleFilter(**wanted))).total


def seen_by(database: Database, person: UUID) -> list[tuple[str, tuple[str, ...]]]:
    own = get_own_record(
        database, Principal(subject=str(person), roles=frozenset({Role.RESIDENT})), GetOwnRecord()
    )
    return [(each.revealed_to, each.fields) for each in own.seen_by]


@pytest.fixture(autouse=True)
def neighbour(estate: Database) -> UUID:
    return flower(estate)


@pytest.fixture(autouse=True)
def elder(estate: Database) -> UUID:
    command = registering("c02-g02-s11-d1-h101", name=ELDER, birthday=date(1940, 2, 29))
    do(estate, command)
    change(estate, command.person_id, lives_alone=True, sex=Sex.FEMALE, hukou=Hukou.LOCAL)
    return command.person_id


@pytest.mark.parametrize(
    ("wanted", "expected"),
    [
        ({}, [NAME, ELDER]),
        ({"place": "c02"}, [NAME, ELDER]),
        ({"place": BUILDING}, [NAME]),
        ({"min_age": 80, "age_on": date(2020, 2, 28)}, []),
        ({"min_age": 80, "max_age": 80, "age_on": date(2020, 2, 29)}, [ELDER]),
        ({"min_age": 81, "age_on": date(2021, 2, 28)}, []),
        ({"min_age": 81, "age_on": date(2021, 3, 1)}, [ELDER]),
        ({"max_age": 0, "age_on": date(1970, 12, 31)}, [NAME]),
        ({"age_on": date(1969, 12, 31)}, [ELDER]),
        ({"needs": TWO_NEEDS}, []),
        ({"needs": TWO_NEEDS, "any_need": True}, [ELDER]),
        ({"hukou": Hukou.LOCAL}, [ELDER]),
        ({"tenure": HomeTenure.TENANT}, []),
        # Only the identity number says so.
        ({"sex": Sex.MALE}, [NAME]),
    ],
)
def test_a_list_and_its_count_follow_the_filter(estate: Database, wanted: Any, expected: list[str]) -> None:
    assert (names(estate, **wanted), counted(estate, **wanted).people) == (expected, len(expected))


def test_every_column_is_text_and_empty_where_nothing_is_known(estate: Database) -> None:
    columns = tuple(each for each in ListColumn if each is not ListColumn.APPROVED)
    first, second = (dict(zip(columns, row, strict=True)) for row in listed(estate, CLERK, columns))
    person = {"id_number": NUMBER, "phone": PHONE, "sex": "male", "birthday": "1970-01-01", "lives_alone": ""}
    home = {"community": "段南沟社区", "building": "四矿小区1号楼", "doorway": "1单元", "door": "101"}
    assert first.items() >= (person | home).items()
    assert second[ListColumn.LIVES_ALONE] == "true"


def test_the_dead_and_those_who_left_are_on_no_list(estate: Database, elder: UUID, neighbour: UUID) -> None:
    do(estate, correcting(elder, died_on=date(2020, 1, 1)), moving(neighbour, None, date(2020, 1, 1)))
    assert names(estate) == []
    assert rows(estate, "SELECT 1 FROM list_reveal") == []


def test_names_are_for_the_own_service_centre_and_the_grids_worker(estate: Database) -> None:
    assert (names(estate, WORKER), names(estate, FOREIGNER)) == ([ELDER], [])
    assert refused(lambda: names(estate, WORKER, place=BUILDING)) == "invalid"
    assert refused(lambda: counted(estate, FOREIGNER, place="c02")) == "invalid"
    for role in set(Role) - {Role.CLERK, Role.GRID_WORKER}:
        assert refused(lambda role=role: names(estate, somebody(role))) == "forbidden"


def test_the_district_gets_counts_but_cannot_narrow_them(estate: Database) -> None:
    numbers = counted(estate, DISPATCHER, place="c02")
    assert (numbers.people, numbers.households, numbers.from_80_alone, numbers.lives_alone) == (2, 2, 1, 1)
    assert counted(estate, COMMITTEE, place="c02") == numbers
    assert refused(lambda: counted(estate, COMMITTEE, place="c01")) == "not_found"
    assert refused(lambda: counted(estate, DISPATCHER, place=BUILDING)) == "forbidden"
    assert refused(lambda: counted(estate, DISPATCHER, place="c02", min_age=86)) == "forbidden"
    assert refused(lambda: counted(estate, place=HOME)) == "invalid"


def test_everybody_on_a_list_sees_its_one_entry(estate: Database, elder: UUID, neighbour: UUID) -> None:
    names(estate)
    names(estate, WORKER, needs=(CareNeed.LIVES_ALONE,))
    assert len(rows(estate, "SELECT 1 FROM audit_link")) == 2
    assert seen_by(estate, neighbour) == [(CLERK.subject, ("name",))]
    assert seen_by(estate, elder) == [(WORKER.subject, ("facts", "name")), (CLERK.subject, ("name",))]


def test_a_count_that_singles_people_out_is_logged_once_a_day(estate: Database, elder: UUID) -> None:
    counted(estate)
    assert seen_by(estate, elder) == []
    for _ in range(2):
        assert counted(estate, min_age=80, needs=TWO_NEEDS).people == 0
    assert seen_by(estate, elder) == [(CLERK.subject, ("birthday", "facts"))]


def test_a_count_among_five_people_is_not_logged(estate: Database, elder: UUID) -> None:
    for name in ("赵一", "赵二", "赵三", "赵四"):
        do(estate, registering("c02-g02-s11-d1-h101", name=name, birthday=date(1940, 1, 1)))
    assert counted(estate, min_age=80, needs=(CareNeed.LIVES_ALONE,)).people <= 1
    assert seen_by(estate, elder) == []


def test_a_list_that_is_too_long_is_not_logged(estate: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queries, "MAX_LIST_BYTES", 100)
    assert refused(lambda: names(estate)) == "invalid"
    assert rows(estate, "SELECT 1 FROM list_reveal") == []


def test_the_audit_finds_a_person_who_was_taken_off_an_entry(estate: Database) -> None:
    names(estate)
    url = estate.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    with psycopg.connect(url) as connection, connection.transaction(force_rollback=True):
        assert [each.stands for each in audit.read(connection)] == [True]
        connection.execute("ALTER TABLE list_reveal DISABLE TRIGGER list_reveal_never_changes")
        connection.execute("UPDATE list_reveal SET person_ids = person_ids[:1]")
        assert [each.stands for each in audit.read(connection)] == [False]


def test_a_deletion_removes_facts_and_their_history_and_leaves_others_their_entry(
    estate: Database, elder: UUID, neighbour: UUID
) -> None:
    names(estate)
    with estate.writing(AS_CLERK) as uow:
        delete_person(uow, elder, at=uow.now)
    assert (seen_by(estate, neighbour), names(estate)) == ([(CLERK.subject, ("name",))], [NAME])
    assert len(rows(estate, "SELECT facts FROM person")) == 1
    assert rows(estate, "SELECT 1 FROM person_correction") == []


def test_a_released_list_is_fixed_logged_and_open_to_one_department_for_a_month(
    estate: Database, elder: UUID
) -> None:
    terms = {"release_id": uuid4(), "filter": PeopleFilter(min_age=80)}
    release = ReleaseList(command_id=uuid4(), department="MZJ", columns=(ListColumn.NAME,), **terms)
    officer = somebody(Role.DEPARTMENT)

    def read(department: str = "MZJ") -> list[tuple[str, ...]]:
        context = Context(principal=replace(officer, scope={"department": department}), correlation_id="t")
        return [
            row.cells for row in releases.reveal_released(estate, context, RevealReleasedList(**terms)).rows
        ]

    assert do(estate, replace(release, command_id=uuid4()), by=COMMITTEE)[0]["code"] == "forbidden"
    assert do(estate, release)[0]["people"] == 1
    do(estate, registering("c02-g02-s11-d1-h101", name="王德福", birthday=date(1938, 1, 1), relation="other"))
    assert len(names(estate, min_age=80)) == 2
    assert read() == [(ELDER,)]
    assert seen_by(estate, elder)[0] == (officer.subject, ("birthday", "name"))
    with pytest.raises(NotFound):
        read("CGJ")
    with estate.writing(AS_CLERK) as uow:
        delete_person(uow, elder, at=uow.now)
    assert read() == rows(estate, "SELECT unnest(person_ids) FROM list_release") == []
    with estate.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE list_release SET released_at = released_at - interval '30 days'")
    with pytest.raises(NotFound):
        read()
