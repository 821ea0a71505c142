"""Lets users list their own sessions by device, and end them."""

from datetime import datetime
from uuid import UUID, uuid5

import msgspec

from chassis.refusal import NotFound
from gateway.auth.session_values import Session
from gateway.auth.sessions import Sessions

_SESSIONS = UUID("0f5d1f0e-93f4-4d0b-8a4b-5b6b4f3c2a77")


class DeviceSession(msgspec.Struct, frozen=True, kw_only=True):
    """An open session. `device` is the name that its client sent; `used_at` is accurate to ten minutes."""

    session_id: UUID
    device: str | None
    created_at: datetime
    used_at: datetime
    expires_at: datetime
    current: bool


class DeviceSessions(msgspec.Struct, frozen=True, kw_only=True):
    """The open sessions of an account, most recently used first."""

    items: tuple[DeviceSession, ...]


def list_sessions(sessions: Sessions, current: Session) -> DeviceSessions:
    """Return the open sessions of the account that `current` belongs to."""
    items = (
        DeviceSession(
            session_id=_derive_public_id(each),
            device=each.device,
            created_at=each.created_at,
            used_at=each.last_used_at,
            expires_at=each.expires_at,
            current=each.token_hash == current.token_hash,
        )
        for each in sessions.list_of_account(current.account_id)
    )
    return DeviceSessions(items=tuple(sorted(items, key=lambda each: each.used_at, reverse=True)))


def end(sessions: Sessions, current: Session, session_id: UUID) -> None:
    """End one session of the current account. Raises: NotFound."""
    found = next(
        (
            each
            for each in sessions.list_of_account(current.account_id)
            if _derive_public_id(each) == session_id
        ),
        None,
    )
    if found is None:
        raise NotFound
    sessions.revoke(found)


def end_others(sessions: Sessions, current: Session) -> None:
    """End all sessions of the current account except `current`."""
    for each in sessions.list_of_account(current.account_id):
        if each.token_hash != current.token_hash:
            sessions.revoke(each)


def _derive_public_id(session: Session) -> UUID:
    """Return the public id of a session, which does not reveal its token."""
    return uuid5(_SESSIONS, session.token_hash.hex())
