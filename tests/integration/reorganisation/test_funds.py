"""费随事转: the ledger, the money of tasks, and who sees a payment to a person."""

from datetime import date, timedelta
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.local_time import get_day_start
from chassis.principal import INHERITED, WINDOW
from chassis.refusal import Forbidden
from contracts.governance.commands import funds as asks
from contracts.governance.commands.tasks import ProposeTask
from contracts.governance.queries import GetAccounts, GetBooks, ListBalances, ListTasks
from contracts.governance.views.funds import Fund
from contracts.registry.commands.committees import RecordSupervisors
from contracts.registry.views.committees import ChoosingAssembly
from contracts.registry.views.electors import PublishedPerson
from tests.integration.reorganisation.town import plan

COMMITTEE = "committee-east"


def payment(amount_fen, fund=Fund.WORK, **more):
    given = {"purpose": "活动室换灯", "payee": "五金商店", "to_person": False, "document": "记12"} | more
    return asks.RecordSpending(
        command_id=uuid4(), entry_id=uuid4(), fund=fund, amount_fen=amount_fen, **given
    )


def codes(answers):
    return [each.get("code") for each in answers]


def closing(town, code="east", **asked):
    return {each.fund: each.closing_fen for each in town.ask(GetAccounts(code=code, **asked)).funds}


def a_task(town, funding_fen=50_000, **more):
    key = uuid4()
    asked = {"community": "east", "item": "mediation", "text": "调解漏水纠纷", "due_on": date(2031, 1, 1)}
    town.does("officer-sfj", ProposeTask, task_id=key, funding_fen=funding_fen, **asked, **more)
    return key


def arrival(town, task_id, amount_fen, by=COMMITTEE):
    return town.tries(
        by, asks.RecordArrival, entry_id=uuid4(), task_id=task_id, amount_fen=amount_fen, document="回单"
    )


def test_thirty_percent_of_a_work_budget_are_for_party_building_alone(town):
    town.grant("east", 1001)
    assert closing(town) == {"work": 700, "party": 301, "task": 0}
    assert codes(town.send(COMMITTEE, payment(701), payment(400), payment(301), payment(300))) == [
        "not_enough_money",
        None,
        "not_enough_money",
        None,
    ]
    less = {"entry_id": uuid4(), "community": "east", "amount_fen": 100, "document": "通知"}
    assert town.tries("dispatcher", asks.GrantBudget, party_percent=29, **less)["code"] == "invalid"
    assert town.tries(COMMITTEE, asks.GrantBudget, **less)["code"] == "forbidden"
    found = town.ask(ListBalances())
    assert (found.received_fen, found.paid_fen, town.balances()) == (1001, 700, {"east": 301})
    assert town.rows("governance", "SELECT sum(amount_fen) FROM posting") == [(0,)]


def test_decembers_money_that_is_entered_in_january_stays_in_decembers_accounts(town):
    task, december = a_task(town), date(town.today.year, 12, 30)
    arrival(town, task, 50_000)
    town.wait((december - town.today).days + 6)
    town.grant("east", 1000)
    late = {"amount_fen": 1000, "document": "通知", "day": december}
    town.does("dispatcher", asks.GrantBudget, entry_id=uuid4(), community="east", **late)
    town.does(COMMITTEE, asks.ReturnMoney, entry_id=uuid4(), task_id=task, **late)
    # The second would be covered by January's grant alone.
    answers = town.send(COMMITTEE, *(payment(each, day=december) for each in (600, 101, 40)), payment(101))
    assert codes(answers) == [None, "invalid", None, None]
    assert answers[1]["fields"] == {"field": "day"}
    assert closing(town, year=december.year) == {"work": 60, "party": 300, "task": 49_000}
    assert closing(town) == {"work": 659, "party": 600, "task": 49_000}


def test_an_entry_is_dated_neither_tomorrow_nor_before_last_year(town):
    first = date(town.today.year - 1, 1, 1)
    days = (town.today + timedelta(days=1), first - timedelta(days=1), first, town.today)
    given = {"community": "east", "amount_fen": 100, "document": "通知"}
    tried = [town.tries("dispatcher", asks.GrantBudget, entry_id=uuid4(), day=day, **given) for day in days]
    assert codes(tried) == ["invalid", "invalid", None, None]


def test_a_wrong_entry_is_reversed_once_and_never_changed(town):
    granted = UUID(town.grant("east", 1000)["entry_id"])
    wrong = payment(600)
    town.send(COMMITTEE, wrong)

    def reverse(by, key):
        return town.tries(by, asks.ReverseEntry, entry_id=uuid4(), reverses=key, reason="录错了").get("code")

    assert (reverse("dispatcher", granted), reverse(COMMITTEE, granted)) == ("not_enough_money", "not_found")
    assert [reverse(by, wrong.entry_id) for by in ("committee-west", COMMITTEE, COMMITTEE)] == [
        "not_found",
        None,
        "conflict",
    ]
    work = town.ask(GetAccounts(code="east")).funds[0]
    assert (work.received_fen, work.paid_fen, work.closing_fen) == (700, 0, 700)
    assert (reverse("dispatcher", granted), town.ask(GetAccounts(code="east")).budget_fen) == (None, 0)
    with pytest.raises(sa.exc.DBAPIError, match="reversed, not changed"):
        town.rows("governance", "DELETE FROM ledger RETURNING 1")


def test_a_task_whose_money_is_late_may_be_paused_until_all_of_it_has_come(town):
    task = a_task(town, funding_on=town.today + timedelta(days=5))
    arrival(town, task, 20_000)
    town.wait(5)
    assert town.tries(COMMITTEE, asks.PauseTask, task_id=task)["code"] == "money_not_late"
    town.wait(1)
    town.does(COMMITTEE, asks.PauseTask, task_id=task)
    assert [each.paused for each in town.ask(ListTasks(department="SFJ")).items] == [True]
    assert town.ask(ListTasks(department="CGJ")).items == ()
    tried = [
        arrival(town, task, 30_001),
        arrival(town, task, 30_000, "committee-west"),
        arrival(town, task, 30_000),
    ]
    assert codes(tried) == ["invalid", "not_found", None]
    found = town.ask(GetAccounts(code="east"))
    assert [(each.late, each.paused, each.left_fen) for each in found.tasks] == [(False, False, 50_000)]
    assert (found.on_time_fen, found.due_fen, found.budget_fen) == (20_000, 50_000, 0)


def test_money_without_a_day_is_late_after_thirty(town):
    a_task(town)
    town.wait(30)
    assert not town.ask(GetAccounts(code="east")).tasks[0].late
    town.wait(1)
    assert town.ask(GetAccounts(code="east")).tasks[0].late


def test_the_money_of_a_task_stays_with_it_over_the_year_and_a_reorganisation(town):
    task, other = a_task(town), a_task(town)
    arrival(town, task, 50_000)
    assert codes(
        town.send(COMMITTEE, payment(1, Fund.TASK, task_id=other), payment(45_000, Fund.TASK, task_id=task))
    ) == ["not_enough_money", None]
    town.wait(365)
    town.reorganise(plan(moved={"east-1": "north"}, ended={"east": "west"}))
    assert (closing(town, year=2030)["task"], closing(town)["task"], closing(town, "west")["task"]) == (
        5000,
        0,
        5000,
    )
    town.does(
        "committee-west", asks.ReturnMoney, entry_id=uuid4(), task_id=task, amount_fen=5000, document="回单"
    )
    assert town.balances() == {}
    late = {"entry_id": uuid4(), "community": "east", "amount_fen": 100, "document": "通知"}
    assert town.tries("dispatcher", asks.GrantBudget, **late)["code"] == "not_found"


def test_of_a_payment_to_a_person_everybody_sees_the_amount_alone(town):
    town.grant("east", 1000)
    paid = payment(500, purpose="慰问王大娘", payee="王大娘", document="王大娘收条", to_person=True)
    town.send(COMMITTEE, paid)
    town.does(COMMITTEE, asks.ReverseEntry, entry_id=uuid4(), reverses=paid.entry_id, reason="王大娘没有领")
    public = town.ask(GetAccounts(code="east", limit=3))
    assert [each.amount_fen for each in public.items] == [500, -500, 300]
    assert [
        each.amount_fen for each in town.ask(GetAccounts(code="east", cursor=public.next_cursor)).items
    ] == [700]
    assert "王" not in repr(public)
    for login in (COMMITTEE, "inspector"):
        assert town.ask(GetBooks(code="east"), login).items[1].payee == "王大娘"
    for login in ("committee-west", "clerk-east", "dispatcher", "operator", "resident"):
        with pytest.raises(Forbidden):
            town.ask(GetBooks(code="east"), login)


def test_supervisors_read_the_books_of_their_community_until_they_are_replaced(town):
    town.grant("east", 1000)
    town.send(COMMITTEE, payment(500, payee="王大娘", to_person=True))
    people = [town.resident(each) for each in ("east-1a", "east-1b", "east-2a", "east-2b")]

    def choose(chosen):
        assembly = ChoosingAssembly(
            community="east", held_at=get_day_start(town.today), has_passed=True, is_certified=False
        )
        found = tuple(PublishedPerson(person_id=each.account, name="") for each in chosen)
        members = tuple(each.person_id for each in found)
        town.does(
            COMMITTEE,
            RecordSupervisors,
            assembly_id=UUID(int=1),
            members=members,
            found_assembly=assembly,
            found_persons=found,
        )
        town.deliver()

    choose(people[:3])
    assert town.ask(GetBooks(code="east"), people[0]).items[0].payee == "王大娘"
    choose(people[1:])
    at_window = replace(people[1], scope={WINDOW: ""})
    for code, reader in (("east", people[0]), ("west", people[1]), ("east", at_window)):
        with pytest.raises(Forbidden):
            town.ask(GetBooks(code=code), reader)


def test_only_its_own_committee_moves_the_money_of_a_task(town):
    key = a_task(town)
    town.wait(40)
    money = {"task_id": key, "amount_fen": 100, "document": "回单"}
    spent = money | {"fund": Fund.TASK, "purpose": "调解员补贴", "payee": "调解室", "to_person": False}
    steps = (
        (asks.PauseTask, lambda: {"task_id": key}),
        (asks.RecordArrival, lambda: money | {"entry_id": uuid4(), "amount_fen": 200}),
        (asks.RecordSpending, lambda: spent | {"entry_id": uuid4()}),
        (asks.ReturnMoney, lambda: money | {"entry_id": uuid4()}),
    )
    others = (
        "committee-west",
        "clerk-east",
        "worker-east-1",
        "resident",
        "officer-sfj",
        "dispatcher",
        "operator",
    )
    for command, fields in steps:
        assert {town.tries(by, command, **fields()).get("code") for by in others} == {
            "forbidden",
            "not_found",
        }
        town.does(COMMITTEE, command, **fields())


def test_a_stored_reversal_of_january_counts_in_the_december_of_its_entry(town):
    town.grant("east", 1000)
    town.send(COMMITTEE, payment(600))
    town.wait(365)
    with town.databases["governance"].engine.begin() as connection:
        connection.exec_driver_sql("""
            INSERT INTO ledger (entry_id, day, kind, giver, taker, fund, amount_fen, to_person, reverses)
            SELECT gen_random_uuid(), '2031-01-05', kind, taker, giver, fund, amount_fen, false, entry_id
            FROM ledger WHERE kind = 'spending'
        """)
    years = [town.ask(GetAccounts(code="east", year=each)) for each in (2030, 2031)]
    assert [(each.funds[0].paid_fen, len(each.items)) for each in years] == [(0, 4), (0, 0)]


def test_a_reversal_does_not_overdraw_the_year_of_its_entry(town):
    granted = UUID(town.grant("east", 1000)["entry_id"])
    town.send(COMMITTEE, payment(600))
    town.wait(365)
    town.grant("east", 1000)
    answer = town.tries("dispatcher", asks.ReverseEntry, entry_id=uuid4(), reverses=granted, reason="录错了")
    assert (answer["code"], answer["fields"]) == ("invalid", {"field": "reverses"})


def test_the_heir_reverses_an_arrival_of_the_year_before_the_merger(town):
    wrong = UUID(arrival(town, a_task(town), 50_000)["entry_id"])
    town.wait(365)
    town.reorganise(plan(ended={"east": "west"}))
    heir = replace(town.who("committee-west"), scope={"community": "west", INHERITED: "east"})
    town.does(heir, asks.ReverseEntry, entry_id=uuid4(), reverses=wrong, reason="录错了")
    assert {closing(town, code, year=year)["task"] for code in ("east", "west") for year in (2030, 2031)} == {
        0
    }
