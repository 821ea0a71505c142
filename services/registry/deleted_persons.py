"""Deletes the rows of a person, at their request or when their arrival is undone."""

from datetime import datetime
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.events import PersonDeleted
from services.registry.hooks import DELETE_ROWS, END_ROLES

# Replaces the name of a deleted person.
NOBODY = "—"
_RECORD = sa.text(
    "INSERT INTO person_deletion (person_id, deleted_at, nameless) "
    "VALUES (:person_id, :deleted_at, :nameless) ON CONFLICT DO NOTHING"
)


class Deletion(msgspec.Struct, frozen=True, kw_only=True):
    """A person to delete, with the callers who were noted under the same name and phone.

    `nameless` is true if nobody requested the deletion: the person is deleted because the key that decrypts
    their data was destroyed.
    """

    person_id: UUID
    deleted_at: datetime
    callers: tuple[UUID, ...]
    nameless: bool = False


class Deletions(Journal[Deletion]):
    """Persons to delete, after everything else about them has been written."""

    flush_order: ClassVar[int] = 10

    def write_many(self, rows: list[Deletion]) -> None:
        """Run every feature's statements, and record that the persons were deleted."""
        params = {
            "ids": [row.person_id for row in rows],
            "callers": [each for row in rows for each in row.callers],
        }
        for statement in DELETE_ROWS.collect():
            self.connection.execute(sa.text(statement), params)
        self.connection.execute(_RECORD, [msgspec.structs.asdict(row) for row in rows])


def record_deletion(deletion: Deletion, uow: UnitOfWork) -> None:
    """Delete a person's rows, end their roles and publish the event, without decrypting anything."""
    person_id = deletion.person_id
    uow.store(Deletions).append(deletion)
    for end_roles in END_ROLES.collect():
        end_roles(person_id, uow)
    subject = f"deletion:{person_id}"
    uow.outbox.event(PersonDeleted(person_id=person_id), subject=subject, sequence=1, ordering_key=subject)
