"""Sessions follow reorganisations: nobody signs in again, and nobody keeps the rights of a former post."""

from collections.abc import Callable, Sequence

from chassis.principal import INHERITED, Principal
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.organisation import Reorganised
from contracts.vocabulary import Role


class Reorganisations:
    """What registry has last said of the reorganisations in force.

    `account_of` returns an account as it is now, None without an answer. Each of `on_change` is called when
    another one has come into force.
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
        """How many are in force."""
        return self._known.count

    def learn(self, said: Reorganised | None) -> None:
        """Take registry's answer, if there is one."""
        if said is not None and said != self._known:
            self._known = said
            for each in self._on_change:
                each()

    def inherited(self, roles: Sequence[str], scope: dict[str, str]) -> dict[str, str]:
        """Return what the scope of a community's staff has besides: the units whose archives they keep."""
        codes = self._known.inherited.get(scope.get("community", ""))
        return {INHERITED: " ".join(codes)} if codes and {Role.CLERK, Role.COMMITTEE} & set(roles) else {}
