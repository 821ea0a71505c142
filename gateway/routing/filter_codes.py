"""Refuses list filters with unknown codes, instead of returning an empty list."""

from collections.abc import Iterable, Mapping
from typing import Any, Protocol

from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ListCategories, ListDepartments, ListPlaces
from contracts.rpc import Query
from gateway.app_services import send_query
from gateway.http.refusals import invalid


class _HasCode(Protocol):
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
    """Validate the codes of a query that returned nothing. Raises: Invalid, naming each bad filter.

    A dissolved place still matches its old cases, so a code is only checked when the result is empty.
    """
    named = {name: query[name] for name in _LISTINGS if query.get(name) is not None}
    wrong = [name for name, code in named.items() if not _code_exists(code, _LISTINGS[name])]
    if wrong:
        raise invalid("", dict.fromkeys(wrong, "not_one_of_these"))


def _code_exists(code: str, listing: Query[Iterable[_HasCode]]) -> bool:
    """Return whether registry lists a code; True while registry is unavailable."""
    try:
        return any(each.code == code for each in send_query(listing, timeout_s=_TIMEOUT_S))
    except ServiceUnavailable, NoAnswer:
        return True
