"""PostgreSQL repositories for sessions and saved filters. They use real time, not the cell clock."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any, Protocol

import msgspec
import sqlalchemy as sa

from chassis.crypto.access_record import hash_grant
from chassis.data.engine import Database
from contracts.appointments import Appointment
from contracts.registry.views.sessions import SessionEnd
from gateway.auth.session_values import STAFF, EndedSession, Session
from gateway.filters import MAX_FILTERS, SavedFilter
from gateway.models import sessions

_COLUMNS = Session.__struct_fields__
_JSON_COLUMNS = ("roles", "scope", "appointments")
# Without types, since `_encode_session` encodes the JSON itself.
_ADD = sa.insert(sa.table("sessions", *map(sa.column, _COLUMNS)))
_OPEN = sa.select(*sessions.c[_COLUMNS]).where(
    sessions.c.revoked_at.is_(None), sessions.c.expires_at > sa.func.clock_timestamp()
)
_FIND_SESSION = _OPEN.where(sessions.c.token_hash == sa.bindparam("token_hash"))
_SESSIONS_OF = _OPEN.where(sessions.c.account_id == sa.bindparam("account_id"), sessions.c.kind == STAFF)
_TOKENS = _OPEN.where(sessions.c.kind != STAFF)
_RECORD_PLACE = sa.text(
    "UPDATE sessions SET scope = :scope, display_name = :display_name, appointments = :appointments,"
    " reorganisations = :reorganisations, revision = :revision WHERE token_hash = :token_hash"
)
_RECORD_USE = sa.text(
    "UPDATE sessions SET used_at = :used_at, expires_at = :expires_at"
    " WHERE token_hash = :token_hash AND revoked_at IS NULL"
)
_RECORD_LOCK = sa.text("UPDATE sessions SET locks_at = :locks_at WHERE token_hash = :token_hash")
_REVOKE = sa.text(
    "UPDATE sessions SET revoked_at = clock_timestamp(), end_reason = :reason"
    " WHERE token_hash = :token_hash AND revoked_at IS NULL"
)
# Sessions that have ended before get the reason too: their devices still hold data.
_CLOSE = sa.text(
    "UPDATE sessions SET revoked_at = coalesce(revoked_at, clock_timestamp()), end_reason = 'closed'"
    " WHERE account_id = :account_id AND kind = 'staff'"
)
_ENDED = sa.text(
    "SELECT account_id, end_reason FROM sessions WHERE token_hash = :token_hash AND end_reason IS NOT NULL"
)
_REVOKE_ALL = sa.text(
    "UPDATE sessions SET revoked_at = clock_timestamp() WHERE account_id = :account_id AND kind = :kind"
    " AND revoked_at IS NULL AND expires_at > clock_timestamp()"
)
_APPOINT = sa.text(
    "UPDATE sessions SET display_name = :display_name, appointments = :appointments"
    " WHERE account_id = :account_id AND kind = 'staff'"
)
_LOCK_ACCOUNT = sa.text("SELECT pg_advisory_xact_lock(hashtext(:account_id))")
_FILTER_NAMES = sa.text("SELECT name FROM saved_filters WHERE account_id = :account_id")
_FILTERS = sa.text(
    "SELECT name, list, parameters FROM saved_filters WHERE account_id = :account_id ORDER BY name"
)
_SAVE_FILTER = sa.text(
    "INSERT INTO saved_filters (account_id, name, list, parameters)"
    " VALUES (:account_id, :name, :list, :parameters)"
    " ON CONFLICT (account_id, name) DO UPDATE SET list = EXCLUDED.list, parameters = EXCLUDED.parameters"
)
_DELETE_FILTER = sa.text("DELETE FROM saved_filters WHERE account_id = :account_id AND name = :name")
_REVOKE_AT = sa.text(
    "UPDATE sessions SET revoked_at = clock_timestamp(), end_reason = 'closed'"
    " WHERE scope ->> 'department' = :department AND revoked_at IS NULL"
)
_DELETE_ENDED = sa.text(
    "DELETE FROM sessions WHERE least(revoked_at, expires_at) < clock_timestamp() - CAST(:kept AS interval)"
)


class SessionRepository(Protocol):
    """The repository of sessions."""

    def add(self, session: Session) -> None:
        """Store a session."""

    def find(self, token_hash: bytes) -> Session | None:
        """Return a session that is neither revoked nor expired."""

    def revoke(self, token_hash: bytes, reason: SessionEnd | None = None) -> None:
        """End a session."""

    def close_account(self, account_id: str) -> None:
        """End the sessions of a permanently closed account."""

    def ended(self, token_hash: bytes) -> EndedSession | None:
        """Return a session that was revoked with a recorded reason, or None for any other token."""

    def record_use(self, session: Session) -> None:
        """Store a session's last use and its new expiry."""

    def record_lock(self, session: Session) -> None:
        """Save the time at which a session will lock."""

    def record_place(self, session: Session) -> None:
        """Store a session's new place after a reorganisation or a change in the register."""

    def list_of_account(self, account_id: str) -> Sequence[Session]:
        """Return a person's sessions that have not ended, excluding department tokens."""

    def revoke_staff(self, account_id: str) -> None:
        """End all sessions of a person's account."""

    def revoke_at(self, department: str) -> int:
        """End all sessions of a department's software and officers; return their number."""

    def delete_ended(self, *, after: timedelta) -> int:
        """Delete the sessions that ended more than `after` ago; return their number."""

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        """Update the display name and the appointments in an account's sessions."""


class SqlSessions:
    """Sessions in PostgreSQL."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def add(self, session: Session) -> None:
        """Store a session."""
        with self._database.engine.begin() as connection:
            connection.execute(_ADD, _encode_session(session))

    def find(self, token_hash: bytes) -> Session | None:
        """Return a session that is neither revoked nor expired."""
        with self._database.reading() as connection:
            row = connection.execute(_FIND_SESSION, {"token_hash": token_hash}).one_or_none()
        return None if row is None else _decode_session(row)

    def list_of_account(self, account_id: str) -> Sequence[Session]:
        """Return a person's open sessions, excluding department tokens."""
        with self._database.reading() as connection:
            return [
                _decode_session(row) for row in connection.execute(_SESSIONS_OF, {"account_id": account_id})
            ]

    def record_use(self, session: Session) -> None:
        """Store a session's last use and its new expiry."""
        with self._database.engine.begin() as connection:
            connection.execute(_RECORD_USE, msgspec.structs.asdict(session))

    def record_lock(self, session: Session) -> None:
        """Save the time at which a session will lock."""
        with self._database.engine.begin() as connection:
            connection.execute(_RECORD_LOCK, msgspec.structs.asdict(session))

    def record_place(self, session: Session) -> None:
        """Store a session's new place after a reorganisation or a change in the register."""
        with self._database.engine.begin() as connection:
            connection.execute(_RECORD_PLACE, _encode_session(session))

    def revoke(self, token_hash: bytes, reason: SessionEnd | None = None) -> None:
        """End a session."""
        with self._database.engine.begin() as connection:
            connection.execute(_REVOKE, {"token_hash": token_hash, "reason": reason and reason.value})

    def close_account(self, account_id: str) -> None:
        """End the sessions of a permanently closed account."""
        with self._database.engine.begin() as connection:
            connection.execute(_CLOSE, {"account_id": account_id})

    def ended(self, token_hash: bytes) -> EndedSession | None:
        """Return a session that was revoked with a recorded reason, or None for any other token."""
        with self._database.reading() as connection:
            row = connection.execute(_ENDED, {"token_hash": token_hash}).one_or_none()
        return None if row is None else EndedSession(row.account_id, SessionEnd(row.end_reason))

    def revoke_all(self, account_id: str, *, kind: str) -> int:
        """End every session of an account; return their number."""
        with self._database.engine.begin() as connection:
            return connection.execute(_REVOKE_ALL, {"account_id": account_id, "kind": kind}).rowcount

    def revoke_staff(self, account_id: str) -> None:
        """End all sessions of a person's account."""
        self.revoke_all(account_id, kind=STAFF)

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        """Update the display name and the appointments in an account's sessions."""
        params = {
            "account_id": account_id,
            "display_name": display_name,
            "appointments": _to_json(appointments),
        }
        with self._database.engine.begin() as connection:
            connection.execute(_APPOINT, params)

    def revoke_at(self, department: str) -> int:
        """End all sessions of a department's software and officers; return their number."""
        with self._database.engine.begin() as connection:
            return connection.execute(_REVOKE_AT, {"department": department}).rowcount

    def list_grants(self) -> dict[str, Session]:
        """Return the valid tokens of departments and keys of programs, by their name in the access record."""
        with self._database.reading() as connection:
            found = [_decode_session(row) for row in connection.execute(_TOKENS)]
        return {hash_grant("token", each.token_hash.hex()): each for each in found}

    def delete_ended(self, *, after: timedelta) -> int:
        """Delete the sessions that ended more than `after` ago; return their number."""
        with self._database.engine.begin() as connection:
            return connection.execute(_DELETE_ENDED, {"kept": after}).rowcount


def _to_json(value: object) -> str:
    return msgspec.json.encode(value).decode()


def _encode_session(session: Session) -> dict[str, Any]:
    return msgspec.structs.asdict(session) | {
        name: _to_json(getattr(session, name)) for name in _JSON_COLUMNS
    }


def _decode_session(row: sa.Row[Any]) -> Session:
    # msgspec takes plain strings as names only; SQLAlchemy's are of a class of their own.
    found = dict(zip(_COLUMNS, row, strict=True))
    return msgspec.convert(found | {"token_hash": bytes(found["token_hash"])}, Session)


class SqlFilters:
    """Saved filters in PostgreSQL."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def all(self, account_id: str) -> tuple[SavedFilter, ...]:
        """Return the filters of an account, sorted by name."""
        return self._fetch_filters(_FILTERS, {"account_id": account_id})

    def keep(self, account_id: str, saved: SavedFilter) -> bool:
        """Save a filter, replacing one with the same name. Return False if there are too many."""
        row = {
            "account_id": account_id,
            **msgspec.structs.asdict(saved),
            "parameters": _to_json(saved.parameters),
        }
        with self._database.engine.begin() as connection:
            # The lock prevents two requests from both adding the last allowed filter.
            connection.execute(_LOCK_ACCOUNT, {"account_id": account_id})
            names = set(connection.execute(_FILTER_NAMES, {"account_id": account_id}).scalars())
            if len(names | {saved.name}) > MAX_FILTERS:
                return False
            connection.execute(_SAVE_FILTER, row)
        return True

    def delete(self, account_id: str, name: str) -> None:
        """Delete a filter if it exists."""
        with self._database.engine.begin() as connection:
            connection.execute(_DELETE_FILTER, {"account_id": account_id, "name": name})

    def _fetch_filters(self, query: sa.TextClause, parameters: dict[str, str]) -> tuple[SavedFilter, ...]:
        with self._database.reading() as connection:
            return tuple(SavedFilter(**row) for row in connection.execute(query, parameters).mappings())
