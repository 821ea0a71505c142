"""The values that describe a session and its caller. `sessions.py` opens, finds and ends sessions."""

from datetime import UTC, date, datetime, timedelta
from typing import Protocol

import msgspec

from chassis.principal import DEVICE_CASES, FURTHER_GRIDS, GUEST, SHARED_PHONE, UNCONFIRMED, WINDOW, Principal
from contracts.appointments import Appointment, compute_standing
from contracts.registry.views.sessions import SessionEnd
from contracts.retention import get_period
from contracts.vocabulary import Role
from gateway.answers import Account

# A named device's session lasts this long after its last use.
ON_DEVICE = timedelta(days=30)
# A phone number may be given to somebody else, so residents show again that it is theirs.
RESIDENT_LIFETIME = timedelta(days=180)
# Half as long as a guest's phone is kept after a sign-in, so that it outlasts the session's last report.
GUEST_LIFETIME = get_period("registry", "noted_caller") / 2
# The kinds of session. Only Open311 accepts a program's key.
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
    # For a resident: the revision of accounts at its last check, and the last sign-out before it began. The
    # revision is negative while it is unknown whether the session began by a shared phone.
    revision: int = 0
    last_sign_out: int = 0
    # For a desk: when it locks unless somebody works at it, in real time (ADR 0068).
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

    def with_last_use(self, now: datetime) -> Session:
        """Return a copy marked as used at `now`. Only a session on a named device is prolonged by its use."""
        expires_at = self.expires_at if self.device is None else now + ON_DEVICE
        return msgspec.structs.replace(self, used_at=now, expires_at=expires_at).with_capped_expiry()

    def with_capped_expiry(self) -> Session:
        """Return a copy whose expiry is capped at the maximum lifetime of a resident's session."""
        latest = self.created_at + (GUEST_LIFETIME if GUEST in self.scope else RESIDENT_LIFETIME)
        if Role.RESIDENT in self.roles and self.expires_at > latest:
            return msgspec.structs.replace(self, expires_at=latest)
        return self

    def with_roles_on(self, day: date) -> Session:
        """Return a copy with the roles and the place that its appointments give on `day`."""
        if not self.appointments:
            return self
        standing = compute_standing(self.appointments, day)
        further = {FURTHER_GRIDS: " ".join(standing.further_grids)} if standing.further_grids else {}
        return msgspec.structs.replace(
            self, roles=standing.roles, scope=build_place_scope(standing) | further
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


class HasPlace(Protocol):
    """Any value with a community, a grid and a department, such as an account."""

    @property
    def community(self) -> str | None:
        """The community's code."""

    @property
    def grid(self) -> str | None:
        """The grid's code."""

    @property
    def department(self) -> str | None:
        """The department's code."""


def build_place_scope(at: HasPlace) -> dict[str, str]:
    """Return the part of a scope that names the community, the grid and the department."""
    places = {"community": at.community, "grid": at.grid, "department": at.department}
    return {place: code for place, code in places.items() if code is not None}
