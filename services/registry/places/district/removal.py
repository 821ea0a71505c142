"""Removes places that the district never had: invented ones, and its own top under a wrong code."""

from collections.abc import Collection
from datetime import timedelta
from typing import ClassVar

import msgspec
import sqlalchemy as sa

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from services.registry.hooks import DELETE_PLACE_ROWS
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore

_DELETE = tuple(
    sa.text(each)
    for each in (
        "DELETE FROM grouped_household WHERE household = ANY(:codes)",
        "DELETE FROM resident_group WHERE community = ANY(:codes)",
        "DELETE FROM community_body WHERE community = ANY(:codes)",
        "DELETE FROM place_outline WHERE code = ANY(:codes)",
        "DELETE FROM reference_version WHERE kind = 'place' AND code = ANY(:codes)",
        """
        WITH gone AS (DELETE FROM place WHERE code = ANY(:codes) RETURNING code, emitted)
        INSERT INTO removed_place SELECT code, emitted FROM gone WHERE emitted > 0
        ON CONFLICT (code) DO UPDATE SET emitted = excluded.emitted
        """,
    )
)


class _Removals(Journal[str]):
    """The codes of places to delete, once everything else has been written."""

    flush_order: ClassVar[int] = 1_000

    def write_many(self, rows: list[str]) -> None:
        """Delete the places with all rows that belong to them."""
        for statement in (*map(sa.text, DELETE_PLACE_ROWS.collect()), *_DELETE):
            self.connection.execute(statement, {"codes": rows})


def remove_places(places: Collection[Place], uow: UnitOfWork) -> None:
    """Delete places that nothing refers to.

    The other services get an event which says that each place ended after its first day.
    """
    store = uow.store(PlaceStore)
    store.prefetch(each.code for each in places)
    for each in places:
        ended = msgspec.structs.replace(each, valid_to=each.valid_from + timedelta(days=1))
        store.define(each.code, ended, ended.to_event(), subject=f"place:{each.code}")
        uow.store(_Removals).append(each.code)
