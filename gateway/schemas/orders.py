"""The query parameters of lists of orders."""

from contracts.dispatch.queries import ListOrders
from contracts.limits import Street

# What the gateway works out from other parameters.
WORKED_OUT = ("case_ids", "or_number", "communities")


class OrdersOfStreet(ListOrders):
    """The query parameters of a list of orders."""

    street: Street | None = None
