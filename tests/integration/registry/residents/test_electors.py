"""Finding electors, their published names, and signing lists."""

from datetime import date, timedelta
from uuid import UUID, uuid4

import pytest

from chassis.data.engine import Database
from chassis.principal import SHARED_PHONE, UNCONFIRMED, WINDOW, Principal
from chassis.refusal import Forbidden, NotFound
from contracts.changes import Departure
from contracts.registry.queries.electors import (
    DescribeElectors,
    FindEntitlementsAt,
    NameEntitlements,
    RevealSigningList,
    SearchElectors,
)
from contracts.registry.queries.people import ListRollChanges, ListRollEntries, RevealRoll
from contracts.registry.views.electors import FoundElector
from contracts.vocabulary import Role, RollKind
from services.registry.residents.roll.elector_queries import (
    MAX_RESULTS,
    describe_electors,
    find_entitlements_at,
    reveal_signing_list,
    search_electors,
)
from services.registry.residents.roll.owners import name_entitlements
from services.registry.residents.roll.queries import list_roll_changes, list_roll_entries, reveal_roll
from tests.integration.registry.electing import DISTRICT, Election, by, resident
from tests.integration.registry.residents.test_rolls import (
    CLERK,
    HOME,
    NEXT_DOOR,
    NOW,
    OTHER_GRID,
    answered,
    ask,
    entries_of,
    settle,
)
from tests.support.messages import rows
from tests.unit.registry.neighbours import an_id_number

BORN = date(1970, 1, 1)
SECOND_BUILDING = "c02-g01-s02-d1-h101"


def search(
    database: Database, q: str, who: Principal = CLERK, roll_id: UUID | None = None
) -> tuple[FoundElector, ...]:
    return search_electors(database, by(who), SearchElectors(community="c02", q=q, roll_id=roll_id)).items


def test_electors_are_found_by_name_by_address_or_by_both(estate: Database) -> None:
    near, far = settle(estate, HOME, OTHER_GRID, name="张伟")
    settle(estate, NEXT_DOOR, name="张伟", birthday=date(2020, 1, 1), since=date(2020, 1, 1))
    found = {
        q: [each.person_id for each in search(estate, q)] for q in ("张伟", "11-1-101", "张伟 1号楼", "--")
    }
    assert found == {"张伟": [near, far], "11-1-101": [far], "张伟 1号楼": [near], "--": []}
    assert [each.name for each in search(estate, "张")] == ["张伟（四矿小区1号楼）", "张伟（四矿小区11号楼）"]


def test_a_search_logs_those_shown_in_one_entry_once_a_day(estate: Database) -> None:
    settle(estate, *[HOME] * (MAX_RESULTS + 1))
    for _ in range(2):
        assert search_electors(estate, by(CLERK), SearchElectors(community="c02", q="王小")).more
    assert rows(estate, "SELECT revealed_to, cardinality(person_ids) FROM list_reveal") == [
        (CLERK.subject, MAX_RESULTS)
    ]


def test_only_staff_the_district_and_proven_members_look_electors_up(estate: Database) -> None:
    chair, neighbour = settle(estate, HOME, NEXT_DOOR)
    election = Election(estate, chair)
    election.seat(chair, uuid4(), at=NOW + timedelta(days=2))
    earlier, later = ({UNCONFIRMED: (NOW + timedelta(days=days)).isoformat()} for days in (-1, 1))
    for who in (CLERK, DISTRICT, election.chair, resident(chair, **earlier)):
        assert len(search(estate, "王小", who)) == 2
    other_clerk = Principal(subject=str(uuid4()), roles=frozenset({Role.CLERK}), scope={"community": "c01"})
    doubtful = [resident(chair, **scope) for scope in (later, SHARED_PHONE, {WINDOW: ""})]
    for who in (other_clerk, resident(neighbour, community="c02"), *doubtful):
        with pytest.raises(Forbidden):
            search(estate, "王小", who)
    election.seat()
    with pytest.raises(Forbidden):
        search(estate, "王小", election.chair)


def test_members_read_their_communitys_roll_as_its_staff_do(estate: Database) -> None:
    chair, neighbour = settle(estate, HOME, NEXT_DOOR, name="欧阳小花")
    election = Election(estate, chair)
    roll_id, elsewhere = election.compile(), ask(estate, RollKind.ADULTS, place="c01")
    page = reveal_roll(estate, by(election.chair), RevealRoll(roll_id=roll_id))
    assert page == reveal_roll(estate, by(CLERK), RevealRoll(roll_id=roll_id))
    assert len(list_roll_entries(estate, election.chair, ListRollEntries(roll_id=roll_id)).items) == 2
    assert list_roll_changes(estate, election.chair, ListRollChanges(roll_id=roll_id)).before is None
    for who, asked in ((resident(neighbour), roll_id), (election.chair, elsewhere)):
        with pytest.raises(Forbidden):
            reveal_roll(estate, by(who), RevealRoll(roll_id=asked))
        with pytest.raises(Forbidden):
            list_roll_changes(estate, who, ListRollChanges(roll_id=asked))
    with pytest.raises(NotFound):
        search(estate, "欧阳", election.chair, elsewhere)


def test_those_who_may_vote_on_the_roll_day_are_described_with_their_sex(estate: Database) -> None:
    day = rows(estate, "SELECT cell_now()::date + 60")[0][0]
    (woman,) = settle(estate, HOME, id_number=an_id_number(BORN, 2))
    man, struck = (settle(estate, HOME, id_number=an_id_number(BORN, order))[0] for order in (1, 3))
    (young,) = settle(estate, HOME, birthday=day - timedelta(days=18 * 365 + 20), id_number=None)
    query = DescribeElectors(community="c02", person_ids=(young, man, struck, woman, uuid4()))
    assert [each.person_id for each in describe_electors(estate, by(CLERK), query)] == [man, struck, woman]
    election = Election(estate, woman)
    election.compile(as_of=day)
    election.strike(struck)
    found = describe_electors(estate, by(election.chair), query)
    assert [(each.person_id, each.is_woman) for each in found] == [(young, None), (man, False), (woman, True)]


def test_a_signing_list_is_in_the_order_of_addresses_with_those_added_last(estate: Database) -> None:
    far, near, chair = settle(estate, OTHER_GRID, SECOND_BUILDING, HOME)
    election = Election(estate, chair)
    added = UUID(election.add("李晓明", an_id_number(BORN))["person_id"])
    roll_id = election.compile()
    entry_of = {each.electors[0]: each.entitlement_id for each in entries_of(answered(estate, roll_id))}
    query = RevealSigningList(roll_id=roll_id, entitlements=(*entry_of.values(), uuid4()))
    lines = reveal_signing_list(estate, by(election.chair), query).items
    assert [each.entitlement_id for each in lines] == [entry_of[each] for each in (chair, near, far, added)]
    assert (lines[-1].home_zh, lines[-1].names) == ("不在本社区居住", ("李晓明",))
    assert rows(estate, "SELECT cardinality(person_ids) FROM list_reveal") == [(4,)]
    assert [each.entitlement_id for each in search(estate, "李晓", roll_id=roll_id)] == [entry_of[added]]
    with pytest.raises(Forbidden):
        reveal_signing_list(estate, by(resident(near)), query)


def test_a_households_line_marks_only_who_is_gone_and_names_the_proxy_from_the_register(
    estate: Database,
) -> None:
    dead, _ = (settle(estate, HOME, name=name)[0] for name in ("赵德明", "孙桂芳"))
    (holder,) = settle(estate, NEXT_DOOR, name="赵小军")
    roll_id = ask(estate, RollKind.HOUSEHOLDS)
    (home,) = (each.entitlement_id for each in entries_of(answered(estate, roll_id)) if dead in each.electors)
    marks = {"departures": {dead: Departure.DIED}, "holders": {home: holder}}
    query = RevealSigningList(roll_id=roll_id, entitlements=(home,), **marks)
    (line,) = reveal_signing_list(estate, by(CLERK), query).items
    assert dict(zip(line.names, line.departures or (), strict=True)) == {"赵德明": "died", "孙桂芳": None}
    assert line.proxy == "赵小军"


def test_a_proxy_is_told_only_of_givers_and_only_with_a_proven_identity(estate: Database) -> None:
    giver, _ = (settle(estate, HOME, name=name)[0] for name in ("赵德明", "孙桂芳"))
    holder, stranger = settle(estate, NEXT_DOOR, OTHER_GRID)
    roll_id = ask(estate, RollKind.HOUSEHOLDS)
    entries = entries_of(answered(estate, roll_id))
    entry_of = {person: each.entitlement_id for each in entries for person in each.electors}
    givers = {entry_of[giver]: (giver,), entry_of[holder]: (), entry_of[stranger]: ()}
    query = NameEntitlements(roll_id=roll_id, givers=givers)
    owners = name_entitlements(estate, by(resident(holder)), query)
    assert {key: each.names for key, each in owners.items()} == {
        entry_of[giver]: ("赵德明",),
        entry_of[holder]: (),
    }
    with pytest.raises(Forbidden):
        name_entitlements(estate, by(resident(holder, **SHARED_PHONE)), query)


def test_a_group_of_places_has_the_entitlements_within_any_of_them_once(estate: Database) -> None:
    here, _, far = settle(estate, HOME, SECOND_BUILDING, OTHER_GRID)
    roll_id = ask(estate, RollKind.ADULTS)
    entry_of = {each.electors[0]: each.entitlement_id for each in entries_of(answered(estate, roll_id))}
    query = FindEntitlementsAt(roll_id=roll_id, groups=((), ("c02-g02", "c01", "\0"), ("c02-g01-s01", HOME)))
    assert find_entitlements_at(estate, CLERK, query) == ((), (entry_of[far],), (entry_of[here],))
    with pytest.raises(Forbidden):
        find_entitlements_at(estate, resident(here), query)
