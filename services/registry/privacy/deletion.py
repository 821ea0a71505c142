"""Deletes a person's data 删除个人信息. Records that only have the person's id remain."""

from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
import structlog

from chassis.context import Context
from chassis.crypto.period_keys import UNREADABLE_AFTER
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.erasure import DeletedPerson, Wording
from services.registry.deleted_persons import Deletion, record_deletion
from services.registry.hooks import ERASE_MENTIONS
from services.registry.privacy.erasures import PersonsToErase
from services.registry.residents.people import reads
from services.registry.residents.people.caller_repository import Callers, find_callers
from services.registry.residents.people.repository import PersonStore, list_corrections
from services.registry.residents.people.settings import get_person_settings

log = structlog.get_logger()

_MAX_CORRECTIONS = 100
# People who only lost their name to a destroyed key are not recorded in the key file. Otherwise they would
# also be deleted from a newer backup, which can still name them.
_DELETED = sa.text(
    "SELECT person_id, deleted_at FROM person_deletion WHERE NOT nameless OR person_id = ANY(:listed)"
)


def reapply_deletions(database: Database) -> None:
    """Repeat the deletions that a restored backup has undone, and record new ones in the key file."""
    periods = get_person_settings().vault.periods
    if periods is None:
        return
    with database.writing(Context.for_system()) as uow:
        known = {
            row[0]: row[1] for row in uow.connection.execute(_DELETED, {"listed": list(periods.deleted)})
        }
        for person_id in periods.deleted.keys() - known.keys():
            delete_person(uow, person_id, at=periods.deleted[person_id])
        now = uow.now
    if new := {
        each: at for each, at in known.items() if now - at <= UNREADABLE_AFTER and each not in periods.deleted
    }:
        periods.record_deleted(new, now=now)


def delete_person(uow: UnitOfWork, person_id: UUID, *, at: datetime, stated_name: str = "") -> None:
    """Delete all data that identifies a person or a guest, and have the other services do so too."""
    known = uow.store(PersonStore).get(person_id) or uow.store(Callers).get(person_id)
    callers = () if known is None else find_callers(uow.connection, phone=known.phone, name=known.name)
    wording = _collect_wording(person_id, callers, stated_name, uow)
    to_erase = DeletedPerson(
        person_id=person_id,
        deleted_at=at,
        callers=callers,
        community=reads.find_person_community(uow.connection, person_id),
        wording=wording,
    )
    uow.store(PersonsToErase).put(person_id, to_erase)
    for erase_mentions in ERASE_MENTIONS.collect():
        erase_mentions(to_erase, uow)
    record_deletion(Deletion(person_id=person_id, deleted_at=at, callers=callers), uow)
    uow.after_commit(lambda: log.info("person.deleted"))


def _collect_wording(
    person_id: UUID, callers: tuple[UUID, ...], stated_name: str, uow: UnitOfWork
) -> Wording:
    """Return every name and number that a person has or had on record."""
    present = (uow.store(PersonStore).get(person_id), *map(uow.store(Callers).get, callers))
    values = [pair for each in present if each is not None for pair in msgspec.structs.asdict(each).items()]
    for _, earlier in list_corrections(uow.connection, person_id, limit=_MAX_CORRECTIONS):
        values += earlier.items()
    names = {stated_name, *(value for field, value in values if field == "name" and value)}
    numbers = {value for field, value in values if field in {"phone", "id_number"} and value}
    return Wording(
        passages=tuple(sorted(each for each in names if len(each) > 1)), numbers=tuple(sorted(numbers))
    )
