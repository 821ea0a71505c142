"""Read-only queries on the ledger. A period runs from `since` up to, but not including, `until`."""

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, equals_any, fetch_values
from contracts.governance.views.funds import Balance, FundStatement
from services.governance.ledger.repository import ledger, posting

_OUTSIDE = sa.text("""
SELECT coalesce(-sum(amount_fen) FILTER (WHERE holder <> 'outside:payees'), 0)::bigint,
       coalesce(sum(amount_fen) FILTER (WHERE holder = 'outside:payees'), 0)::bigint
FROM posting WHERE holder LIKE '%:%'
""")
# A reversal is subtracted from the side of the entry that it reverses.
_STATEMENTS = sa.text("""
SELECT fund, coalesce(sum(amount_fen) FILTER (WHERE day < :since), 0)::bigint AS opening_fen,
       coalesce(sum(amount_fen) FILTER (WHERE in_period AND side = 'received'), 0)::bigint AS received_fen,
       coalesce(-sum(amount_fen) FILTER (WHERE in_period AND side = 'paid'), 0)::bigint AS paid_fen,
       coalesce(sum(amount_fen) FILTER (WHERE in_period AND side = 'moved'), 0)::bigint AS transferred_fen,
       coalesce(sum(amount_fen) FILTER (WHERE day < :until), 0)::bigint AS closing_fen
FROM unnest(ARRAY['work', 'party', 'task']) WITH ORDINALITY AS funds (fund, rank)
LEFT JOIN (
    SELECT fund, day, amount_fen, day >= :since AND day < :until AS in_period,
           CASE WHEN kind = 'reorganisation' THEN 'moved'
                WHEN kind IN ('budget', 'arrival') THEN 'received' ELSE 'paid' END AS side
    FROM posting WHERE holder = ANY(:communities) AND (other = holder OR other <> ALL(:communities))
) AS own USING (fund)
GROUP BY fund, rank ORDER BY rank
""")
# Other holders have a prefix, such as `department:` or `outside:`.
_OF_A_COMMUNITY = posting.c.holder.not_like("%:%")
_IS_REVERSED = sa.exists().where(ledger.c.reverses == posting.c.entry_id)
_LINES = sa.select(
    *posting.c["position", "entry_id", "day", "kind", "fund", "amount_fen"],
    *posting.c["purpose", "payee", "to_person", "document", "reverses"],
    sa.case(
        (posting.c.other.not_like("outside:%"), sa.func.replace(posting.c.other, "department:", ""))
    ).label("other"),
    _IS_REVERSED.label("is_reversed"),
).order_by(posting.c.position.desc())


def sum_received_and_paid(connection: Connection) -> tuple[int, int]:
    """Return the total that all communities have received from outside, and the total that they have paid."""
    received, paid = connection.execute(_OUTSIDE).one()
    return received, paid


def list_balances(connection: Connection, *, since: date, until: date) -> tuple[Balance, ...]:
    """Return each community's current balance, and its budget for a period."""
    query = sa.select(
        posting.c.holder.label("community"),
        _sum_fen(_is_budget(since, until)).label("budget_fen"),
        _sum_fen().label("balance_fen"),
    ).where(_OF_A_COMMUNITY)
    return tuple(
        fetch_values(connection, Balance, query.group_by(posting.c.holder).order_by(posting.c.holder))
    )


def sum_budget(connection: Connection, community: str, *, since: date, until: date) -> tuple[int, int]:
    """Return a community's whole budget for a period, and the part of it that is the party fund."""
    query = sa.select(_sum_fen(), _sum_fen(posting.c.fund == "party"))
    whole, party = connection.execute(
        query.where(posting.c.holder == community, _is_budget(since, until))
    ).one()
    return whole, party


def list_statements(
    connection: Connection, *communities: str, since: date, until: date
) -> tuple[FundStatement, ...]:
    """Return the statement of each fund for a period, summed over the given communities.

    Transfers between these communities are left out.
    """
    params = {"communities": list(communities), "since": since, "until": until}
    return tuple(fetch_values(connection, FundStatement, _STATEMENTS, params))


def find_first_change(
    connection: Connection, communities: Sequence[str], *, until: date, after: datetime
) -> datetime:
    """Return when the books for the days before `until` were first changed after the time `after`.

    This tells since when a report that was posted at `after` has been out of date. If nothing was recorded
    for those days since then, return `after`.
    """
    query = sa.select(sa.func.min(posting.c.recorded_at)).where(
        equals_any(posting.c.holder, communities), posting.c.day < until, posting.c.recorded_at > after
    )
    return connection.scalar(query) or after


def list_lines(
    connection: Connection, community: str, *, since: date, until: date, before: int | None, limit: int
) -> Sequence[sa.RowMapping]:
    """Return a community's ledger lines in a period, newest first; `before` is a position in the ledger."""
    query = _LINES.where(posting.c.holder == community, _is_in_period(since, until)).limit(limit)
    if before is not None:
        query = query.where(posting.c.position < before)
    return connection.execute(query).mappings().all()


def sum_task_money_by_day(
    connection: Connection, task_ids: Sequence[UUID]
) -> Sequence[tuple[UUID, date, int, int]]:
    """Return one row for each task and day, with the change of the balance and the money that arrived."""
    has_arrived = sa.and_(posting.c.kind == "arrival", posting.c.reverses.is_(None), ~_IS_REVERSED)
    query = (
        sa.select(posting.c.task_id, posting.c.day, _sum_fen(), _sum_fen(has_arrived))
        .where(equals_any(posting.c.task_id, task_ids), _OF_A_COMMUNITY)
        .group_by(posting.c.task_id, posting.c.day)
    )
    return connection.execute(query).all()


def _sum_fen(*conditions: Condition) -> sa.ColumnElement[int]:
    """Build the sum of the amounts that meet the conditions; it is 0 if there are none."""
    return sa.cast(sa.func.coalesce(sa.func.sum(posting.c.amount_fen).filter(*conditions), 0), sa.BigInteger)


def _is_in_period(since: date, until: date) -> Condition:
    return sa.and_(posting.c.day >= since, posting.c.day < until)


def _is_budget(since: date, until: date) -> Condition:
    return sa.and_(_is_in_period(since, until), posting.c.kind == "budget")
