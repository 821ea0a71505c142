"""Names those who supervised a case."""

from uuid import UUID

from msgspec.structs import replace

from contracts.dispatch.views import OrderEntry, OrderPage
from gateway.routes.intake.notes import fetch_display_names


def add_supervisor_names(page: OrderPage) -> OrderPage:
    """Return the orders with a `name` beside each `account` of their histories."""
    details = (each.detail for order in page.items for each in order.history)
    names = fetch_display_names({UUID(each["account"]) for each in details if "account" in each})

    def named(entry: OrderEntry) -> OrderEntry:
        name = names.get(UUID(entry.detail["account"])) if "account" in entry.detail else None
        return replace(entry, detail=entry.detail | {"name": name}) if name else entry

    return replace(
        page, items=tuple(replace(each, history=tuple(map(named, each.history))) for each in page.items)
    )
