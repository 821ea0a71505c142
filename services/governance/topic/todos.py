"""The topics that wait for the committee, as to-dos."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.sql import (
    Query,
    inline,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.governance.views.topics import TopicState as State
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.governance.todos import select_decisions
from services.governance.topic.repository import topic

# Hearings belong to a higher layer, so only the columns that are needed here are named.
_hearing = sa.table("hearing", sa.column("topic_id"), sa.column("state")).c
_NEEDS_HEARING = sa.and_(
    topic.c.state == inline(State.ADMITTED),
    topic.c.hearing_required,
    topic.c.hearing_id.is_(None),
    ~sa.exists().where(_hearing.topic_id == topic.c.id, _hearing.state != inline("cancelled")),
)


def _select(principal: Principal) -> Iterator[Query]:
    query = select_decisions(TodoKind.TOPIC, topic, principal, since=topic.c.raised_at)
    yield query.where(sa.or_(topic.c.state == inline(State.RAISED), _NEEDS_HEARING))


TODOS = (SelectedTodos((TodoKind.TOPIC,), (Role.COMMITTEE,), _select),)
