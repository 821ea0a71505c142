"""A family moves, a flat is sold or inherited, and a door is renumbered, each by one update."""

from datetime import date, timedelta
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from contracts.changes import Change
from contracts.registry.commands import updates
from contracts.registry.queries.people import ListUnits
from contracts.registry.queries.updates import ListRegisterUpdates
from contracts.registry.views.updates import NewOwner, UpdateDetails
from contracts.translations import translate
from services.registry.hooks import PersonChange, Whereabouts
from services.registry.privacy.deletion import delete_person
from services.registry.residents.changes.handlers import apply_person_changes
from services.registry.residents.property.queries import list_units
from services.registry.updates.handlers import remind_of_overdue
from services.registry.updates.queries import list_updates
from services.registry.updates.questions import ask_about_changes, close_answered
from tests.integration.registry.care.test_care_needs import AS_CLERK, change, facts_of
from tests.integration.registry.care.test_rounds import WORKER, today
from tests.integration.registry.residents.test_people import CLERK, FOREIGNER, HOME, NEXT_DOOR, do
from tests.integration.registry.updates.test_register_updates import (
    DAY,
    confirm,
    execute,
    listed,
    own_data,
    step,
    submit,
    undo,
)
from tests.support.messages import data_of, rows, sent
from tests.unit.registry.neighbours import an_id_number, correcting, moving, registering

FAMILY = {"head": "赵大山", "spouse": "钱桂花", "child": "赵小山"}
BUYER = NewOwner(name="孙新民", id_number=an_id_number(date(1985, 3, 4), 321))


@pytest.fixture
def family(estate):
    """Give the ids of three residents by their relation."""
    receipts = do(estate, *(registering(HOME, relation=key, name=name) for key, name in FAMILY.items()))
    return {key: UUID(each["person_id"]) for key, each in zip(FAMILY, receipts, strict=True)}


@pytest.fixture
def far_home(estate):
    """Give a flat in another community."""
    above = rows(estate, "SELECT min(code) FROM place WHERE tier = 'building' AND code LIKE 'c01-%'")[0][0]
    made = []
    for tier in ("doorway", "household"):
        made.append(f"{above}-x")
        execute(
            estate,
            "INSERT INTO place (code, tier, parent, name_zh, name_en, fictional, valid_from, emitted) "  # noqa: S608
            f"VALUES ('{made[-1]}', '{tier}', '{above}', '远处', 'Far', true, '2012-06-01', 0) "
            "ON CONFLICT DO NOTHING",
        )
        above = made[-1]
    yield above
    execute(estate, f"DELETE FROM residence WHERE household = '{above}'")  # noqa: S608
    for code in reversed(made):
        execute(estate, f"DELETE FROM place WHERE code = '{code}'")  # noqa: S608


def enter(database, kind, by=CLERK, household=HOME, on=DAY, **given):
    details = UpdateDetails(kind=kind, household=household, on=on, **given)
    command = updates.SubmitRegisterUpdate(
        command_id=uuid4(), update_id=uuid4(), details=details, confirm=True
    )
    return do(database, command, by=by)[0]


def entered(database, kind, **given):
    answer = enter(database, kind, **given)
    assert answer.get("state") == "confirmed", answer
    return UUID(answer["update_id"])


def refusal(answer):
    """Return the English of a refusal, which must have its Chinese."""
    assert translate(answer["detail"]), answer
    return answer["detail"]


def homes(database):
    found = rows(database, "SELECT person_id, household, relation FROM residence WHERE valid_to IS NULL")
    return {person: (household, relation) for person, household, relation in found}


def register(database):
    tables = ("residence", "ownership", "property_unit")
    found = [set(map(tuple, rows(database, f"SELECT * FROM {each}"))) for each in tables]  # noqa: S608
    return found, len(rows(database, "SELECT person_id FROM person"))


def owners(database):
    (unit,) = list_units(database, CLERK, ListUnits(place=HOME, cursor=None, limit=20)).items
    return {each.name: each.has_died for each in unit.owners}


def buy(database, *names):
    bought = tuple(NewOwner(name=each) for each in names)
    return entered(database, "sale", on=date(2015, 1, 1), owners=bought, area_m2="68.25")


def questions(database):
    apply_person_changes(database)
    return {each.details.kind: each for each in listed(database, CLERK) if each.state == "waiting"}


@pytest.mark.parametrize("where", ["away", "next door", "far"])
def test_a_family_moves_by_one_update_with_its_relations_and_is_brought_back(estate, family, far_home, where):
    destination = {"away": None, "next door": NEXT_DOOR, "far": far_home}[where]
    change(estate, family["head"], tenure="owner")
    before, update = register(estate), submit(estate, "household_move", destination=destination)
    assert set(listed(estate)[0].member_names) == set(FAMILY.values())
    assert confirm(estate, update) == "confirmed"
    assert homes(estate) == {person: (destination, key) for key, person in family.items() if destination}
    assert undo(estate, update) == "undone"
    assert register(estate) == before
    assert facts_of(estate, family["head"]).tenure == "owner"


def test_those_who_stay_or_have_arrived_since_the_report_are_not_moved(estate, family):
    entered(estate, "household_move", members=(family["child"],), destination=NEXT_DOOR)
    update = submit(estate, "household_move")
    (tenant,) = do(estate, registering(HOME))
    confirm(estate, update)
    assert homes(estate) == {
        family["child"]: (NEXT_DOOR, "child"),
        UUID(tenant["person_id"]): (HOME, "other"),
    }


def test_a_family_joins_another_household_only_on_purpose(estate, family):
    do(estate, registering(NEXT_DOOR, relation="head"))
    assert "record its move first" in refusal(enter(estate, "household_move", destination=NEXT_DOOR))
    entered(estate, "household_move", destination=NEXT_DOOR, joins_household=True)
    assert {homes(estate)[each] for each in family.values()} == {(NEXT_DOOR, "other")}


@pytest.mark.parametrize("known", [None, "c02-g01-s01"])
def test_a_move_within_the_district_waits_for_its_flat(estate, family, known):
    update = submit(estate, "household_move", stays_in_district=True, destination=known)
    assert confirm(estate, update) == "invalid"
    details = replace(listed(estate)[0].details, destination=NEXT_DOOR)
    assert confirm(estate, update, details=details, reason="问到了门牌") == "confirmed"


def test_a_move_is_not_undone_in_part(estate, family):
    update = entered(estate, "household_move", destination=NEXT_DOOR)
    do(estate, moving(family["child"], None, date(2025, 1, 1)))
    before = register(estate)
    assert (undo(estate, update), register(estate)) == ("conflict", before)


def test_only_the_communitys_clerk_enters_an_update_at_once(estate, family):
    codes = [enter(estate, "household_move", by=each)["code"] for each in (WORKER, FOREIGNER)]
    assert (codes, len(homes(estate))) == (["forbidden", "unknown_household"], 3)


@pytest.mark.parametrize("leaves", [False, True])
def test_somebody_moves_on_the_day_of_her_registration(estate, far_home, leaves):
    person = UUID(do(estate, registering(HOME, since=today(estate), relation="head"))[0]["person_id"])
    before, to = register(estate), None if leaves else far_home
    update = entered(estate, "move_out", person_id=person, on=today(estate), destination=to)
    assert homes(estate) == ({} if leaves else {person: (far_home, "head")})
    assert (undo(estate, update), register(estate)) == ("undone", before)


def test_a_sale_enters_an_unknown_buyer_moves_the_occupants_out_and_is_undone(estate, family):
    buy(estate, FAMILY["head"], FAMILY["spouse"])
    firm = NewOwner(name="示例置业公司", is_organisation=True)
    before, update = register(estate), submit(estate, "sale", owners=(BUYER, firm), occupants_leave=True)
    assert BUYER.id_number not in repr(listed(estate))
    assert confirm(estate, update) == "confirmed"
    assert (set(owners(estate)), homes(estate)) == ({"孙*", firm.name}, {})
    assert (undo(estate, update), register(estate)) == ("undone", before)
    assert BUYER.name not in repr(listed(estate, CLERK))


def test_a_first_sale_adds_the_flat_and_its_undoing_removes_it(estate, family):
    before = register(estate)
    assert "area" in refusal(enter(estate, "sale", owners=(BUYER,)))
    update = buy(estate, FAMILY["child"])
    assert (len(homes(estate)), facts_of(estate, family["child"]).tenure) == (3, "owner")
    assert (undo(estate, update), register(estate)) == ("undone", before)


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"owners": ()}, "name of each"),
        ({"owners": (NewOwner(name="外地人"),)}, "ID number"),
        ({"owners": (replace(BUYER, id_number="123"),)}, "not valid"),
        ({"owners": (NewOwner(name=FAMILY["head"]),)}, "on record already"),
        ({"owners": (BUYER,), "on": date(2014, 1, 1)}, "check the date"),
    ],
)
def test_a_refused_sale_changes_nothing_and_says_why(estate, family, given, words):
    buy(estate, FAMILY["head"])
    before = register(estate)
    assert words in refusal(enter(estate, "sale", occupants_leave=True, **given))
    assert register(estate) == before


def test_sales_are_undone_in_reverse_order_even_within_one_day(estate, family):
    first = buy(estate, FAMILY["head"])
    second = buy(estate, FAMILY["spouse"])
    assert [undo(estate, each) for each in (first, second)] == ["conflict", "undone"]
    assert set(owners(estate)) == {"赵*"}


def test_the_death_of_a_head_and_owner_asks_for_the_new_head_and_the_heirs(estate, family):
    buy(estate, FAMILY["head"], FAMILY["spouse"])
    do(estate, correcting(family["head"], died_on=DAY))
    head, heir = questions(estate)["new_head"], questions(estate)["inheritance"]
    assert owners(estate) == {"赵*": True, "钱*": False}
    assert step(estate, updates.WithdrawRegisterUpdate, head.update_id, by=WORKER) == "conflict"
    confirm(estate, head.update_id, details=replace(head.details, person_id=family["child"]))
    confirm(estate, heir.update_id, details=replace(heir.details, owners=(BUYER,)))
    assert homes(estate) == {family["child"]: (HOME, "head"), family["spouse"]: (HOME, "parent")}
    assert (owners(estate), questions(estate)) == ({"孙*": False, "钱*": False}, {})
    assert [undo(estate, each.update_id) for each in (head, heir)] == ["undone", "undone"]
    assert set(questions(estate)) == {"new_head", "inheritance"}


def test_questions_close_when_the_death_is_undone_or_a_correction_answers_them(estate, family):
    buy(estate, FAMILY["head"])
    do(estate, correcting(family["head"], died_on=DAY))
    assert len(questions(estate)) == 2
    do(estate, correcting(family["head"], remove=("died_on",)))
    assert questions(estate) == {}
    do(estate, moving(family["head"], None, DAY))
    assert set(questions(estate)) == {"new_head"}
    do(estate, correcting(family["spouse"], relation="head"))
    close_answered(estate)
    assert questions(estate) == {}


def test_a_door_is_renumbered_on_record_and_a_clash_names_the_next_step(estate, family):
    def address():
        return tuple(rows(estate, f"SELECT name_zh, name_en FROM place WHERE code = '{HOME}'")[0])  # noqa: S608

    before = address()
    assert "move the household there" in refusal(enter(estate, "door_number", door="１０２室"))
    update = entered(estate, "door_number", door="109")
    try:
        assert address() == tuple(each.replace("101", "109") for each in before)
        (shown,) = list_updates(estate, CLERK, ListRegisterUpdates(household=HOME)).items
        assert (shown.former_address.zh, len(homes(estate))) == (before[0], 3)
        assert not list_updates(estate, CLERK, ListRegisterUpdates(household=NEXT_DOOR)).items
    finally:
        undo(estate, update)
    assert address() == before


def test_a_deleted_member_leaves_the_update_of_the_others_standing(estate, family):
    update = submit(
        estate, "sale", owners=(BUYER,), occupants_leave=True, area_m2="60", note="赵小山去了外地"
    )
    assert "房屋出售" in repr(own_data(estate, family["child"]))
    with estate.writing(AS_CLERK) as uow:
        delete_person(uow, family["child"], at=uow.now)
    assert FAMILY["child"] not in repr(listed(estate, CLERK))
    assert (confirm(estate, update), homes(estate)) == ("confirmed", {})


@pytest.mark.parametrize(("days_ago", "told"), [(10, 2), (400, 0)])
def test_a_death_of_long_ago_is_asked_about_without_messages_or_reminders(estate, family, days_ago, told):
    buy(estate, FAMILY["head"])
    execute(estate, "UPDATE residence SET valid_from = '2015-01-01'")
    do(estate, correcting(family["head"], died_on=today(estate) - timedelta(days=days_ago)))
    before = len(sent(estate))
    assert set(questions(estate)) == {"new_head", "inheritance"}
    execute(estate, "UPDATE register_update SET due_at = due_at - interval '1 year'")
    remind_of_overdue(estate)
    news = [data_of(each).get("news") for each in sent(estate)[before:]]
    assert (news.count("asked"), news.count("overdue")) == (told, told)


def test_a_move_does_not_wait_for_the_questions_about_other_buildings(estate, family, far_home):
    do(estate, correcting(family["head"], died_on=DAY))
    assert set(questions(estate)) == {"new_head"}
    with estate.engine.begin() as holder:
        holder.exec_driver_sql("SELECT FROM register_update FOR UPDATE")
        with estate.writing(Context.for_system()) as uow:
            uow.connection.exec_driver_sql("SET LOCAL lock_timeout = '1s'")
            far = Whereabouts(far_home, "c01-g01", "c01")
            left = PersonChange(person_id=uuid4(), change=Change.MOVE_AWAY, before=far, after=None)
            ask_about_changes([left], uow)
