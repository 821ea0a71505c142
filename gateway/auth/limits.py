"""The rate limits for signing in and for programs that report, for each client address and worker process.

The one for signing in is high enough for an office behind one address. Registry also limits the failed
attempts of each account.
"""

from collections.abc import Callable
from functools import cache, wraps
from typing import TypeVar, cast

import limits
from flask import Flask, Response, current_app, request
from limits.storage import MemoryStorage
from limits.strategies import FixedWindowRateLimiter
from werkzeug.exceptions import TooManyRequests

View = TypeVar("View", bound=Callable[..., Response])
_RATE = "QIAOTOU_LOGIN_RATE"

_parsed = cache(limits.parse)


class Limiter:
    """Counts the requests for limited views by client address, each view by itself."""

    def __init__(self) -> None:
        self._storage = MemoryStorage()
        self._counts = FixedWindowRateLimiter(self._storage)

    def limit(self, rate: Callable[[], str]) -> Callable[[View], View]:
        """Return a decorator for views. A request beyond the rate raises: TooManyRequests."""

        def decorate(view: View) -> View:
            @wraps(view)
            def limited(*args: object, **kwargs: object) -> Response:
                address, endpoint = request.remote_addr or "nowhere", request.endpoint or ""
                if not self._counts.hit(_parsed(rate()), address, endpoint):
                    raise TooManyRequests
                return view(*args, **kwargs)

            return cast("View", limited)

        return decorate

    def reset(self) -> None:
        """Forget all counts."""
        self._storage.reset()


limiter = Limiter()
guarded = limiter.limit(lambda: str(current_app.config[_RATE]))
# Reports of programs, which have a key instead of a session.
reporting = limiter.limit(lambda: "120 per minute")


def register(app: Flask, *, login_rate: str) -> None:
    """Set the limit for signing in of an application."""
    app.config[_RATE] = login_rate
