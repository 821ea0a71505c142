"""The ledger in PostgreSQL. Its rows never change."""

from collections.abc import Iterable, Sequence
from typing import Any
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.table_store import TableJournal
from contracts.governance.views.funds import EntryKind, Fund
from services.governance.ledger.ledger import Account, Balances, Transfer, apply_transfers

metadata = sa.MetaData()

ledger = sa.Table(
    "ledger",
    metadata,
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("entry_id", sa.UUID, nullable=False),
    sa.Column("day", sa.Date, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("giver", sa.Text, nullable=False),
    sa.Column("taker", sa.Text, nullable=False),
    sa.Column("fund", sa.Text, nullable=False),
    sa.Column("amount_fen", sa.BigInteger, nullable=False),
    sa.Column("task_id", sa.UUID),
    sa.Column("purpose", sa.Text),
    sa.Column("payee", sa.Text),
    sa.Column("to_person", sa.Boolean, nullable=False),
    sa.Column("document", sa.Text),
    sa.Column("reverses", sa.UUID),
    sa.Column("made_by", sa.UUID),
    sa.Column("recorded_at", sa.TIMESTAMP(timezone=True)),
    *(sa.Index(f"ledger_by_{each}", each) for each in ("entry_id", "giver", "taker", "task_id", "reverses")),
)
# A view that has each transfer twice: as it is for its giver, and for its taker. It has a reversal on the
# day and in the books of the entry that it reverses; an heir's is followed by a transfer between the two.
posting = sa.table(
    "posting",
    sa.column("holder", sa.Text),
    sa.column("other", sa.Text),
    *(sa.column(each.name, each.type) for each in ledger.c if each.name not in {"giver", "taker", "made_by"}),
)

_ALONE = "SELECT pg_advisory_xact_lock(20120602)"
_BALANCES = """
SELECT holder, fund, task_id, sum(amount_fen)::bigint FROM posting WHERE holder = ANY(%(holders)s)
AND position < ALL(SELECT position FROM posting WHERE entry_id = %(before)s) GROUP BY 1, 2, 3
"""
_CLOSING = """
SELECT holder, fund, task_id, sum(amount_fen)::bigint FROM posting
WHERE holder = ANY(%(holders)s) AND day < make_date(%(year)s + 1, 1, 1) GROUP BY 1, 2, 3
"""
_ABOUT = "WHERE %(id)s IN (entry_id, reverses, task_id) ORDER BY position"


class Ledger(TableJournal[Transfer], table=ledger):
    """The ledger, including the unsaved entries of earlier commands in this unit of work."""

    def lock(self) -> None:
        """Take the lock that serialises all changes to money, tasks and communities."""
        direct.execute(self.connection, _ALONE, {})

    def read_balances(self, holders: Iterable[str]) -> Balances:
        """Return the balances of these holders."""
        wanted = set(holders)
        now = apply_transfers(read_stored_balances(self.connection, wanted), (*self._kept, *self._staged))
        return Balances({account: balance for account, balance in now.items() if account.holder in wanted})

    def read_closing_balances(self, holders: Iterable[str], year: int) -> Balances:
        """Return the balances of these holders at the end of a year."""
        wanted = set(holders)
        stored = _to_balances(direct.rows(self.connection, _CLOSING, {"holders": list(wanted), "year": year}))
        then = apply_transfers(
            stored, (each for each in (*self._kept, *self._staged) if each.day.year <= year)
        )
        return Balances({account: balance for account, balance in then.items() if account.holder in wanted})

    def list_transfers(self, key: UUID) -> list[Transfer]:
        """Return the transfers that belong to `key`, including unsaved transfers.

        `key` is the id of a task or of a ledger entry. An entry's reversals are included.
        """
        unwritten = (*self._kept, *self._staged)
        new = (each for each in unwritten if key in (each.entry_id, each.reverses, each.task_id))
        return [*list_stored_transfers(self.connection, key), *new]

    def sum_arrived_fen(self, task_id: UUID) -> int:
        """Return how much has arrived for a task."""
        arrivals = (each for each in self.list_transfers(task_id) if each.kind is EntryKind.ARRIVAL)
        return sum(-each.amount_fen if each.reverses else each.amount_fen for each in arrivals)


def read_stored_balances(
    connection: Connection, holders: Iterable[str], *, before: UUID | None = None
) -> Balances:
    """Return the stored balances of these account holders.

    If `before` names a ledger entry, return the balances as they were before that entry.
    """
    return _to_balances(direct.rows(connection, _BALANCES, {"holders": list(holders), "before": before}))


def _to_balances(rows: Iterable[Sequence[Any]]) -> Balances:
    return Balances(
        {Account(holder, Fund(fund), task_id): balance for holder, fund, task_id, balance in rows}
    )


def list_stored_transfers(connection: Connection, key: UUID | None) -> list[Transfer]:
    """Return the stored transfers that belong to `key`.

    `key` is the id of a task or of a ledger entry. An entry's reversals are included.
    """
    return [] if key is None else Ledger.read(connection, _ABOUT, {"id": key})
