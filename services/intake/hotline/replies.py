"""Confirming the replies to the city's tickets, and finding those that wait for it."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import Query, equals_any, is_one_of
from chassis.data.unit_of_work import UnitOfWork
from chassis.features import SelectedTodos
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.intake.commands.hotline import ConfirmReplies
from contracts.intake.views.ticket_replies import ReplyReceipts
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.intake.case.lists.desks import build_listing
from services.intake.case.lists.filters import Filters
from services.intake.case.model.states import State
from services.intake.case.model.tables import cases
from services.intake.case.model.validation import clean_text
from services.intake.case.queries.todos import select_cases
from services.intake.hotline.reply_repository import Replies, Reply, load_records, replies, select_standings
from services.intake.hotline.tickets import UNFINISHED, Tickets, build_views, tickets
from services.visibility import get_visibility

# Held until the commit, so that a reader who has seen a sequence has seen all lower ones.
_ALONE = sa.text("SELECT pg_advisory_xact_lock(hashtext('ticket replies'))")
_LAST = sa.select(sa.func.coalesce(sa.func.max(replies.c.sequence), 0))
_IS_UNSETTLED = tickets.c.settled_round < tickets.c.round
_ENDED = (State.ARCHIVED, State.REFUSED, State.CANCELLED)


def confirm_replies(command: ConfirmReplies, uow: UnitOfWork) -> ReplyReceipts:
    """Store each reply, unless its result or reply has changed since it was read.

    Raises: Forbidden, Invalid, NotFound.
    """
    if not uow.principal.has(Role.HOTLINE):
        raise Forbidden
    connection = uow.connection
    texts = {each.case_id: clean_text(each.text, "text") for each in command.items}
    if not all(texts.values()):
        raise Invalid(field="text", reason="required")
    connection.execute(_ALONE)
    found = Tickets.fetch(connection, Tickets.select().where(equals_any(tickets.c.case_id, texts)))
    seen = build_views(connection, found, uow.principal).items
    if len(seen) < len(texts):
        raise NotFound
    records = load_records(connection, seen)
    read = {each.case_id: each for each in command.items}
    last = connection.scalar(_LAST) or 0
    rows = list[Reply]()
    for ticket in seen:
        record, entry = records[ticket.case_id], read[ticket.case_id]
        if (entry.basis, entry.follows) == (record.basis, record.latest_sequence):
            reply = Reply(
                sequence=last + len(rows) + 1,
                case_id=ticket.case_id,
                round=record.round,
                handled_as=ticket.handled_as,
                basis=record.basis,
                was_open=ticket.is_open,
                text=texts[ticket.case_id],
                at=uow.now,
                by=require_account_id(uow.principal),
            )
            rows.append(reply)
    # At once, since the next command of this transaction has to find them.
    if rows:
        connection.execute(sa.insert(replies), [Replies.to_row(each) for each in rows])
    confirmed = tuple(each.case_id for each in rows)
    return ReplyReceipts(confirmed=confirmed, outdated=tuple(each for each in texts if each not in confirmed))


def select_waiting() -> sa.Subquery:
    """Select the `case_id` of each ticket that has an outcome and no reply to it, and `state_since`."""
    standing = select_standings(_IS_UNSETTLED).c
    query = sa.select(standing.case_id, standing.state_since)
    return query.where(standing.has_outcome, ~standing.is_confirmed).subquery()


def select_replied() -> Query:
    """Select the case ids of the unsettled tickets whose reply is confirmed."""
    standing = select_standings(_IS_UNSETTLED).c
    return sa.select(standing.case_id).where(standing.is_confirmed)


def settle_tickets(database: Database) -> None:
    """Mark the tickets whose case has ended and whose reply is confirmed, so that 待办 can skip them.

    A case that is open again loses the mark.
    """
    standing = select_standings(_IS_UNSETTLED).c
    done = sa.select(standing.case_id, standing.round).where(
        standing.is_confirmed, is_one_of(standing.state, _ENDED)
    )
    is_done = sa.tuple_(tickets.c.case_id, tickets.c.round).in_(done)
    is_unfinished = tickets.c.case_id.in_(sa.text(UNFINISHED).columns(case_id=sa.Uuid))
    with database.writing(Context.for_system()) as uow:
        uow.connection.execute(sa.update(tickets).where(is_done).values(settled_round=tickets.c.round))
        uow.connection.execute(
            sa.update(tickets).where(is_unfinished, ~_IS_UNSETTLED).values(settled_round=0)
        )


def _select_todos(principal: Principal) -> Iterator[Query]:
    listing = build_listing(get_visibility(principal), Filters())
    waiting = select_waiting()
    query = select_cases(TodoKind.TICKET_REPLY, listing, since=waiting.c.state_since, due_at=tickets.c.due_at)
    yield query.join(tickets, tickets.c.case_id == cases.c.case_id).join(
        waiting, waiting.c.case_id == cases.c.case_id
    )


COMMANDS = (command(ConfirmReplies, confirm_replies),)
TODOS = (SelectedTodos((TodoKind.TICKET_REPLY,), (Role.HOTLINE,), _select_todos),)
