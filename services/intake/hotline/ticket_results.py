"""Reads the state of the tickets' cases, for the workbook that is sent back to the city."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import timedelta
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import Query, equals_any, text_at
from chassis.local_time import get_day_start
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.intake.hotline_queries import FindTicketResults
from contracts.intake.views.cases import TimelineEntry
from contracts.intake.views.hotline import TicketResults, TicketWithdrawal, normalise_ticket_number
from contracts.intake.views.ticket_replies import MAX_REPLIES_AT_ONCE
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import find_disclosure
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model.states import State, Step
from services.intake.case.model.tables import cases, timeline
from services.intake.case.queries.views import build_timeline_view
from services.intake.case.store import reads
from services.intake.case.store.repository import Timeline
from services.intake.hotline.replies import select_waiting
from services.intake.hotline.reply_repository import load_records
from services.intake.hotline.tickets import Tickets, build_views, check_reader, tickets

_ADDED_AND_WITHDRAWN = [Step.ADD_TEXT, Step.WITHDRAW]


def find_ticket_results(database: Database, principal: Principal, query: FindTicketResults) -> TicketResults:
    """Return tickets with the state of their cases, and why the hotline withdrew any. Raises: Forbidden."""
    check_reader(principal)
    with database.reading() as connection:
        found = Tickets.fetch(connection, _select(query))
        items = build_views(connection, found, principal).items
        cancelled = [
            each.case_id
            for each in items
            if each.state == State.CANCELLED and each.handled_as == each.case_id
        ]
        withdrawals = _load_withdrawals(connection, cancelled, principal)
        return TicketResults(items=items, withdrawals=withdrawals, replies=load_records(connection, items))


def find_withdrawal(entries: Sequence[TimelineEntry]) -> TicketWithdrawal | None:
    """Return the text that the hotline added just before it withdrew a case.

    This text serves as the reason, because the withdrawal step has no text of its own.
    """
    steps = [
        each
        for each in entries
        if each.step == Step.RESTORE or (each.role == Role.HOTLINE and each.step in _ADDED_AND_WITHDRAWN)
    ]
    # The timeline of a confidential case comes without its texts.
    if [each.step for each in steps[-2:]] != _ADDED_AND_WITHDRAWN or "text" not in steps[-2].detail:
        return None
    return TicketWithdrawal(text=steps[-2].detail["text"], at=steps[-2].at)


def _select(query: FindTicketResults) -> Query:
    if not query.awaiting_reply:
        return Tickets.select().where(_build_condition(query))
    waiting = Tickets.select().where(tickets.c.case_id.in_(sa.select(select_waiting().c.case_id)))
    return waiting.order_by(tickets.c.due_at, tickets.c.key).limit(MAX_REPLIES_AT_ONCE)


def _build_condition(query: FindTicketResults) -> sa.ColumnElement[bool]:
    if query.case_id is not None:
        return tickets.c.case_id == query.case_id
    if (day := query.imported_on) is None:
        return equals_any(
            tickets.c.key, (normalise_ticket_number(each) for each in query.tickets if "\0" not in each)
        )
    since, until = get_day_start(day), get_day_start(day + timedelta(days=1))
    of_day = sa.select(cases.c.case_id).where(cases.c.reported_at >= since, cases.c.reported_at < until)
    returns = sa.func.jsonb_array_elements(tickets.c.returns).column_valued("each", joins_implicitly=True)
    returned_at = sa.cast(text_at(returns, "at"), cases.c.reported_at.type)
    is_returned = sa.exists(sa.select(returns).where(returned_at >= since, returned_at < until))
    return tickets.c.case_id.in_(of_day) | is_returned


def _load_withdrawals(
    connection: Connection, case_ids: Collection[UUID], principal: Principal
) -> dict[UUID, TicketWithdrawal]:
    """Return the withdrawals of these cases, as far as the caller may read their timelines."""
    entries = defaultdict[UUID, list[Entry]](list)
    query = Timeline.select().where(equals_any(timeline.c.case_id, case_ids)).order_by(timeline.c.position)
    for entry in Timeline.fetch(connection, query):
        entries[entry.case_id].append(entry)
    return {
        case_id: withdrawal
        for case_id, case in reads.find_cases(connection, case_ids).items()
        if (disclosure := find_disclosure(principal, case)) is not None
        and (withdrawal := find_withdrawal(build_timeline_view(case, entries[case_id], disclosure)))
    }


QUERIES = (answer(FindTicketResults, find_ticket_results),)
