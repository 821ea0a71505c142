"""Sign-in codes in PostgreSQL. They expire in real time, not by the cell clock."""

from datetime import datetime, timedelta
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, TIMESTAMP

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

# Only keyed hashes are stored; without the key, six digits cannot be guessed from them. `phone_index` has all
# hashes under which the holders of the phone may be stored. For a window code it is a hash of the person.
codes = sa.Table(
    "login_code",
    metadata,
    sa.Column("request_id", sa.UUID, primary_key=True),
    sa.Column("phone_index", BYTEA, nullable=False),
    sa.Column("person_id", sa.UUID),
    sa.Column("code_hash", BYTEA, nullable=False),
    sa.Column("tries", sa.Integer, nullable=False, server_default="0"),
    sa.Column("requested_at", _TIME, nullable=False, server_default=sa.text("clock_timestamp()")),
    sa.Column("used_at", _TIME),
    sa.Column("is_sent", sa.Boolean, nullable=False, server_default=sa.false()),
    sa.Column("guest_id", sa.UUID),
    sa.Column("address_index", BYTEA),
    sa.Index("login_code_sent", "requested_at", postgresql_where=sa.text("is_sent")),
)

_LOCK = sa.text("SELECT pg_advisory_xact_lock(:key)")
_ASKED = sa.text(
    "SELECT count(*), coalesce(extract(epoch FROM min(requested_at) + :window - clock_timestamp()), 0) "
    "FROM login_code WHERE phone_index = :phone_index AND requested_at > clock_timestamp() - :window"
)
_SENT = sa.text(
    "SELECT count(*), count(guest_id), count(*) FILTER (WHERE address_index = :address_index) "
    "FROM login_code WHERE is_sent AND requested_at > now() - :window"
)
_MARK_SENT = sa.text(
    "UPDATE login_code SET is_sent = true, guest_id = :guest_id, address_index = :address_index "
    "WHERE request_id = :request_id"
)
_ADD = sa.text(
    "INSERT INTO login_code (request_id, phone_index, person_id, code_hash) "
    "VALUES (:request_id, :phone_index, :person_id, :code_hash) RETURNING requested_at"
)
_TRY = sa.text(
    "UPDATE login_code SET tries = tries + 1 WHERE request_id = :request_id AND used_at IS NULL "
    "AND tries < :tries AND requested_at > clock_timestamp() - :lifetime "
    "RETURNING phone_index, code_hash, guest_id"
)
_PHONE = sa.text("SELECT phone_index FROM login_code WHERE request_id = :request_id")
_USE = sa.text("UPDATE login_code SET used_at = clock_timestamp() WHERE request_id = :request_id")
_END = sa.text(
    "UPDATE login_code SET used_at = clock_timestamp() WHERE phone_index = :phone_index AND used_at IS NULL"
)
_TAKE = sa.text(
    "UPDATE login_code SET used_at = clock_timestamp() WHERE request_id = :request_id AND used_at IS NULL "
    "AND requested_at > clock_timestamp() - :lifetime RETURNING person_id, code_hash"
)
_DELETE_OLD = sa.text("DELETE FROM login_code WHERE requested_at <= clock_timestamp() - :window")


class RecentRequests(NamedTuple):
    """How many codes a phone has requested recently, and the seconds until the oldest request expires."""

    number: int
    oldest_counts_for_s: float


class StoredCode(NamedTuple):
    """A valid sign-in code.

    It holds the code's hash, the hash of the phone that received the code, and that phone's guest, if any.
    """

    phone_index: bytes
    code_hash: bytes
    guest_id: UUID | None


class SentCodes(NamedTuple):
    """How many codes were sent: to anybody, to guests, and to guests at the request of one address."""

    total: int
    to_guests: int
    for_address: int


def lock(connection: Connection, phone_index: bytes) -> None:
    """Serialise the creation of codes for one phone until the transaction ends."""
    connection.execute(_LOCK, {"key": int.from_bytes(phone_index[:8], signed=True)})


def count_recent_requests(connection: Connection, phone_index: bytes, *, window: timedelta) -> RecentRequests:
    """Return how many codes a phone has requested within `window`."""
    row = connection.execute(_ASKED, {"phone_index": phone_index, "window": window}).one()
    return RecentRequests(int(row[0]), float(row[1]))


def add(
    connection: Connection,
    request_id: UUID,
    *,
    phone_index: bytes,
    person_id: UUID | None,
    code_hash: bytes,
) -> datetime:
    """Store a code; return when it was created."""
    params = {
        "request_id": request_id,
        "phone_index": phone_index,
        "person_id": person_id,
        "code_hash": code_hash,
    }
    made: datetime = connection.execute(_ADD, params).scalar_one()
    return made


def count_sent(connection: Connection, address_index: bytes, *, window: timedelta) -> SentCodes:
    """Return how many codes were sent to phones within `window`."""
    return SentCodes(*connection.execute(_SENT, {"address_index": address_index, "window": window}).one())


def mark_sent(connection: Connection, request_id: UUID, guest_id: UUID | None, address_index: bytes) -> None:
    """Record that a code was sent. The hash of the client's address is stored only for guests."""
    params = {"guest_id": guest_id, "address_index": None if guest_id is None else address_index}
    connection.execute(_MARK_SENT, {"request_id": request_id, **params})


def try_code(
    connection: Connection, request_id: UUID, *, tries: int, lifetime: timedelta
) -> StoredCode | None:
    """Count an attempt and return the locked code; None if it is used, expired or out of attempts."""
    params = {"request_id": request_id, "tries": tries, "lifetime": lifetime}
    row = connection.execute(_TRY, params).one_or_none()
    return None if row is None else StoredCode(bytes(row[0]), bytes(row[1]), row[2])


def find_phone_index(connection: Connection, request_id: UUID) -> bytes:
    """Return the keyed hashes of the phone number that a code was sent to."""
    return bytes(connection.execute(_PHONE, {"request_id": request_id}).scalar_one())


def mark_used(connection: Connection, request_id: UUID) -> None:
    """Mark a code as used; it is valid only once."""
    connection.execute(_USE, {"request_id": request_id})


def mark_all_used(connection: Connection, phone_index: bytes) -> None:
    """Mark all codes that are stored under a hash as used."""
    connection.execute(_END, {"phone_index": phone_index})


def consume_window_code(
    connection: Connection, request_id: UUID, *, lifetime: timedelta
) -> tuple[UUID, bytes] | None:
    """Mark a window code as used, and return its person and its hash.

    Return None if the code is unknown, used or expired.
    """
    row = connection.execute(_TAKE, {"request_id": request_id, "lifetime": lifetime}).one_or_none()
    return None if row is None else (row[0], bytes(row[1]))


def delete_old(connection: Connection, *, window: timedelta) -> None:
    """Delete the codes that are older than `window`."""
    connection.execute(_DELETE_OLD, {"window": window})
