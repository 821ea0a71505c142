"""Rate limits for sign-ins and Open311 reports, per client address and worker process.

The sign-in limit is high enough for an office behind one address. Registry also limits the failed attempts of
each account.
"""

from collections.abc import Callable
from functools import cache, wraps
from typing import cast

import limits
from flask import Flask, Response, current_app, request
from limits.storage import MemoryStorage
from limits.strategies import FixedWindowRateLimiter
from werkzeug.exceptions import TooManyRequests

_RATE = "QIAOTOU_LOGIN_RATE"

_parsed = cache(limits.parse)


class Limiter:
    """A rate limiter that counts requests per client address and view."""

    def __init__(self) -> None:
        self._storage = MemoryStorage()
        self._counts = FixedWindowRateLimiter(self._storage)

    def limit[View: Callable[..., Response]](self, rate: Callable[[], str]) -> Callable[[View], View]:
        """Return a view decorator that raises TooManyRequests when the rate is exceeded."""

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
        """Reset all counters."""
        self._storage.reset()


limiter = Limiter()
guarded = limiter.limit(lambda: str(current_app.config[_RATE]))
# Reports of programs, which have a key instead of a session.
reporting = limiter.limit(lambda: "120 per minute")


def register(app: Flask, *, login_rate: str) -> None:
    """Configure an application's sign-in rate limit."""
    app.config[_RATE] = login_rate
