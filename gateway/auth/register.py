"""Checks residents' sessions against registry's register of residents."""

from collections.abc import Callable

from chassis.principal import Principal
from contracts.registry.views.sessions import SessionStatus
from gateway.caches.cached import Cached

# The longest time until a change of the register is noticed.
READ_AGAIN_S = 1.0


class ResidentRegister:
    """Provides the revision of residents' accounts, and checks sessions opened under an older revision.

    `revision` fetches the current revision from registry. `status_of` fetches a session's status, given the
    caller and the last sign-out before their sign-in. Both functions return None if registry does not answer.
    """

    def __init__(
        self,
        revision: Callable[[], int | None] = lambda: None,
        status_of: Callable[[Principal, int], SessionStatus | None] = lambda _principal, _sign_out: None,
        *,
        refresh_s: float = READ_AGAIN_S,
    ) -> None:
        # Callers wait for a reading in progress: after a quiet hour, the last one says nothing.
        self._revision = Cached(revision, refresh_s=refresh_s)
        self.status_of = status_of

    def revision(self) -> int:
        """Return the latest known revision."""
        return self._revision.get() or 0
