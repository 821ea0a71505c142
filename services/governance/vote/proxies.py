"""The proxies of a vote by the entitlement for which they vote, and whether each can still do so."""

from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.governance.views.votes import EntitlementView
from services.governance.vote.departed import find_barred
from services.governance.vote.vote import Vote

_PROXIES = sa.text("""
SELECT e.entitlement_id, m.giver, m.holder, m.holder_name FROM mandate m
JOIN roll_entry e ON e.roll_id = :roll_id AND e.electors @> ARRAY[m.giver] WHERE m.vote_id = :vote_id
""")


class Proxy(NamedTuple):
    """The holder of a mandate. It `has_lapsed` if its giver or its holder has died or left."""

    entitlement_id: UUID
    holder: UUID
    name: str
    has_lapsed: bool


def list_proxies(connection: Connection, vote: Vote) -> list[Proxy]:
    """Return the proxies of a vote."""
    rows = connection.execute(_PROXIES, {"vote_id": vote.id, "roll_id": vote.roll_id}).all()
    barred = find_barred(connection, vote, {key for row in rows for key in (row.giver, row.holder)})
    return [
        Proxy(row.entitlement_id, row.holder, row.holder_name, row.giver in barred or row.holder in barred)
        for row in rows
    ]


def drop_lapsed(
    connection: Connection, vote: Vote, items: tuple[EntitlementView, ...], *, holder: UUID
) -> tuple[EntitlementView, ...]:
    """Return a holder's entitlements, without those that are unused and whose mandate has lapsed."""
    unused = {each.entitlement_id for each in items if each.by_mandate and not each.participated}
    proxies = list_proxies(connection, vote) if unused else []
    lapsed = unused - {
        each.entitlement_id for each in proxies if each.holder == holder and not each.has_lapsed
    }
    return tuple(each for each in items if each.entitlement_id not in lapsed)
