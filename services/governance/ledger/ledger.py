"""Transfers between accounts, and their rules. Pure.

A transfer debits one account and credits another by the same amount, so every entry balances. Accounts
outside the communities go negative, which shows where the money came from.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.governance.commands.funds import MAX_FEN, PARTY_PERCENT
from contracts.governance.views.funds import EntryKind, Fund
from services.governance.ledger.errors import NotEnoughMoney

# No code of a place has a colon.
DISTRICT, PAYEES = "outside:district", "outside:payees"
BUDGET = (Fund.WORK, Fund.PARTY)


class Account(NamedTuple):
    """A ledger account: one fund of one holder. Each task has a separate account."""

    holder: str
    fund: Fund
    task_id: UUID | None = None


class Transfer(msgspec.Struct, frozen=True, kw_only=True):
    """One line of a ledger entry.

    If a reorganisation caused the transfer, `entry_id` is the reorganisation's id and `made_by` and
    `recorded_at` are None.
    """

    entry_id: UUID
    day: date
    kind: EntryKind
    giver: str
    taker: str
    fund: Fund
    amount_fen: int
    task_id: UUID | None = None
    purpose: str | None = None
    payee: str | None = None
    to_person: bool = False
    document: str | None = None
    reverses: UUID | None = None
    made_by: UUID | None = None
    recorded_at: datetime | None = None


Balances = Counter[Account]


def format_department_holder(code: str) -> str:
    """Return the account holder name of a department."""
    return f"department:{code}"


def is_community(holder: str) -> bool:
    """Return whether an account holder is a local unit: a community or a street office.

    The ledger treats a street office as a community, so this is true for both.
    """
    return ":" not in holder


def validate_amount(amount_fen: int) -> int:
    """Return an amount if it is within the allowed range. Raises: Invalid."""
    if not 1 <= amount_fen <= MAX_FEN:
        raise Invalid(f"more than 0 and at most {MAX_FEN // 100} yuan", field="amount_fen")
    return amount_fen


def check_day(day: date, today: date) -> None:
    """Check that a day is not in the future, and is in this year or the last. Raises: Invalid."""
    if not date(today.year - 1, 1, 1) <= day <= today:
        raise Invalid("choose today or an earlier day of this year or last", field="day")


def split_budget(amount_fen: int, party_percent: int) -> dict[Fund, int]:
    """Split a work budget by fund, rounding the Party-building share up. Raises: Invalid."""
    if not PARTY_PERCENT <= party_percent <= 100:  # noqa: PLR2004 - the whole
        raise Invalid(f"from {PARTY_PERCENT} to 100", field="party_percent")
    party = -(-validate_amount(amount_fen) * party_percent // 100)
    return {fund: part for fund, part in {Fund.WORK: amount_fen - party, Fund.PARTY: party}.items() if part}


def apply_transfers(balances: Mapping[Account, int], transfers: Iterable[Transfer]) -> Balances:
    """Return the balances after transfers."""
    changed = Balances(balances)
    for each in transfers:
        changed[Account(each.giver, each.fund, each.task_id)] -= each.amount_fen
        changed[Account(each.taker, each.fund, each.task_id)] += each.amount_fen
    return changed


def check_covered(balances: Mapping[Account, int], transfers: Iterable[Transfer]) -> None:
    """Check that the transfers overdraw no fund of a community. Raises: NotEnoughMoney."""
    for account, balance in apply_transfers(balances, transfers).items():
        if balance < 0 and is_community(account.holder):
            raise NotEnoughMoney(fund=account.fund, balance_fen=balances.get(account, 0))


def check_covered_at_year_end(closing: Mapping[Account, int], transfers: Sequence[Transfer]) -> None:
    """Check that transfers dated in a past year overdraw no balance at the end of that year.

    Raises: Invalid.
    """
    try:
        check_covered(closing, transfers)
    except NotEnoughMoney as error:
        if transfers[0].reverses:
            raise Invalid(
                "this money was spent in that year; first record the right entry, or reverse the payments",
                field="reverses",
            ) from error
        raise Invalid(
            "the fund did not hold so much at the end of that year; check the day", field="day"
        ) from error


def split_amount(amount_fen: int, parts: Mapping[str, int]) -> dict[str, int]:
    """Split an amount in proportion to `parts`; leftover fen go to the largest remainders."""
    whole = sum(parts.values())
    shares = {taker: amount_fen * part // whole for taker, part in parts.items()}
    by_remainder = sorted(parts, key=lambda taker: (-(amount_fen * parts[taker] % whole), taker))
    for taker in by_remainder[: amount_fen - sum(shares.values())]:
        shares[taker] += 1
    return shares
