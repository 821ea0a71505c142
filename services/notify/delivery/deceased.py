"""The people who have died. Nothing is sent to them; their inbox is kept, in case the death is undone."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.changes import PersonStatus
from contracts.registry.events import PersonChanged
from services.notify.delivery.repository import metadata

deceased = sa.Table("deceased", metadata, sa.Column("person", sa.UUID, primary_key=True))

_ADD = sa.text("INSERT INTO deceased (person) SELECT unnest(CAST(:ids AS uuid[])) ON CONFLICT DO NOTHING")
_REMOVE = sa.text("DELETE FROM deceased WHERE person = ANY(CAST(:ids AS uuid[]))")
_AMONG = sa.text("SELECT person FROM deceased WHERE person = ANY(CAST(:ids AS uuid[]))")


class PersonChanges(Journal[PersonChanged]):
    """The changes of persons that this unit of work has learnt of."""

    def write_many(self, rows: list[PersonChanged]) -> None:
        """Save who is dead after the last change of each person."""
        is_dead = {row.person_id: row.status is PersonStatus.DECEASED for row in rows}
        self.connection.execute(_ADD, {"ids": [each for each, dead in is_dead.items() if dead]})
        self.connection.execute(_REMOVE, {"ids": [each for each, dead in is_dead.items() if not dead]})


def mirror_status(event: PersonChanged, uow: UnitOfWork) -> None:
    """Remember that somebody has died, or forget it."""
    uow.store(PersonChanges).append(event)


def find_deceased(connection: Connection, people: Collection[UUID]) -> set[UUID]:
    """Return those of the people who have died."""
    return set(connection.scalars(_AMONG, {"ids": list(people)}))


EVENTS = (on(PersonChanged, mirror_status),)
