"""Queries on the accounts of communities, which are always public (居委会组织法, article 34)."""

from datetime import date
from typing import Any, NamedTuple

import msgspec
from sqlalchemy import Connection, RowMapping

from chassis.cursors import Cursors
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.governance.queries import GetAccounts, GetBooks, ListBalances
from contracts.governance.views.funds import Accounts, Balances, LedgerLine, TaskMoney
from contracts.vocabulary import Role
from services.governance import paging
from services.governance.funds import reads
from services.governance.reference.reorganisations import is_known
from services.governance.reference.supervisors import is_supervisor
from services.governance.task.repository import Tasks

_YEARS = range(2000, 2100)
_MASKED = dict.fromkeys(("purpose", "payee", "document"))


class _Cursor(NamedTuple):
    """The ledger position of the last line on a page."""

    position: int


_CURSORS = Cursors(_Cursor)


def list_balances(database: Database, _query: ListBalances) -> Balances:
    """Return each community's balance, and the totals received and paid."""
    with database.snapshot() as connection:
        year = to_local_day(cell_now(connection)).year
        received, paid = reads.sum_received_and_paid(connection)
        items = reads.list_balances(connection, **_compute_year_bounds(year))
    return Balances(year=year, received_fen=received, paid_fen=paid, items=items)


def get_accounts(database: Database, query: GetAccounts) -> Accounts:
    """Return a community's public accounts. Raises: NotFound, Invalid, MalformedCursor."""
    return _load_accounts(database, query, masked=True)


def get_books(database: Database, principal: Principal, query: GetBooks) -> Accounts:
    """Return a community's accounts including the details of payments to individuals.

    Raises: Forbidden, NotFound, Invalid, MalformedCursor.
    """
    is_own = principal.has(Role.COMMITTEE) and query.code in principal.communities
    if not is_own and not principal.has(Role.INSPECTOR):
        with database.reading() as connection:
            if not is_supervisor(connection, principal, query.code):
                raise Forbidden
    return _load_accounts(database, query, masked=False)


def _load_accounts(database: Database, query: GetAccounts | GetBooks, *, masked: bool) -> Accounts:
    """Load a community's accounts; if `masked` is true, hide the details of payments to individuals."""
    behind = _CURSORS.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.snapshot() as connection:
        if not is_known(connection, query.code):
            raise NotFound
        today = to_local_day(cell_now(connection))
        year = query.year or today.year
        if year not in _YEARS:
            raise Invalid(f"from {_YEARS[0]} to {_YEARS[-1]}", field="year")
        bounds = _compute_year_bounds(year)
        budget, party = reads.sum_budget(connection, query.code, **bounds)
        funds = reads.list_statements(connection, query.code, **bounds)
        tasks = _load_funded_tasks(connection, query.code, year, today)
        position = None if behind is None else behind.position
        rows = reads.list_lines(connection, query.code, **bounds, before=position, limit=limit + 1)
    lines, next_cursor = _CURSORS.page(rows, limit, lambda last: _Cursor(last["position"]))
    due = [(each, on_time) for each, on_time in tasks if each.funding_on.year == year]
    return Accounts(
        community=query.code,
        year=year,
        budget_fen=budget,
        party_fen=party,
        due_fen=sum(each.funding_fen if each.funding_on < today else on_time for each, on_time in due),
        on_time_fen=sum(on_time for _, on_time in due),
        funds=funds,
        tasks=tuple(each for each, _ in tasks),
        items=tuple(_build_ledger_line(each, masked=masked) for each in lines),
        next_cursor=next_cursor,
    )


def _load_funded_tasks(
    connection: Connection, community: str, year: int, today: date
) -> list[tuple[TaskMoney, int]]:
    """Return a year's funded tasks and any unsettled ones, each with the amount that arrived on time."""
    clause = "WHERE community = %(community)s AND funding_fen > 0 ORDER BY proposed_at DESC, id"
    tasks = Tasks.read(connection, clause, {"community": community})
    days: dict[Any, list[tuple[date, int, int]]] = {each.id: [] for each in tasks}
    for task_id, day, left, arrived in reads.sum_task_money_by_day(connection, list(days)):
        days[task_id].append((day, left, arrived))
    found = []
    for task in tasks:
        left, arrived = sum(each for _, each, _ in days[task.id]), sum(each for _, _, each in days[task.id])
        if not task.compute_promised_fen(arrived):
            continue
        money = TaskMoney(
            task_id=task.id,
            department=task.department,
            text=task.text,
            funding_fen=task.compute_promised_fen(arrived),
            funding_on=task.money_due_on,
            arrived_fen=arrived,
            left_fen=left,
            late=task.is_late(arrived, today),
            paused=task.paused,
        )
        if money.funding_on.year == year or (year == today.year and (left or arrived < money.funding_fen)):
            found.append((money, sum(each for day, _, each in days[task.id] if day <= money.funding_on)))
    return found


def _build_ledger_line(row: RowMapping, *, masked: bool) -> LedgerLine:
    line = msgspec.convert(row, LedgerLine)
    return msgspec.structs.replace(line, **_MASKED) if masked and row["to_person"] else line


def _compute_year_bounds(year: int) -> dict[str, date]:
    return {"since": date(year, 1, 1), "until": date(year + 1, 1, 1)}


QUERIES = (
    answer_anyone(ListBalances, list_balances),
    answer_anyone(GetAccounts, get_accounts),
    answer(GetBooks, get_books),
)
