"""The queue of deaths and moves, which the database's triggers fill."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from services.registry.hooks import Whereabouts
from services.registry.residents.changes.change import Situation

_QUEUED = sa.text("SELECT person_id FROM person_change GROUP BY person_id ORDER BY min(position)")
# One process at a time, so that a person's changes are applied in their order.
_LOCK = sa.text("SELECT pg_try_advisory_xact_lock(hashtext('person_change'))")
_WAIT = sa.text("SELECT pg_advisory_xact_lock(hashtext('person_change'))")
# The queue and the register are read by one statement, so a write that it does not see stays in the queue.
_TAKE = sa.text("""
WITH taken AS (
    DELETE FROM person_change WHERE person_id = ANY(:ids) RETURNING *
), former AS (
    SELECT person_id, min(position) AS position,
        (array_agg(was_dead ORDER BY position) FILTER (WHERE was_dead IS NOT NULL))[1] AS was_dead,
        array_agg(household ORDER BY position) FILTER (WHERE was_dead IS NULL) AS homes,
        (array_agg(is_undone ORDER BY position DESC))[1] AS is_undone
    FROM taken GROUP BY person_id
)
SELECT f.person_id, coalesce(was_dead, died_on IS NOT NULL) AS was_dead, died_on IS NOT NULL AS is_dead,
    CASE WHEN homes IS NULL THEN r.household ELSE homes[1] END AS former_home, r.household AS home,
    is_undone
FROM former f JOIN person p ON p.person_id = f.person_id
LEFT JOIN residence r ON r.person_id = f.person_id AND r.valid_to IS NULL ORDER BY f.position
""")
_MARK_UNDONE = sa.text("UPDATE person_change SET is_undone = true WHERE person_id = :id")
_HOMES = sa.text("""
SELECT code, place_above(code, 'grid'), place_above(code, 'community'), place_above(code, 'building')
FROM place WHERE code = ANY(:codes)
""")
_NUMBER_EVENTS = sa.text("""
INSERT INTO person_sequence (person_id, emitted) SELECT unnest(CAST(:ids AS uuid[])), 1
ON CONFLICT (person_id) DO UPDATE SET emitted = person_sequence.emitted + 1 RETURNING person_id, emitted
""")


def list_queued(connection: Connection) -> list[UUID]:
    """Return the persons whose changes are waiting, longest first."""
    return list(connection.scalars(_QUEUED))


def mark_undone(connection: Connection, person_id: UUID) -> None:
    """Flag a person's queued change of address as the undoing of a mistaken move, not as a real move."""
    connection.execute(_MARK_UNDONE, {"id": person_id})


def wait_for_queue(connection: Connection) -> None:
    """Wait until no other process is at work on the queue, and keep them out until the transaction ends."""
    connection.execute(_WAIT)


def take(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, tuple[Situation, Situation]]:
    """Remove persons from the queue, and return their situations before their first change and now.

    Deleted persons are left out. Nothing is taken while another process is at work on the queue.
    """
    if not connection.scalar(_LOCK):
        return {}
    rows = connection.execute(_TAKE, {"ids": list(person_ids)}).all()
    codes = {code for row in rows for code in (row.former_home, row.home) if code is not None}
    homes = {row.code: Whereabouts(*row) for row in connection.execute(_HOMES, {"codes": list(codes)})}
    return {
        row.person_id: (
            Situation(row.was_dead, homes.get(row.former_home)),
            Situation(row.is_dead, homes.get(row.home), row.is_undone),
        )
        for row in rows
    }


def number_events(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, int]:
    """Return the sequence number of the next event about each person."""
    return {row[0]: row[1] for row in connection.execute(_NUMBER_EVENTS, {"ids": list(person_ids)})}
