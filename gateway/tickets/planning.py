"""Reads a sheet's rows for intake, which decides what an import does with them."""

from collections.abc import Iterable, Mapping
from functools import cache
from itertools import batched
from typing import NamedTuple
from uuid import UUID

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from chassis.working_calendar import Calendar, Hours, Year
from contracts.intake import ticket_imports as asks
from contracts.limits import EXCERPT_CHARACTERS
from contracts.registry.queries.reference import GetCalendarYear
from gateway.app_services import send_query
from gateway.tickets import dangers, parsing, return_marks
from gateway.tickets.dangers import DangerRow
from gateway.tickets.parsing import TicketRow
from gateway.tickets.sheet import Sheet

# With the longest texts, these rows and their answers still fit into one message.
_MATCHED_AT_ONCE, _COMPARED_AT_ONCE = 250, 60


class PlannedSheet(NamedTuple):
    """A sheet with intake's plan for importing it.

    The dictionaries are by row number: each row's ticket, its match with an existing case and, for the rows
    that have one, the return 退回重办 or the danger. In `sheet`, a returned ticket appears once, under its
    ticket number without a suffix.
    """

    sheet: Sheet
    plan: asks.ImportPlan
    tickets: dict[int, TicketRow]
    matches: dict[int, asks.RowMatch]
    returns: dict[int, asks.ReturnRow]
    dangers: dict[int, DangerRow]


def fetch_plan(sheet: Sheet, *, with_dangers: bool) -> PlannedSheet:
    """Read a sheet's rows, and ask intake what an import has to do with each.

    First intake finds each row's case, which shows the tickets that the city has sent back. Then, if
    `with_dangers`, all cells are searched for dangers. Last, intake gets an outline of every row, and makes
    the plan.
    """
    sheet = _resolve_deadlines(sheet)
    lines, returns = {}, {}
    readings = {line.number: return_marks.read(line, sheet) for line in sheet.lines}
    matches = _match({row: words for row, (words, _) in readings.items()})
    for line in sheet.lines:
        words, return_row = readings[line.number]
        lines[line.number] = line
        if matches[line.number].has_suffix:
            lines[line.number], returns[line.number] = return_marks.move_suffix(line, words, return_row)
        elif words.is_marked:
            returns[line.number] = return_row
    urgent = dangers.find(sheet._replace(lines=list(lines.values())), matches) if with_dangers else {}
    urgent_tickets = (each.ticket for each in urgent.values())
    # Match these rows again, since a danger from another cell is added to the ticket's text.
    rematched = _match(
        {each.row: asks.RowWords(number=each.number, text=each.text) for each in urgent_tickets}
    )
    tickets, outlines = {}, []
    # A danger may be in a row that is otherwise not read.
    all_lines = lines | {row: each.line for row, each in urgent.items()}
    for row, line in sorted(all_lines.items()):
        danger = urgent.get(row)
        ticket, faults = (danger.ticket, []) if danger else parsing.read_ticket(line)
        tickets[row] = ticket
        outline = asks.RowOutline(
            row=row,
            number=ticket.number,
            excerpt=ticket.text[:EXCERPT_CHARACTERS],
            match=matches.get(row, asks.RowMatch()),
            fault=parsing.choose_fault(line, faults),
            is_return=row in returns,
            confidential=ticket.confidential,
            quoted=tuple(return_marks.list_quoted(line, ticket.number)),
            with_danger=rematched.get(row),
            own_digests=tuple(danger.index_passages(owns_number=True)) if danger else (),
            stray_digests=tuple(danger.index_passages(owns_number=False)) if danger else (),
        )
        outlines.append(outline)
    plan = send_query(asks.PlanImport(rows=tuple(outlines)))
    tickets |= {row: tickets[row]._replace(confidential=True) for row in plan.confidential}
    sheet = sheet._replace(lines=[line for row, line in lines.items() if row not in plan.superseded])
    return PlannedSheet(sheet, plan, tickets, matches, returns, urgent)


def fetch_changes(planned: PlannedSheet, rows: Iterable[int], key: UUID) -> list[asks.TicketChange]:
    """Ask intake what these rows would change in their tickets' cases. `key` determines the commands' ids."""
    contents = (_build_content(planned, row) for row in rows)
    parts = batched(contents, _COMPARED_AT_ONCE, strict=False)
    return [each for part in parts for each in send_query(asks.PlanChanges(key=key, rows=part))]


def _build_content(planned: PlannedSheet, row: int) -> asks.RowContent:
    ticket = planned.tickets[row]
    plain_text = None
    if danger := planned.dangers.get(row):
        without_dangers, _ = parsing.read_ticket(danger.line)
        plain_text = without_dangers.text
    return asks.RowContent(
        row=ticket.row,
        number=ticket.number,
        title=ticket.title,
        text=ticket.text,
        plain_text=plain_text,
        address=ticket.address,
        due_at=ticket.due_at,
        confidential=ticket.confidential,
        urgency=ticket.urgency,
        sent_back=planned.returns.get(ticket.row),
        is_new=ticket.number in planned.plan.renumbered,
    )


def _match(rows: Mapping[int, asks.RowWords]) -> dict[int, asks.RowMatch]:
    parts = batched(rows.values(), _MATCHED_AT_ONCE, strict=False)
    found = (each for part in parts for each in send_query(asks.MatchRows(rows=part)))
    return dict(zip(rows, found, strict=True))


def _resolve_deadlines(sheet: Sheet) -> Sheet:
    """Replace time limits such as 5个工作日 by their due times.

    If the calendar is unavailable, the limits are left unresolved and cause warnings, so that a danger is not
    delayed.
    """
    calendar_from = cache(_fetch_calendar)
    sheet = sheet._replace(lines=[return_marks.use_return_deadline(each) for each in sheet.lines])
    try:
        return sheet._replace(lines=[parsing.resolve_deadline(each, calendar_from) for each in sheet.lines])
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return sheet


def _fetch_calendar(year: int) -> Calendar:
    views = [send_query(GetCalendarYear(year=each)) for each in (year, year + 1)]
    years = (
        Year(year=each.year, holidays=each.holidays, working_weekends=each.working_weekends) for each in views
    )
    return Calendar.of(years, hours=Hours.parse(views[0].working_hours))
