"""Applies reorganisations to open sessions: users stay signed in, but lose a former post's rights."""

from collections.abc import Callable, Sequence

from chassis.principal import AREA, INHERITED, Principal
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.organisation import Reorganised
from contracts.vocabulary import Role


class Reorganisations:
    """A cache of the reorganisations in force, as last reported by registry.

    `account_of` returns an account's current state, or None if registry does not answer. The `on_change`
    callbacks run when another reorganisation comes into force.
    """

    def __init__(
        self,
        account_of: Callable[[Principal], AccountView | None] = lambda _: None,
        *,
        on_change: Sequence[Callable[[], None]] = (),
    ) -> None:
        self.account_of = account_of
        self._on_change = on_change
        self._known = Reorganised(count=0, inherited={})

    @property
    def count(self) -> int:
        """The number of reorganisations in force plus the number of changes to elected committees."""
        return self._known.count

    def learn(self, response: Reorganised | None) -> None:
        """Update the cache from registry's response; None is ignored."""
        if response is not None and response != self._known:
            self._known = response
            for each in self._on_change:
                each()

    def get_area(self, roles: Sequence[str], department: str | None) -> tuple[str, ...]:
        """Return the street and the communities of a street office's staff; nothing for anybody else."""
        return self._known.areas.get(department or "", ()) if Role.DEPARTMENT in roles else ()

    def extend_scope(self, roles: Sequence[str], scope: dict[str, str]) -> dict[str, str]:
        """Add to a session's scope its community's dissolved predecessors, or its street office's area."""
        area = self.get_area(roles, scope.get("department"))
        return scope | self.inherited(roles, scope) | ({AREA: " ".join(area)} if area else {})

    def inherited(self, roles: Sequence[str], scope: dict[str, str]) -> dict[str, str]:
        """Return the extra scope of a community's staff: the dissolved units whose archives they hold."""
        codes = self._known.inherited.get(scope.get("community", ""))
        return {INHERITED: " ".join(codes)} if codes and {Role.CLERK, Role.COMMITTEE} & set(roles) else {}
