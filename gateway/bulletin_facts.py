"""Fetches the facts of a bulletin, for its page and its files."""

from datetime import date

from contracts.intake.bulletin import GetBulletin
from contracts.intake.views.bulletin import Bulletin
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ListPlaces
from gateway.app_services import YEAR_TIMEOUT_S, send_query


def fetch_bulletin(since: date, until: date) -> Bulletin:
    """Return the facts of a period. Raises: Forbidden, Invalid."""
    query = GetBulletin(since=since, until=until, place_names=fetch_place_names())
    return send_query(query, timeout_s=YEAR_TIMEOUT_S)


def fetch_place_names() -> dict[str, str]:
    """Return the names of the district, the streets and the communities, by code.

    If communities share a name, each name begins with that of its street.
    """
    return {
        each.code: f"{each.qualifier or ''}{each.name_zh}"
        for tier in (Tier.DISTRICT, Tier.STREET, Tier.COMMUNITY)
        for each in send_query(ListPlaces(tier=tier, ended=True))
    }
