"""Deletes the updates that describe a deleted person without being linked to them."""

from uuid import UUID

import sqlalchemy as sa

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.erasure import DeletedPerson, Wording
from services.registry.updates.repository import find_updates_about

_DELETE = sa.text("DELETE FROM register_update WHERE update_id = ANY(:update_ids)")


class _DeletedUpdates(Journal[UUID]):
    """The ids of updates to delete, after the changes to them have been written."""

    def write_many(self, rows: list[UUID]) -> None:
        """Delete the updates."""
        self.connection.execute(_DELETE, {"update_ids": rows})


def delete_updates_about(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Delete the updates that match the person's present or former names and numbers."""
    wording = person.wording or Wording()
    found = find_updates_about(
        uow.connection, person.person_id, names=wording.passages, numbers=wording.numbers
    )
    for update_id in found:
        uow.store(_DeletedUpdates).append(update_id)
