"""Reads the list of a person's messages."""

from datetime import datetime
from enum import Enum, auto
from typing import Annotated, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.sql import Condition, equals_any, inline
from services.notify.message.repository import messages
from services.notify.message.secrecy import build_confidential_since
from services.notify.message.threads import build_is_earlier
from services.notify.texts.keys import AnyTemplate, get_template


class About(Enum):
    """The kinds of message to list for a client."""

    CASES = auto()
    CASES_AND_VOTES = auto()
    EVERYTHING = auto()


class Inbox(NamedTuple):
    """Which messages to list.

    If `unconfirmed_since` is set, messages about confidential reports that were made up to that time are left
    out. So are all messages about the cases in `withheld`.
    """

    person: UUID
    about: About
    unconfirmed_since: datetime | None = None
    withheld: tuple[UUID, ...] = ()


class Wanted(NamedTuple):
    """Which messages of an inbox a page has. `latest_only` keeps the latest of each thread."""

    unread_only: bool
    latest_only: bool
    matter_id: UUID | None


class Cursor(NamedTuple):
    """The last message of a page; the next page begins after it."""

    at: datetime
    position: Annotated[int, msgspec.Meta(ge=0, le=2**63 - 1)]


CURSORS = Cursors(Cursor)


class MessageRow(NamedTuple):
    """A stored message, as read for a page."""

    message_id: UUID
    template: AnyTemplate
    case_id: UUID
    number: str
    category: str | None
    at: datetime
    read_at: datetime | None
    position: int
    vote_id: UUID | None = None
    figures: dict[str, int | str] | None = None


_IS_OF_CASE = messages.c.number != inline("")
_IS_UNREAD = messages.c.read_at.is_(None)
_KINDS = {
    About.CASES: _IS_OF_CASE,
    About.CASES_AND_VOTES: _IS_OF_CASE | messages.c.vote_id.is_not(None),
    About.EVERYTHING: sa.true(),
}
_CONFIDENTIAL_SINCE = build_confidential_since(messages)
_LATER = messages.alias("later")
_HAS_LATER = sa.exists().where(build_is_earlier(messages, _LATER))
_NEWEST_FIRST = sa.select(*messages.c[MessageRow._fields]).order_by(
    messages.c.at.desc(), messages.c.position.desc()
)


def list_page(
    connection: Connection, inbox: Inbox, wanted: Wanted, *, below: Cursor | None, limit: int
) -> list[MessageRow]:
    """Return at most `limit` messages, newest first."""
    query = _NEWEST_FIRST.where(*_build_filters(inbox)).limit(limit)
    if wanted.unread_only:
        query = query.where(_IS_UNREAD)
    if wanted.matter_id is not None:
        query = query.where(messages.c.case_id == wanted.matter_id)
    if wanted.latest_only:
        query = query.where(
            ~(_HAS_LATER.where(_LATER.c.read_at.is_(None)) if wanted.unread_only else _HAS_LATER)
        )
    if below is not None:
        query = query.where(sa.tuple_(messages.c.at, messages.c.position) < tuple(below))
    return [MessageRow(row[0], get_template(row[1]), *row[2:]) for row in connection.execute(query)]


def count_unread(connection: Connection, inbox: Inbox) -> tuple[int, int]:
    """Return the number of unread messages, and that of their threads."""
    threads = (
        sa.select(sa.func.count().label("unread"))
        .where(_IS_UNREAD, *_build_filters(inbox))
        .group_by(messages.c.case_id, messages.c.number)
        .subquery()
    )
    unread, count = connection.execute(sa.select(sa.func.sum(threads.c.unread), sa.func.count())).one()
    return int(unread or 0), count


def _build_filters(inbox: Inbox) -> list[Condition]:
    filters = [messages.c.person == inbox.person, _KINDS[inbox.about]]
    if inbox.unconfirmed_since is not None:
        filters.append((_CONFIDENTIAL_SINCE <= inbox.unconfirmed_since).is_not(sa.true()))  # noqa: SIM300 - an SQL expression
    if inbox.withheld:
        filters.append(~equals_any(messages.c.case_id, inbox.withheld))
    return filters
