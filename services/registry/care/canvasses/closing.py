"""Ends a canvass in some buildings, and keeps the record of a roll call that a dispatcher has ended."""

from collections import Counter
from collections.abc import Collection, Iterable
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from chassis.data.unit_of_work import UnitOfWork
from chassis.masking import mask_numbers
from chassis.principal import require_account_id
from chassis.refusal import NotFound
from contracts.registry.commands.canvasses import EndCanvass
from contracts.registry.roll_calls import NeverReachedCount, RollCallClosing
from contracts.registry.views.canvasses import MAX_REASON_LENGTH, CanvassReceipt
from services.registry.care.canvasses.canvass import Canvass, Closing
from services.registry.care.canvasses.repository import (
    IS_REMAINING,
    Canvasses,
    Part,
    Parts,
    canvasses,
    parts,
    targets,
)
from services.registry.care.rounds.lookups import load_account_names
from services.registry.sql import place_above
from services.wording import fit_text


def end_parts(message: EndCanvass, buildings: Iterable[str], uow: UnitOfWork) -> None:
    """End or reopen a canvass in some buildings."""
    for building in buildings:
        part = Part(canvass_id=message.canvass_id, building=building)
        if not message.reopens:
            part = replace(part, ended_at=uow.now, ended_by=uow.principal.account)
        uow.store(Parts).put((part.canvass_id, building), part)


def end_roll_call(message: EndCanvass, uow: UnitOfWork) -> CanvassReceipt:
    """End or reopen a roll call everywhere. It stays on record. Raises: NotFound, a text's length."""
    canvass = uow.store(Canvasses).get(message.canvass_id)
    if canvass is None or canvass.incident_id is None:
        raise NotFound
    buildings = list_buildings(uow.connection, canvass, ended=message.reopens)
    if buildings and not message.reopens:
        remaining = sa.select(targets.c.building).where(
            targets.c.canvass_id == canvass.canvass_id, IS_REMAINING
        )
        closing = Closing(
            at=uow.now,
            by=require_account_id(uow.principal),
            reason=mask_numbers(fit_text(message.reason or "", "reason", 2, MAX_REASON_LENGTH)),
            unreached=dict(Counter(uow.connection.scalars(remaining))),
        )
        uow.store(Canvasses).put(
            canvass.canvass_id, replace(canvass, closings=(*(canvass.closings or ()), closing))
        )
    end_parts(message, buildings, uow)
    return CanvassReceipt(canvass_id=canvass.canvass_id)


def list_buildings(connection: Connection, canvass: Canvass, *, ended: bool) -> set[str]:
    """Return the buildings in which a canvass has `ended`, or else those in which it is running."""
    query = sa.select(parts.c.building).where(
        parts.c.canvass_id == canvass.canvass_id, parts.c.ended_at.is_not(None) == ended
    )
    return set(connection.scalars(query))


def list_closings(
    connection: Connection, canvass: Canvass, buildings: Collection[str]
) -> tuple[RollCallClosing, ...]:
    """Return the endings of a roll call, counting the people of some buildings."""
    closings = canvass.closings or ()
    names = load_account_names(connection, {each.by for each in closings})
    return tuple(
        RollCallClosing(
            at=each.at,
            author=names.get(each.by, ""),
            reason=each.reason,
            people=sum(each.unreached.get(building, 0) for building in buildings),
        )
        for each in closings
    )


def count_never_reached(connection: Connection, grids: Collection[str]) -> tuple[NeverReachedCount, ...]:
    """Count the people whom each ended roll call has not reached in these grids, by community."""
    is_closed = canvasses.c.closings.is_not(None)
    closed = Canvasses.fetch(connection, Canvasses.select().where(is_closed))
    last = {each.canvass_id: each.closings[-1] for each in closed if each.closings}
    ended = sa.select(parts.c.canvass_id, parts.c.building, place_above(parts.c.building, "community")).where(
        equals_any(parts.c.canvass_id, last),
        parts.c.ended_at.is_not(None),
        equals_any(place_above(parts.c.building, "grid"), grids),
    )
    counts = Counter[tuple[UUID, str]]()
    for canvass_id, building, community in connection.execute(ended):
        counts[canvass_id, community] += last[canvass_id].unreached.get(building, 0)
    return tuple(
        NeverReachedCount(incident_id=key, community=community, people=people, closed_at=last[key].at)
        for (key, community), people in sorted(counts.items())
        if people
    )
