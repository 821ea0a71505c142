"""Encrypting personal data again, with the key of today."""

from typing import NamedTuple

import sqlalchemy as sa
import structlog
from sqlalchemy import Connection

from chassis.context import Context
from chassis.crypto.sealing import ColumnRef, Vault
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import the_system
from contracts.envelope import uuid7
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.settings import person_settings

log = structlog.get_logger()
AT_A_TIME = 1_000


def reseal(database: Database) -> int:
    """Seal up to a thousand persons again who are sealed under an older key; return how many.

    Once there are none, the keys that nothing needs any more are destroyed.
    """
    vault = person_settings().vault
    with database.writing(Context(principal=the_system(), correlation_id=str(uuid7()))) as uow:
        period = vault.follow(uow.now)
        number = _reseal_batch(uow, limit=AT_A_TIME)
    if number:
        log.info("persons.resealed", persons=number, version=vault.version)
    else:
        vault.settle(period)
    return number


class _Sealed(NamedTuple):
    """The encrypted columns of a table, and its key."""

    table: str
    key: str
    columns: tuple[str, ...]


# Persons have hashes besides, and go through their store.
_TABLES = (
    _Sealed("person_correction", "correction_id", ("earlier",)),
    _Sealed("noted_caller", "caller_id", ("phone", "name")),
    _Sealed("commitment", "commitment_id", ("about", "reason", "errand", "watch")),
    _Sealed("diary_entry", "entry_id", ("heard", "promise")),
    _Sealed("diary_version", "version_id", ("heard",)),
    _Sealed("agreement", "agreement_id", ("contact",)),
    _Sealed("party_offer", "offer_id", ("terms", "services")),
    _Sealed("data_request", "request_id", ("text", "answer")),
    _Sealed("delivery", "delivery_id", ("sealed",)),
    _Sealed("contact", "contact_id", ("sealed",)),
    _Sealed("second_factor", "account_id", ("sealed", "offered")),
)
_OLDER_PERSONS = (
    "WHERE substring(name FROM 1 FOR length(%(header)s)) <> %(header)s LIMIT %(limit)s FOR UPDATE"
)


def _reseal_batch(uow: UnitOfWork, *, limit: int) -> int:
    """Encrypt up to `limit` persons again, and as many rows of other tables; return how many there were."""
    vault = person_settings().vault
    store = uow.store(PersonStore)
    found = store.lock_where(_OLDER_PERSONS, {"header": vault.header, "limit": limit})
    for person in found:
        store.put(person.person_id, person)
    return len(found) + sum(_reseal(uow.connection, each, vault, limit=limit) for each in _TABLES)


def _reseal(connection: Connection, sealed: _Sealed, vault: Vault, *, limit: int) -> int:
    columns = ", ".join(sealed.columns)
    older = " OR ".join(f"substring({each} FROM 1 FOR length(:header)) <> :header" for each in sealed.columns)
    values = ", ".join(f"{each} = :{each}" for each in sealed.columns)
    select = f"SELECT {sealed.key}, {columns} FROM {sealed.table} WHERE {older} LIMIT :limit FOR UPDATE"  # noqa: S608
    update = f"UPDATE {sealed.table} SET {values} WHERE {sealed.key} = :row"  # noqa: S608
    rows = connection.execute(sa.text(select), {"header": vault.header, "limit": limit}).all()
    for row_id, *content in rows:
        given = {"row": row_id}
        for column, value in zip(sealed.columns, content, strict=True):
            spot = ColumnRef(sealed.table, row_id, column)
            given[column] = None if value is None else vault.seal(vault.open(bytes(value), spot), spot)
        connection.execute(sa.text(update), given)
    return len(rows)
