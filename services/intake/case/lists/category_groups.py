"""Lets the category filter of a list name a group of any level."""

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from services.intake.case.lists.listing import Listing

_MEMBERS = sa.text("SELECT code FROM categories WHERE groups ? :code ORDER BY code")


def expand_group(connection: Connection, listing: Listing) -> Listing:
    """Return a listing that names the categories under its group, if it is filtered by one.

    The group's own code is among them, because it may have been a category before it was divided.
    """
    code = listing.filters.category
    members = [] if code is None else connection.scalars(_MEMBERS, {"code": code}).all()
    if code is None or not members:
        return listing
    return replace(listing, filters=replace(listing.filters, category=None, categories=(code, *members)))
