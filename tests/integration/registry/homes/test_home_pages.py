"""The pages of a person, a household and a building: who reads what, and how a look is logged."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.history import HistoryCursor, HistoryEntry, HistoryKind, HistoryRange
from contracts.registry.commands.announcements import Announce
from contracts.registry.commands.facts import CorrectPersonFacts, SetVacancy
from contracts.registry.commands.rounds import WithdrawEntry, WriteEntryOfCase
from contracts.registry.queries.homes import GetHomeDetails, ListHomeHistory
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.queries.rounds import GetHomeLedger
from contracts.registry.views.canvasses import CanvassResult, CanvassSubject
from contracts.registry.views.homes import HomeDetails
from contracts.registry.views.people import Relation
from contracts.registry.views.rounds import Met
from contracts.vocabulary import Role
from services.registry.care.rounds.queries import get_ledger
from services.registry.homes.details import get_details
from services.registry.homes.history import list_history
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.own_data import get_own_record
from services.registry.residents.people.repository import log_reveal
from tests.integration.registry.care.test_canvasses import BUILDING, COVER, NOTE, TITLE, give, start
from tests.integration.registry.care.test_errands import taken
from tests.integration.registry.care.test_following import execute
from tests.integration.registry.care.test_rounds import (
    HEARD,
    NEIGHBOUR,
    WORKER,
    a_worker,
    planned,
    today,
    wrote,
)
from tests.integration.registry.care.test_watches import ELDER, agree, resident, town
from tests.integration.registry.residents.test_people import (
    CLERK,
    COMMITTEE,
    DISPATCHER,
    FOREIGNER,
    HOME,
    NAME,
    NEXT_DOOR,
    NUMBER,
    PHONE,
    do,
    flower,
    refused,
    somebody,
)
from tests.support.messages import rows
from tests.unit.registry.neighbours import correcting, moving, registering

__all__ = ["town"]
NEXT_GRID, NOTICE = "c02-g02-s11-d1-h101", "明天上午停水，请提前存水。"


def details(database: Database, by: Principal = CLERK, **asked: Any) -> HomeDetails:
    return get_details(database, by, GetHomeDetails(**asked or {"place": HOME}))


def history(database: Database, by: Principal = CLERK, **asked: Any) -> list[HistoryEntry]:
    found = list_history(database, by, ListHomeHistory(**asked or {"place": HOME})).part
    return [*found.open, *found.items]


def kinds(database: Database, by: Principal = CLERK, **asked: Any) -> set[str]:
    return {each.kind for each in history(database, by, **asked)}


def fill_history(database: Database, **named: UUID) -> None:
    """Give the household a visit, an errand, an answered check and a notice."""
    wrote(database, household=HOME, heard=HEARD, met=Met.SPOKE, **named)
    taken(database, **named)
    start(database, subject=CanvassSubject.PEOPLE if named else CanvassSubject.DOORS, places=(BUILDING,))
    give(database, CanvassResult.PASSED, note=NOTE)
    do(database, Announce(command_id=uuid4(), announcement_id=uuid4(), places=(BUILDING,), text=NOTICE))


@pytest.fixture
def her(estate: Database) -> UUID:
    """The head of a household, who cannot walk far."""
    person_id = flower(estate, relation=Relation.HEAD)
    do(estate, CorrectPersonFacts(command_id=uuid4(), person_id=person_id, limited_mobility=True))
    return person_id


@pytest.mark.parametrize("by", [CLERK, WORKER, COVER], ids=["clerk", "worker", "stand-in"])
def test_a_carer_sees_names_and_needs_but_no_numbers(estate: Database, her: UUID, by: Principal) -> None:
    found = details(estate, by)
    assert [(each.name, each.needs) for each in found.members] == [(NAME, ("limited_mobility",))]
    assert not any(each in str(found) for each in (PHONE, NUMBER))
    assert details(estate, by, person_id=her).members == found.members
    assert [each.name for each in get_ledger(estate, by, GetHomeLedger(household=HOME)).items] == [NAME]


@pytest.mark.usefixtures("her")
@pytest.mark.parametrize("by", [COMMITTEE, DISPATCHER], ids=["committee", "dispatcher"])
def test_other_readers_of_the_register_see_it_masked_and_get_no_history(
    estate: Database, by: Principal
) -> None:
    planned(estate)
    do(estate, SetVacancy(command_id=uuid4(), household=NEXT_DOOR, is_vacant=True))
    household, building = details(estate, by), details(estate, by, place=BUILDING)
    assert [(each.name[1:], each.needs, each.age) for each in household.members] == [("*", (), None)]
    assert {(each.needs, each.visits, each.is_vacant) for each in building.doors} == {((), None, False)}
    assert refused(lambda: history(estate, by)) == "forbidden"
    assert rows(estate, "SELECT 1 FROM reveal") == []


def test_nobody_else_finds_the_page(estate: Database, her: UUID) -> None:
    outsiders = {"not_found": (NEIGHBOUR, FOREIGNER), "forbidden": (resident(her), somebody(Role.HOTLINE))}
    for code, callers in outsiders.items():
        for by in callers:
            for asked in ({"place": HOME}, {"place": BUILDING}, {"person_id": her}):
                assert refused(lambda: details(estate, by, **asked)) == code  # noqa: B023
                assert refused(lambda: history(estate, by, **asked)) == code  # noqa: B023
    assert refused(lambda: details(estate, place="c02-g01")) == "not_found"
    assert refused(lambda: details(estate, place=HOME, person_id=her)) == "invalid"


def test_an_opening_is_one_look_that_she_sees_however_often_the_page_reloads(
    estate: Database, her: UUID
) -> None:
    with ThreadPoolExecutor(4) as pool:
        for each in [pool.submit(read, estate) for read in (details, history) * 3]:
            each.result()
    (look,) = get_own_record(estate, resident(her), GetOwnRecord()).seen_by
    assert (look.revealed_to, look.fields) == (CLERK.subject, ("name", "facts", "home_notes"))
    assert [each.revealed_to for each in details(estate, COMMITTEE).looks] == [CLERK.subject]
    assert details(estate, WORKER).looks == ()


def test_a_look_for_a_case_is_not_shown_on_the_page(estate: Database, her: UUID) -> None:
    with estate.engine.begin() as connection:
        log_reveal(connection, person_id=her, revealed_to="x", fields=["phone"], reason="办理工单 1（XFJ）")
    assert details(estate, COMMITTEE).looks == ()


@pytest.mark.usefixtures("her")
def test_a_building_shows_each_door_without_names_and_logs_everybody_alike(estate: Database) -> None:
    do(estate, registering(NEXT_DOOR))
    planned(estate)
    wrote(estate, household=HOME, met=Met.SPOKE)
    empty = details(estate, place=BUILDING).doors[-1].code
    do(estate, SetVacancy(command_id=uuid4(), household=empty, is_vacant=True))
    found = details(estate, place=BUILDING)
    door = next(each for each in found.doors if each.code == HOME)
    assert (door.residents, door.needs, found.members) == (1, ("limited_mobility",), ())
    assert door.visited_at is not None
    assert door.visits is not None
    assert door.visits.due_on == today(estate) + timedelta(days=30)
    assert [each.code for each in found.doors if each.is_vacant] == [empty]
    assert rows(estate, "SELECT fields FROM reveal") == [(["facts", "home_notes"],)] * 2


def test_a_household_shows_its_watch(town: Database) -> None:
    agree(town)
    assert [(each.person_id, each.neighbours) for each in details(town).watches] == [(ELDER, 2)]
    assert details(town, COMMITTEE).watches == ()


@pytest.mark.usefixtures("her")
def test_every_feature_adds_its_entries_once(estate: Database) -> None:
    fill_history(estate)
    assert sorted((each.kind, each.title, each.detail, each.is_open) for each in history(estate)) == [
        ("check", TITLE, NOTE, False),
        ("errand", "补办残疾人证", None, True),
        ("notice", NOTICE, None, False),
        ("visit", HEARD, None, False),
    ]
    assert [each.done for each in history(estate, place=BUILDING) if each.kind is HistoryKind.CHECK] == [1]
    assert kinds(estate, place=HOME, range=HistoryRange(kind=HistoryKind.VISIT)) == {"errand", "visit"}


@pytest.mark.usefixtures("her")
def test_paging_returns_each_entry_once(estate: Database) -> None:
    fill_history(estate)
    wrote(estate, household=HOME, heard="又去了一次。")
    everything = [each for each in history(estate) if not each.is_open]
    for last, following in zip(everything, [*everything[1:], None], strict=True):
        wanted = HistoryRange(limit=1, before=HistoryCursor(at=last.at, id=last.id))
        assert history(estate, place=HOME, range=wanted) == ([following] if following else [])


def test_a_confidence_is_only_for_the_workers_of_the_grid(estate: Database, her: UUID) -> None:
    wrote(estate, household=HOME, heard=HEARD, met=Met.SPOKE, confidential=True, person_id=her)
    start(estate)
    give(estate, CanvassResult.PASSED, note=NOTE, confidential=True)
    assert {(each.kind, each.detail) for each in history(estate, WORKER)} == {
        ("visit", None),
        ("check", NOTE),
    }
    assert [(each.kind, each.detail) for each in history(estate)] == [("check", None)]
    assert details(estate).doors[0].visited_at is None


@pytest.mark.usefixtures("her")
def test_a_visit_that_is_tied_to_a_case_or_withdrawn_leaves_no_trace(estate: Database) -> None:
    said: dict[str, Any] = {"household": HOME, "heard": HEARD, "met": Met.SPOKE}
    do(estate, WriteEntryOfCase(command_id=uuid4(), entry_id=uuid4(), case_id=uuid4(), **said), by=WORKER)
    mistake = UUID(wrote(estate, **said)["entry_id"])
    do(estate, WithdrawEntry(command_id=uuid4(), entry_id=mistake, reason="记错了门"), by=WORKER)
    assert len(rows(estate, "SELECT 1 FROM diary_entry")) == 2
    assert (history(estate, WORKER), details(estate, WORKER).doors[0].visited_at) == ([], None)


@pytest.mark.parametrize("is_named", [False, True], ids=["about the home", "about her"])
@pytest.mark.parametrize("overlap_days", [0, 400])
def test_a_new_tenant_does_not_get_the_former_ones_affairs(
    estate: Database, her: UUID, overlap_days: int, *, is_named: bool
) -> None:
    fill_history(estate, **{"person_id": her} if is_named else {})
    do(estate, moving(her, None, today(estate)))
    assert history(estate) == []
    (tenant,) = do(estate, registering(HOME, since=today(estate) - timedelta(days=overlap_days)))
    assert history(estate) == history(estate, person_id=UUID(tenant["person_id"])) == []
    assert [str(each.person_id) for each in details(estate).members] == [tenant["person_id"]]


def test_her_page_follows_her_to_another_grid(estate: Database, her: UUID) -> None:
    fill_history(estate, person_id=her)
    do(estate, moving(her, NEXT_GRID, today(estate)))
    assert kinds(estate, person_id=her) == {"visit", "errand", "check", "notice"}
    assert "visit" in kinds(estate, NEIGHBOUR, person_id=her)
    assert refused(lambda: history(estate, WORKER, person_id=her)) == "not_found"
    (listed,) = list_history(estate, CLERK, ListHomeHistory(person_id=her)).subject.residents
    assert (listed.household, listed.former_households) == (NEXT_GRID, (HOME,))


def test_somebody_who_has_died_keeps_a_page_for_the_service_centre(estate: Database, her: UUID) -> None:
    wrote(estate, household=HOME, heard=HEARD, person_id=her)
    execute(estate, "UPDATE person SET died_on = '2020-01-01'")
    (member,) = details(estate, person_id=her).members
    assert (member.name, member.needs, kinds(estate, person_id=her)) == (NAME, (), {"visit"})
    assert (details(estate).members, history(estate)) == ((), [])
    assert refused(lambda: details(estate, WORKER, person_id=her)) == "not_found"


def test_a_dead_members_open_errand_stays_on_the_page_until_others_move_in(
    estate: Database, her: UUID
) -> None:
    fill_history(estate, person_id=her)
    do(estate, correcting(her, died_on=today(estate) - timedelta(days=2)))
    found = list_history(estate, CLERK, ListHomeHistory(place=HOME))
    assert [(each.kind, each.person_id) for each in history(estate)] == [("errand", her)]
    assert [(each.person_id, each.open_only) for each in found.subject.residents] == [(her, True)]
    assert found.names[str(her)].zh == f"{NAME}（已故）"
    do(estate, registering(HOME, since=today(estate)))
    assert history(estate) == []


def test_somebody_who_was_erased_has_no_page(estate: Database, her: UUID) -> None:
    fill_history(estate, person_id=her)
    with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, her, at=uow.now)
    assert refused(lambda: details(estate, person_id=her)) == "not_found"
    assert history(estate) == []


def test_a_building_that_has_changed_community_is_read_by_the_new_one_alone(founded: Database) -> None:
    flower(founded)
    fill_history(founded)
    execute(founded, "UPDATE place SET parent = 'c01-g01' WHERE code = :code", code=BUILDING)
    assert {refused(lambda by=by: history(founded, by)) for by in (CLERK, WORKER)} == {"not_found"}
    # The diary stays with its grid, and a notice with its community. A canvass follows its buildings.
    assert kinds(founded, FOREIGNER) == kinds(founded, a_worker("c01-g01")) == {"check"}
