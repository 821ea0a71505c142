"""Threads: a person's messages about one matter.

A mediation and an incident share the id of a case but have pages of their own, so a thread is named by the id
together with the case number, which only messages about the case have.
"""

from collections.abc import Collection
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, Expression
from chassis.data.store import Journal
from services.notify.message.kinds import DANGERS
from services.notify.message.repository import messages
from services.notify.texts.community import CommunityTemplate
from services.notify.texts.templates import Template

# After one of these, an earlier warning is out of date.
_ALL_CLEAR = (
    Template.NO_DANGER,
    Template.RESCUE_CALLED_OFF,
    Template.ANSWERED,
    Template.ANSWERED_IN_WRITING,
    Template.TO_CHECK,
    Template.WITHDRAWN,
    Template.CLOSED,
    CommunityTemplate.DANGER_OVER,
)
_IS_UNREAD = messages.c.read_at.is_(None)


class ThreadCounts(NamedTuple):
    """How many messages a thread has, and whether an unread one tells of a danger that is not over."""

    total: int
    unread: int
    danger: bool


def build_is_earlier(message: sa.FromClause, later: sa.FromClause) -> Condition:
    """Build the condition that two messages are of one thread, in this order."""
    return sa.and_(
        *(message.c[name] == later.c[name] for name in ("person", "case_id", "number")),
        sa.tuple_(message.c.at, message.c.position) < sa.tuple_(later.c.at, later.c.position),
    )


def _build_last_position(templates: Collection[str], *conditions: Condition) -> Expression:
    is_one = messages.c.template.in_(sorted(map(str, templates)))
    return sa.func.coalesce(sa.func.max(messages.c.position).filter(is_one, *conditions), 0)


_COUNTS = sa.select(
    messages.c.case_id,
    messages.c.number,
    sa.func.count(),
    sa.func.count().filter(_IS_UNREAD),
    _build_last_position(DANGERS, _IS_UNREAD) > _build_last_position(_ALL_CLEAR),
).group_by(messages.c.case_id, messages.c.number)


def count_threads(
    connection: Connection, person: UUID, matter_ids: Collection[UUID]
) -> dict[tuple[UUID, str], ThreadCounts]:
    """Return the counts of a person's threads about some matters, by id and case number."""
    query = _COUNTS.where(messages.c.person == person, messages.c.case_id.in_(matter_ids))
    return {(row[0], row[1]): ThreadCounts(*row[2:]) for row in connection.execute(query)}


class ReadThreads(Journal[UUID]):
    """Marks threads as read, each up to the message whose id is appended."""

    flush_order: ClassVar[int] = 25

    def write_many(self, rows: list[UUID]) -> None:
        """Mark the earlier messages of each thread as read."""
        last = messages.alias("last_read")
        earlier = (last.c.message_id.in_(rows), build_is_earlier(messages, last), _IS_UNREAD)
        self.connection.execute(sa.update(messages).where(*earlier).values(read_at=self._uow.now))
