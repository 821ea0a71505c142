"""The access that each route declares. The gateway does not start if a route has none.

The pages of the public site are for everybody. So are the addresses of Open311: whoever reports there has
a key in the form.
"""

from collections.abc import Iterator

from flask import Flask

from gateway import open311
from gateway.auth.access import PUBLIC, Access
from gateway.routes import ALL
from gateway.site.routes import ROUTES

POLICY: dict[tuple[str, str], Access] = {
    route: operation.access for routes in ALL for route, operation in routes.operations.items()
}


class PolicyGapError(RuntimeError):
    """A route without an access, or an access without a route."""


def routes_of(app: Flask) -> Iterator[tuple[str, str, str]]:
    """Yield method, route and endpoint of everything that the application answers."""
    for rule in app.url_map.iter_rules():
        # A rule without methods accepts all of them, which no access covers.
        for method in sorted((rule.methods or {"any"}) - {"HEAD"}):
            yield method, rule.rule, rule.endpoint


def compile_policy(app: Flask) -> dict[str, Access]:
    """Return the access by endpoint. Raises: PolicyGapError if the application has other routes."""
    accesses = POLICY | dict.fromkeys(ROUTES | open311.ROUTES, PUBLIC)
    routes = list(routes_of(app))
    uncovered = {(method, route) for method, route, _ in routes} ^ set(accesses)
    if uncovered:
        raise PolicyGapError(f"routes and policy differ: {sorted(uncovered)}")
    return {endpoint: accesses[method, route] for method, route, endpoint in routes}
