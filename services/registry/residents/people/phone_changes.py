"""Changes that staff make to the phone number of a person on record."""

from collections.abc import Collection
from datetime import datetime
from typing import ClassVar
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data import direct
from contracts.registry.views.phones import PhoneCheck
from services.registry.residents.people.models import phone_changes
from services.registry.residents.people.sealed_store import SealedStore

IS_PENDING = """(c.confirmed_at IS NULL AND NOT c.is_removal AND NOT EXISTS (
    SELECT FROM phone_change later WHERE later.person_id = c.person_id AND later.position > c.position))"""
_UNCONFIRMED = f"""
SELECT person_id, changed_at FROM phone_change c WHERE person_id = ANY(%(ids)s::uuid[]) AND {IS_PENDING}
"""  # noqa: S608 - our own words
_LATEST = "WHERE person_id = %(person_id)s ORDER BY position DESC LIMIT 1 FOR UPDATE"


class PhoneChange(msgspec.Struct, frozen=True, kw_only=True):
    """A number that was added, changed or removed. `old_number` is kept until it has been told."""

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

    def latest_of(self, person_id: UUID) -> PhoneChange | None:
        """Return the last change of a locked person, which may be of this unit of work."""
        unsaved = [each for each in self._kept.values() if each.person_id == person_id]
        found = unsaved or self.lock_where(_LATEST, {"person_id": person_id})
        return found[-1] if found else None


def unconfirmed_since(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, datetime]:
    """Return when the number was entered, for those persons whose number awaits confirmation."""
    return dict(direct.rows(connection, _UNCONFIRMED, {"ids": list(person_ids)})) if person_ids else {}
