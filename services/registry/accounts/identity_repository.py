"""Links between accounts and subjects of the identity provider, in PostgreSQL.

Subjects are stored only as keyed hashes, because some providers use staff numbers or identity numbers.
"""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA

from services.registry.residents.people.settings import get_person_settings

metadata = sa.MetaData()

identities = sa.Table(
    "identity",
    metadata,
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("issuer", sa.Text, nullable=False),
    sa.Column("subject_hash", BYTEA, nullable=False, unique=True),
)

_FIND = sa.text("SELECT account_id FROM identity WHERE subject_hash = :subject_hash")
# An identity of an earlier provider is replaced; another one of the same provider is not.
_LINK = sa.text(
    "INSERT INTO identity (account_id, issuer, subject_hash) VALUES (:account_id, :issuer, :subject_hash) "
    "ON CONFLICT (account_id) DO UPDATE "
    "SET issuer = EXCLUDED.issuer, subject_hash = EXCLUDED.subject_hash "
    "WHERE identity.issuer <> EXCLUDED.issuer OR identity.subject_hash = EXCLUDED.subject_hash "
    "RETURNING true"
)
_REMOVE = sa.text("DELETE FROM identity WHERE account_id = :account_id RETURNING true")


def find_account_id(connection: Connection, *, issuer: str, subject: str) -> UUID | None:
    """Return the account that is linked to a subject, which is the identity provider's id of a user."""
    params = {"subject_hash": _hash_subject(issuer, subject)}
    found: UUID | None = connection.execute(_FIND, params).scalar_one_or_none()
    return found


def link(connection: Connection, account_id: UUID, *, issuer: str, subject: str) -> bool:
    """Link an account to a subject; return False if it is linked to another subject of this provider."""
    params = {"account_id": account_id, "issuer": issuer, "subject_hash": _hash_subject(issuer, subject)}
    return connection.execute(_LINK, params).one_or_none() is not None


def remove(connection: Connection, account_id: UUID) -> bool:
    """Remove an account's link to the identity provider; return whether a link existed."""
    return connection.execute(_REMOVE, {"account_id": account_id}).one_or_none() is not None


def _hash_subject(issuer: str, subject: str) -> bytes:
    return get_person_settings().vault.index(f"{issuer}\0{subject}", column="identity")
