"""The confirmed replies to the city's tickets in PostgreSQL, and whether each still fits its result."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data.sql import Condition, equals_any, inline, is_one_of
from chassis.data.table_store import TableJournal
from contracts.intake.views.hotline import WITH_RESULT, TicketCase
from contracts.intake.views.ticket_replies import ConfirmedReply, ReplyRecord
from services.intake.case.model.expressions import IS_CONFIDENTIAL
from services.intake.case.model.states import Step
from services.intake.case.model.tables import cases, timeline
from services.intake.hotline.tickets import tickets

metadata = sa.MetaData()

# A correction is a further row, so that what was sent before stays on record.
replies = sa.Table(
    "ticket_reply",
    metadata,
    sa.Column("sequence", sa.BigInteger, primary_key=True, autoincrement=False),
    sa.Column("case_id", sa.UUID, nullable=False),
    sa.Column("round", sa.Integer, nullable=False),
    sa.Column("handled_as", sa.UUID, nullable=False),
    sa.Column("basis", sa.Text, nullable=False),
    sa.Column("was_open", sa.Boolean, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("by", sa.UUID, nullable=False),
)


class Reply(msgspec.Struct, frozen=True, kw_only=True):
    """A confirmed reply. `was_open` is true if it could quote the caller's words."""

    sequence: int
    case_id: UUID
    round: int
    handled_as: UUID
    basis: str
    was_open: bool
    text: str
    at: datetime
    by: UUID


class Replies(TableJournal[Reply], table=replies):
    """All confirmed replies."""


def select_standings(of_tickets: Condition) -> sa.Subquery:
    """Select the reply status of the tickets that meet a condition.

    The columns are `case_id`, `round`, and the `state` and `state_since` of the main case. `basis` is a hash
    that changes whenever the result does. `has_outcome` says whether there is something to tell the city, and
    `is_confirmed` whether the latest reply was confirmed on the present basis.
    """
    own, above, main = cases.alias("own"), cases.alias("above"), cases.alias("main")
    chain = (
        sa.select(
            own.c.case_id, tickets.c.round, own.c.audience, own.c.case_id.label("main_id"), own.c.master_id
        )
        .join_from(tickets, own, own.c.case_id == tickets.c.case_id)
        .where(of_tickets)
        .cte(recursive=True, nesting=True)
    )
    chain = chain.union_all(
        sa.select(chain.c.case_id, chain.c.round, chain.c.audience, above.c.case_id, above.c.master_id).join(
            above, above.c.case_id == chain.c.master_id
        )
    )
    has_result = is_one_of(main.c.state, sorted(WITH_RESULT))
    corrections = sa.select(sa.func.count()).where(
        timeline.c.case_id == main.c.case_id, timeline.c.step == inline(Step.CORRECT_RESULT)
    )
    is_secret = sa.exists().where(cases.c.case_id.in_([chain.c.case_id, main.c.case_id]), IS_CONFIDENTIAL)
    facts = (
        *(chain.c.round, chain.c.audience, is_secret.correlate(chain, main)),
        *(main.c.case_id, main.c.cycle, has_result, sa.extract("epoch", main.c.aside_at)),
        corrections.scalar_subquery(),
    )
    basis = sa.func.md5(sa.cast(sa.func.json_build_array(*facts), sa.Text))
    replied_on = sa.select(replies.c.basis).where(replies.c.case_id == chain.c.case_id)
    replied_on = replied_on.order_by(replies.c.sequence.desc()).limit(inline(1))
    return (
        sa.select(
            *(chain.c.case_id, chain.c.round, main.c.state, main.c.state_since),
            basis.label("basis"),
            sa.or_(has_result, main.c.aside_at.is_not(None)).label("has_outcome"),
            basis.is_not_distinct_from(replied_on.scalar_subquery()).label("is_confirmed"),
        )
        .join_from(chain, main, main.c.case_id == chain.c.main_id)
        .where(chain.c.master_id.is_(None))
        .subquery()
    )


def load_records(connection: Connection, found: Sequence[TicketCase]) -> dict[UUID, ReplyRecord]:
    """Return what has been replied to each of the tickets that a caller sees, by case id."""
    by_id = {each.case_id: each for each in found}
    confirmed = defaultdict[UUID, list[Reply]](list)
    query = Replies.select().where(equals_any(replies.c.case_id, by_id)).order_by(replies.c.sequence.desc())
    for each in Replies.fetch(connection, query):
        confirmed[each.case_id].append(each)
    records = {}
    for row in connection.execute(sa.select(select_standings(equals_any(tickets.c.case_id, by_id)))):
        own = confirmed[row.case_id]
        views = [_build_view(each, by_id[row.case_id]) for each in own]
        current = views.pop(0) if own and own[0].basis == row.basis else None
        records[row.case_id] = ReplyRecord(
            round=row.round, basis=row.basis, current=current, earlier=tuple(views)
        )
    return records


def _build_view(reply: Reply, ticket: TicketCase) -> ConfirmedReply:
    text = "" if reply.was_open and not ticket.is_open else reply.text
    return ConfirmedReply(sequence=reply.sequence, round=reply.round, text=text, at=reply.at, by=reply.by)
