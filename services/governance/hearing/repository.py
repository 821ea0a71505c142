"""Hearings and registrations in PostgreSQL."""

from typing import ClassVar
from uuid import UUID

import sqlalchemy as sa

from chassis.data.table_store import TableStore
from services.governance.hearing.hearing import Hearing, Registration
from services.governance.hearing.lifecycle import OVER
from services.governance.hearing.models import hearing, hearing_registration

_OF_TOPIC = sa.text("SELECT id FROM hearing WHERE topic_id = :topic ORDER BY id")
_OF_HEARING = sa.text("SELECT id FROM hearing_registration WHERE hearing_id = :hearing")


class Hearings(TableStore[UUID, Hearing], table=hearing, lock="UPDATE"):
    """The hearings of one unit of work, locked."""

    flush_order: ClassVar[int] = -1

    def has_open_hearing(self, topic_id: UUID) -> bool:
        """Return whether a topic has an open hearing. The topic must be locked."""
        kept = [each.id for each in (*self._kept.values(), *self._staged.values())]
        ids = [*self.connection.scalars(_OF_TOPIC, {"topic": topic_id}), *kept]
        found = [each for key in ids if (each := self.get(key)) is not None]
        return any(each.topic_id == topic_id and each.state not in OVER for each in found)


class Registrations(TableStore[UUID, Registration], table=hearing_registration):
    """The registrations, protected by the lock on their hearing."""

    def list_active(self, hearing_id: UUID) -> tuple[Registration, ...]:
        """Return a hearing's active registrations in id order, including unsaved changes."""
        new = (*self._kept.values(), *self._staged.values())
        ids = {*self.connection.scalars(_OF_HEARING, {"hearing": hearing_id})}
        ids.update(each.id for each in new if each.hearing_id == hearing_id)
        self.prefetch(ids)
        found = (self.get(key) for key in sorted(ids, key=str))
        return tuple(each for each in found if each is not None and each.withdrawn_at is None)
