"""Keeps on the register the persons whom another service is about to name.

Whatever takes back a person's registration locks their row before it reads `is_named_elsewhere`. So either
the mark comes first and the person stays, or the removal does and nobody is left to mark.
"""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.processing.queries import answer_in_context
from chassis.refusal import Conflict
from contracts.registry.queries.people import KeepPersons
from services.registry.residents.people.caller_repository import Callers

_KEEP = sa.text("""
UPDATE person SET is_named_elsewhere = true WHERE person_id IN (
    SELECT person_id FROM person WHERE person_id = ANY(:ids) ORDER BY person_id FOR NO KEY UPDATE
) RETURNING person_id
""")
# The second approval counts the person's open cases before it deletes, and would miss one that begins then.
_IS_BEING_DELETED = sa.text("""
SELECT count(*) FROM data_request WHERE person_id = ANY(:ids) AND kind = 'deletion' AND state = 'checked'
""")


def mark_named(connection: Connection, person_ids: Collection[UUID]) -> set[UUID]:
    """Mark persons as referred to by another service; return those who are still on the register."""
    return set(connection.scalars(_KEEP, {"ids": list(person_ids)}))


def keep_persons(database: Database, context: Context, query: KeepPersons) -> bool:
    """Protect these residents and callers from removal; refuse if any is gone or being deleted.

    Raises: Conflict.
    """
    with database.writing(context) as uow:
        connection = uow.connection
        ids = list(query.person_ids)
        residents = mark_named(connection, ids)
        callers = Callers.find(connection, ids).keys()
        gone = set(ids) - residents - callers
        if gone or connection.scalar(_IS_BEING_DELETED, {"ids": ids}):
            raise Conflict("somebody named here is off the register, or about to be; ask the service centre")
    return True


QUERIES = (answer_in_context(KeepPersons, keep_persons),)
