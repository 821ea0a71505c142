"""A grid worker visits households, writes the diary and keeps what was promised."""

from datetime import date, timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import FURTHER_GRIDS, Principal
from contracts.registry.commands.rounds import (
    CorrectEntry,
    EndCommitment,
    FinishErrand,
    HandInErrand,
    PlanVisits,
    TakeErrand,
    WriteEntry,
    WriteEntryOfCase,
)
from contracts.registry.queries.rounds import GetRound, ListDoorsteps, ListEntries
from contracts.registry.views.rounds import Errand, Met, Round
from contracts.vocabulary import Role
from services.registry.care.rounds import queries
from services.registry.privacy.deletion import delete_person
from services.registry.residents.changes.handlers import apply_person_changes
from tests.integration.community_reports import reported_care
from tests.integration.registry.residents.test_people import (
    CLERK,
    DISPATCHER,
    FOREIGNER,
    HOME,
    NEXT_DOOR,
    do,
    everything,
    refused,
)
from tests.support.messages import rows
from tests.unit.registry.neighbours import moving, registering

GRID, HEARD = "c02-g01", "膝盖不好，下楼买药不方便。"


def a_worker(grid: str, **scope: str) -> Principal:
    return Principal(
        subject=str(uuid4()),
        roles=frozenset({Role.GRID_WORKER}),
        scope={"grid": grid, "community": grid[:3], **scope},
    )


WORKER, NEIGHBOUR = a_worker(GRID), a_worker("c02-g02")


def planned(
    database: Database, household: str = HOME, by: Principal = WORKER, **changes: Any
) -> dict[str, Any]:
    asked = {"household": household, "every_days": 30, "about": "独居，腿脚不便"} | changes
    (answer,) = do(database, PlanVisits(command_id=uuid4(), commitment_id=uuid4(), **asked), by=by)
    return answer


def wrote(database: Database, by: Principal = WORKER, **said: Any) -> dict[str, Any]:
    (answer,) = do(database, WriteEntry(command_id=uuid4(), entry_id=uuid4(), **said), by=by)
    return answer


def today(database: Database) -> date:
    with database.reading() as connection:
        return to_local_day(cell_now(connection))


def the_round(database: Database, by: Principal = WORKER) -> Round:
    return queries.get_round(database, by, GetRound())


def test_a_visit_is_written_once_and_comes_back_when_it_is_due(estate: Database) -> None:
    do(estate, registering(HOME))
    planned(estate)
    (due,) = the_round(estate).items
    assert (due.household, due.about, due.due_on, due.seen_on) == (
        HOME,
        "独居，腿脚不便",
        today(estate),
        None,
    )
    assert due.address is not None
    assert due.address.zh == "四矿小区1号楼1单元101"
    wrote(estate, household=HOME, met=Met.NOT_HOME)
    assert the_round(estate).items[0].due_on == today(estate) + timedelta(days=1)
    wrote(estate, household=HOME, met=Met.SPOKE, heard=HEARD)
    assert reported_care(estate) == {"visits": 1}
    assert the_round(estate).items == ()
    assert msgspec.structs.astuple(the_round(estate).written) == (2, 2, 0, 0, 1)


def test_a_promise_comes_back_on_its_day_and_is_kept(estate: Database) -> None:
    wrote(estate, household=HOME, heard=HEARD, promise="带药上门", promise_by=today(estate))
    (promised,) = the_round(estate).items
    assert (promised.kind, promised.about, promised.due_on) == ("promise", "带药上门", today(estate))
    wrote(estate, household=HOME, heard="药已送到", keeps=promised.commitment_id)
    assert reported_care(estate) == {"promises": 1}
    assert reported_care(estate, "c01") == reported_care(estate, days_ago=2) == {}
    assert the_round(estate).items == ()
    # What a colleague wrote without a network arrives as well.
    assert "entry_id" in wrote(estate, heard="再送一次", keeps=promised.commitment_id)


def test_nobody_is_visited_who_has_moved_away(estate: Database) -> None:
    (person,) = do(estate, registering(HOME))
    planned(estate)
    assert len(the_round(estate).items) == 1
    do(estate, moving(UUID(person["person_id"]), None, today(estate)))
    assert the_round(estate).items == ()
    with estate.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE commitment SET made_at = made_at - interval '1 day'")
    do(estate, registering(HOME, since=today(estate)))
    assert the_round(estate).items == ()
    apply_person_changes(estate)
    assert (the_round(estate).items, [each.change for each in the_round(estate).ended]) == (
        (),
        ["moved_away"],
    )


def test_what_was_written_about_a_home_is_deleted_with_who_lived_there(estate: Database) -> None:
    (person,) = do(estate, registering(HOME))
    planned(estate)
    wrote(estate, household=HOME, heard=HEARD)
    wrote(estate, household=NEXT_DOOR, heard="隔壁的事，与此人无关。")
    person_id = UUID(person["person_id"])
    with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, person_id, at=uow.now)
    assert rows(estate, "SELECT household FROM diary_entry") == [(NEXT_DOOR,)]
    assert rows(estate, "SELECT 1 FROM commitment") == []


def test_the_diary_is_read_page_by_page_by_case_and_from_a_day_on(estate: Database) -> None:
    case_id = uuid4()
    wrote(estate, heard="第一条")
    do(
        estate,
        WriteEntryOfCase(command_id=uuid4(), entry_id=uuid4(), heard="第二条", case_id=case_id),
        by=WORKER,
    )

    def read(**filters: Any) -> list[str]:
        return [each.heard for each in queries.list_entries(estate, WORKER, ListEntries(**filters)).items]

    cursor = queries.list_entries(estate, WORKER, ListEntries(limit=1)).next_cursor
    assert (read(limit=1), read(cursor=cursor)) == (["第二条"], ["第一条"])
    assert read(case_id=case_id) == ["第二条"]
    assert [len(read(since=today(estate) + timedelta(days=days))) for days in (-1, 1)] == [2, 0]


def test_only_those_who_look_after_a_household_see_and_write_about_it(estate: Database) -> None:
    do(estate, registering(HOME))
    visits = UUID(planned(estate)["commitment_id"])
    entry = wrote(estate, household=HOME, heard=HEARD)["entry_id"]
    stand_in = a_worker("c02-g02", **{FURTHER_GRIDS: GRID})
    for carer in (WORKER, CLERK, stand_in):
        assert len(the_round(estate, carer).items) == 1
        assert [each.heard for each in queries.list_entries(estate, carer, ListEntries()).items] == [HEARD]
    for other in (NEIGHBOUR, FOREIGNER):
        assert the_round(estate, other).items == ()
        assert queries.list_entries(estate, other, ListEntries(household=HOME)).items == ()
        assert wrote(estate, other, household=HOME, heard=HEARD)["code"] == "unknown_household"
        ending = EndCommitment(command_id=uuid4(), commitment_id=visits, reason="不需要")
        assert do(estate, ending, by=other)[0]["code"] == "not_found"
    assert refused(lambda: the_round(estate, DISPATCHER)) == "forbidden"
    correcting = CorrectEntry(command_id=uuid4(), entry_id=UUID(entry), heard="听错了")
    assert do(estate, correcting, by=stand_in)[0]["code"] == "not_found"
    assert do(estate, msgspec.structs.replace(correcting, command_id=uuid4()), by=WORKER) == [
        {"entry_id": entry}
    ]


def test_what_was_said_at_the_door_is_encrypted(estate: Database) -> None:
    do(estate, registering(HOME))
    planned(estate)
    wrote(estate, household=HOME, heard=HEARD, promise="带药上门", promise_by=today(estate))
    stored = everything(estate)
    for secret in ("腿脚", "膝盖", "带药"):
        assert secret.encode() not in stored


def test_a_household_is_visited_by_one_plan(estate: Database) -> None:
    planned(estate)
    assert planned(estate)["code"] == "visited_already"
    assert planned(estate, NEXT_DOOR)["state"] == "open"
    assert planned(estate, GRID)["code"] == "unknown_household"


@pytest.mark.parametrize(
    ("said", "code"),
    [
        ({}, "nothing_written"),
        ({"heard": "长" * 5_001}, "text_too_long"),
        ({"met": Met.SPOKE}, "invalid"),
        ({"heard": HEARD, "promise": "带药上门"}, "invalid"),
    ],
)
def test_an_entry_says_something(estate: Database, said: dict[str, Any], code: str) -> None:
    assert wrote(estate, **said)["code"] == code


def test_a_worker_has_every_household_of_their_grid_at_hand(estate: Database) -> None:
    planned(estate)
    homes = {each.code: each for each in queries.list_doorsteps(estate, WORKER, ListDoorsteps()).items}
    assert (homes[HOME].visits is None, homes[NEXT_DOOR].visits) == (False, None)
    assert {(code[:7], home.grid) for code, home in homes.items()} == {(GRID, GRID)}


def test_papers_go_out_and_come_back(estate: Database) -> None:
    command = TakeErrand(
        command_id=uuid4(),
        commitment_id=uuid4(),
        household=HOME,
        about="补办残疾人证",
        scope="代为提交申请",
        until=today(estate) + timedelta(days=30),
        deputy="李晓明",
        signed=True,
        originals=("身份证",),
    )
    known = {"command_id": uuid4(), "commitment_id": command.commitment_id}
    do(estate, command, HandInErrand(**known, office="区残联窗口"), by=WORKER)
    (errand,) = the_round(estate).items
    assert errand.errand == Errand(
        scope="代为提交申请", deputy="李晓明", originals=command.originals, copies=(), office="区残联窗口"
    )
    assert "代为提交".encode() not in everything(estate)
    do(estate, FinishErrand(**known | {"command_id": uuid4()}, signed=True), by=WORKER)
    assert the_round(estate).items == ()
