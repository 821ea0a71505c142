"""Reads the list of a person's messages."""

from datetime import datetime
from enum import Enum, auto
from typing import Annotated, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.sql import Condition, inline
from services.notify.message.repository import messages
from services.notify.message.secrecy import build_confidential_since
from services.notify.texts.keys import AnyTemplate, get_template


class About(Enum):
    """The kinds of message to list for a client."""

    CASES = auto()
    CASES_AND_VOTES = auto()
    EVERYTHING = auto()


class Inbox(NamedTuple):
    """Which messages to list.

    If `unconfirmed_since` is set, messages about confidential reports that were made up to that time are left
    out.
    """

    person: UUID
    about: About
    unconfirmed_since: datetime | None = None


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


_IS_OF_CASE, _IS_UNREAD = messages.c.number != inline(""), messages.c.read_at.is_(None)
_KINDS = {
    About.CASES: _IS_OF_CASE,
    About.CASES_AND_VOTES: _IS_OF_CASE | messages.c.vote_id.is_not(None),
    About.EVERYTHING: sa.true(),
}
_CONFIDENTIAL_SINCE = build_confidential_since(messages)
_NEWEST_FIRST = sa.select(*messages.c[MessageRow._fields]).order_by(
    messages.c.at.desc(), messages.c.position.desc()
)


def list_page(
    connection: Connection, inbox: Inbox, *, unread_only: bool, below: Cursor | None, limit: int
) -> list[MessageRow]:
    """Return at most `limit` messages, newest first."""
    query = _NEWEST_FIRST.where(*_build_filters(inbox)).limit(limit)
    if unread_only:
        query = query.where(_IS_UNREAD)
    if below is not None:
        query = query.where(sa.tuple_(messages.c.at, messages.c.position) < tuple(below))
    return [MessageRow(row[0], get_template(row[1]), *row[2:]) for row in connection.execute(query)]


def count_unread(connection: Connection, inbox: Inbox) -> int:
    """Return the number of unread messages."""
    query = sa.select(sa.func.count()).select_from(messages).where(_IS_UNREAD, *_build_filters(inbox))
    return connection.execute(query).scalar_one()


def _build_filters(inbox: Inbox) -> list[Condition]:
    filters = [messages.c.person == inbox.person, _KINDS[inbox.about]]
    if inbox.unconfirmed_since is not None:
        filters.append((_CONFIDENTIAL_SINCE <= inbox.unconfirmed_since).is_not(sa.true()))  # noqa: SIM300 - an SQL expression
    return filters
