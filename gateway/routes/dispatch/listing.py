"""Answers a request for a list of orders."""

from typing import Any

from flask import Response

from contracts.dispatch.queries import ListOrders
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ListPlaces
from gateway.app_services import send_query
from gateway.routes import lists
from gateway.routing.forwarding import make_query_view

_list = make_query_view(ListOrders, lists.enrich_orders)


def answer_with_orders(query: dict[str, Any]) -> Response:
    """Return a page of orders.

    A filter by street is sent as the street and its communities, because dispatch does not know the tree.
    """
    if (street := query.pop("street", None)) is not None:
        streets, communities = (
            send_query(ListPlaces(tier=tier, ended=True)) for tier in (Tier.STREET, Tier.COMMUNITY)
        )
        named = [each.code for each in streets if street in (each.code, each.name_zh)]
        query["communities"] = (*named, *(each.code for each in communities if each.parent in named))
    return _list(query)
