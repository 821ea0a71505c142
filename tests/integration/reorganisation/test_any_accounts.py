"""Whatever is paid, reversed and reorganised, the accounts of every period add up."""

from collections import Counter
from datetime import date, timedelta
from itertools import pairwise, product
from uuid import uuid4

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from chassis.principal import INHERITED, Principal
from contracts.governance.commands.funds import GrantBudget, ReverseEntry
from contracts.governance.queries import GetAccounts
from services.governance.funds.reads import list_statements
from tests.integration.reorganisation.test_funds import payment
from tests.integration.reorganisation.town import COMMUNITIES, Town, plan

PLANS = {
    "split": plan(moved={"east-1": "north"}),
    "merger": plan(ended={"east": "west"}),
    "second merger": plan(ended={"west": "north"}),
}
QUARTERS = [date(year, month, 1) for year in range(2029, 2036) for month in (1, 4, 7, 10)]
# What happens, how many days later, to which community or entry, how many fen, and how many days ago.
STEPS = st.tuples(
    st.sampled_from(("pay", "pay", "reverse", "reverse", "grant", *PLANS)),
    st.sampled_from((0, 40, 130)),
    st.integers(0, 5),
    st.integers(1, 900),
    st.sampled_from((0, 100)),
)


class Books:
    """A town, and the entries that it has accepted and not reversed."""

    def __init__(self, databases):
        self.town, self.entries = Town(databases), []
        self.heirs, self.plans = {each: each for each in COMMUNITIES}, dict(PLANS)
        for index in range(len(COMMUNITIES)):
            self.step("grant", 0, index, 5000, 0)

    def committee(self, code):
        heir = self.heirs[code]
        ended = " ".join(each for each, to in self.heirs.items() if to == heir != each)
        scope = {"community": heir, INHERITED: ended}
        return Principal(subject=str(uuid4()), roles=frozenset({"committee"}), scope=scope)

    def step(self, what, later, index, fen, ago):
        if later:
            self.town.wait(later)
        code, day = self.heirs[COMMUNITIES[index % 3]], self.town.today - timedelta(days=ago)
        ids = {"command_id": uuid4(), "entry_id": uuid4()}
        if what == "pay":
            self.record(what, code, self.committee(code), payment(fen, day=day))
        elif what == "grant":
            grant = GrantBudget(**ids, community=code, amount_fen=fen, document="通知", day=day)
            self.record(what, code, "dispatcher", grant)
        elif what == "reverse" and self.entries:
            kind, code, wrong = entry = self.entries[-1 - index % len(self.entries)]
            by = self.committee(code) if kind == "pay" else "dispatcher"
            if (
                "code"
                not in self.town.send(by, ReverseEntry(**ids, reverses=wrong.entry_id, reason="录错了"))[0]
            ):
                self.entries.remove(entry)
        elif what in self.plans and self.heirs["west"] == "west":
            planned = self.plans.pop(what)
            self.town.reorganise(planned)
            for ended in planned.ended:
                self.plans.pop("split", None)
                self.heirs = {
                    each: ended.heir if to == ended.place else to for each, to in self.heirs.items()
                }

    def record(self, what, code, by, command):
        if "code" not in self.town.send(by, command)[0]:
            self.entries.append((what, code, command))

    def total(self, what, code, since, until):
        found = (each for *about, each in self.entries if about == [what, code])
        return sum(each.amount_fen for each in found if since <= each.day < until)


@pytest.mark.slow
@settings(max_examples=10, deadline=None)
@given(steps=st.lists(STEPS, min_size=5, max_size=10))
@example(
    steps=[
        ("pay", 130, 0, 900, 0),
        ("pay", 130, 0, 500, 0),
        ("reverse", 130, 0, 1, 0),
        ("split", 0, 0, 1, 0),
        ("merger", 0, 0, 1, 0),
        ("second merger", 130, 0, 1, 0),
        ("reverse", 130, 0, 1, 0),
    ]
)
def test_each_period_opens_as_the_last_closed_and_counts_only_its_own_true_entries(three, steps):
    books = Books(three)
    for each in steps:
        books.step(*each)
    periods = [each for each in pairwise(QUARTERS) if each[0] <= books.town.today]
    closing = Counter()
    with three["governance"].reading() as connection:
        for code, (since, until) in product(COMMUNITIES, periods):
            funds = list_statements(connection, code, since=since, until=until)
            assert sum(each.paid_fen for each in funds) == books.total("pay", code, since, until)
            assert sum(each.received_fen for each in funds) == books.total("grant", code, since, until)
            for each in funds:
                assert each.opening_fen == closing[code, each.fund]
                assert min(each.paid_fen, each.received_fen) >= 0
                closing[code, each.fund] += each.received_fen - each.paid_fen + each.transferred_fen
                assert each.closing_fen == closing[code, each.fund]
    assert not any(fen for (code, _), fen in closing.items() if books.heirs[code] != code)
    for code, year in product(COMMUNITIES, range(2029, books.town.today.year + 1)):
        granted = books.total("grant", code, date(year, 1, 1), date(year + 1, 1, 1))
        assert books.town.ask(GetAccounts(code=code, year=year)).budget_fen == granted
