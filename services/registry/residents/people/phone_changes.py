"""Changes that staff make to the phone number of a person on record."""

from collections.abc import Collection
from datetime import datetime
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import (
    equals_any,
)
from contracts.registry.views.phones import PhoneCheck
from services.registry.residents.people.models import phone_changes
from services.registry.residents.people.sealed_store import SealedStore

_change = phone_changes.c
_later = phone_changes.alias("later").c
# The change entered the person's present number, and nobody has confirmed it.
IS_PENDING = sa.and_(
    _change.confirmed_at.is_(None),
    ~_change.is_removal,
    ~sa.exists().where(_later.person_id == _change.person_id, _later.position > _change.position),
)
_UNCONFIRMED = sa.select(_change.person_id, _change.changed_at).where(IS_PENDING)
_LATEST = "WHERE person_id = %(person_id)s ORDER BY position DESC LIMIT 1 FOR UPDATE"


class PhoneChange(msgspec.Struct, frozen=True, kw_only=True):
    """A phone number that was added, changed or removed.

    `old_number` is kept only until a message about the change has been queued for that number.
    """

    change_id: UUID
    person_id: UUID
    changed_at: datetime
    changed_by: UUID | None
    is_removal: bool
    old_number: str | None
    old_number_told: bool | None = None
    confirmed_at: datetime | None = None
    confirmed_by: UUID | None = None
    checked: PhoneCheck | None = None


class PhoneChangeStore(SealedStore[UUID, PhoneChange], table=phone_changes, lock="UPDATE"):
    """Changes by id."""

    flush_order: ClassVar[int] = 7
    sealed: ClassVar[tuple[str, ...]] = ("old_number",)

    def lock_latest(self, person_id: UUID) -> PhoneChange | None:
        """Return a person's latest change, including unflushed ones. The person must be locked."""
        unsaved = [each for each in self._kept.values() if each.person_id == person_id]
        found = unsaved or self.lock_where(_LATEST, {"person_id": person_id})
        return found[-1] if found else None


def find_unconfirmed(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, datetime]:
    """Return, for each person whose phone number is still unconfirmed, when the number was entered."""
    if not person_ids:
        return {}
    rows = connection.execute(_UNCONFIRMED.where(equals_any(_change.person_id, person_ids)))
    return {row.person_id: row.changed_at for row in rows}
