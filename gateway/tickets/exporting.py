"""Fetches the results of tickets from intake and dispatch, for the workbook that goes back to the city."""

from collections.abc import Sequence
from datetime import date
from functools import cache
from uuid import UUID, uuid4

from msgspec.structs import replace

from contracts.dispatch.queries import ListLatestResults
from contracts.intake.hotline_queries import FindTicketResults
from contracts.intake.ticket_imports import SheetCause
from contracts.intake.views.hotline import WITH_RESULT, TicketCase, TicketResults, normalise_ticket_number
from contracts.registry.events import Tier
from contracts.registry.queries.district import GetDistrict
from contracts.registry.queries.reference import ListCategories, ListDepartments, ListPlaces
from gateway.app_services import send_query
from gateway.tickets import planning, reply_text, workbook
from gateway.tickets.labels import Labels, build_labels
from gateway.tickets.sheet import Sheet

# This many of the longest results still fit into one message.
_BATCH_SIZE = 500


def export_sheet(sheet: Sheet) -> bytes:
    """Return a sheet of tickets as a workbook with the result of each."""
    planned = planning.fetch_plan(sheet, with_dangers=False)
    tickets = [planned.tickets[line.number] for line in planned.sheet.lines]
    found = send_query(FindTicketResults(tickets=tuple(each.number for each in tickets)))
    known = {normalise_ticket_number(each.ticket): each for each in found.items}
    cells = _build_cells(found)
    causes = {each.row: each.cause for each in planned.plan.faults}
    # If rows share a ticket number, the result goes to the row that an import accepts, or else to the first.
    ranked = sorted(tickets, key=lambda each: causes.get(each.row) not in {None, SheetCause.OTHER_TEXT})
    owners = {normalise_ticket_number(each.number): each.row for each in reversed(ranked)}
    returning = (row for row in owners.values() if row in planned.returns and planned.matches[row].case_id)
    rejected = {each.row for each in planning.fetch_changes(planned, returning, uuid4()) if each.returned}
    written = {}
    for each in tickets:
        key = normalise_ticket_number(each.number)
        cause = causes.get(each.row)
        if cause is None and planned.matches[each.row].other_text is not None:
            cause = SheetCause.OTHER_TEXT
        if key in known and owners[key] == each.row and cause is not SheetCause.OTHER_TEXT:
            written[each.row] = workbook.format_new_return(known[key]) if each.row in rejected else cells[key]
        else:
            written[each.row] = workbook.format_not_imported(cause)
    return workbook.write_into_sheet(sheet, written, returned=planned.returns)


def export_day(day: date) -> bytes:
    """Return a workbook with the result of each ticket that was imported or returned on a day."""
    found = send_query(FindTicketResults(imported_on=day))
    numbers = {normalise_ticket_number(each.ticket): each.ticket for each in found.items}
    cells = _build_cells(found)
    return workbook.write_list({numbers[key]: cells[key] for key in sorted(numbers)})


def fetch_findings(found: TicketResults) -> dict[UUID, str]:
    """Return what was found and done for each ticket by case id, without results that were sent back."""
    texts = _fetch_results(sorted({each.handled_as for each in found.items if each.state in WITH_RESULT}))

    def describe(ticket: TicketCase) -> str:
        if withdrawal := found.withdrawals.get(ticket.case_id):
            return withdrawal.text
        if ticket.refusal:
            return f"不予受理：{workbook.REFUSALS[ticket.refusal]}"
        has_result = ticket.state in WITH_RESULT and not ticket.is_rejected
        text = texts.get(ticket.handled_as, "") if has_result else ""
        return text and "\n更正：".join((text, *ticket.corrections))

    return {each.case_id: describe(each) for each in found.items}


def _build_cells(found: TicketResults) -> dict[str, tuple[str, ...]]:
    """Return the cells of each ticket's result and reply, by its key."""
    labels = _fetch_labels()
    findings = fetch_findings(found)
    cells = {}
    get_district = cache(lambda: send_query(GetDistrict()))
    for ticket in found.items:
        record, result = found.replies[ticket.case_id], findings[ticket.case_id]
        # Use the edited reply as the result too, so that text which the hotline has removed is not exported.
        if record.current and not ticket.refusal and result not in record.current.text:
            result = reply_text.remove_frame(record.current.text, get_district())
        if withdrawal := found.withdrawals.get(ticket.case_id):
            of_case = workbook.format_withdrawal(ticket, replace(withdrawal, text=result))
        else:
            of_case = workbook.format_result(ticket, labels, result=result)
        cells[normalise_ticket_number(ticket.ticket)] = (*of_case, *workbook.format_reply(ticket, record))
    return cells


def _fetch_labels() -> Labels:
    grids = send_query(ListPlaces(tier=Tier.GRID, ended=True))
    categories, departments = send_query(ListCategories()), send_query(ListDepartments())
    return build_labels(categories, departments, grids)


def _fetch_results(case_ids: Sequence[UUID]) -> dict[UUID, str]:
    """Return the latest result of each case."""
    texts: dict[UUID, str] = {}
    for start in range(0, len(case_ids), _BATCH_SIZE):
        texts |= send_query(ListLatestResults(case_ids=tuple(case_ids[start : start + _BATCH_SIZE]))).texts
    return texts
