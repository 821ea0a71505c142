"""Refuses filters of a list that name what does not exist, instead of answering with an empty list."""

from collections.abc import Iterable, Mapping
from typing import Any, Protocol

from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ListCategories, ListDepartments, ListPlaces
from contracts.rpc import Query
from gateway.app_services import ask
from gateway.http.refusals import invalid


class _Coded(Protocol):
    code: str


_LISTINGS: dict[str, Query[Any]] = {
    "community": ListPlaces(tier=Tier.COMMUNITY),
    "grid": ListPlaces(tier=Tier.GRID),
    "category": ListCategories(),
    "department": ListDepartments(),
    "lead": ListDepartments(),
}
_TIMEOUT_S = 1.0


def check_codes(query: Mapping[str, Any]) -> None:
    """Check the codes of a query that has found nothing. Raises: Invalid, which names each filter.

    A place that has ended still finds what happened there, so a code is only wrong if it finds nothing.
    """
    named = {name: query[name] for name in _LISTINGS if query.get(name) is not None}
    wrong = [name for name, code in named.items() if not _exists(code, _LISTINGS[name])]
    if wrong:
        raise invalid("", dict.fromkeys(wrong, "not_one_of_these"))


def _exists(code: str, listing: Query[Iterable[_Coded]]) -> bool:
    """Return whether registry lists a code; yes while registry is not available."""
    try:
        return any(each.code == code for each in ask(listing, timeout_s=_TIMEOUT_S))
    except (ServiceUnavailable, NoAnswer):
        return True
