"""Encrypted contact addresses of accounts. Residents' phone numbers are stored with the persons."""

from collections.abc import Collection, Iterator
from typing import NamedTuple
from uuid import UUID, uuid5

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA

from chassis.crypto.sealing import ColumnRef
from services.registry.messaging.delivery.message import Channel
from services.registry.residents.people.settings import person_settings

metadata = sa.MetaData()

contacts = sa.Table(
    "contact",
    metadata,
    sa.Column("contact_id", sa.UUID, primary_key=True),
    sa.Column("account_id", sa.UUID, nullable=False),
    sa.Column("channel", sa.Text, nullable=False),
    sa.Column("sealed", BYTEA, nullable=False),
)

_KEEP = sa.text(
    "INSERT INTO contact (contact_id, account_id, channel, sealed) "
    "VALUES (:contact_id, :account_id, :channel, :sealed) "
    "ON CONFLICT (contact_id) DO UPDATE SET sealed = EXCLUDED.sealed"
)
_FORGET = sa.text("DELETE FROM contact WHERE account_id = :account_id AND channel = :channel")
_OF = sa.text("SELECT contact_id, account_id, channel, sealed FROM contact WHERE account_id = ANY(:ids)")
_CLOSED = sa.text(
    "DELETE FROM contact USING account "
    "WHERE account.account_id = contact.account_id AND account.closed_at IS NOT NULL"
)


class Contact(NamedTuple):
    """An address on one channel: an e-mail address, or a vendor's id of the person."""

    account_id: UUID
    channel: Channel
    address: str


def save(connection: Connection, contact: Contact) -> None:
    """Store a contact, replacing the account's earlier one on that channel."""
    contact_id = uuid5(contact.account_id, contact.channel.value)
    given = {
        "contact_id": contact_id,
        "account_id": contact.account_id,
        "channel": contact.channel.value,
        "sealed": person_settings().vault.seal(contact.address, _column_ref(contact_id)),
    }
    connection.execute(_KEEP, given)


def delete(connection: Connection, account_id: UUID, channel: Channel) -> None:
    """Delete a contact."""
    connection.execute(_FORGET, {"account_id": account_id, "channel": channel.value})


def contacts_in(connection: Connection, account_ids: Collection[UUID]) -> Iterator[Contact]:
    """Yield the contacts of these accounts."""
    for contact_id, account_id, channel, sealed in connection.execute(_OF, {"ids": list(account_ids)}):
        address = person_settings().vault.open(bytes(sealed), _column_ref(contact_id))
        yield Contact(account_id, Channel(channel), address)


def delete_for_closed_accounts(connection: Connection) -> None:
    """Delete the contacts of closed accounts."""
    connection.execute(_CLOSED)


def _column_ref(contact_id: UUID) -> ColumnRef:
    return ColumnRef("contact", contact_id, "sealed")
