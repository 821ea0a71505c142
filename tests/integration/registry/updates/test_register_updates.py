"""A grid worker looks her residents up and hands in what has changed; the clerk decides."""

from datetime import date, timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.principal import Principal
from contracts.appointments import Appointment
from contracts.registry.commands import updates
from contracts.registry.commands.accounts import InviteAccount
from contracts.registry.commands.cover import ArrangeCover, EndCover
from contracts.registry.commands.facts import SetVacancy
from contracts.registry.queries.lists import CountResidents, RevealResidentList
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.queries.updates import (
    FindGridResidents,
    ListRegisterUpdates,
    RevealResidentPhone,
)
from contracts.registry.views.lists import ListColumn, ListPurpose, PeopleFilter
from contracts.registry.views.updates import UpdateDetails
from contracts.todo_queries import ListRegistryTodos
from contracts.vocabulary import Role
from services import retention
from services.registry.accounts.repository import AccountStore
from services.registry.care.rounds.directory import find_residents, reveal_phone
from services.registry.lists.queries import count_residents, reveal_list
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.key_rotation import reseal
from services.registry.privacy.own_data import get_own_record
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.people.settings import get_person_settings
from services.registry.updates.handlers import remind_of_overdue
from services.registry.updates.queries import list_updates
from tests.integration.registry.care.test_care_needs import AS_CLERK, change, facts_of
from tests.integration.registry.care.test_rounds import GRID, NEIGHBOUR, WORKER, planned, the_round, today
from tests.integration.registry.residents.test_people import (
    CLERK,
    FOREIGNER,
    HOME,
    NAME,
    NEXT_DOOR,
    NUMBER,
    do,
    flower,
    refused,
)
from tests.support.messages import rows
from tests.support.todos import count_todos
from tests.unit.registry.neighbours import correcting, moving, registering

AS_WORKER, DAY, NEW_PHONE = replace(AS_CLERK, principal=WORKER), date(2024, 5, 1), "19900000077"
TENANT = {"name": "周晓峰", "birthday": date(1998, 5, 12), "tenure": "tenant"}


def submit(database, kind, household=HOME, **given):
    details = UpdateDetails(kind=kind, household=household, on=DAY, **given)
    command = updates.SubmitRegisterUpdate(command_id=uuid4(), update_id=uuid4(), details=details)
    (answer,) = do(database, command, by=WORKER)
    assert answer.get("state") == "waiting", answer
    return command.update_id


def step(database, command, update_id, by=CLERK, **given):
    (answer,) = do(database, command(command_id=uuid4(), update_id=update_id, **given), by=by)
    return answer.get("code") or answer["state"]


def confirm(database, update_id, **given):
    return step(database, updates.ConfirmRegisterUpdate, update_id, **given)


def undo(database, update_id):
    return step(database, updates.UndoRegisterUpdate, update_id, reason="确认错了")


def door(database, household=HOME):
    return find_residents(database, AS_WORKER, FindGridResidents(household=household, with_facts=True))


def listed(database, by=WORKER):
    return list_updates(database, by, ListRegisterUpdates()).items


def execute(database, statement):
    with database.engine.begin() as connection:
        connection.exec_driver_sql(statement)


def own_data(database, person):
    return get_own_record(
        database, Principal(subject=str(person), roles=frozenset({Role.RESIDENT})), GetOwnRecord()
    )


def test_a_worker_finds_and_rings_only_her_own_residents_and_they_see_it(estate):
    person = flower(estate)
    change(estate, person, emergency_phone=NEW_PHONE)
    search, call = FindGridResidents(name=NAME[1:]), RevealResidentPhone(person_id=person, emergency=True)
    assert [(each.name, each.facts) for each in find_residents(estate, AS_WORKER, search).items] == [
        (NAME, None)
    ]
    assert NEW_PHONE not in repr((door(estate), door(estate)))
    assert reveal_phone(estate, AS_WORKER, call).phone == NEW_PHONE
    assert [each.fields for each in own_data(estate, person).seen_by] == [
        ("facts",),
        ("name", "facts"),
        ("name",),
    ]
    other = replace(AS_WORKER, principal=NEIGHBOUR)
    assert find_residents(estate, other, search).items == ()
    assert refused(lambda: reveal_phone(estate, other, call)) == "not_found"
    assert refused(lambda: find_residents(estate, other, FindGridResidents(household=HOME))) == "not_found"


@pytest.mark.parametrize(
    ("kind", "given"),
    [
        ("death", {"name": NAME}),
        ("move_out", {"name": NAME}),
        ("phone", {"name": NAME, "phone": NEW_PHONE}),
        ("birth", {"name": "安安"}),
        ("move_in", TENANT | {"phone": NEW_PHONE}),
        ("care_need", {"name": NAME, "needs": ("lives_alone", "needs_power")}),
    ],
)
def test_an_update_counts_once_it_is_confirmed_and_can_be_undone(estate, kind, given):
    change(estate, flower(estate), lives_alone=True, tenure="owner")
    before, update = door(estate), submit(estate, kind, **given)
    assert [confirm(estate, update, by=each) for each in (WORKER, FOREIGNER)] == ["forbidden", "not_found"]
    assert door(estate) == before
    assert [confirm(estate, update), confirm(estate, update)] == ["confirmed", "conflict"]
    assert door(estate) != before
    assert undo(estate, update) == "undone"
    assert (door(estate), len(rows(estate, "SELECT person_id FROM person"))) == (before, 1)
    assert listed(estate)[0].reason == "确认错了"


def test_a_single_update_is_listed_only_for_its_own_community(estate):
    flower(estate)
    submit(estate, "vacancy")
    query = ListRegisterUpdates(update_id=submit(estate, "death", name=NAME))
    assert [each.update_id for each in list_updates(estate, CLERK, query).items] == [query.update_id]
    assert not list_updates(estate, FOREIGNER, query).items


def test_a_waiting_death_pauses_visits_until_it_is_withdrawn_or_declined(estate):
    flower(estate)
    planned(estate)
    update = submit(estate, "death", name=NAME)
    assert not the_round(estate).items
    assert step(estate, updates.WithdrawRegisterUpdate, update, by=NEIGHBOUR) == "not_found"
    step(estate, updates.WithdrawRegisterUpdate, update, by=WORKER)
    assert the_round(estate).items
    step(estate, updates.DeclineRegisterUpdate, submit(estate, "death", name=NAME), reason="只是住院")
    assert the_round(estate).items


def resident_list(database, column):
    query = RevealResidentList(filter=PeopleFilter(), columns=(column,), purpose=ListPurpose.OFFICIAL_FORM)
    return reveal_list(database, AS_CLERK, query).rows


@pytest.mark.parametrize("kind", ["death", "move_out", "vacancy"])
def test_a_list_marks_those_who_are_reported_gone(estate, kind):
    flower(estate)
    do(estate, registering(NEXT_DOOR))
    update = submit(estate, kind, name=NAME)
    marked = [(each.cells, each.reported) for each in resident_list(estate, ListColumn.NAME) if each.reported]
    assert marked == [((NAME,), kind)]
    step(estate, updates.WithdrawRegisterUpdate, update, by=WORKER)
    assert not any(each.reported for each in resident_list(estate, ListColumn.NAME))


def test_a_list_names_the_street_and_only_the_district_counts_by_it(estate):
    flower(estate)
    execute(
        estate,
        "INSERT INTO place (code, tier, parent, name_zh, name_en, fictional, valid_from, emitted) "
        "SELECT 's01', 'street', parent, '城关街道', '-', false, valid_from, 1 FROM place WHERE code = 'c02'",
    )
    execute(estate, "UPDATE place SET parent = 's01' WHERE code = 'c02'")
    try:
        assert resident_list(estate, ListColumn.STREET)[0].cells == ("城关街道",)
        dispatcher = Principal(subject="centre", roles=frozenset({Role.DISPATCHER}))
        of_office = Principal(subject="office", roles=frozenset({Role.CLERK}), scope={"community": "s01"})
        of_street, of_community, own = (
            count_residents(estate, who, CountResidents(filter=PeopleFilter(place=place))).total.people
            for who, place in ((dispatcher, "s01"), (dispatcher, "c02"), (of_office, None))
        )
        assert (of_street, own) == (of_community, 0)
        assert of_street > 0
    finally:
        execute(
            estate,
            "UPDATE place SET parent = (SELECT parent FROM place WHERE code = 's01') WHERE code = 'c02'",
        )
        execute(estate, "DELETE FROM place WHERE code = 's01'")


def test_a_visit_to_the_bereaved_mentions_the_death(estate):
    flower(estate)
    do(estate, registering(HOME))
    planned(estate)
    update = submit(estate, "death", name=NAME)
    assert the_round(estate).items[0].death == "reported"
    confirm(estate, update, details=replace(listed(estate)[0].details, on=today(estate)), reason="日期有误")
    assert the_round(estate).items[0].death == "confirmed"
    undo(estate, update)
    assert not the_round(estate).items[0].death


def test_a_flat_is_marked_as_empty_and_its_residents_stay_on_record(estate):
    flower(estate)
    update = submit(estate, "vacancy")
    assert (confirm(estate, update), door(estate).is_vacant) == ("confirmed", True)
    assert [each.name for each in door(estate).items] == [NAME]
    assert (undo(estate, update), door(estate).is_vacant) == ("undone", False)


def test_a_resident_sees_a_care_need_and_who_has_read_it(estate):
    person = flower(estate)
    submit(estate, "care_need", name=NAME, needs=("lives_alone",))
    listed(estate)
    assert "独居" in own_data(estate, person).notes[0].text
    assert "facts" in own_data(estate, person).seen_by[0].fields


def test_the_stored_size_does_not_tell_one_care_need_from_another(estate):
    flower(estate)
    submit(estate, "care_need", name=NAME, needs=("lives_alone",))
    submit(estate, "care_need", name=NAME, needs=("has_disability", "on_allowance"))
    one, other = rows(estate, "SELECT length(content) FROM register_update")
    assert one == other


def test_a_late_clerk_is_reminded_once(estate):
    flower(estate)
    submit(estate, "death", name=NAME)
    execute(estate, "UPDATE register_update SET due_at = submitted_at")
    remind_of_overdue(estate)
    remind_of_overdue(estate)
    assert count_todos(estate, CLERK, ListRegistryTodos, "register_update")[1] == 1
    assert len(rows(estate, "SELECT type FROM outbox WHERE type = 'registry.update.changed.v1'")) == 2


def test_a_death_pauses_no_visit_to_anybody_else(estate):
    flower(estate)
    planned(estate)
    submit(estate, "death", name="写错了")
    assert the_round(estate).items
    do(estate, registering(HOME))
    submit(estate, "death", name=NAME)
    assert the_round(estate).items


def test_a_misspelt_name_is_corrected_and_the_new_number_still_awaits_the_district(estate):
    person, update = flower(estate), submit(estate, "phone", name="写错了", phone=NEW_PHONE)
    assert confirm(estate, update) == "invalid"
    details = replace(listed(estate, CLERK)[0].details, person_id=person)
    assert confirm(estate, update, details=details, reason="名字有误") == "confirmed"
    (view,) = listed(estate)
    assert (view.details.name, view.original.name, NEW_PHONE in repr(view)) == (NAME, "写错了", False)
    with estate.reading() as connection:
        assert person in find_unconfirmed(connection, [person])


def test_somebody_from_next_door_is_moved_and_no_stale_fact_stays(estate):
    host, known = flower(estate), registering(NEXT_DOOR)
    do(estate, known)
    for each in (host, known.person_id):
        change(estate, each, lives_alone=True, tenure="owner")
    do(estate, SetVacancy(command_id=uuid4(), household=HOME, is_vacant=True))
    before = door(estate, NEXT_DOOR)
    update = submit(estate, "move_in", name=known.name, birthday=known.birthday, phone=NEW_PHONE)
    assert confirm(estate, update, same_as=known.person_id) == "confirmed"
    assert {each.person_id: (each.facts.tenure, each.facts.lives_alone) for each in door(estate).items} == {
        host: ("owner", None),
        known.person_id: (None, None),
    }
    assert not door(estate).is_vacant
    assert undo(estate, update) == "undone"
    assert door(estate, NEXT_DOOR) == before


def test_a_later_move_at_the_desk_clears_the_tenure_and_prevents_undoing(estate):
    update = submit(estate, "move_in", **TENANT)
    confirm(estate, update)
    (tenant,) = door(estate).items
    do(estate, moving(tenant.person_id, NEXT_DOOR, today(estate)))
    assert (tenant.facts.tenure, facts_of(estate, tenant.person_id).tenure) == ("tenant", None)
    assert undo(estate, update) == "conflict"


def test_updates_are_encrypted_in_the_own_data_and_deleted_with_the_person(estate):
    submit(estate, "move_in", name=NAME)
    person = flower(estate)
    submit(estate, "move_out", name=NAME, note="搬到女儿家")
    assert "搬到女儿家" in own_data(estate, person).notes[0].text
    stored = repr(rows(estate, "SELECT register_update::text FROM register_update"))
    assert not any(each in stored for each in (HOME, NAME, NAME.encode().hex()))
    with estate.writing(AS_CLERK) as uow:
        delete_person(uow, person, at=uow.now)
    assert listed(estate) == ()


def test_the_clerk_says_whether_a_newcomer_is_a_namesake_on_record(estate):
    person = {"name": TENANT["name"], "birthday": TENANT["birthday"], "phone": None, "id_number": None}
    present, former = (registering(home, **person) for home in (NEXT_DOOR, "c02-g02-s11-d1-h101"))
    do(estate, present, former)
    do(estate, moving(former.person_id, None, DAY))
    before, update = door(estate, NEXT_DOOR), submit(estate, "move_in", **TENANT, phone=NEW_PHONE)
    assert confirm(estate, update) == "conflict"
    assert {each.person_id: each.has_left for each in listed(estate, CLERK)[0].matches if each.address} == {
        present.person_id: False,
        former.person_id: True,
    }
    assert listed(estate)[0].matches == ()
    assert confirm(estate, update, same_as=uuid4()) == "conflict"
    assert confirm(estate, update, is_another_person=True) == "confirmed"
    assert (door(estate, NEXT_DOOR), len(rows(estate, "SELECT 1 FROM person"))) == (before, 3)


def test_a_correction_that_finds_a_namesake_is_kept_until_the_clerk_chooses(estate):
    person, update = flower(estate), submit(estate, "move_in", NEXT_DOOR, name=NAME)
    details = replace(listed(estate)[0].details, birthday=date(1970, 1, 1))
    assert confirm(estate, update, details=details, reason="补上生日") == "waiting"
    assert listed(estate, CLERK)[0].needs_choice
    assert confirm(estate, update, same_as=person) == "confirmed"
    assert listed(estate)[0].reason == "补上生日"


@pytest.mark.parametrize(
    "use",
    [
        lambda estate, person: change(estate, person, needs_power=True),
        lambda estate, _: submit(estate, "move_out", name=TENANT["name"]),
    ],
    ids=["correction", "update"],
)
def test_undoing_an_arrival_deletes_nothing_that_was_recorded_since(estate, use):
    update = submit(estate, "move_in", **TENANT)
    confirm(estate, update)
    use(estate, door(estate).items[0].person_id)
    assert undo(estate, update) == "conflict"


def test_an_undone_arrival_keeps_nothing_about_the_newcomer(estate):
    update = submit(estate, "move_in", name=NAME, id_number=NUMBER, phone=NEW_PHONE, note="新租客")
    confirm(estate, update, details=listed(estate, CLERK)[0].details, reason="已核对")
    assert undo(estate, update) == "undone"
    (view,) = listed(estate)
    assert view.details == view.original == UpdateDetails(kind="move_in", household=HOME, on=DAY)


def test_a_deletion_finds_arrivals_elsewhere_and_under_an_earlier_name(estate):
    person = flower(estate)
    submit(estate, "move_in", "c02-g01-s02-d1-h101", name="写错了", id_number=NUMBER)
    submit(estate, "move_in", NEXT_DOOR, name=NAME, birthday=date(1970, 1, 1))
    namesake = submit(estate, "move_in", NEXT_DOOR, name=NAME, birthday=date(1980, 1, 1))
    do(estate, correcting(person, name="王改名"))
    with estate.writing(AS_CLERK) as uow:
        delete_person(uow, person, at=uow.now)
    assert [each.update_id for each in listed(estate)] == [namesake]


@pytest.mark.parametrize(
    ("kind", "home", "fields"),
    [("move_in", NEXT_DOOR, ("id_number", "phone")), ("phone", HOME, ("phone",))],
)
def test_only_the_clerk_reads_the_numbers_and_the_resident_sees_that(estate, kind, home, fields):
    person = flower(estate)
    submit(estate, kind, home, name=NAME, id_number=NUMBER, phone=NEW_PHONE)
    assert not any(each in repr(listed(estate)) for each in (NUMBER, NEW_PHONE))
    assert listed(estate, CLERK)[0].details.phone == NEW_PHONE
    assert own_data(estate, person).seen_by[0].fields == ("home_notes", *fields)


def test_an_update_is_kept_while_it_waits_and_for_180_days_after(estate):
    waiting, settled = submit(estate, "vacancy"), submit(estate, "vacancy", NEXT_DOOR)
    confirm(estate, settled)
    settled_at = listed(estate)[1].settled_at
    for days, left in ((179, [waiting, settled]), (181, [waiting])):
        retention.delete_old(estate, now=settled_at + timedelta(days))
        assert [each.update_id for each in listed(estate)] == left


def test_an_update_follows_its_building_and_survives_a_new_key(estate, monkeypatch):
    submit(estate, "vacancy")
    execute(estate, "UPDATE place SET parent = 'c02-g02' WHERE code = 'c02-g01-s01'")
    try:
        for keys in (f"1:{'1' * 64},2:{'2' * 64}", f"2:{'2' * 64}"):
            monkeypatch.setenv("QIAOTOU_SEALING_KEYS", keys)
            get_person_settings.cache_clear()
            reseal(estate)
        assert [len(listed(estate, each)) for each in (WORKER, NEIGHBOUR, FOREIGNER)] == [0, 1, 0]
    finally:
        execute(estate, "UPDATE place SET parent = 'c02-g01' WHERE code = 'c02-g01-s01'")
        monkeypatch.undo()
        get_person_settings.cache_clear()


def test_a_community_arranges_and_ends_cover_among_its_own_workers(estate):
    account, day = uuid4(), today(estate)
    post = Appointment(
        roles=(Role.GRID_WORKER,), community="c02", grid="c02-g02", last_day=day + timedelta(9)
    )
    invitation = InviteAccount(
        command_id=uuid4(), account_id=account, login="zhao", display_name="赵丽", appointments=(post,)
    )
    do(estate, invitation, by=Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR})))

    def outcome(command, by=CLERK, **changes):
        given = {"grid": GRID, "account_id": account, "last_day": day} | changes
        (answer,) = do(estate, command(command_id=uuid4(), **given), by=by)
        with estate.reading() as connection:
            return answer.get("code") or AccountStore.find(connection, [account])[account].value.further_grids

    assert outcome(ArrangeCover, FOREIGNER, first_day=day) == "not_found"
    assert outcome(ArrangeCover, NEIGHBOUR, first_day=day) == "forbidden"
    assert outcome(ArrangeCover, first_day=day, last_day=day + timedelta(10)) == "invalid"
    assert outcome(ArrangeCover, first_day=day) == (GRID,)
    assert outcome(EndCover, grid=post.grid, last_day=post.last_day) == "not_found"
    assert outcome(EndCover) == ()
