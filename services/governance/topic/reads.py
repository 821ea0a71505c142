"""Read-only queries about topics."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.governance.views.topics import TopicPage, TopicState, TopicView
from services.governance import paging
from services.governance.paging import CURSORS, Cursor
from services.governance.topic.repository import Topics
from services.governance.topic.topic import Topic, may_be_decided

# A topic is not published before it is admitted, because nobody has reviewed it yet.
PUBLISHED = (TopicState.ADMITTED, TopicState.DECIDED)
_HEARD_NOW = sa.text(
    "SELECT EXISTS (SELECT 1 FROM hearing WHERE topic_id = :topic_id "
    "AND state NOT IN ('archived', 'cancelled'))"
)


def read_page(
    connection: Connection,
    *,
    community: str | None,
    states: tuple[TopicState, ...],
    behind: Cursor | None,
    limit: int,
) -> TopicPage:
    """Return a page of topics, newest first."""
    in_states = Topics.select().where(Topics.table.c.state.in_(states))
    query = paging.select_page(
        in_states, Topics.table.c.raised_at, community=community, behind=behind, limit=limit
    )
    found = Topics.fetch(connection, query)
    items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.raised_at, last.id))
    return TopicPage(items=tuple(map(build_view, items)), next_cursor=next_cursor)


def find(connection: Connection, topic_id: UUID, *, states: tuple[TopicState, ...]) -> Topic | None:
    """Return a topic if it is in one of these states, or None."""
    topic = Topics.find(connection, [topic_id]).get(topic_id)
    return topic if topic is not None and topic.state in states else None


def has_open_hearing(connection: Connection, topic_id: UUID) -> bool:
    """Return whether a topic has a hearing that is not over."""
    return bool(connection.scalar(_HEARD_NOW, {"topic_id": topic_id}))


def build_view(topic: Topic) -> TopicView:
    """Return the public view of a topic, which names no accounts."""
    return TopicView(
        topic_id=topic.id,
        community=topic.community,
        subject=topic.subject,
        title=topic.title,
        text=topic.text,
        state=topic.state,
        raised_by=topic.raised_as,
        raised_at=topic.raised_at,
        supporters=topic.supporters,
        hearing_required=topic.hearing_required,
        may_be_decided=may_be_decided(topic),
        hearing_id=topic.hearing_id,
        case_id=topic.case_id,
        reason=topic.reason,
        earlier_titles=topic.earlier_titles,
    )
