"""Removes the data of a restored backup that was encrypted with a key that has been destroyed.

It is no longer known which of its people were deleted after the backup, so all are treated as deleted. Their
birthdays and homes are deleted too, because the next import would match them and restore the names.
"""

from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.crypto.sealing import ColumnRef
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.registry.accounts.repository import AccountStore
from services.registry.deleted_persons import Deletion, record_deletion
from services.registry.hooks import DELETE_UNREADABLE, ENCRYPTED_TABLES
from services.registry.privacy.key_rotation import BATCH_SIZE, build_table
from services.registry.residents.people.settings import get_person_settings

# An encrypted value begins with its period, so values of destroyed keys sort before `:oldest`.
_PERSONS = sa.text("SELECT person_id FROM person WHERE name < :oldest LIMIT :limit")
_CALLERS = sa.text("SELECT caller_id FROM noted_caller WHERE least(phone, name) < :oldest LIMIT :limit")


def remove_unreadable(database: Database) -> int:
    """Remove all data whose key was destroyed; return how many persons and callers were deleted."""
    oldest = get_person_settings().vault.oldest_header
    context = Context.for_system()
    with database.writing(context) as uow:
        for statement in DELETE_UNREADABLE.collect():
            uow.connection.execute(sa.text(statement), {"oldest": oldest})
        _replace_texts(uow, oldest)
    total = 0
    for query in (_PERSONS, _CALLERS):
        while True:
            with database.writing(context) as uow:
                ids = list(uow.connection.scalars(query, {"oldest": oldest, "limit": BATCH_SIZE}))
                _delete_nameless(ids, uow)
            if not ids:
                break
            total += len(ids)
    return total


def _replace_texts(uow: UnitOfWork, oldest: bytes) -> None:
    """Replace the unreadable values in the rows that have to stay."""
    vault = get_person_settings().vault
    for encrypted in ENCRYPTED_TABLES.collect():
        table = build_table(encrypted)
        key = table.c[encrypted.key]
        for column, make_text in encrypted.replacements.items():
            for row_id in uow.connection.scalars(sa.select(key).where(table.c[column] < oldest)).all():
                sealed = vault.seal(make_text(), ColumnRef(encrypted.name, row_id, column))
                uow.connection.execute(sa.update(table).where(key == row_id).values({column: sealed}))


def _delete_nameless(ids: list[UUID], uow: UnitOfWork) -> None:
    uow.store(AccountStore).prefetch(ids)
    for each in ids:
        record_deletion(Deletion(person_id=each, deleted_at=uow.now, callers=(each,), nameless=True), uow)
