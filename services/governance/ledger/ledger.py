"""Transfers between accounts, and the rules for them. Pure.

A transfer takes one amount from one account and gives it to another, so every entry balances. Accounts
outside of the communities go below zero: they show where the money has come from.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.governance.commands.funds import MOST_FEN, PARTY_PERCENT
from contracts.governance.views.funds import EntryKind, Fund
from services.governance.ledger.errors import NotEnoughMoney

# No code of a place has a colon.
DISTRICT, PAYEES = "outside:district", "outside:payees"
BUDGET = (Fund.WORK, Fund.PARTY)


class Account(NamedTuple):
    """One fund of a holder; each task has an account of its own."""

    holder: str
    fund: Fund
    task_id: UUID | None = None


class Transfer(msgspec.Struct, frozen=True, kw_only=True):
    """A line of an entry. The entry of a reorganisation has its id, and nobody who made it."""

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


Balances = Counter[Account]


def of_department(code: str) -> str:
    """Return a department as the holder of accounts."""
    return f"department:{code}"


def is_community(holder: str) -> bool:
    """Return whether a holder is a community or a street office."""
    return ":" not in holder


def checked(amount_fen: int) -> int:
    """Return an amount that can be moved. Raises: Invalid."""
    if not 1 <= amount_fen <= MOST_FEN:
        raise Invalid(field="amount_fen")
    return amount_fen


def budget_by_fund(amount_fen: int, party_percent: int) -> dict[Fund, int]:
    """Divide a work budget; Party-building gets its share rounded up. Raises: Invalid."""
    if not PARTY_PERCENT <= party_percent <= 100:  # noqa: PLR2004 - the whole
        raise Invalid(field="party_percent")
    party = -(-checked(amount_fen) * party_percent // 100)
    return {fund: part for fund, part in {Fund.WORK: amount_fen - party, Fund.PARTY: party}.items() if part}


def after(balances: Mapping[Account, int], transfers: Iterable[Transfer]) -> Balances:
    """Return the balances after transfers."""
    changed = Balances(balances)
    for each in transfers:
        changed[Account(each.giver, each.fund, each.task_id)] -= each.amount_fen
        changed[Account(each.taker, each.fund, each.task_id)] += each.amount_fen
    return changed


def check_covered(balances: Mapping[Account, int], transfers: Iterable[Transfer]) -> None:
    """Check that no community pays more than a fund holds. Raises: NotEnoughMoney."""
    for account, balance in after(balances, transfers).items():
        if balance < 0 and is_community(account.holder):
            raise NotEnoughMoney(fund=account.fund, balance_fen=balances.get(account, 0))


def divided(amount_fen: int, parts: Mapping[str, int]) -> dict[str, int]:
    """Divide an amount without losing a fen: those with the largest remainders get one more."""
    whole = sum(parts.values())
    shares = {taker: amount_fen * part // whole for taker, part in parts.items()}
    by_remainder = sorted(parts, key=lambda taker: (-(amount_fen * parts[taker] % whole), taker))
    for taker in by_remainder[: amount_fen - sum(shares.values())]:
        shares[taker] += 1
    return shares
