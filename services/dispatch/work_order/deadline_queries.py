"""The query for the deadline ledger of a case."""

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.dispatch.queries import GetLedger
from contracts.dispatch.views import DeadlineView, Ledger
from services.dispatch.work_order import reads
from services.dispatch.work_order.visibility import may_follow, sees_party

_LEDGER = sa.text(
    "SELECT order_id, cycle, party, due_at, reason, granted_at AS recorded_at, calendar_version, provisional "
    "FROM deadline WHERE case_id = :case_id ORDER BY seq"
)


def list_deadlines_of_case(database: Database, principal: Principal, query: GetLedger) -> Ledger:
    """Return a case's deadlines, oldest first, for the orders and parties that the caller may see."""
    with database.reading() as connection:
        found = {each.order.id: each for each in reads.list_of_case(connection, query.case_id)}
        rows = connection.execute(_LEDGER, {"case_id": query.case_id}).mappings().all()
    seen = {order_id: each.order for order_id, each in found.items() if may_follow(principal, each)}
    items = tuple(
        msgspec.convert(row, DeadlineView)
        for row in rows
        if row["order_id"] in seen and sees_party(principal, seen[row["order_id"]], row["party"])
    )
    return Ledger(case_id=query.case_id, items=items)


QUERIES = (answer(GetLedger, list_deadlines_of_case),)
