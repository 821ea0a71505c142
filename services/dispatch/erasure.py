"""Blacks out words in results, requests, notes and supervision, which may quote a report."""

from chassis.context import Context
from chassis.data.engine import Database
from chassis.processing.queries import answer_system
from contracts.dispatch.queries import EraseInOrders
from contracts.intake.views.erasure import Mark
from services.blackout import TextTable, black_out_case

_OF_ORDERS = "order_id IN (SELECT id FROM work_order WHERE case_id = :case_id)"
_TABLES = (
    TextTable("work_order", "id", ("denied_text", "ending", "parties")),
    TextTable("work_order_result", "id", ("text", "contact"), _OF_ORDERS),
    TextTable("work_order_statement", "id", ("text", "legal_basis"), _OF_ORDERS),
    TextTable("work_order_timeline", "position", ("detail",), _OF_ORDERS),
    TextTable("work_order_note", "note_id", ("text",)),
    TextTable("supervision", "case_id", ("text", "entries")),
)


def erase_in_orders(database: Database, context: Context, query: EraseInOrders) -> tuple[Mark, ...]:
    """Black out the texts of a case's orders, and return their marks."""
    with database.writing(context) as uow:
        return black_out_case(
            uow.connection, _TABLES, query.case_id, wording=query.wording, marks=query.marks
        )


QUERIES = (answer_system(EraseInOrders, erase_in_orders),)
