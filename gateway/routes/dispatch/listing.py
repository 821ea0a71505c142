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

    A filter by street office is sent as that office's communities, because dispatch does not know street
    offices.
    """
    if (street := query.pop("street", None)) is not None:
        communities = send_query(ListPlaces(tier=Tier.COMMUNITY, ended=True))
        query["communities"] = tuple(each.code for each in communities if each.street == street)
    return _list(query)
