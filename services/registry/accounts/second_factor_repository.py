"""Second factors in PostgreSQL: secrets encrypted, recovery codes as keyed hashes."""

from collections.abc import Iterable
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA

from chassis.crypto.sealing import ColumnRef
from services.registry.accounts import second_factor
from services.registry.residents.people.settings import get_person_settings

metadata = sa.MetaData()

# `offered` is a secret that was shown, and counts once a code of it has been entered. `last_step` is that of
# the last code that was used.
second_factors = sa.Table(
    "second_factor",
    metadata,
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("sealed", BYTEA),
    sa.Column("offered", BYTEA),
    sa.Column("last_step", sa.BigInteger, nullable=False, server_default="0"),
)
recovery_codes = sa.Table(
    "recovery_code",
    metadata,
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("code_hash", BYTEA, primary_key=True),
)

_FIND = sa.text(
    "SELECT sealed, offered, last_step FROM second_factor WHERE account_id = :account_id FOR UPDATE"
)
_OFFER = sa.text(
    "INSERT INTO second_factor (account_id, offered) VALUES (:account_id, :offered) "
    "ON CONFLICT (account_id) DO UPDATE SET offered = EXCLUDED.offered"
)
_ACCEPT = sa.text(
    "UPDATE second_factor SET sealed = :sealed, offered = NULL, last_step = :step "
    "WHERE account_id = :account_id"
)
_USE = sa.text("UPDATE second_factor SET last_step = :step WHERE account_id = :account_id")
_REMOVE = sa.text("DELETE FROM second_factor WHERE account_id = :account_id")
_ADD_CODE = sa.text("INSERT INTO recovery_code (account_id, code_hash) VALUES (:account_id, :code_hash)")
_USE_CODE = sa.text(
    "DELETE FROM recovery_code WHERE account_id = :account_id AND code_hash = :code_hash RETURNING true"
)
_REMOVE_CODES = sa.text("DELETE FROM recovery_code WHERE account_id = :account_id")


class SecondFactor(NamedTuple):
    """An account's active and offered secrets, if any, and the last time step used."""

    secret: str | None
    offered: str | None
    last_step: int


def find(connection: Connection, account_id: UUID) -> SecondFactor:
    """Load and lock an account's second factor, so that each code is accepted only once."""
    row = connection.execute(_FIND, {"account_id": account_id}).one_or_none()
    if row is None:
        return SecondFactor(None, None, 0)
    return SecondFactor(
        _decrypt(account_id, "sealed", row.sealed),
        _decrypt(account_id, "offered", row.offered),
        row.last_step,
    )


def offer(connection: Connection, account_id: UUID, secret: str) -> None:
    """Store a secret that is not active yet."""
    sealed = get_person_settings().vault.seal(secret, _make_column_ref(account_id, "offered"))
    connection.execute(_OFFER, {"account_id": account_id, "offered": sealed})


def accept(connection: Connection, account_id: UUID, secret: str, *, step: int, codes: Iterable[str]) -> None:
    """Activate a secret and replace the recovery codes."""
    vault = get_person_settings().vault
    sealed = vault.seal(secret, _make_column_ref(account_id, "sealed"))
    connection.execute(_ACCEPT, {"account_id": account_id, "sealed": sealed, "step": step})
    connection.execute(_REMOVE_CODES, {"account_id": account_id})
    hashes = [
        {"account_id": account_id, "code_hash": _hash_recovery_code(account_id, code)} for code in codes
    ]
    connection.execute(_ADD_CODE, hashes)


def mark_step_used(connection: Connection, account_id: UUID, *, step: int) -> None:
    """Mark a time step as used, which invalidates its code and all earlier ones."""
    connection.execute(_USE, {"account_id": account_id, "step": step})


def use_recovery_code(connection: Connection, account_id: UUID, code: str) -> bool:
    """Consume a recovery code; return whether it was valid."""
    params = {"account_id": account_id, "code_hash": _hash_recovery_code(account_id, code)}
    return connection.execute(_USE_CODE, params).one_or_none() is not None


def remove(connection: Connection, account_id: UUID) -> None:
    """Delete the second factor of an account with its recovery codes."""
    for statement in (_REMOVE, _REMOVE_CODES):
        connection.execute(statement, {"account_id": account_id})


def _decrypt(account_id: UUID, column: str, sealed: bytes | None) -> str | None:
    if sealed is None:
        return None
    return get_person_settings().vault.open(bytes(sealed), _make_column_ref(account_id, column))


def _make_column_ref(account_id: UUID, column: str) -> ColumnRef:
    return ColumnRef("second_factor", account_id, column)


def _hash_recovery_code(account_id: UUID, code: str) -> bytes:
    return get_person_settings().vault.index(
        second_factor.normalise(code), column=f"recovery_code {account_id}"
    )
