"""An election committee's rulings on its roll."""

from datetime import date, timedelta
from uuid import UUID

import pytest

from chassis.data.engine import Database
from chassis.principal import get_system_principal
from chassis.refusal import Forbidden
from contracts.registry.queries.electors import RevealRulings
from contracts.registry.queries.people import ListRollEntries
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.views.electors import RulingList
from contracts.vocabulary import RollKind
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.own_data import get_own_record
from services.registry.residents.electors.queries import reveal_rulings
from services.registry.residents.people import reads
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.roll.queries import list_roll_entries
from services.retention import delete_old
from tests.integration.registry.electing import DISTRICT, Election, by, resident
from tests.integration.registry.residents.test_rolls import (
    AS_OF,
    CLERK,
    HOME,
    NEXT_DOOR,
    answered,
    electors_of,
    entries_of,
    settle,
)
from tests.support.messages import rows
from tests.unit.registry.neighbours import an_id_number

BORN = date(1970, 1, 1)
NUMBER = an_id_number(BORN)


@pytest.fixture
def election(estate: Database) -> Election:
    return Election(estate, settle(estate, HOME, name="赵主任")[0])


def listed(election: Election, roll_id: UUID | None = None) -> RulingList:
    query = RevealRulings(election_id=election.id, roll_id=roll_id)
    return reveal_rulings(election.database, by(election.chair), query)


def test_the_roll_follows_rulings_and_their_revocation_and_no_other_roll_does(election: Election) -> None:
    (struck,) = settle(election.database, NEXT_DOOR)
    before = election.electors()
    addition, strike = election.add("李晓明", NUMBER), election.strike(struck)
    assert election.electors() == before - {struck} | {UUID(addition["person_id"])}
    assert set().union(*electors_of(election.database, RollKind.ADULTS)) == before
    election.revoke(addition)
    election.revoke(strike)
    assert election.electors() == before
    assert election.revoke(strike)["code"] == "conflict"
    assert {(each.made_by, each.revocation_reason) for each in listed(election).items} == {
        ("赵主任", "登记错了人")
    }


def test_a_roll_is_outdated_by_a_ruling_or_a_revocation_until_it_is_compiled_again(
    election: Election,
) -> None:
    first = election.compile()
    assert not listed(election, first).is_roll_outdated
    addition = election.add("李晓明", NUMBER)
    second = election.compile()
    assert [listed(election, each).is_roll_outdated for each in (first, second, None)] == [True, False, False]
    election.revoke(addition)
    assert listed(election, second).is_roll_outdated


def test_only_the_election_committee_rules_and_no_neighbour_reads_why(election: Election) -> None:
    (person,) = settle(election.database, NEXT_DOOR)
    for who in (CLERK, DISTRICT, resident(person)):
        assert election.strike(person, who=who)["code"] == "forbidden"
    assert election.strike(person, reason=" ")["code"] == "text_too_short"
    assert election.strike(person, ground="hukou")["code"] == "invalid"
    with pytest.raises(Forbidden):
        reveal_rulings(election.database, by(resident(person)), RevealRulings(election_id=election.id))
    election.seat()
    assert election.strike(person)["code"] == "forbidden"


def test_an_added_person_is_of_age_and_a_worker_has_six_months_on_the_roll_day(election: Election) -> None:
    election.compile()
    assert election.add("李小", an_id_number(date(AS_OF.year - 18, 3, 2)))["code"] == "invalid"
    assert election.add("李晓明", NUMBER[:-1])["code"] == "invalid"
    for since in (None, date(2025, 9, 2)):
        assert (
            election.add("李晓明", NUMBER, ground="community_worker", working_since=since)["code"]
            == "invalid"
        )
    assert "ruling_id" in election.add(
        "李晓明", NUMBER, ground="community_worker", working_since=date(2025, 9, 1)
    )


def test_nobody_is_entered_twice_or_under_another_name(election: Election) -> None:
    settle(election.database, NEXT_DOOR, name="李晓明", id_number=NUMBER)
    settle(election.database, NEXT_DOOR, name="孙无号", id_number=None)
    election.add("周在外", an_id_number(BORN, 3))
    for name, order in (("李晓明", 1), ("李别人", 1), ("孙无号", 2), ("周在外", 3)):
        assert election.add(name, an_id_number(BORN, order))["code"] == "conflict"
    assert rows(election.database, "SELECT count(*) FROM person") == [(4,)]


def test_an_addition_puts_nobody_on_the_rolls_of_two_open_elections(election: Election) -> None:
    (person,) = settle(election.database, NEXT_DOOR, name="李晓明", id_number=NUMBER)
    other = Election(election.database, settle(election.database, HOME)[0], "c01")
    assert person in election.electors()
    strike = election.strike(person)
    assert other.add("李晓明", NUMBER)["code"] == "conflict"
    election.compile()
    addition = other.add("李晓明", NUMBER)
    third = Election(election.database, person, "c03")
    assert third.add("李晓明", NUMBER)["code"] == "conflict"
    election.revoke(strike)
    assert (person in election.electors(), person in other.electors()) == (False, True)
    other.revoke(addition)
    assert person not in election.electors()
    assert (person in other.electors(), person in election.electors()) == (False, True)


def test_households_and_representatives_follow_the_rulings(election: Election) -> None:
    husband, wife, struck = settle(election.database, NEXT_DOOR, NEXT_DOOR, NEXT_DOOR)
    added = [UUID(election.add("李晓明", an_id_number(BORN, order))["person_id"]) for order in (1, 2)]
    election.strike(struck)
    entries = entries_of(answered(election.database, election.compile(RollKind.HOUSEHOLDS)))
    expected: tuple[set[UUID | None], ...] = (
        {election.chair.account},
        {husband, wife},
        {added[0]},
        {added[1]},
    )
    assert {frozenset(each.electors) for each in entries} == set(map(frozenset, expected))
    roll_id = election.compile(RollKind.REPRESENTATIVES, representatives=(husband, wife, wife, struck))
    entries = entries_of(answered(election.database, roll_id))
    assert sorted(each.electors for each in entries) == sorted([(husband,), (wife,)])


def test_a_new_person_has_an_address_a_community_and_an_unconfirmed_phone(election: Election) -> None:
    added = UUID(election.add("李晓明", NUMBER, phone="120 0000 0079")["person_id"])
    query = ListRollEntries(roll_id=election.compile())
    (entry,) = list_roll_entries(election.database, resident(added), query).items
    assert [each.zh for each in entry.addresses or ()] == ["不在本社区居住"]
    with election.database.reading() as connection:
        assert reads.find_person_community(connection, added) == "c02"
        assert added in find_unconfirmed(connection, [added])


def test_grounds_are_encrypted_shown_to_their_person_and_not_kept_for_ever(election: Election) -> None:
    database = election.database
    kept, deleted = settle(database, NEXT_DOOR, NEXT_DOOR)
    for each in (kept, deleted):
        election.strike(each, ground="deprived_of_rights")
    assert not any(b"deprived" in bytes(row[0]) for row in rows(database, "SELECT grounds FROM roll_ruling"))
    record = get_own_record(database, resident(kept), GetOwnRecord())
    assert [each.ground for each in record.rulings or ()] == ["deprived_of_rights"]
    with database.writing(by(get_system_principal())) as uow:
        delete_person(uow, deleted, at=uow.now)
    delete_old(database, now=uow.now + timedelta(days=731))
    assert rows(database, "SELECT person_id, grounds FROM roll_ruling") == [(kept, None)]
    assert listed(election).items == ()
