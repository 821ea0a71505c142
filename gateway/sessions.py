"""Sessions with opaque tokens. The database only has their hashes.

Each worker process caches sessions for two seconds, so it can accept a session for that time after another
process has revoked it.
"""

import secrets
import threading
import time
from collections.abc import Callable, Sequence
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from typing import Protocol

import msgspec

from chassis.local_time import local_day
from chassis.principal import FURTHER_GRIDS, SHARED_PHONE, Principal
from contracts.appointments import Appointment, standing_on
from contracts.retention import period_of
from gateway.answers import Account
from gateway.reorganised import Reorganisations

PREFIX = "qt_"
CACHED_S = 2.0
# Sessions of a named device last so long after their last use, which is stored every ten minutes.
ON_DEVICE, _USE_STORED_AFTER = timedelta(days=30), timedelta(minutes=10)
ENDED_KEPT = period_of("gateway", "sessions")
_CACHE_SIZE = 20_000
_LONGEST_TOKEN = 100
# The key of a program is accepted by Open311 alone.
STAFF, DEPARTMENT, PROGRAM = "staff", "department", "program"


class Session(msgspec.Struct, frozen=True, kw_only=True):
    """A session with its account, roles and place. If there are appointments, these follow from them."""

    token_hash: bytes
    kind: str
    account_id: str
    roles: tuple[str, ...]
    scope: dict[str, str]
    display_name: str
    created_at: datetime
    expires_at: datetime
    device: str | None = None
    used_at: datetime | None = None
    appointments: tuple[Appointment, ...] = ()
    # How many reorganisations were in force when its place was last read.
    reorganisations: int = 0

    @property
    def last_used_at(self) -> datetime:
        """Return when the session was last used, as far as that is stored."""
        return self.used_at or self.created_at

    def used(self, now: datetime) -> "Session":
        """Return the session after a use, which prolongs that of a device."""
        expires_at = self.expires_at if self.device is None else now + ON_DEVICE
        return msgspec.structs.replace(self, used_at=now, expires_at=expires_at)

    def on(self, day: date) -> "Session":
        """Return the session with its roles and its place on a day."""
        if not self.appointments:
            return self
        standing = standing_on(self.appointments, day)
        further = {FURTHER_GRIDS: " ".join(standing.further_grids)} if standing.further_grids else {}
        return msgspec.structs.replace(self, roles=standing.roles, scope=_scope(standing) | further)

    def account(self) -> Account:
        """Return the account of the session."""
        return Account(
            account_id=self.account_id,
            display_name=self.display_name,
            roles=self.roles,
            community=self.scope.get("community"),
            grid=self.scope.get("grid"),
            department=self.scope.get("department"),
            shared_phone=SHARED_PHONE.items() <= self.scope.items(),
            further_grids=tuple(self.scope.get(FURTHER_GRIDS, "").split()),
        )


class Caller(msgspec.Struct, frozen=True):
    """The session of a request, with the principal that is sent to the services."""

    session: Session
    principal: Principal


class SessionRepository(Protocol):
    """The repository of sessions."""

    def add(self, session: Session) -> None:
        """Store a session."""

    def find(self, token_hash: bytes) -> Session | None:
        """Return a session that is neither revoked nor expired."""

    def revoke(self, token_hash: bytes) -> None:
        """End a session."""

    def record_use(self, session: Session) -> None:
        """Store when a session was last used, and until when it lasts now."""

    def record_place(self, session: Session) -> None:
        """Store where somebody is after a reorganisation."""

    def of_account(self, account_id: str) -> Sequence[Session]:
        """Return the open sessions of a person; a department's tokens are none."""

    def revoke_staff(self, account_id: str) -> None:
        """End the sessions of somebody."""

    def forget_ended(self, *, after: timedelta) -> int:
        """Delete the sessions that ended so long ago; return their number."""

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        """Change the name and the appointments in the sessions of somebody."""


class _Place(Protocol):
    """An account or a standing."""

    @property
    def community(self) -> str | None: ...
    @property
    def grid(self) -> str | None: ...
    @property
    def department(self) -> str | None: ...


class _CachedCaller(msgspec.Struct, frozen=True):
    caller: Caller
    until: float


class Sessions:
    """Opens, finds and ends sessions."""

    def __init__(
        self,
        repository: SessionRepository,
        *,
        lifetime: timedelta,
        monotonic: Callable[[], float] = time.monotonic,
        system_time: Callable[[], datetime | None] = lambda: None,
        reorganisations: Reorganisations | None = None,
    ) -> None:
        self._reorganisations = reorganisations or Reorganisations()
        self._repository = repository
        self._system_time = system_time
        self._lifetime = lifetime
        self._monotonic = monotonic
        self._cache: dict[bytes, _CachedCaller] = {}
        self._lock = threading.Lock()

    def open(
        self,
        *,
        account: Account,
        kind: str,
        device: str | None = None,
        appointments: tuple[Appointment, ...] = (),
    ) -> tuple[str, Session]:
        """Open a session and return it with its token, which is not stored."""
        token = PREFIX + secrets.token_urlsafe(32)
        now = datetime.now(UTC)
        session = Session(
            token_hash=_hash(token),
            kind=kind,
            account_id=account.account_id,
            roles=account.roles,
            scope=_scope(account) | (SHARED_PHONE if account.shared_phone else {}),
            display_name=account.display_name,
            created_at=now,
            expires_at=now + (self._lifetime if device is None else ON_DEVICE),
            device=device,
            appointments=appointments,
        )
        self._repository.add(session)
        return token, session

    def find(self, token: str) -> Caller | None:
        """Return the caller with a token.

        None if there is no such session, if it has ended, or if none of its roles counts today.
        """
        if not token.startswith(PREFIX) or len(token) > _LONGEST_TOKEN:
            return None
        token_hash = _hash(token)
        cached = self._cache.get(token_hash)
        if cached is None or cached.until < self._monotonic():
            session = self._repository.find(token_hash)
            if session is not None:
                today = self._today()
                session = self._reorganised(session).on(today)
            if session is None or not session.roles:
                self._cache.pop(token_hash, None)
                return None
            cached = self._add_to_cache(self._used(session))
        caller = cached.caller
        return caller if caller.session.expires_at > datetime.now(UTC) else None

    def revoke(self, session: Session) -> None:
        """End a session; in this process that takes effect at once."""
        self._repository.revoke(session.token_hash)
        self._cache.pop(session.token_hash, None)

    def of_account(self, account_id: str) -> Sequence[Session]:
        """Return the open sessions of a person."""
        return self._repository.of_account(account_id)

    def revoke_staff(self, account_id: str) -> None:
        """End the sessions of somebody."""
        self._repository.revoke_staff(account_id)
        self._forget(account_id)

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        """Let a change of an account apply to the sessions that are open."""
        self._repository.appoint(account_id, display_name=display_name, appointments=appointments)
        self._forget(account_id)

    def sweep(self) -> int:
        """Delete the sessions that ended long ago; return their number."""
        return self._repository.forget_ended(after=ENDED_KEPT)

    def _reorganised(self, session: Session) -> Session:
        """Return a session with the place that the reorganisations have given to its account."""
        count = self._reorganisations.count
        if session.kind != STAFF or session.reorganisations >= count:
            return session
        account = self._reorganisations.account_of(Principal(subject=session.account_id))
        if account is None:
            return session
        scope = _scope(account) | (SHARED_PHONE if session.account().shared_phone else {})
        moved = msgspec.structs.replace(
            session, scope=scope, appointments=account.appointments, reorganisations=count
        )
        self._repository.record_place(moved)
        return moved

    def _used(self, session: Session) -> Session:
        now = datetime.now(UTC)
        if now - session.last_used_at < _USE_STORED_AFTER:
            return session
        session = session.used(now)
        self._repository.record_use(session)
        return session

    def _today(self) -> date:
        return local_day(self._system_time() or datetime.now(UTC))

    def _forget(self, account_id: str) -> None:
        with self._lock:
            for token_hash, cached in list(self._cache.items()):
                if cached.caller.session.account_id == account_id:
                    self._cache.pop(token_hash, None)

    def _add_to_cache(self, session: Session) -> _CachedCaller:
        scope = session.scope | self._reorganisations.inherited(session.roles, session.scope)
        principal = Principal(subject=session.account_id, roles=frozenset(session.roles), scope=scope)
        cached = _CachedCaller(Caller(session, principal), self._monotonic() + CACHED_S)
        with self._lock:
            if len(self._cache) >= _CACHE_SIZE:
                self._cache.clear()
            self._cache[session.token_hash] = cached
        return cached


def _scope(at: _Place) -> dict[str, str]:
    places = {"community": at.community, "grid": at.grid, "department": at.department}
    return {place: code for place, code in places.items() if code is not None}


def _hash(token: str) -> bytes:
    # A fast hash is enough for a token with 256 random bits.
    return sha256(token.encode()).digest()
