"""The register of representatives, the number entitled, signing in by name, and minutes."""

from collections.abc import Iterator
from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.governance.commands import assemblies as asks
from contracts.governance.commands import representatives as keeps
from contracts.governance.queries import GetAssembly, GetAssemblyRecord, GetRepresentatives
from contracts.governance.views.assemblies import AssemblyRecord, AssemblyView, Entitled, Seat
from contracts.governance.views.elections import Office
from contracts.governance.views.rules import Counts, Electorate
from contracts.registry.views.people import AdultResident, RollPreview
from contracts.todo_queries import ListGovernanceTodos
from contracts.todos import TodoKind
from services.governance.assembly import queries
from services.governance.service import COMMANDS
from services.todos import list_todos
from tests.integration.governance.asking import ask
from tests.integration.governance.assembly.test_assembly_store import ASSEMBLY, Room
from tests.support import electing
from tests.support.messages import a_command, answer_of
from tests.unit.governance import a_vote
from tests.unit.governance.builders import DISPATCHER, an_id
from tests.unit.governance.neighbours import CLERK, COMMITTEE, OTHER_COMMITTEE, RESIDENT

ROSTER = RollPreview(households=3_000, adults=7_000, owners=0)
PEOPLE = [an_id(f"person {number}") for number in range(7)]
OF_REPRESENTATIVES: dict[str, Any] = {"rule": "CN-2026.assembly", "counts": Counts()}
MEANT: dict[str, Any] = {"counts_reason": "其余住户已迁出", "confirmed": True}


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


@pytest.fixture
def room(database: Database) -> Room:
    ready = Room(database)
    ready.hear_topic()
    return ready


def adult(person_id: UUID, home: str = "") -> dict[str, Any]:
    """Return the fields of a command about somebody whom registry has found."""
    found = AdultResident(person_id=person_id, household=home or str(person_id))
    return {"person_id": person_id, "found_adults": (found,)}


def keep(database: Database, command: Any, who: Principal = COMMITTEE, **fields: Any) -> dict[str, Any]:
    return ask(database, command(command_id=uuid4(), **fields), who)


def register(room: Room, *people: UUID, seat: Seat = Seat.REPRESENTATIVE) -> None:
    for each in people:
        assert "code" not in keep(room.database, keeps.AddRepresentative, **adult(each), seat=seat)


def sign_in(room: Room, *people: UUID, present: bool = True) -> list[str | None]:
    """Return the code of each refusal."""
    return [
        room.ask(asks.SignInAttendee, CLERK, **adult(each), present=present).get("code") for each in people
    ]


def seen(room: Room) -> AssemblyView:
    return queries.get_assembly(room.database, GetAssembly(assembly_id=ASSEMBLY))


def record(room: Room, who: Principal = CLERK) -> AssemblyRecord:
    return queries.get_assembly_record(room.database, who, GetAssemblyRecord(assembly_id=ASSEMBLY))


def test_three_households_stand_for_three_thousand_only_with_a_published_reason(room: Room) -> None:
    three = {"counts": Counts(n=3), "roster": ROSTER, "electorate": Electorate.HOUSEHOLDS}
    for half_meant in ({}, {"confirmed": True}, {"counts_reason": "其余住户已迁出"}):
        assert room.convene(**three, **half_meant)["code"] == "please_confirm"
    room.convene(**three, **MEANT)
    assert (seen(room).counts, seen(room).entitled) == (
        Counts(n=3),
        Entitled(electorate=Electorate.HOUSEHOLDS, registered=Counts(n=3_000), reason="其余住户已迁出"),
    )
    room.ask(asks.CorrectEntitled, counts=Counts(), roster=ROSTER)
    assert (seen(room).counts, seen(room).entitled) == (
        Counts(n=3_000),
        Entitled(electorate=Electorate.HOUSEHOLDS, registered=Counts(n=3_000), earlier=(3,)),
    )


@pytest.mark.parametrize(
    ("typed", "electorate", "n"),
    [(None, "adults", 7_000), (7_000, "adults", 7_000), (3_000, "households", 3_000)],
)
def test_the_rosters_numbers_need_no_reason(room: Room, typed: int | None, electorate: str, n: int) -> None:
    room.convene(counts=Counts(n=typed), roster=ROSTER)
    found = seen(room)
    assert found.entitled is not None
    assert (found.counts.n, found.entitled.electorate) == (n, electorate)


def test_a_typed_number_of_representatives_stands_where_they_have_no_register(room: Room) -> None:
    register(room, PEOPLE[0], seat=Seat.COMMITTEE)
    assert room.convene(rule="CN-2026.assembly", counts=Counts(m=50, reps=45), roster=ROSTER)["version"] == 1
    assert seen(room).entitled == Entitled(electorate=Electorate.REPRESENTATIVES)
    room.later(days=11)
    assert sign_in(room, PEOPLE[0]) == ["conflict"]


def test_the_register_gives_the_members_and_refuses_fewer(room: Room) -> None:
    register(room, *PEOPLE[:5])
    register(room, PEOPLE[5], seat=Seat.COMMITTEE)
    for fewer in (Counts(m=3, reps=3), Counts(m=5, reps=5)):
        assert room.convene(rule="CN-2026.assembly", counts=fewer)["code"] == "please_confirm"
    room.convene(**OF_REPRESENTATIVES)
    assert seen(room).counts == Counts(m=6, reps=5)


def test_members_sign_in_once_and_open_with_a_quorum(room: Room) -> None:
    register(room, *PEOPLE[:6])
    room.convene(**OF_REPRESENTATIVES)
    room.later(days=11)
    assert sign_in(room, *PEOPLE[:3], PEOPLE[0], PEOPLE[6]) == [None, None, None, None, "invalid"]
    assert room.move("open")["code"] == "quorum_missed"
    assert room.ask(asks.RecordAttendance, present=2)["code"] == "invalid"
    sign_in(room, PEOPLE[3])
    assert room.move("open")["state"] == "open"
    sign_in(room, PEOPLE[0], present=False)
    assert room.hands(yes=3, no=0, abstain=0)["code"] == "quorum_missed"
    sign_in(room, PEOPLE[4])
    assert room.hands(yes=3, no=0, abstain=0)["state"] == "open"
    assert (sign_in(room, PEOPLE[5]), room.move("adjourn", reason="另行安排")["code"]) == (
        ["conflict"],
        "conflict",
    )
    assert (seen(room).present, seen(room).signed_in, record(room).signed_in) == (4, 4, tuple(PEOPLE[1:5]))
    assert not any(str(each) in repr(seen(room)) for each in PEOPLE)


def test_a_household_counts_once_even_if_two_sign_in_at_the_same_moment(room: Room) -> None:
    room.convene(counts=Counts(n=3_000), roster=ROSTER)
    assert [*sign_in(room, PEOPLE[0]), room.ask(asks.RecordAttendance, present=9).get("code")] == [
        "too_early"
    ] * 2
    room.later(days=11)
    both = [
        a_command(asks.SignInAttendee(command_id=uuid4(), assembly_id=ASSEMBLY, **adult(each, "h101")), CLERK)
        for each in PEOPLE[:2]
    ]
    assert [answer_of(each).get("code") for each in COMMANDS.process(room.database, both)] == [
        None,
        "conflict",
    ]
    assert room.ask(asks.SignInAttendee, person_id=PEOPLE[2])["code"] == "invalid"
    assert seen(room).present == 1


def test_a_changed_register_counts_after_a_correction_and_a_new_sitting_begins_empty(room: Room) -> None:
    register(room, *PEOPLE[:3])
    room.convene(**OF_REPRESENTATIVES)
    room.later(days=11)
    sign_in(room, *PEOPLE[:2])
    register(room, *PEOPLE[3:5])
    keep(room.database, keeps.RemoveRepresentative, person_id=PEOPLE[0])
    former = keep(room.database, keeps.DecideRemovals, CLERK, person_ids=(PEOPLE[0],), confirmed=True)[
        "former"
    ]
    assert ([each["person_id"] for each in former], seen(room).counts.m) == ([str(PEOPLE[0])], 3)
    room.ask(asks.CorrectEntitled, counts=Counts())
    assert (seen(room).counts.m, seen(room).present, record(room).signed_in) == (4, 1, (PEOPLE[1],))
    room.move("adjourn", reason="人数不够")
    room.ask(asks.ReconveneAssembly, held_at=room.now() + timedelta(days=1), venue="活动室")
    assert (seen(room).signed_in, record(room).signed_in) == (0, ())


def test_minutes_keep_their_versions_and_stay_with_the_communitys_staff(room: Room) -> None:
    room.publish()
    for text in ("张三发言", "李四发言"):
        room.ask(asks.WriteAssemblyMinutes, CLERK, text=text)
    assert [each.text for each in record(room).minutes] == ["张三发言", "李四发言"]
    assert "发言" not in repr(seen(room))
    for who in (OTHER_COMMITTEE, RESIDENT, DISPATCHER):
        with pytest.raises(Forbidden):
            record(room, who)


def test_one_person_does_not_remove_representatives(room: Room) -> None:
    def decide(who: Principal, *people: UUID, confirmed: bool = True) -> dict[str, Any]:
        return keep(room.database, keeps.DecideRemovals, who, person_ids=people, confirmed=confirmed)

    def count_todos() -> int:
        asked = ListGovernanceTodos(kinds=(TodoKind.SEAT_ENDING,), limit=9)
        return len(list_todos(room.database, CLERK, asked).items)

    register(room, *PEOPLE[:3])
    room.later(days=1)
    for each in (*PEOPLE[:3], PEOPLE[0]):
        assert keep(room.database, keeps.RemoveRepresentative, person_id=each)["former"] == []
    assert (decide(COMMITTEE, PEOPLE[0])["code"], count_todos()) == ("forbidden", 1)
    assert decide(RESIDENT, PEOPLE[0])["code"] == "forbidden"
    assert decide(OTHER_COMMITTEE, PEOPLE[0])["code"] == "conflict"
    decide(COMMITTEE, PEOPLE[2], confirmed=False)
    assert decide(CLERK, *PEOPLE[:3])["code"] == "conflict"
    assert [each["person_id"] for each in decide(CLERK, *PEOPLE[:2])["members"]] == [str(PEOPLE[2])]
    assert count_todos() == 0


def test_a_slip_in_the_register_is_taken_back_alone_only_by_its_author(room: Room) -> None:
    register(room, PEOPLE[0])
    colleague = replace(COMMITTEE, subject=str(uuid4()))
    assert keep(room.database, keeps.RemoveRepresentative, colleague, person_id=PEOPLE[0])["former"] == []
    assert keep(room.database, keeps.RemoveRepresentative, person_id=PEOPLE[0])["members"] == []


def test_the_committee_alone_keeps_its_own_register_of_adult_residents(database: Database) -> None:
    for who in (CLERK, RESIDENT, DISPATCHER):
        assert keep(database, keeps.AddRepresentative, who, **adult(PEOPLE[0]))["code"] == "forbidden"
        assert keep(database, keeps.RemoveRepresentative, who, person_id=PEOPLE[0])["code"] == "forbidden"
        assert keep(database, keeps.AddElectedRepresentatives, who, vote_id=uuid4())["code"] == "forbidden"
    assert keep(database, keeps.AddRepresentative, person_id=PEOPLE[0])["code"] == "invalid"
    keep(database, keeps.AddRepresentative, **adult(PEOPLE[0]))
    registers = [
        queries.list_representatives(database, who, GetRepresentatives()) for who in (CLERK, OTHER_COMMITTEE)
    ]
    assert [len(each.members) for each in registers] == [1, 0]


def test_those_elected_in_every_round_are_added_once_the_result_is_certified(database: Database) -> None:
    def add(vote_id: UUID, who: Principal = a_vote.COMMITTEE) -> dict[str, Any]:
        return keep(database, keeps.AddElectedRepresentatives, who, vote_id=vote_id)

    electing.freeze(database, seats=2, office=Office.REPRESENTATIVES)
    electing.name(database, 0, 1, 2)
    electing.open_vote(database)
    electing.cast_all(database, *[("c0", "c1")] * 5, *[("c0", "c2")] * 4, ("c2",))
    electing.count(database)
    assert add(a_vote.VOTE)["code"] == "conflict"
    electing.make_final(database)
    electing.freeze(database, rule="CN-2026.run_off", **{**electing.AGAIN, "seats": None})
    electing.name(database, vote=electing.RUN_OFF)
    electing.open_vote(database, electing.RUN_OFF)
    electing.cast_all(database, *[("c2",)] * 5, *[("c1",)] * 4, vote=electing.RUN_OFF)
    electing.count(database, electing.RUN_OFF)
    electing.make_final(database, electing.RUN_OFF)
    assert add(electing.RUN_OFF, OTHER_COMMITTEE)["code"] == "not_found"
    first, again = add(electing.RUN_OFF), add(electing.RUN_OFF)
    assert [each["person_id"] for each in first["members"]] == [
        a_vote.elector(each).subject for each in (0, 2)
    ]
    assert again == first


def test_an_elected_committee_is_added_and_a_representative_in_it_stays_one(database: Database) -> None:
    electing.freeze(database, seats=2, office=Office.COMMITTEE)
    electing.name(database, 0, 1, 2)
    electing.open_vote(database)
    electing.cast_all(database, *[("c0", "c1")] * 10)
    electing.count(database)
    electing.make_final(database)
    keep(database, keeps.AddRepresentative, a_vote.COMMITTEE, **adult(UUID(a_vote.elector(0).subject)))
    added = keep(database, keeps.AddElectedRepresentatives, a_vote.COMMITTEE, vote_id=a_vote.VOTE)
    seats = [(each["seat"], each["on_committee"], each["vote_id"]) for each in added["members"]]
    assert seats == [("representative", True, str(a_vote.VOTE)), ("committee", False, str(a_vote.VOTE))]


def test_a_representative_who_is_added_to_the_committee_by_hand_stays_one(database: Database) -> None:
    keep(database, keeps.AddRepresentative, **adult(PEOPLE[0]))
    added = keep(database, keeps.AddRepresentative, seat=Seat.COMMITTEE, **adult(PEOPLE[0]))
    assert [(each["seat"], each["on_committee"]) for each in added["members"]] == [("representative", True)]
