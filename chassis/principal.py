"""The principal: the identity, roles and scope of a caller. Pure."""

from datetime import datetime
from functools import cached_property
from uuid import UUID

import msgspec

from chassis.refusal import Forbidden

SYSTEM = "system"
# In the scope of a resident who signed in by a phone that others share, without a further proof.
SHARED_PHONE = {"phone": "shared"}
# In the scope of a session that was opened with a window code, which the clerk knew too. Its value lists the
# cases that this session has reported, separated by spaces.
WINDOW = "window"
# In the scope of a resident whose number is on record for others too, whatever proof they gave. Its value
# lists the cases that this device has reported or got a code for, in the same format.
DEVICE_CASES = "device_cases"
# In the scope of a resident whose number staff have entered, until somebody outside the community confirms
# it. Its value is the time of that change.
UNCONFIRMED = "unconfirmed_since"
# In the scope of a guest 访客, who is not on the register. Its value says how they signed in.
GUEST = "guest"
# In the scope of a program that reports by Open311. Its value is the name of the program.
PROGRAM_NAME = "program"

# In the scope of a grid worker with several grids: the codes of the other grids, separated by spaces.
FURTHER_GRIDS = "further_grids"
# In the scope of a community's staff: the dissolved units whose heir it is, in the same format.
INHERITED = "inherited"
# In the scope of a street office's staff: its street and then the places in it, in the same format.
AREA = "area"
# The department that stands for the community of a case.
COMMUNITY_WORK = "COM"


class Principal(msgspec.Struct, frozen=True, kw_only=True, dict=True):
    """A user or a part of the system, with roles; `scope` maps kinds of places to their codes."""

    subject: str
    roles: frozenset[str] = frozenset()
    scope: dict[str, str] = {}

    @cached_property
    def account(self) -> UUID | None:
        """The caller's account id, or None if the caller is a part of the system."""
        try:
            return UUID(self.subject)
        except ValueError:
            return None

    @property
    def grids(self) -> tuple[str, ...]:
        """The grids that a grid worker is responsible for, their own first."""
        return tuple(f"{self.scope.get('grid', '')} {self.scope.get(FURTHER_GRIDS, '')}".split())

    @property
    def communities(self) -> tuple[str, ...]:
        """The caller's community, followed by the dissolved ones whose archives it has inherited."""
        return tuple(f"{self.scope.get('community', '')} {self.scope.get(INHERITED, '')}".split())

    @property
    def area(self) -> tuple[str, ...]:
        """辖区: the street of the caller's street office, followed by its communities."""
        return tuple(self.scope.get(AREA, "").split()) if self.has("department") else ()

    @property
    def is_program(self) -> bool:
        """Whether the caller is a program that passes on other people's reports."""
        return PROGRAM_NAME in self.scope

    def list_with_predecessors(self, community: str) -> list[str]:
        """Return a community and, if it is the caller's own, the dissolved ones whose work it continues."""
        return list(self.communities) if community == self.scope.get("community") else [community]

    @property
    def is_proven(self) -> bool:
        """Whether the identity is certain: False for a guest, and for a shared phone without proof."""
        return not (self.is_guest or SHARED_PHONE.items() <= self.scope.items())

    @property
    def is_in_person(self) -> bool:
        """Whether the sign-in shows that the caller is the person and nobody else.

        This is False unless `is_proven`, and False after a sign-in with a window code or an unconfirmed phone
        number.
        """
        return self.is_proven and WINDOW not in self.scope and UNCONFIRMED not in self.scope

    @property
    def is_guest(self) -> bool:
        """Whether the caller is not on the register, and may only report and follow reports."""
        return GUEST in self.scope

    @property
    def window_reports(self) -> tuple[UUID, ...] | None:
        """The ids of the cases reported in this session, if the caller signed in with a window code.

        These are the only cases that such a caller may change. The value is None for any other sign-in.
        """
        return self.private_cases if WINDOW in self.scope else None

    @property
    def shares_number(self) -> bool:
        """Whether the caller shares a phone number, so that somebody else could be using this session."""
        return DEVICE_CASES in self.scope

    @property
    def private_cases(self) -> tuple[UUID, ...] | None:
        """The ids of the only private matters that this session may open, or None if it may open all.

        A session is limited if a clerk or a relative could have begun it: by a window code or a shared phone.
        """
        ids = self.scope.get(WINDOW, self.scope.get(DEVICE_CASES))
        return None if ids is None else tuple(map(UUID, ids.split()))

    def may_open(self, case_id: UUID) -> bool:
        """Return whether this session may open a case of the caller, assuming that the case is private."""
        allowed = self.private_cases
        return allowed is None or case_id in allowed

    @property
    def unconfirmed_since(self) -> datetime | None:
        """When staff entered the caller's phone number, if that is still unconfirmed."""
        return datetime.fromisoformat(self.scope[UNCONFIRMED]) if UNCONFIRMED in self.scope else None

    def may_read_secrets_of(self, at: datetime) -> bool:
        """Return whether the caller may read what they reported in confidence at `at`.

        The caller may not if staff entered the caller's phone number after `at` and the number is still
        unconfirmed.
        """
        return self.unconfirmed_since is None or at > self.unconfirmed_since

    def may_alter(self, case_id: UUID) -> bool:
        """Return whether this session may change a case.

        A session that began with a window code may change only the cases that were reported in that session.
        """
        return self.window_reports is None or case_id in self.window_reports

    @property
    def working_community(self) -> str | None:
        """The community whose own orders the caller handles, as its clerk or committee."""
        is_staff = self.has("clerk", "committee") and not self.has("department")
        return self.scope.get("community") if is_staff else None

    @property
    def department(self) -> str | None:
        """The department for which the caller handles orders; see also `working_community`."""
        if self.has("department"):
            return self.scope.get("department")
        return None if self.working_community is None else COMMUNITY_WORK

    def department_at(self, community: str | None) -> str | None:
        """Return the department for which the caller handles an order in this community, or None."""
        return self.department if self.working_community in (None, community) else None

    def works_for(self, community: str) -> bool:
        """Return whether the caller is staff of this community, or of the one that has succeeded it."""
        return self.working_community is not None and community in self.communities

    def has(self, *roles: str) -> bool:
        """Return whether the caller has any of `roles`."""
        return not self.roles.isdisjoint(roles)


def get_system_principal() -> Principal:
    """Return the principal for timers and for events of other services."""
    return Principal(subject=SYSTEM, roles=frozenset({SYSTEM}))


def require_account_id(principal: Principal) -> UUID:
    """Return the caller's account id. Raises: Forbidden if the caller is a part of the system."""
    account = principal.account
    if account is None:
        raise Forbidden("only an account may do this")
    return account
