"""Imports a sheet's rows through the services."""

import time
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import islice
from uuid import UUID

import msgspec

from chassis.rpc_client import RemoteRefusal
from chassis.tables.errors import Unreadable
from chassis.tables.values import is_phone, normalise_phone
from contracts.intake.commands.hotline import (
    AddHistory,
    AddTicketChanges,
    ChangeTicketDeadline,
    ImportTicket,
    RaiseTicketDanger,
    RememberColumns,
    ReturnTicket,
    UpdateTicket,
)
from contracts.intake.ticket_imports import ReturnedTicket, SheetCause, SheetFault, TicketChange
from contracts.intake.titles import add_title, build_headline
from contracts.intake.views.hotline import HistoricalCase, SheetKind, TicketReceipt
from contracts.limits import EXCERPT_CHARACTERS
from contracts.procedures import Procedure
from contracts.registry.commands.people import NoteCaller
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ListCategories, ListDepartments, ListPlaces
from gateway.app_services import send_command, send_commands, send_query
from gateway.emergencies import get_current_places
from gateway.http.headers import derived_id
from gateway.tickets import parsing, planning
from gateway.tickets.import_report import (
    QuotingTicket,
    RowSample,
    SheetReport,
    TicketDanger,
    WaitingDanger,
)
from gateway.tickets.labels import CodeFinder
from gateway.tickets.parsing import TicketRow
from gateway.tickets.placing import Entry, Placing, list_entries
from gateway.tickets.planning import PlannedSheet
from gateway.tickets.sheet import Sheet, build_column_mapping

# A request stops after this time and says what is left, so that no proxy gives up on it.
_WITHIN_S = 20.0
# A batch fits into one message even with the longest texts, and is short enough not to delay new reports.
_BATCH_SIZE, _BATCH_TIMEOUT_S = 200, 30.0
# Tickets that are sent together share a transaction, in intake and in each service that hears of them.
_TICKETS_AT_ONCE = 50
_ROW_REFUSALS = frozenset({"invalid", "unknown_grid", "text_too_short", "text_too_long"})
_MAX_FAULTS, _SAMPLES = 2_000, 20
_Change = UpdateTicket | ReturnTicket | AddTicketChanges | ChangeTicketDeadline


def import_tickets(sheet: Sheet, grids: Mapping[str, str], *, key: UUID, dry_run: bool) -> SheetReport:
    """Report the dangers, create a case for each new ticket, and apply the changes to known tickets.

    `grids` has the codes of places that the sender states, by row number.
    """
    planned = planning.fetch_plan(sheet, with_dangers=True)
    plan, tickets, urgent = planned.plan, planned.tickets, planned.dangers
    placing = Placing(get_current_places(), grids)
    entries = list_entries(plan, tickets, urgent, placing)
    new = {each.row for _, each, _ in entries if each.is_new and each.owner == each.row}
    changes = planning.fetch_changes(planned, sorted(plan.known | (new & planned.returns.keys())), key)
    found = (*plan.faults, *(fault for each in urgent.values() for fault in each.faults))
    faults = [each for each in found if each.row not in urgent]
    taken = {*urgent, *plan.accepted}
    warnings = [each for each in dict.fromkeys(found) if each.row in urgent]
    warnings += parsing.list_warnings(each for each in planned.sheet.lines if each.number in taken)
    if dry_run or not sheet.match.is_settled:
        report = _preview_import(planned, entries, changes, faults)
    else:
        if sheet.is_file:
            _save_columns(sheet, SheetKind.TICKETS, key)
        report = _run_import(sheet, entries, changes, faults, key=key, placing=placing)
    samples = (
        RowSample(
            number=each.number,
            excerpt=build_headline(add_title(each.title, each.text)),
            address=each.address,
            at=each.due_at,
        )
        for each in (tickets[row] for row in plan.accepted[:_SAMPLES])
    )
    return msgspec.structs.replace(
        report,
        rows=len(tickets),
        postponed=tuple(each.row for each in changes if each.is_postponed),
        unclear_returns=tuple(each.unclear_return for each in changes if each.unclear_return),
        known=len(tickets) - report.new - report.faulty - report.left,
        samples=tuple(samples),
        reworded=tuple(each.reworded for each in changes if each.reworded),
        warnings=tuple(sorted(warnings, key=lambda each: (each.row not in urgent, each.row))[:_MAX_FAULTS]),
        unlisted_warnings=max(0, len(warnings) - _MAX_FAULTS),
    )


def _preview_import(
    planned: PlannedSheet, entries: list[Entry], changes: list[TicketChange], faults: list[SheetFault]
) -> SheetReport:
    """Return the report of what an import would do, without changing anything."""
    new = (planned.tickets[row] for row in planned.plan.accepted if row not in planned.plan.known)
    phones = (SheetFault(row=each.row, cause=SheetCause.PHONE) for each in new if _has_bad_phone(each))
    deadline_changes = tuple(each.rescheduled for each in changes if each.rescheduled)
    return _build_report(
        planned.sheet,
        [*faults, *phones],
        new=sum(each.planned.is_new for each in entries),
        rescheduled=len(deadline_changes),
        deadline_changes=deadline_changes,
        updated=sum(bool(each.updating or each.adding) for each in changes),
        returned=tuple(each.returned for each in changes if each.returned),
        linked=_list_linked(entries),
        renumbered=planned.plan.renumbered,
        waiting_dangers=_list_waiting_dangers(entries),
    )


def _run_import(
    sheet: Sheet,
    entries: list[Entry],
    changes: list[TicketChange],
    faults: list[SheetFault],
    *,
    key: UUID,
    placing: Placing,
) -> SheetReport:
    """Send the plan's commands until the time is up, and report what was done and what is left."""
    waiting = {each.ticket.row: each for each in entries}
    pending = {each.row: each for each in changes if _list_commands(each)}
    independent = {row for row, each in waiting.items() if each.is_independent and row not in pending}
    # Rows are finished before the next ones begin, so that each is either done or left.
    rows = deque(dict.fromkeys((*waiting, *pending)))
    until = time.monotonic() + _WITHIN_S
    done, sent = list[tuple[Entry, TicketReceipt]](), list[object]()
    returned = list[ReturnedTicket | None]()
    while rows and (not (done or sent) or time.monotonic() < until):
        part = _pop_batch(rows, independent)
        if sending := [waiting.pop(each) for each in part if each in waiting]:
            if not (imported := _import_entries(sending, placing, key, faults)):
                continue
            done += imported
        if (change := pending.get(part[0])) is None:
            continue
        for command in _list_commands(change):
            sent.append(command)
            if not isinstance(command, ReturnTicket):
                send_command(command)
            elif change.returned:
                returned.append(_send_return(command, change.returned, faults))
    # A ticket that has its case is counted as new, even if its return was refused.
    new = {entry.ticket.row for entry, receipt in done if receipt.new}
    faulty = {each.row for each in faults if each.cause is not SheetCause.PHONE}
    return _build_report(
        sheet,
        faults,
        new=len(new),
        faulty=len(faulty.difference(new, rows)),
        rescheduled=sum(isinstance(each, ChangeTicketDeadline) for each in sent),
        updated=len({each.ticket for each in sent if isinstance(each, UpdateTicket | AddTicketChanges)}),
        returned=tuple(filter(None, returned)),
        linked=_list_linked([entry for entry, receipt in done if receipt.new]),
        left=len(rows),
        dangers=tuple(
            TicketDanger(row=entry.ticket.row, ticket=entry.ticket.number, case_id=receipt.case_id)
            for entry, receipt in done
            if receipt.danger
        ),
        waiting_dangers=_list_waiting_dangers(list(waiting.values())),
    )


def _pop_batch(rows: deque[int], independent: set[int]) -> list[int]:
    """Remove and return the rows to send next: several consecutive `independent` ones, or any other alone."""
    first = rows.popleft()
    batch = [first]
    if first in independent:
        while rows and rows[0] in independent and len(batch) < _TICKETS_AT_ONCE:
            batch.append(rows.popleft())
    return batch


def _list_commands(change: TicketChange) -> list[_Change]:
    # The order matters: confidentiality must precede a return's text, and the return reopens the case for
    # the additions.
    return [each for each in (change.updating, change.returning, change.adding, change.rescheduling) if each]


def _send_return(
    command: ReturnTicket, expected: ReturnedTicket, faults: list[SheetFault]
) -> ReturnedTicket | None:
    """Apply a return, and return what it did. If it is refused, add a fault unless its row has one."""
    try:
        receipt = send_command(command)
    except RemoteRefusal as refusal:
        if refusal.code not in {*_ROW_REFUSALS, "not_found"}:
            raise
        if (fault := SheetFault(row=expected.row, cause=SheetCause.REFUSED)) not in faults:
            faults.append(fault)
        return None
    if receipt.outcome is None:
        return None
    return msgspec.structs.replace(expected, case_id=receipt.case_id, outcome=receipt.outcome)


def _list_linked(entries: Sequence[Entry]) -> tuple[QuotingTicket, ...]:
    return tuple(
        QuotingTicket(row=each.ticket.row, ticket=each.ticket.number, earlier=each.planned.quotes)
        for each in entries
        if each.planned.quotes
    )


def _list_waiting_dangers(entries: Sequence[Entry]) -> tuple[WaitingDanger, ...]:
    return tuple(
        WaitingDanger(
            row=each.ticket.row,
            ticket=each.danger.ticket.number,
            excerpt=" / ".join(each.danger.passages)[: 2 * EXCERPT_CHARACTERS],
            known=not each.planned.is_new,
        )
        for each in entries
        if each.danger
    )


def _import_entries(
    entries: Sequence[Entry], placing: Placing, key: UUID, faults: list[SheetFault]
) -> list[tuple[Entry, TicketReceipt]]:
    """Send rows to intake as tickets or dangers, and return those that it took. Add a fault for any other."""
    ids = {
        ticket.row: derived_id(key, f"danger {ticket.row}" if danger else f"ticket {ticket.number}")
        for ticket, _, danger in entries
    }
    callers = _note_callers([each.ticket for each in entries if each.planned.is_new], ids, faults)
    commands = [
        _build_import(each, placing, ids[each.ticket.row], callers.get(each.ticket.row)) for each in entries
    ]
    imported = []
    for entry, outcome in zip(entries, send_commands(commands, timeout_s=_BATCH_TIMEOUT_S), strict=True):
        if not isinstance(outcome, RemoteRefusal):
            imported.append((entry, outcome))
        elif outcome.code in _ROW_REFUSALS:
            faults.append(SheetFault(row=entry.ticket.row, cause=SheetCause.REFUSED))
        else:
            raise outcome
    return imported


def _build_import(
    entry: Entry, placing: Placing, command_id: UUID, caller: UUID | None
) -> ImportTicket | RaiseTicketDanger:
    """Return the command that imports a row as a ticket or, if the row has a danger, raises that."""
    ticket, planned, danger = entry
    place = placing.place(ticket)
    command = ImportTicket(
        command_id=command_id,
        case_id=derived_id(command_id, "case"),
        ticket=ticket.number,
        due_at=ticket.due_at,
        occurred_at=ticket.reported_at,
        grid=place.code,
        mention=place.mention or msgspec.UNSET,
        text=ticket.text,
        address=ticket.address,
        caller=caller,
        confidential=ticket.confidential,
        place_in_doubt=place.in_doubt,
        displaces=planned.displaces or msgspec.UNSET,
        urgency=ticket.urgency or msgspec.UNSET,
        quotes=planned.quotes or msgspec.UNSET,
        title=ticket.title or msgspec.UNSET,
        source=ticket.source or msgspec.UNSET,
        kind=ticket.kind or msgspec.UNSET,
    )
    if danger is None:
        return command
    owns_number = planned.owner == ticket.row
    return RaiseTicketDanger(
        command_id=command_id,
        row=command,
        passages=danger.index_passages(owns_number=owns_number),
        owns_number=owns_number,
        fingerprint=danger.fingerprint,
    )


def _has_bad_phone(ticket: TicketRow) -> bool:
    """Return whether registry would refuse the phone number.

    Only registry knows whether a demo's numbers are accepted.
    """
    try:
        return ticket.phone is not None and not is_phone(normalise_phone(ticket.phone), demo=True)
    except Unreadable:
        return True


def _note_callers(
    tickets: Sequence[TicketRow], command_ids: Mapping[int, UUID], faults: list[SheetFault]
) -> dict[int, UUID]:
    """Record the tickets' callers with registry, and return their ids by row.

    A caller whom registry refuses is sent again without the name. If that fails too, the phone number is
    invalid. It is added to `faults` but does not stop the import: cities often mask the number, and the
    ticket must still be handled.
    """
    callers = {}
    to_send = {}
    for each in tickets:
        if each.phone is None:
            continue
        new_id = derived_id(command_ids[each.row], "caller")
        to_send[each.row] = NoteCaller(command_id=new_id, caller_id=new_id, phone=each.phone, name=each.name)
    while to_send:
        outcomes = send_commands(list(to_send.values()), timeout_s=_BATCH_TIMEOUT_S)
        sent, to_send = to_send, {}
        for (row, command), outcome in zip(sent.items(), outcomes, strict=True):
            if not isinstance(outcome, RemoteRefusal):
                callers[row] = outcome.caller
            elif outcome.code != "invalid":
                raise outcome
            elif command.name is not None:
                to_send[row] = msgspec.structs.replace(command, name=None)
            else:
                faults.append(SheetFault(row=row, cause=SheetCause.PHONE))
    return callers


def import_history(sheet: Sheet, *, key: UUID, import_id: UUID, start: int, dry_run: bool) -> SheetReport:
    """Add a sheet's cases to the history, skipping the first `start` readable cases."""
    places = send_query(ListPlaces(tier=Tier.COMMUNITY))
    cases, faults = parsing.read_history(sheet.lines, CodeFinder(places).find)
    with_codes = _make_code_lookup()
    samples = tuple(
        RowSample(
            number=each.number,
            excerpt=each.text[:EXCERPT_CHARACTERS],
            address=each.address,
            category=each.category_code,
            lead=each.lead,
        )
        for each in map(with_codes, cases[:_SAMPLES])
    )
    faulty = {each.row for each in faults}
    unread = parsing.list_warnings(each for each in sheet.lines if each.number not in faulty)
    warnings = tuple(islice(unread, _MAX_FAULTS))
    report = partial(
        _build_report,
        sheet,
        faults,
        samples=samples,
        warnings=warnings,
        unlisted_warnings=sum(1 for _ in unread),
    )
    if dry_run or not sheet.match.is_settled:
        return report(new=len(cases))
    _save_columns(sheet, SheetKind.HISTORY, key)
    at = start
    new = 0
    until = time.monotonic() + _WITHIN_S
    while at < len(cases) and time.monotonic() < until:
        part = tuple(map(with_codes, cases[at : at + _BATCH_SIZE]))
        adding = AddHistory(command_id=derived_id(key, f"part {at}"), import_id=import_id, cases=part)
        new += send_command(adding, timeout_s=_BATCH_TIMEOUT_S).cases
        at += len(part)
    left = max(0, len(cases) - at)
    return report(new=new, known=at - start - new, left=left, next_start=at)


def _make_code_lookup() -> Callable[[HistoricalCase], HistoricalCase]:
    """Return a function that adds the codes of the category and the department that a case names.

    A complaint about staff becomes confidential, since a category's number does not show what it is.
    """
    known = {each.code: each for each in send_query(ListCategories()) if each.department}
    units = send_query(ListDepartments())
    categories, departments = CodeFinder(known.values()), CodeFinder(units)

    def add_codes(case: HistoricalCase) -> HistoricalCase:
        category = known.get(categories.find([case.category]) or "")
        is_complaint = category is not None and category.procedure is Procedure.COMPLAINT
        return msgspec.structs.replace(
            case,
            category_code=None if category is None else category.code,
            lead=departments.find([case.department]),
            confidential=case.confidential or is_complaint,
        )

    return add_codes


def _save_columns(sheet: Sheet, kind: SheetKind, key: UUID) -> None:
    columns = build_column_mapping(sheet, kind)
    send_command(RememberColumns(command_id=derived_id(key, "columns"), kind=kind, columns=columns))


def _build_report(sheet: Sheet, faults: Sequence[SheetFault], **counts: object) -> SheetReport:
    listed = sorted(faults, key=lambda each: (each.cause is SheetCause.PHONE, each.row))[:_MAX_FAULTS]
    report = SheetReport(
        headings=tuple(dict.fromkeys(each.heading for each in sheet.heading.columns)),
        columns=sheet.columns,
        missing=sheet.match.missing,
        match=sheet.match.view(),
        rows=len(sheet.lines),
        faulty=sum(each.cause is not SheetCause.PHONE for each in faults),
        faults=tuple(sorted(listed, key=lambda each: each.row)),
        unlisted_faults=len(faults) - len(listed),
    )
    return msgspec.structs.replace(report, **counts)
