"""Removes what a restored backup holds under a destroyed key, so that its people stay nameless.

Nobody knows any more who of them has asked to be deleted since, so all of them are treated as deleted. Their
birthdays and homes go too: by those, the next import would give them their names back.
"""

from collections.abc import Callable
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.crypto.sealing import ColumnRef
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.registry.accounts import second_factor
from services.registry.accounts.repository import AccountStore
from services.registry.deleted_persons import NOBODY, Deletion, record_deletion
from services.registry.privacy.key_rotation import AT_A_TIME
from services.registry.residents.people.settings import person_settings

# An encrypted value begins with its period, so those of destroyed keys sort before `:oldest`.
_PERSONS = sa.text("SELECT person_id FROM person WHERE name < :oldest LIMIT :limit")
_CALLERS = sa.text("SELECT caller_id FROM noted_caller WHERE least(phone, name) < :oldest LIMIT :limit")
_REMOVALS = (
    "DELETE FROM person_correction WHERE earlier < :oldest",
    "DELETE FROM register_update WHERE content < :oldest",
    "DELETE FROM commitment WHERE least(about, reason, errand, watch) < :oldest AND agreement_id IS NULL",
    "DELETE FROM diary_entry WHERE least(heard, promise, withdrawal_reason) < :oldest",
    "DELETE FROM diary_version WHERE least(heard, promise) < :oldest",
    "DELETE FROM canvass WHERE least(title, office, questions) < :oldest",
    "DELETE FROM canvass_target WHERE least(premises, answers) < :oldest",
    "DELETE FROM party_offer WHERE least(terms, services) < :oldest",
    "DELETE FROM delivery WHERE sealed < :oldest",
    "DELETE FROM contact WHERE sealed < :oldest",
    "DELETE FROM building_record WHERE least(vacant, premises) < :oldest",
    "UPDATE person SET facts = NULL WHERE facts < :oldest AND name >= :oldest",
    "UPDATE roll_ruling SET grounds = NULL WHERE grounds < :oldest",
    "UPDATE phone_change SET old_number = NULL WHERE old_number < :oldest",
    "UPDATE data_request SET text = NULL WHERE text < :oldest",
    "UPDATE data_request SET answer = NULL WHERE answer < :oldest",
    "UPDATE person_to_erase SET wording = NULL WHERE wording < :oldest",
    "UPDATE second_factor SET offered = NULL WHERE offered < :oldest",
)
# Table, primary key, column and new text of the rows that stay.
_REPLACEMENTS: tuple[tuple[str, str, str, Callable[[], str]], ...] = (
    ("agreement", "agreement_id", "contact", lambda: NOBODY),
    ("commitment", "commitment_id", "about", lambda: NOBODY),
    ("commitment", "commitment_id", "reason", lambda: NOBODY),
    # A secret that nobody knows: the password alone must not be enough, and recovery codes still work.
    ("second_factor", "account_id", "sealed", second_factor.new_secret),
)


def remove_unreadable(database: Database) -> int:
    """Remove all data whose key was destroyed; return how many persons and callers are nameless by it."""
    oldest = person_settings().vault.oldest_header
    context = Context.for_system()
    with database.writing(context) as uow:
        for statement in _REMOVALS:
            uow.connection.execute(sa.text(statement), {"oldest": oldest})
        _replace_texts(uow, oldest)
    total = 0
    for query in (_PERSONS, _CALLERS):
        while True:
            with database.writing(context) as uow:
                ids = list(uow.connection.scalars(query, {"oldest": oldest, "limit": AT_A_TIME}))
                _make_nameless(ids, uow)
            if not ids:
                break
            total += len(ids)
    return total


def _replace_texts(uow: UnitOfWork, oldest: bytes) -> None:
    vault = person_settings().vault
    for table, key, column, text in _REPLACEMENTS:
        select = sa.text(f"SELECT {key} FROM {table} WHERE {column} < :oldest")  # noqa: S608
        update = sa.text(f"UPDATE {table} SET {column} = :sealed WHERE {key} = :row")  # noqa: S608
        for row in uow.connection.scalars(select, {"oldest": oldest}).all():
            sealed = vault.seal(text(), ColumnRef(table, row, column))
            uow.connection.execute(update, {"row": row, "sealed": sealed})


def _make_nameless(ids: list[UUID], uow: UnitOfWork) -> None:
    uow.store(AccountStore).prefetch(ids)
    for each in ids:
        record_deletion(Deletion(person_id=each, deleted_at=uow.now, callers=(each,), nameless=True), uow)
