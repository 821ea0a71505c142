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
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from chassis.principal import DEVICE_CASES, GUEST, SHARED_PHONE, UNCONFIRMED, WINDOW, Principal
from contracts.appointments import Appointment
from contracts.retention import get_period
from gateway.answers import Account
from gateway.auth.register import ResidentRegister
from gateway.auth.reorganised import Reorganisations
from gateway.auth.repository import SessionRepository
from gateway.auth.session_values import (
    ON_DEVICE,
    STAFF,
    Caller,
    EndedSession,
    HasPlace,
    Session,
    build_place_scope,
)

PREFIX = "qt_"
CACHED_S = 2.0
# A session's last use is stored at most this often.
_USE_STORED_AFTER = timedelta(minutes=10)
ENDED_KEPT = get_period("gateway", "sessions")
_CACHE_SIZE = 20_000
_MAX_TOKEN_LENGTH = 100
# Limited, because their ids are sent to the services with every request.
_MAX_PRIVATE_CASES = 100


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
            scope=build_place_scope(account)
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
        """Let a session that began by a window code or a shared phone open these private cases too.

        The session keeps a limited number of ids, so the earliest may drop out. See
        `Principal.private_cases`.
        """
        key = WINDOW if WINDOW in session.scope else DEVICE_CASES
        added = [*map(str, case_ids)]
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
        found = [each.with_capped_expiry() for each in self._repository.list_of_account(account_id)]
        # Leave out sessions from before the latest sign-out, which are only revoked at their next use.
        last_sign_out = max((each.last_sign_out for each in found), default=0)
        now = datetime.now(UTC)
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
        if session is None or session.with_capped_expiry().expires_at <= datetime.now(UTC):
            return None
        today = self._today()
        session = self._apply_reorganisations(session.with_capped_expiry()).with_roles_on(today)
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
        session = session.with_last_use(now)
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


def _build_unconfirmed_scope(since: datetime | msgspec.UnsetType | None) -> dict[str, str]:
    return {UNCONFIRMED: since.isoformat()} if isinstance(since, datetime) else {}


def _move_scope(session: Session, to: HasPlace) -> dict[str, str]:
    """Return a session's scope with its place replaced by `to`."""
    kept = (*SHARED_PHONE, WINDOW, DEVICE_CASES, UNCONFIRMED)
    return build_place_scope(to) | {key: session.scope[key] for key in kept if key in session.scope}


def _has_token_format(token: str) -> bool:
    return token.startswith(PREFIX) and len(token) <= _MAX_TOKEN_LENGTH


def _hash_token(token: str) -> bytes:
    # A fast hash is enough for a token with 256 random bits.
    return sha256(token.encode()).digest()
