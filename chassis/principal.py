"""Who is asking. Pure."""

from uuid import UUID

import msgspec

from chassis.refusal import Forbidden

SYSTEM = "system"
# In the scope of a resident who signed in by a phone that others share, without a further proof.
SHARED_PHONE = {"phone": "shared"}

# In the scope of a grid worker who looks after several: the codes of the others, separated by blanks.
FURTHER_GRIDS = "further_grids"
# In the scope of a community's staff: the units that have ended and whose heir it is, likewise.
INHERITED = "inherited"


class Principal(msgspec.Struct, frozen=True, kw_only=True):
    """A user or a part of the system, with roles; `scope` maps kinds of places to their codes."""

    subject: str
    roles: frozenset[str] = frozenset()
    scope: dict[str, str] = {}

    @property
    def account(self) -> UUID | None:
        """The account that is asking, None for a part of the system."""
        try:
            return UUID(self.subject)
        except ValueError:
            return None

    @property
    def grids(self) -> tuple[str, ...]:
        """The grids that a grid worker looks after, their own first."""
        return tuple(f"{self.scope.get('grid', '')} {self.scope.get(FURTHER_GRIDS, '')}".split())

    @property
    def communities(self) -> tuple[str, ...]:
        """The community of somebody, and then those whose archives it keeps."""
        return tuple(f"{self.scope.get('community', '')} {self.scope.get(INHERITED, '')}".split())

    @property
    def is_proven(self) -> bool:
        """Whether nobody else can have signed in as this person."""
        return not SHARED_PHONE.items() <= self.scope.items()

    def has(self, *roles: str) -> bool:
        """Return whether any of `roles` is held."""
        return not self.roles.isdisjoint(roles)


def the_system() -> Principal:
    """Return the principal for timers and for events of other services."""
    return Principal(subject=SYSTEM, roles=frozenset({SYSTEM}))


def own_account(principal: Principal) -> UUID:
    """Return the account that is asking. Raises: Forbidden where a part of the system is."""
    account = principal.account
    if account is None:
        raise Forbidden("only an account may do this")
    return account
