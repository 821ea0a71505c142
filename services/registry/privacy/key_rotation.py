"""Re-encrypts personal data with the current key."""

from typing import NamedTuple

import sqlalchemy as sa
import structlog
from sqlalchemy import Connection

from chassis.context import Context
from chassis.crypto.sealing import ColumnRef, Vault
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.settings import person_settings

log = structlog.get_logger()
AT_A_TIME = 1_000


def reseal(database: Database) -> int:
    """Re-encrypt up to a thousand persons whose data uses an older key; return how many.

    Once none is left, the keys that are no longer needed are destroyed.
    """
    vault = person_settings().vault
    with database.writing(Context.for_system()) as uow:
        period = vault.advance_period(uow.now)
        number = _reseal_batch(uow, limit=AT_A_TIME)
    if number:
        log.info("persons.resealed", persons=number, version=vault.version)
    else:
        vault.settle(period)
    return number


class _EncryptedTable(NamedTuple):
    """A table's name, primary key and encrypted columns."""

    table: str
    key: str
    columns: tuple[str, ...]


# Persons have hashes besides, and go through their store.
_TABLES = (
    _EncryptedTable("person_correction", "correction_id", ("earlier",)),
    _EncryptedTable("building_record", "record_id", ("vacant", "premises")),
    _EncryptedTable("phone_change", "change_id", ("old_number",)),
    _EncryptedTable("register_update", "update_id", ("content",)),
    _EncryptedTable("roll_ruling", "ruling_id", ("grounds",)),
    _EncryptedTable("noted_caller", "caller_id", ("phone", "name")),
    _EncryptedTable("commitment", "commitment_id", ("about", "reason", "errand", "watch")),
    _EncryptedTable("diary_entry", "entry_id", ("heard", "promise", "withdrawal_reason")),
    _EncryptedTable("diary_version", "version_id", ("heard", "promise")),
    _EncryptedTable("canvass", "canvass_id", ("title", "office", "questions")),
    _EncryptedTable("canvass_target", "target_id", ("premises", "answers")),
    _EncryptedTable("agreement", "agreement_id", ("contact",)),
    _EncryptedTable("party_offer", "offer_id", ("terms", "services")),
    _EncryptedTable("data_request", "request_id", ("text", "answer")),
    _EncryptedTable("person_to_erase", "person_id", ("wording",)),
    _EncryptedTable("delivery", "delivery_id", ("sealed",)),
    _EncryptedTable("contact", "contact_id", ("sealed",)),
    _EncryptedTable("second_factor", "account_id", ("sealed", "offered")),
)
# Rows of earlier releases get empty facts, so that those with facts do not stand out.
_OLDER_PERSONS = (
    "WHERE substring(name FROM 1 FOR length(%(header)s)) <> %(header)s "
    "OR substring(facts FROM 1 FOR length(%(header)s)) IS DISTINCT FROM %(header)s "
    "LIMIT %(limit)s FOR UPDATE"
)


def _reseal_batch(uow: UnitOfWork, *, limit: int) -> int:
    """Re-encrypt up to `limit` persons, and as many rows of each other table; return the total."""
    vault = person_settings().vault
    store = uow.store(PersonStore)
    found = store.lock_where(_OLDER_PERSONS, {"header": vault.header, "limit": limit})
    for person in found:
        store.put(person.person_id, person)
    return len(found) + sum(_reseal_table(uow.connection, each, vault, limit=limit) for each in _TABLES)


def _reseal_table(connection: Connection, sealed: _EncryptedTable, vault: Vault, *, limit: int) -> int:
    """Re-encrypt up to `limit` rows of a table that use an older key; return how many."""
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
