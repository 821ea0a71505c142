"""The confirmed replies in their order, for a program that passes them on to the city."""

from datetime import UTC, datetime
from typing import Annotated, NamedTuple

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.engine import Database
from chassis.data.sql import equals_any
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.hotline_queries import ListRepliesToCity
from contracts.intake.views.hotline import ReplyToCity, TicketCases
from contracts.intake.views.ticket_replies import MAX_REPLIES_AT_ONCE, ReplyRecord
from contracts.vocabulary import Role
from services.intake.hotline.reply_repository import Replies, Reply, load_records, replies
from services.intake.hotline.tickets import Ticket, Tickets, build_views, tickets


class _Position(NamedTuple):
    """The last reply that was read."""

    sequence: Annotated[int, msgspec.Meta(ge=0, lt=2**62)]
    at: datetime


_START = _Position(0, datetime.fromtimestamp(0, UTC))
_CURSORS = Cursors(_Position)


def list_replies(database: Database, principal: Principal, query: ListRepliesToCity) -> TicketCases:
    """Return the replies after a cursor, with their tickets. Raises: Forbidden, MalformedCursor."""
    if not principal.has(Role.HOTLINE):
        raise Forbidden
    after = _CURSORS.decode(query.cursor) or _START
    with database.reading() as connection:
        following = Replies.select().where(replies.c.sequence > _find_last_read(connection, after))
        page = Replies.fetch(connection, following.order_by(replies.c.sequence).limit(MAX_REPLIES_AT_ONCE))
        of_page = equals_any(tickets.c.case_id, {each.case_id for each in page})
        found = Tickets.fetch(connection, Tickets.select().where(of_page).order_by(tickets.c.due_at))
        items = build_views(connection, found, principal).items
        records = load_records(connection, items)
        by_case = {each.case_id: each for each in found}
    # A reply without a ticket was overtaken by a return that took the ticket to a new case. It is outdated.
    kept = (each for each in page if each.case_id in records)
    views = tuple(_build_view(each, by_case[each.case_id], records[each.case_id]) for each in kept)
    last = _Position(page[-1].sequence, page[-1].at) if page else after
    return TicketCases(items=items, replies=views, next_cursor=_CURSORS.encode(last))


def _find_last_read(connection: Connection, after: _Position) -> int:
    """Return the sequence number to continue from.

    After a restore, numbers are used again. If the cursor's number has another time, its time decides.
    """
    at_cursor = sa.select(replies.c.at).where(replies.c.sequence == after.sequence)
    if after == _START or connection.scalar(at_cursor) == after.at:
        return after.sequence
    return connection.scalar(sa.select(sa.func.max(replies.c.sequence)).where(replies.c.at <= after.at)) or 0


def _build_view(reply: Reply, ticket: Ticket, record: ReplyRecord) -> ReplyToCity:
    readable = {each.sequence: each.text for each in (record.current, *record.earlier) if each}
    number = (ticket.number, *(each.number for each in ticket.returns))[reply.round - 1]
    return ReplyToCity(
        ticket=ticket.number,
        returned_as=None if number == ticket.number else number,
        case_id=reply.case_id,
        round=reply.round,
        text=readable.get(reply.sequence, ""),
        confirmed_at=reply.at,
        is_current=record.current is not None and record.current.sequence == reply.sequence,
    )


QUERIES = (answer(ListRepliesToCity, list_replies),)
