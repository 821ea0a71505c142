"""Spreadsheets of other systems: the city's 12345 tickets, and a previous system's cases."""

from typing import Any
from uuid import UUID

import msgspec
from flask import Response, request
from marshmallow import fields, validate

from chassis.local_time import to_local_day
from contracts.intake.commands.hotline import ConfirmReplies, RemoveHistory
from contracts.intake.hotline_queries import (
    FindHistory,
    GetColumns,
    ListHistoryImports,
    ListRepliesToCity,
    ListTickets,
)
from contracts.intake.views.hotline import HistoricalCases, HistoryReceipt, SheetKind, TicketCases
from contracts.intake.views.ticket_replies import ReplyDrafts, ReplyReceipts
from contracts.vocabulary import Role
from gateway.app_services import app_services, principal, send_command, send_query, system_time
from gateway.auth.access import DISTRICT, OPERATOR, only
from gateway.http.headers import command_id, derived_id
from gateway.http.parsing import get_only_file, read_json
from gateway.http.responses import XLSX, answer, answer_with_table
from gateway.routes.intake.notes import fetch_display_names
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of
from gateway.schemas.fields import Day, Nothing, QueryFlag, Strict, Text
from gateway.schemas.tables import ImportForm, SheetForm, pop_choice, pop_json
from gateway.tickets import exporting, importing, json_body, reply_drafts, sheet
from gateway.tickets.import_report import SheetReport

routes = Routes("tickets", "The tickets of the city's 12345 platform, and a previous system's cases.")

_HOTLINE = only(Role.HOTLINE)
_READS_HISTORY = only(*map(Role, DISTRICT.roles or ()), Role.HOTLINE, Role.CLERK, Role.COMMITTEE)
_PROBLEMS = ("unsupported_media_type", "key_reused")
_RECORDS = body_of(json_body.TicketRecords)
_REMOVAL_TIMEOUT_S = 25.0


class TicketsForm(ImportForm):
    """The options of a ticket import: the columns, a dry run, and the places of some rows."""

    grids = Text(load_default="{}", metadata={"description": 'JSON by row number: `{"7": "c01-g03"}`.'})


class TicketList(Strict):
    """Which tickets to list."""

    replies = QueryFlag(
        load_default=False, metadata={"description": "List the confirmed replies instead; for the hotline."}
    )
    cursor = Text(
        load_default=None,
        metadata={"description": "The last `next_cursor` of the replies; implies `replies`."},
    )


class DayOfImport(Strict):
    """The day on which tickets were imported."""

    on = Day(load_default=None, metadata={"description": "The day of the import; today by default."})


class CaseOfReply(Strict):
    """The case whose ticket's reply is wanted."""

    case_id = fields.UUID(load_default=None)


class ReplyCheck(Strict):
    """Whether to check replies without confirming them."""

    dry_run = fields.Boolean(load_default=False, metadata={"description": "Only return the warnings."})


class HistoryForm(ImportForm):
    """The options of a history import: the columns, a dry run, and the row at which to resume."""

    start = fields.Integer(load_default=0, validate=validate.Range(0, 2**31, error="out_of_range"))
    import_id = fields.UUID(
        load_default=None, metadata={"description": "The same for all requests with one file."}
    )


@routes.view(
    "GET",
    "/city-tickets",
    only(Role.HOTLINE, Role.DISPATCHER),
    public_api=True,
    query=TicketList,
    answer=TicketCases,
    problems=("malformed_cursor",),
)
def open_city_tickets(query: dict[str, Any]) -> Response:
    """Return up to 500 of the city's tickets whose cases are open, the earliest deadline first.

    With `replies`, return up to a hundred confirmed replies after the `cursor`. Each is returned once; a
    correction and the reply to a returned ticket are further replies.
    """
    wants_replies = query["replies"] or query["cursor"] is not None
    found = send_query(ListRepliesToCity(cursor=query["cursor"] or None) if wants_replies else ListTickets())
    known = app_services().names.get() or {}
    names = {each.lead: known[each.lead] for each in found.items if each.lead and each.lead in known}
    return answer(msgspec.structs.replace(found, names=names))


@routes.view(
    "POST",
    "/city-tickets/imports",
    _HOTLINE,
    public_api=True,
    form=TicketsForm,
    or_body=_RECORDS,
    example={"tickets": [{"number": "DH2026030200017", "text": "路灯不亮", "address": "桥头一区2栋"}]},
    answer=SheetReport,
    problems=_PROBLEMS,
)
def import_city_tickets(form: dict[str, Any]) -> Response:
    """Make a case of each new ticket in a spreadsheet of up to 2,000 rows, sent as the part `file`.

    A danger to life in any cell goes to the dispatchers first, even if its row is faulty or its ticket was
    imported before. Other rows with faults are left out. The choice of columns is saved for the next import.

    A ticket that the city has sent back goes on with the city's reason and deadline, once for each return.
    The tickets can also be sent as JSON, with the same rules and report.
    """
    key = command_id(principal().subject)
    grids = pop_json(form, "grids", dict[str, str])
    if request.is_json:
        body = read_json(request, _RECORDS())
        return answer(
            importing.import_tickets(json_body.read(body), {}, key=key, dry_run=body.get("dry_run", False))
        )
    found = _read_sheet(form, SheetKind.TICKETS)
    return answer(importing.import_tickets(found, grids, key=key, dry_run=form["dry_run"]))


@routes.view(
    "POST",
    "/city-tickets/results",
    _HOTLINE,
    form=SheetForm,
    binary=(XLSX,),
    keyed=False,
    problems=("unsupported_media_type",),
)
def city_ticket_results(form: dict[str, Any]) -> Response:
    """Return the spreadsheet of tickets in the part `file` as .xlsx, with each result in its row."""
    found = _read_sheet(form, SheetKind.TICKETS)
    found.match.require_settled()
    return answer_with_table(exporting.export_sheet(found), "12345-results.xlsx")


@routes.view("GET", "/city-tickets/results", _HOTLINE, query=DayOfImport, binary=(XLSX,))
def city_ticket_results_of_day(query: dict[str, Any]) -> Response:
    """Return the results of the tickets that were imported or returned on one day as .xlsx."""
    day = query["on"] or to_local_day(system_time())
    return answer_with_table(exporting.export_day(day), f"12345-results-{day}.xlsx")


@routes.view("GET", "/city-tickets/replies", _HOTLINE, public_api=True, query=CaseOfReply, answer=ReplyDrafts)
def city_ticket_replies(query: dict[str, Any]) -> Response:
    """Return the reply to one case's ticket, or else up to 100 replies that await confirmation."""
    drafts = reply_drafts.list_drafts(query["case_id"], to_local_day(system_time()))
    return answer(reply_drafts.add_names(drafts, fetch_display_names(reply_drafts.list_confirmers(drafts))))


@routes.view(
    "POST",
    "/city-tickets/replies",
    _HOTLINE,
    public_api=True,
    body=body_of(ConfirmReplies, without=("command_id",), base=ReplyCheck),
    answer=ReplyReceipts,
    problems=("not_found", "key_reused"),
    example={"items": [{"case_id": str(UUID(int=1)), "basis": "5a" * 16, "text": "路灯已于3月2日修复。"}]},
)
def confirm_city_ticket_replies(body: dict[str, Any]) -> Response:
    """Confirm or correct up to 100 replies that a person has read. Warnings prevent nothing.

    A reply is `outdated`, and is not stored, if its result has changed or a colleague has replied meanwhile.
    """
    dry_run = body.pop("dry_run")
    command = ConfirmReplies(command_id=command_id(principal().subject), **body)
    return answer(reply_drafts.confirm(command, dry_run=dry_run))


@routes.view("POST", "/history/imports", OPERATOR, form=HistoryForm, answer=SheetReport, problems=_PROBLEMS)
def import_history(form: dict[str, Any]) -> Response:
    """Add a previous system's closed cases from a spreadsheet of up to 100,000 rows in the part `file`.

    These cases can be searched, but are never dispatched, sealed or counted. A row whose number is already
    known changes nothing.
    """
    key = command_id(principal().subject)
    report = importing.import_history(
        _read_sheet(form, SheetKind.HISTORY),
        key=key,
        import_id=form["import_id"] or derived_id(key, "import"),
        start=form["start"],
        dry_run=form["dry_run"],
    )
    return answer(report)


routes.query("/history/imports", ListHistoryImports, OPERATOR)


@routes.view(
    "POST",
    "/history/imports/<uuid:import_id>/removal",
    OPERATOR,
    body=Nothing,
    answer=HistoryReceipt,
    problems=("not_found", "key_reused"),
)
def remove_history(_body: dict[str, Any], import_id: UUID) -> Response:
    """Delete the historical cases that one file has added. The import stays listed as removed."""
    removal = RemoveHistory(command_id=command_id(principal().subject), import_id=import_id)
    return answer(send_command(removal, timeout_s=_REMOVAL_TIMEOUT_S))


@routes.view(
    "POST",
    "/history/search",
    _READS_HISTORY,
    body=body_of(FindHistory),
    answer=HistoricalCases,
    keyed=False,
    example={"q": "路灯"},
)
def find_history(body: dict[str, Any]) -> Response:
    """Find up to fifty historical cases by number, words, category or department, newest first.

    A community's staff find only the cases of their community. Only dispatchers and inspectors find
    confidential cases.
    """
    return answer(send_query(FindHistory(**body)))


def _read_sheet(form: dict[str, Any], kind: SheetKind) -> sheet.Sheet:
    content = get_only_file(request).stream.read()
    choice = pop_choice(form)
    return sheet.read(content, kind, choice, remembered=send_query(GetColumns(kind=kind)).columns)
