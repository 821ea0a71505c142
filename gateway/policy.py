"""The access policy: every route declares an access rule, or the gateway does not start.

The pages of the public site are open to all. So are the Open311 routes, where a report carries an API key in
its form.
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
    """A route has no access rule, or an access rule has no route."""


def list_routes(app: Flask) -> Iterator[tuple[str, str, str]]:
    """Yield the method, path and endpoint of every route of the application."""
    for rule in app.url_map.iter_rules():
        # A rule without methods accepts all of them, which no access covers.
        for method in sorted((rule.methods or {"any"}) - {"HEAD"}):
            yield method, rule.rule, rule.endpoint


def compile_policy(app: Flask) -> dict[str, Access]:
    """Return the access rule of each endpoint. Raises: PolicyGapError if rules and routes differ."""
    accesses = POLICY | dict.fromkeys(ROUTES | open311.ROUTES, PUBLIC)
    routes = list(list_routes(app))
    uncovered = {(method, route) for method, route, _ in routes} ^ set(accesses)
    if uncovered:
        raise PolicyGapError(f"routes and policy differ: {sorted(uncovered)}")
    return {endpoint: accesses[method, route] for method, route, endpoint in routes}
