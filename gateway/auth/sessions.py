"""Sessions with opaque tokens, of which the database stores only hashes.

Each worker process caches sessions for two seconds, so it may accept a session for that long after another
process has revoked it. Residents' sessions are checked against the register (ADR 0040).
"""

import secrets
import threading
import time
from collections.abc import Callable, Sequence
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from typing import Protocol
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from chassis.principal import DEVICE_CASES, FURTHER_GRIDS, GUEST, SHARED_PHONE, UNCONFIRMED, WINDOW, Principal
from contracts.appointments import Appointment, compute_standing
from contracts.registry.views.sessions import SessionEnd
from contracts.retention import get_period
from contracts.vocabulary import Role
from gateway.answers import Account
from gateway.auth.register import ResidentRegister
from gateway.auth.reorganised import Reorganisations

PREFIX = "qt_"
CACHED_S = 2.0
# Sessions of a named device last so long after their last use, which is stored every ten minutes.
ON_DEVICE, _USE_STORED_AFTER = timedelta(days=30), timedelta(minutes=10)
# A phone number may be given to somebody else, so residents show again that it is theirs.
RESIDENT_LIFETIME = timedelta(days=180)
# Half as long as a guest's phone is kept after a sign-in, so that it outlasts the session's last report.
GUEST_LIFETIME = get_period("registry", "noted_caller") / 2
ENDED_KEPT = get_period("gateway", "sessions")
_CACHE_SIZE = 20_000
_MAX_TOKEN_LENGTH = 100
# Their ids travel with every request of the session.
_MAX_PRIVATE_CASES = 100
# The key of a program is accepted by Open311 alone.
STAFF, DEPARTMENT, PROGRAM = "staff", "department", "program"


class Session(msgspec.Struct, frozen=True, kw_only=True):
    """A session with its account, roles and place. Appointments, if any, determine roles and place."""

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
    # `Reorganisations.count` when its place was last read.
    reorganisations: int = 0
    # Of a resident: the revision of accounts at its last check, and the last sign-out before it began. The
    # revision is negative while it is unknown whether the session began by a shared phone.
    revision: int = 0
    last_sign_out: int = 0
    # Of a desk: when it locks unless somebody works at it, in real time (ADR 0068).
    locks_at: datetime | None = None

    @property
    def is_locked(self) -> bool:
        """Return whether this is the session of a desk that was idle for too long."""
        return self.locks_at is not None and self.locks_at <= datetime.now(UTC)

    @property
    def follows_register(self) -> bool:
        """Return whether this is a resident's session, which is checked against the register."""
        return self.roles == (Role.RESIDENT,) and not self.appointments and GUEST not in self.scope

    @property
    def last_used_at(self) -> datetime:
        """Return the last recorded use of the session."""
        return self.used_at or self.created_at

    def used(self, now: datetime) -> Session:
        """Return a copy marked as used at `now`; this extends the session of a named device."""
        expires_at = self.expires_at if self.device is None else now + ON_DEVICE
        return msgspec.structs.replace(self, used_at=now, expires_at=expires_at).limited()

    def limited(self) -> Session:
        """Return a copy whose expiry is capped at the maximum lifetime of a resident's session."""
        latest = self.created_at + (GUEST_LIFETIME if GUEST in self.scope else RESIDENT_LIFETIME)
        if Role.RESIDENT in self.roles and self.expires_at > latest:
            return msgspec.structs.replace(self, expires_at=latest)
        return self

    def on(self, day: date) -> Session:
        """Return a copy with the roles and the place that its appointments give on `day`."""
        if not self.appointments:
            return self
        standing = compute_standing(self.appointments, day)
        further = {FURTHER_GRIDS: " ".join(standing.further_grids)} if standing.further_grids else {}
        return msgspec.structs.replace(
            self, roles=standing.roles, scope=_build_place_scope(standing) | further
        )

    def account(self) -> Account:
        """Return the account of the session."""
        since = self.scope.get(UNCONFIRMED)
        return Account(
            account_id=self.account_id,
            display_name=self.display_name,
            roles=self.roles,
            community=self.scope.get("community"),
            grid=self.scope.get("grid"),
            department=self.scope.get("department"),
            shared_phone=SHARED_PHONE.items() <= self.scope.items(),
            shares_number=DEVICE_CASES in self.scope or msgspec.UNSET,
            further_grids=tuple(self.scope.get(FURTHER_GRIDS, "").split()),
            by_window_code=WINDOW in self.scope or msgspec.UNSET,
            guest=self.scope.get(GUEST, msgspec.UNSET),
            phone_unconfirmed_since=datetime.fromisoformat(since) if since else msgspec.UNSET,
        )


class Caller(msgspec.Struct, frozen=True):
    """The session of a request, with the principal that is sent to the services.

    `is_confirmed` is False if the register of residents has changed and registry cannot be reached to check
    the session.
    """

    session: Session
    principal: Principal
    is_confirmed: bool = True


class EndedSession(msgspec.Struct, frozen=True):
    """A revoked session whose client must delete its stored data."""

    account_id: str
    reason: SessionEnd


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
        """Return a person's open sessions, excluding department tokens."""

    def revoke_staff(self, account_id: str) -> None:
        """End all sessions of a person's account."""

    def revoke_at(self, department: str) -> int:
        """End all sessions of a department's software and officers; return their number."""

    def delete_ended(self, *, after: timedelta) -> int:
        """Delete the sessions that ended more than `after` ago; return their number."""

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        """Update the display name and the appointments in an account's sessions."""


class _HasPlace(Protocol):
    """Any value with a community, a grid and a department, such as an account."""

    @property
    def community(self) -> str | None: ...
    @property
    def grid(self) -> str | None: ...
    @property
    def department(self) -> str | None: ...


class _CachedCaller(msgspec.Struct, frozen=True):
    """A cached caller, with its expiry (monotonic seconds) and the register's revision at that time."""

    caller: Caller
    until: float
    revision: int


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
        register: ResidentRegister | None = None,
    ) -> None:
        self._register = register or ResidentRegister()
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
        revision: int = 0,
        last_sign_out: int = 0,
        idle_limit: timedelta | None = None,
    ) -> tuple[str, Session]:
        """Open a session and return it with its token, which is not stored."""
        token = PREFIX + secrets.token_urlsafe(32)
        now = datetime.now(UTC)
        session = Session(
            token_hash=_hash_token(token),
            kind=kind,
            account_id=account.account_id,
            roles=account.roles,
            scope=_build_place_scope(account)
            | (SHARED_PHONE if account.shared_phone else {})
            | ({WINDOW: ""} if account.by_window_code else {})
            | ({DEVICE_CASES: ""} if account.shares_number else {})
            | _build_unconfirmed_scope(account.phone_unconfirmed_since)
            | ({GUEST: account.guest} if account.guest else {}),
            display_name=account.display_name,
            created_at=now,
            expires_at=now + (self._lifetime if device is None else ON_DEVICE),
            device=device,
            appointments=appointments,
            revision=revision,
            last_sign_out=last_sign_out,
            locks_at=None if idle_limit is None else now + idle_limit,
        )
        self._repository.add(session)
        return token, session

    def find(self, token: str) -> Caller | None:
        """Return the caller that a token identifies.

        None if there is no such session, if it has ended, or if none of its roles is valid today.
        """
        if not _has_token_format(token):
            return None
        token_hash = _hash_token(token)
        cached = self._cache.get(token_hash)
        if cached is None or self._is_stale(cached):
            cached = self._load(token_hash)
            if cached is None:
                self._cache.pop(token_hash, None)
                return None
        caller = cached.caller
        return caller if caller.session.expires_at > datetime.now(UTC) else None

    def add_street(self, account: Account) -> Account:
        """Return an account with its street, if it works for a street office."""
        area = self._reorganisations.get_area(account.roles, account.department)
        return msgspec.structs.replace(account, street=area[0]) if area else account

    def postpone_lock(self, session: Session, idle_limit: timedelta | None) -> Session:
        """Set an unlocked session to lock after `idle_limit` from now, or never; return the session."""
        if session.is_locked:
            return session
        locks_at = None if idle_limit is None else datetime.now(UTC) + idle_limit
        postponed = msgspec.structs.replace(session, locks_at=locks_at)
        self._repository.record_lock(postponed)
        self._cache.pop(session.token_hash, None)
        return postponed

    def add_private_cases(self, session: Session, case_ids: Sequence[UUID | str]) -> None:
        """Add to `Principal.private_cases` of a limited session. Beyond a maximum, the earliest drop out."""
        key, added = WINDOW if WINDOW in session.scope else DEVICE_CASES, [*map(str, case_ids)]
        earlier = [each for each in session.scope[key].split() if each not in added]
        scope = session.scope | {key: " ".join([*earlier, *added][-_MAX_PRIVATE_CASES:])}
        self._repository.record_place(msgspec.structs.replace(session, scope=scope))

    def ended(self, token: str) -> EndedSession | None:
        """Return why a token's session was revoked; None if it expired or no reason was recorded."""
        return self._repository.ended(_hash_token(token)) if _has_token_format(token) else None

    def revoke(self, session: Session) -> None:
        """End a session; in this process it is refused immediately."""
        self._repository.revoke(session.token_hash)
        self._cache.pop(session.token_hash, None)

    def list_of_account(self, account_id: str) -> Sequence[Session]:
        """Return the open sessions of a person."""
        found = [each.limited() for each in self._repository.list_of_account(account_id)]
        # One that began before a sign-out is revoked only at its next use.
        last_sign_out, now = max((each.last_sign_out for each in found), default=0), datetime.now(UTC)
        return [each for each in found if each.last_sign_out == last_sign_out and each.expires_at > now]

    def close_account(self, account_id: str) -> None:
        """End the sessions of a permanently closed account."""
        self._repository.close_account(account_id)
        self._evict_from_cache(account_id)

    def revoke_staff(self, account_id: str) -> None:
        """End all sessions of a person's account."""
        self._repository.revoke_staff(account_id)
        self._evict_from_cache(account_id)

    def revoke_at(self, department: str) -> None:
        """End all sessions of a department's software and officers."""
        self._repository.revoke_at(department)
        with self._lock:
            self._cache.clear()

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        """Apply an account's new name and appointments to its open sessions."""
        self._repository.appoint(account_id, display_name=display_name, appointments=appointments)
        self._evict_from_cache(account_id)

    def delete_expired(self) -> int:
        """Delete the sessions that ended long ago; return their number."""
        return self._repository.delete_ended(after=ENDED_KEPT)

    def _is_stale(self, cached: _CachedCaller) -> bool:
        if cached.caller.principal.private_cases is not None or cached.caller.session.is_locked:
            # Another process may just have recorded a report, or postponed the lock.
            return True
        return cached.until < self._monotonic() or cached.revision < self._get_revision(cached.caller.session)

    def _get_revision(self, session: Session) -> int:
        """Return the register's current revision for a resident's session, and 0 for other sessions."""
        return self._register.revision() if session.follows_register else 0

    def _load(self, token_hash: bytes) -> _CachedCaller | None:
        """Load a session, bring its roles and place up to date, and cache it; None if it is not valid."""
        session = self._repository.find(token_hash)
        if session is None or session.limited().expires_at <= datetime.now(UTC):
            return None
        today = self._today()
        session = self._apply_reorganisations(session.limited()).on(today)
        revision = self._get_revision(session)
        if session.revision < revision:
            session = self._check_against_register(session)
        if session is None or not session.roles:
            return None
        return self._add_to_cache(self._record_use(session), revision)

    def _check_against_register(self, session: Session) -> Session | None:
        """Return a resident's session updated from the register, or None if it is no longer valid."""
        status = self._register.status_of(Principal(subject=session.account_id), session.last_sign_out)
        if status is None:
            return session
        if status.end is not None:
            self._repository.revoke(session.token_hash, status.end)
            return None
        account = status.account or session.account()
        scope = _move_scope(session, account)
        scope.pop(UNCONFIRMED, None)
        if session.revision < 0 and account.shares_number and WINDOW not in scope:
            scope[DEVICE_CASES] = ""
        checked = msgspec.structs.replace(
            session,
            scope=scope | _build_unconfirmed_scope(account.phone_unconfirmed_since),
            display_name=account.display_name,
            revision=status.revision,
        )
        self._repository.record_place(checked)
        return checked

    def _apply_reorganisations(self, session: Session) -> Session:
        """Return the session with its account's place after the reorganisations in force."""
        count = self._reorganisations.count
        if session.kind != STAFF or GUEST in session.scope or session.reorganisations >= count:
            return session
        account = self._reorganisations.account_of(Principal(subject=session.account_id))
        if account is None:
            return session
        moved = msgspec.structs.replace(
            session,
            scope=_move_scope(session, account),
            appointments=account.appointments,
            reorganisations=count,
        )
        self._repository.record_place(moved)
        return moved

    def _record_use(self, session: Session) -> Session:
        now = datetime.now(UTC)
        if now - session.last_used_at < _USE_STORED_AFTER:
            return session
        session = session.used(now)
        self._repository.record_use(session)
        return session

    def _today(self) -> date:
        return to_local_day(self._system_time() or datetime.now(UTC))

    def _evict_from_cache(self, account_id: str) -> None:
        with self._lock:
            for token_hash, cached in list(self._cache.items()):
                if cached.caller.session.account_id == account_id:
                    self._cache.pop(token_hash, None)

    def _add_to_cache(self, session: Session, revision: int) -> _CachedCaller:
        scope = self._reorganisations.extend_scope(session.roles, session.scope)
        principal = Principal(subject=session.account_id, roles=frozenset(session.roles), scope=scope)
        caller = Caller(session, principal, is_confirmed=session.revision >= revision)
        cached = _CachedCaller(caller, self._monotonic() + CACHED_S, revision)
        with self._lock:
            if len(self._cache) >= _CACHE_SIZE:
                self._cache.clear()
            self._cache[session.token_hash] = cached
        return cached


def _build_place_scope(at: _HasPlace) -> dict[str, str]:
    places = {"community": at.community, "grid": at.grid, "department": at.department}
    return {place: code for place, code in places.items() if code is not None}


def _build_unconfirmed_scope(since: datetime | msgspec.UnsetType | None) -> dict[str, str]:
    return {UNCONFIRMED: since.isoformat()} if isinstance(since, datetime) else {}


def _move_scope(session: Session, to: _HasPlace) -> dict[str, str]:
    """Return a session's scope with its place replaced by `to`."""
    kept = (*SHARED_PHONE, WINDOW, DEVICE_CASES, UNCONFIRMED)
    return _build_place_scope(to) | {key: session.scope[key] for key in kept if key in session.scope}


def _has_token_format(token: str) -> bool:
    return token.startswith(PREFIX) and len(token) <= _MAX_TOKEN_LENGTH


def _hash_token(token: str) -> bytes:
    # A fast hash is enough for a token with 256 random bits.
    return sha256(token.encode()).digest()
