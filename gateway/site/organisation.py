"""The chart of the organisation, its reorganisations, and the money and agreements of each community."""

from typing import Any
from uuid import UUID

from chassis.refusal import NotFound
from contracts.governance.queries import GetAccounts, ListBalances
from contracts.registry.queries.organisation import (
    GetChart,
    GetReorganisation,
    ListAgreements,
    ListReorganisations,
)
from gateway.app_services import send_query
from gateway.http.parsing import check_path_code
from gateway.site.pages import page
from gateway.site.words import Words


@page("/organisation", "organisation.html")
def show_organisation(_words: Words) -> dict[str, Any]:
    """Show every community with its bodies, and the reorganisations."""
    return {"chart": send_query(GetChart()), "reorganisations": send_query(ListReorganisations()).items}


@page("/reorganisations/<uuid:reorganisation_id>", "reorganisation.html")
def show_reorganisation(words: Words, reorganisation_id: UUID) -> dict[str, Any]:
    """Show a reorganisation with its units before and after."""
    found = send_query(GetReorganisation(reorganisation_id=reorganisation_id))
    names = {each.code: words.of(each.name) for each in found.effects.units} if found.effects else {}
    return {"found": found, "planned": names}


@page("/money", "money.html")
def show_money(_words: Words) -> dict[str, Any]:
    """Show the budget and the balance of each community."""
    return {"found": send_query(ListBalances())}


@page("/communities/<string:code>", "community.html", asks=("year", "cursor"))
def show_community(_words: Words, code: str, year: str = "", cursor: str | None = None) -> dict[str, Any]:
    """Show the accounts of a community in a year, and its agreements. Raises: NotFound."""
    if year and not (year.isascii() and year.isdigit()):
        raise NotFound
    known = check_path_code(code)
    accounts = send_query(GetAccounts(code=known, year=int(year) if year else None, cursor=cursor))
    return {"found": accounts, "agreements": send_query(ListAgreements(code=known))}
