"""Lets open records and accounts follow their buildings, after a reorganisation or a building's own move."""

from collections.abc import Collection, Mapping

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.registry.accounts.handlers import define_account
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.sessions.repository import queue_reviews_of_absent
from services.registry.hooks import TRANSFER_BUILDINGS
from services.registry.places.organisation import moved_buildings
from services.registry.places.organisation.repository import lock_definitions
from services.registry.reorganisation import transfers
from services.registry.reorganisation.transfers import Shift

_SUCCESSORS = sa.text("""
SELECT code, successor FROM place
WHERE code IN (SELECT grid FROM moved_building) AND successor IS NOT NULL
AND valid_to <= CAST(timezone('Asia/Shanghai', cell_now()) AS date)
""")


def apply_building_transfers(database: Database) -> None:
    """Transfer the open records of the buildings that a change of reference data has moved."""
    with database.reading() as connection:
        if not moved_buildings.has_transfers(connection):
            return
    with database.writing(Context.for_system()) as uow:
        lock_definitions(uow.connection)
        follow_buildings(uow, heirs={row.code: row.successor for row in uow.connection.execute(_SUCCESSORS)})


def follow_buildings(uow: UnitOfWork, *, heirs: Mapping[str, str], units: Collection[str] = ()) -> None:
    """Move open records and accounts to the grids and communities of the stored tree.

    `heirs` has the heir of each place that ends. `units` are further communities that have changed.
    """
    moved = moved_buildings.take_transfers(uow.connection)
    if moved:
        for transfer in TRANSFER_BUILDINGS.collect():
            transfer(moved, uow)
        uow.keep()
        uow.flush()
    shift = Shift(
        heirs=heirs,
        units=sorted({*units, *(code for each in moved for code in (each.community_before, each.community))}),
        giving_grids=sorted({*heirs, *(each.grid_before for each in moved)}),
    )
    transfers.transfer_open_records(uow.connection, shift)
    _update_resident_accounts(shift, uow)


def _update_resident_accounts(shift: Shift, uow: UnitOfWork) -> None:
    """Move residents' accounts to their new communities, and queue a review of absent owners."""
    moved = transfers.find_moved_residents(uow.connection, shift)
    accounts = uow.store(AccountStore)
    accounts.prefetch(moved)
    for key, community in moved.items():
        if (known := accounts.get(key)) is not None:
            define_account(replace(known.value, community=community), uow)
    # Owners who live elsewhere follow their property.
    queue_reviews_of_absent(uow.connection)
