"""The hearings, assemblies, votes and other proceedings on a topic, each read from its own table."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import fetch_values
from contracts.governance.views.topics import Proceeding, TopicCourse
from services.governance.decided_work import reads as work_reads

# `origin` is the id under which a proceeding's work is kept.
_ALL = sa.text("""
SELECT topic_id, 1 AS rank, 'consultation' AS kind, id AS about, id AS origin, title,
    reason IS NOT NULL AS cancelled, NULL::boolean AS adopted
FROM consultation
UNION ALL
SELECT topic_id, 2, 'small_hearing', id, id, title, state = 'cancelled', NULL FROM small_hearing
UNION ALL
SELECT topic_id, 3, 'hearing', id, id, title, state = 'cancelled', NULL FROM hearing
WHERE noticed_at IS NOT NULL
UNION ALL
SELECT point.topic_id, 4, 'assembly', assembly.id, point.id, title, state = 'cancelled',
    CASE WHEN state = 'certified' THEN point.passed END
FROM assembly, jsonb_to_recordset(agenda) AS point (id uuid, topic_id uuid, passed boolean)
UNION ALL
SELECT topic_id, 5, 'vote', id, id, title, state = 'voided',
    CASE state WHEN 'certified' THEN true WHEN 'rejected' THEN false END
FROM vote WHERE opens_at IS NOT NULL
""")
_COLUMNS = ("topic_id", "rank", "kind", "about", "origin", "title", "cancelled", "adopted")
_proceeding = _ALL.columns(*map(sa.column, _COLUMNS)).subquery("proceeding").c
_OF_TOPIC = (
    sa.select(*_proceeding["kind", "about", "title", "cancelled", "adopted"])
    .where(_proceeding.topic_id == sa.bindparam("id"))
    .order_by(_proceeding.rank, _proceeding.about)
)
_ORIGINS = sa.select(_proceeding.origin).where(_proceeding.topic_id == sa.bindparam("id"))
_TOPIC = sa.select(_proceeding.topic_id).where(_proceeding.origin == sa.bindparam("id"))


def read_course(connection: Connection, topic_id: UUID) -> TopicCourse:
    """Return the published proceedings on a topic, and their work."""
    return TopicCourse(
        proceedings=tuple(fetch_values(connection, Proceeding, _OF_TOPIC, {"id": topic_id})),
        work=work_reads.list_for_decisions(connection, list_origins(connection, topic_id)),
    )


def has_formal_proceeding(connection: Connection, topic_id: UUID) -> bool:
    """Return whether a hearing, an assembly or a vote on this topic has been published."""
    found = fetch_values(connection, Proceeding, _OF_TOPIC, {"id": topic_id})
    return any(each.kind in ("hearing", "assembly", "vote") for each in found)


def list_origins(connection: Connection, topic_id: UUID) -> list[UUID]:
    """Return the ids of the decisions on a topic that can lead to work."""
    return list(connection.scalars(_ORIGINS, {"id": topic_id}))


def find_topic_id(connection: Connection, origin_id: UUID) -> UUID | None:
    """Return the id of the topic that a decision is about, if it has one."""
    found: UUID | None = connection.scalar(_TOPIC, {"id": origin_id})
    return found
