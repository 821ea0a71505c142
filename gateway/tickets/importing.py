"""Imports a sheet's rows through the services."""

import time
from collections.abc import Callable, Mapping, Sequence
from functools import cache, partial
from itertools import islice
from uuid import UUID

import msgspec

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from chassis.tables.errors import Unreadable
from chassis.tables.values import is_phone, normalise_phone
from chassis.working_calendar import Calendar, Hours, Year
from contracts.intake.commands.hotline import (
    AddHistory,
    AddTicketChanges,
    ChangeTicketDeadline,
    ImportTicket,
    RaiseTicketDanger,
    RememberColumns,
    UpdateTicket,
)
from contracts.intake.hotline_queries import (
    FindChangedTickets,
    FindRaisedDangers,
    FindTicketResults,
    FindTickets,
)
from contracts.intake.views.hotline import (
    HistoricalCase,
    SheetKind,
    TicketCase,
    TicketReceipt,
    TicketWording,
    normalise_ticket_number,
)
from contracts.intake.views.ticket_returns import ReturnOutcome
from contracts.limits import EXCERPT_CHARACTERS
from contracts.procedures import Procedure
from contracts.registry.commands.people import NoteCaller
from contracts.registry.events import Tier
from contracts.registry.queries.reference import GetCalendarYear, ListCategories, ListDepartments, ListPlaces
from gateway.app_services import app_services, send_command, send_query
from gateway.emergencies import get_current_places
from gateway.http.headers import derived_id
from gateway.tickets import changes, dangers, reply_text, returns, rows
from gateway.tickets.changes import PlannedReturn
from gateway.tickets.labels import CodeFinder
from gateway.tickets.plan import Entry, Placing, Plan, add_quotes, plan_import
from gateway.tickets.report import (
    QuotingTicket,
    ReturnedTicket,
    RewordedTicket,
    RowSample,
    SheetReport,
    TicketDanger,
    UnplacedTicket,
    WaitingDanger,
)
from gateway.tickets.rows import SheetCause, SheetFault, TicketRow
from gateway.tickets.sheet import Sheet, build_column_mapping

# A request stops after this time and says what is left, so that no proxy gives up on it.
_WITHIN_S = 20.0
# With the longest texts, these still fit into one message; and reports wait for one such part at most.
_BATCH_SIZE, _BATCH_TIMEOUT_S = 200, 30.0
_OF_ROW = frozenset({"invalid", "unknown_grid", "text_too_short", "text_too_long"})
_MAX_FAULTS, _SAMPLES = 2_000, 20
_Change = PlannedReturn | UpdateTicket | AddTicketChanges | ChangeTicketDeadline


def import_tickets(sheet: Sheet, grids: Mapping[str, str], *, key: UUID, dry_run: bool) -> SheetReport:
    """Report the dangers, create a case for each new ticket, and apply the changes to known tickets.

    `grids` has the grids that were chosen by hand, by row number.
    """
    sheet = _resolve_deadlines(sheet)
    known, all_rows = _fetch_known_tickets(sheet), {each.number for each in sheet.lines}
    lines, returned, superseded = returns.find_returns(sheet, known)
    sheet = sheet._replace(lines=lines)
    found = dangers.find(sheet, known, superseded)
    plan = plan_import(sheet, known, found, Placing(get_current_places(), grids))
    entries = add_quotes(_skip_raised_dangers(plan.entries), returns.find_quotes(lines, known))
    plan = _accept_returns_of_answers(plan._replace(entries=entries, returns=returned))
    plan = plan._replace(reworded=_find_reworded(changes.list_rewordings(plan, found, key)))
    if dry_run or not sheet.match.is_settled:
        report = _preview_import(sheet, plan, key)
    else:
        if sheet.is_file:
            _save_columns(sheet, SheetKind.TICKETS, key)
        report = _run_import(sheet, plan, key)
    total = len({*found, *all_rows})
    samples = (
        RowSample(
            number=each.number, excerpt=each.text[:EXCERPT_CHARACTERS], address=each.address, at=each.due_at
        )
        for each in plan.tickets[:_SAMPLES]
    )
    return msgspec.structs.replace(
        report,
        rows=total,
        postponed=changes.list_postponed(plan),
        unclear_returns=changes.list_unclear_returns(plan),
        unplaced=_list_unplaced(plan),
        known=total - report.new - report.faulty - report.left,
        samples=tuple(samples),
        reworded=plan.reworded,
        warnings=tuple(
            sorted(plan.warnings, key=lambda each: (each.row not in found, each.row))[:_MAX_FAULTS]
        ),
        unlisted_warnings=max(0, len(plan.warnings) - _MAX_FAULTS),
    )


def find_returned_tickets(sheet: Sheet) -> tuple[Sheet, Mapping[int, returns.ReturnRow]]:
    """Return a sheet whose returned tickets have their own numbers, and their returns by row."""
    sheet = _resolve_deadlines(sheet)
    found = returns.find_returns(sheet, _fetch_known_tickets(sheet))
    return sheet._replace(lines=found.lines), found.by_row


def _accept_returns_of_answers(plan: Plan) -> Plan:
    """Take any return of a ticket that the hotline has answered for the city's: the district made none."""
    withdrawn = {
        each.row: case
        for each in plan.tickets
        if each.row in plan.returns
        and (case := plan.known.get(normalise_ticket_number(each.number)))
        and case.returns
        and case.returns.outcome is ReturnOutcome.RESTORED
    }
    if not withdrawn:
        return plan
    found = send_query(FindTicketResults(tickets=tuple(each.ticket for each in withdrawn.values())))
    answered = {key for key, each in found.withdrawals.items() if each.text.startswith(reply_text.OWN_ANSWER)}
    explicit = {
        row: returns.make_explicit(plan.returns[row])
        for row, case in withdrawn.items()
        if case.case_id in answered
    }
    return plan._replace(returns={**plan.returns, **explicit})


def _list_unplaced(plan: Plan) -> tuple[UnplacedTicket, ...]:
    unplaced = {each.row for each in plan.faults if each.cause is SheetCause.PLACE}
    return tuple(
        UnplacedTicket(ticket=each.number, due_at=each.due_at)
        for each in plan.tickets
        if each.row in unplaced
    )


def _resolve_deadlines(sheet: Sheet) -> Sheet:
    """Replace time limits such as 5个工作日 by their due times.

    If the calendar is unavailable, the limits are left unresolved and cause warnings, so that a danger is not
    delayed.
    """
    calendar_from = cache(_fetch_calendar)
    sheet = sheet._replace(lines=[returns.use_return_deadline(each) for each in sheet.lines])
    try:
        return sheet._replace(lines=[rows.resolve_deadline(each, calendar_from) for each in sheet.lines])
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return sheet


def _fetch_calendar(year: int) -> Calendar:
    views = [send_query(GetCalendarYear(year=each)) for each in (year, year + 1)]
    years = (
        Year(year=each.year, holidays=each.holidays, working_weekends=each.working_weekends) for each in views
    )
    return Calendar.of(years, hours=Hours.parse(views[0].working_hours))


def _skip_raised_dangers(entries: list[Entry]) -> list[Entry]:
    """Return the entries that have a new ticket, or a danger that no earlier import has raised."""
    digests = tuple(digest for each in entries for digest in each.passages)
    raised = send_query(FindRaisedDangers(digests=digests)) if digests else ()
    fresh = set(digests).difference(raised)
    return [each for each in entries if (each.is_new and each.owns_number) or each.passages.keys() & fresh]


def _preview_import(sheet: Sheet, plan: Plan, key: UUID) -> SheetReport:
    """Return the report of what an import would do, without changing anything."""
    new = (each for each in plan.tickets if normalise_ticket_number(each.number) not in plan.known)
    phones = (SheetFault(row=each.row, cause=SheetCause.PHONE) for each in new if _has_bad_phone(each))
    deadline_changes = changes.list_deadline_changes(plan)
    return _build_report(
        sheet,
        [*plan.faults, *phones],
        new=sum(each.is_new for each in plan.entries),
        rescheduled=len(deadline_changes),
        deadline_changes=deadline_changes,
        updated=_count_updated([*changes.build_updates(plan, key), *changes.build_additions(plan, key)]),
        returned=tuple(each.expected for each in changes.build_returns(plan, key)),
        linked=_list_linked(plan.entries),
        renumbered={wrong: each.ticket for wrong, each in plan.displaced.items()},
        waiting_dangers=_list_waiting_dangers(plan.entries),
    )


def _run_import(sheet: Sheet, plan: Plan, key: UUID) -> SheetReport:
    """Send the plan's commands until the time is up, and report what was done and what is left."""
    entries, faults, until = list(plan.entries), list(plan.faults), time.monotonic() + _WITHIN_S
    done: list[tuple[Entry, TicketReceipt]] = []
    pending: list[_Change] = [
        # Secrecy comes before the words of a return, and a return reopens the case for other new words.
        *changes.build_updates(plan, key),
        *changes.build_returns(plan, key),
        *changes.build_additions(plan, key),
        *changes.build_deadline_changes(plan, key),
    ]
    while entries and (not done or time.monotonic() < until):
        entry = entries.pop(0)
        if receipt := _import_entry(entry, key, faults):
            done.append((entry, receipt))
    sent: list[_Change] = []
    returned: list[ReturnedTicket | None] = []
    while pending and not entries and (not sent or time.monotonic() < until):
        sent.append(change := pending.pop(0))
        if isinstance(change, PlannedReturn):
            returned.append(_send_return(change, faults))
        else:
            send_command(change)
    unchanged = set(map(_get_number, pending))
    unchanged -= {each.ticket.number for each in entries}
    return _build_report(
        sheet,
        faults,
        new=sum(receipt.new for _, receipt in done),
        rescheduled=sum(isinstance(each, ChangeTicketDeadline) for each in sent),
        updated=_count_updated(sent),
        returned=tuple(filter(None, returned)),
        linked=_list_linked([entry for entry, receipt in done if receipt.new]),
        left=len(entries) + len(unchanged),
        dangers=tuple(
            TicketDanger(row=entry.ticket.row, ticket=entry.ticket.number, case_id=receipt.case_id)
            for entry, receipt in done
            if receipt.danger
        ),
        waiting_dangers=_list_waiting_dangers(entries),
    )


def _send_return(planned: PlannedReturn, faults: list[SheetFault]) -> ReturnedTicket | None:
    """Apply a return, and return what it did. If it is refused, add a fault unless its row has one."""
    try:
        receipt = send_command(planned.command)
    except RemoteRefusal as refusal:
        if refusal.code not in {*_OF_ROW, "not_found"}:
            raise
        if (fault := SheetFault(row=planned.expected.row, cause=SheetCause.REFUSED)) not in faults:
            faults.append(fault)
        return None
    if receipt.outcome is None:
        return None
    return msgspec.structs.replace(planned.expected, case_id=receipt.case_id, outcome=receipt.outcome)


def _list_linked(entries: Sequence[Entry]) -> tuple[QuotingTicket, ...]:
    return tuple(
        QuotingTicket(row=each.ticket.row, ticket=each.ticket.number, earlier=each.quotes)
        for each in entries
        if each.quotes
    )


def _list_waiting_dangers(entries: Sequence[Entry]) -> tuple[WaitingDanger, ...]:
    return tuple(
        WaitingDanger(
            row=each.ticket.row,
            ticket=each.danger.ticket.number,
            excerpt=" / ".join(each.danger.passages)[: 2 * EXCERPT_CHARACTERS],
            known=not each.is_new,
        )
        for each in entries
        if each.danger
    )


def _find_reworded(rewordings: Mapping[str, RewordedTicket]) -> tuple[RewordedTicket, ...]:
    """Return those rows of known tickets that say something which their case lacks."""
    wordings = [
        TicketWording(ticket=key, text=each.text, address=each.address) for key, each in rewordings.items()
    ]
    changed = set[str]()
    for start in range(0, len(wordings), _BATCH_SIZE):
        numbers = send_query(FindChangedTickets(wordings=tuple(wordings[start : start + _BATCH_SIZE])))
        changed.update(numbers)
    return tuple(each for key, each in rewordings.items() if key in changed)


def _get_number(change: _Change) -> str:
    if isinstance(change, AddTicketChanges):
        return change.wording.ticket
    return (change.command if isinstance(change, PlannedReturn) else change).ticket


def _count_updated(sent: Sequence[_Change]) -> int:
    return len({_get_number(each) for each in sent if isinstance(each, UpdateTicket | AddTicketChanges)})


def _import_entry(entry: Entry, key: UUID, faults: list[SheetFault]) -> TicketReceipt | None:
    """Send a row to intake as a ticket or a danger. If it is invalid, add a fault and return None."""
    ticket, grid = entry.ticket, entry.grid
    command_id = derived_id(key, f"danger {ticket.row}" if entry.danger else f"ticket {ticket.number}")
    names = app_services().place_names.get()
    command = ImportTicket(
        command_id=command_id,
        case_id=derived_id(command_id, "case"),
        ticket=ticket.number,
        due_at=ticket.due_at,
        occurred_at=ticket.reported_at,
        grid=grid,
        text=ticket.text,
        address=ticket.address,
        caller=_note_caller(ticket, derived_id(command_id, "caller"), faults) if entry.is_new else None,
        confidential=ticket.confidential,
        place_in_doubt=names is None or names.contradict((ticket.address, ticket.text), grid=grid),
        displaces=entry.displaces or msgspec.UNSET,
        urgency=ticket.urgency or msgspec.UNSET,
        quotes=entry.quotes or msgspec.UNSET,
    )
    try:
        if entry.danger is None:
            return send_command(command)
        raising = RaiseTicketDanger(
            command_id=command_id,
            row=command,
            passages=entry.passages,
            owns_number=entry.owns_number,
            fingerprint=entry.danger.fingerprint,
        )
        return send_command(raising)
    except RemoteRefusal as refusal:
        if refusal.code not in _OF_ROW:
            raise
        faults.append(SheetFault(row=ticket.row, cause=SheetCause.REFUSED))
        return None


def _has_bad_phone(ticket: TicketRow) -> bool:
    """Return whether registry would refuse the phone number.

    Only registry knows whether a demo's numbers are accepted.
    """
    try:
        return ticket.phone is not None and not is_phone(normalise_phone(ticket.phone), demo=True)
    except Unreadable:
        return True


def _note_caller(ticket: TicketRow, caller_id: UUID, faults: list[SheetFault]) -> UUID | None:
    """Record the ticket's caller with registry; return the caller's id, or None without a valid phone.

    An invalid number is added to `faults` but does not stop the import. Cities often mask the number, and the
    ticket must still be handled.
    """
    if ticket.phone is None:
        return None
    for name in dict.fromkeys((ticket.name, None)):
        try:
            noting = NoteCaller(command_id=caller_id, caller_id=caller_id, phone=ticket.phone, name=name)
            return send_command(noting).caller
        except RemoteRefusal as refusal:
            if refusal.code != "invalid":
                raise
    faults.append(SheetFault(row=ticket.row, cause=SheetCause.PHONE))
    return None


def import_history(sheet: Sheet, *, key: UUID, import_id: UUID, start: int, dry_run: bool) -> SheetReport:
    """Add a sheet's cases to the history, skipping the first `start` readable cases."""
    places = send_query(ListPlaces(tier=Tier.COMMUNITY))
    communities = CodeFinder(places)
    cases, faults = rows.parse(sheet.lines, partial(rows.read_historical_case, community_of=communities.find))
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
    unread = (each for line in sheet.lines if line.number not in faulty for each in rows.list_warnings(line))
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
    at, new, until = start, 0, time.monotonic() + _WITHIN_S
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


def _fetch_known_tickets(sheet: Sheet) -> dict[str, TicketCase]:
    return {
        normalise_ticket_number(each.ticket): each
        for each in send_query(FindTickets(tickets=tuple(returns.list_numbers(sheet.lines)))).items
    }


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
