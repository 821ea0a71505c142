"""Reorganisations in PostgreSQL, and the district that their plans are applied to."""

from datetime import date
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.table_store import TableStore
from services.registry.accounts import staff_reads
from services.registry.care.community.repository import Listings
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import (
    PlaceStore,
    list_all_categories,
    list_all_departments,
)
from services.registry.places.organisation.version_repository import Versions
from services.registry.reorganisation.outcome import District, Outcome
from services.registry.reorganisation.reorganisation import Reorganisation

metadata = sa.MetaData()

reorganisations = sa.Table(
    "reorganisation",
    metadata,
    sa.Column("reorganisation_id", sa.UUID, primary_key=True),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("title", sa.Text, nullable=False),
    sa.Column("effective_on", sa.Date, nullable=False),
    sa.Column("plan", JSONB, nullable=False),
    sa.Column("undoes", sa.UUID),
    sa.Column("consulted_until", sa.Date),
    sa.Column("document", sa.Text),
    sa.Column("opinions", sa.Text),
    sa.Column("reason", sa.Text),
    sa.Column("elections", JSONB, nullable=False),
    sa.Column("members", JSONB, nullable=False),
    sa.Column("in_force_on", sa.Date),
    sa.Column("done", JSONB),
    sa.Column("handover", JSONB, nullable=False),
    sa.Column("version", sa.Integer, nullable=False),
    sa.Column("emitted", sa.Integer, nullable=False),
)

_IS_DUE = sa.text("""
SELECT EXISTS (SELECT FROM reorganisation
               WHERE state = 'elected' AND effective_on <= (cell_now() AT TIME ZONE 'Asia/Shanghai')::date)
""")
_COUNT_IN_FORCE = sa.text("SELECT count(in_force_on) FROM reorganisation")
_ABOVE_DOORWAYS = "WHERE tier IN ('district', 'street', 'community', 'grid', 'building') ORDER BY code"
_HOUSEHOLDS = sa.text("""
SELECT doorway.parent, CAST(sum(homes) AS integer) FROM (
    SELECT parent, count(*) AS homes FROM place WHERE tier = 'household' AND valid_to IS NULL GROUP BY 1
) counted JOIN place doorway ON doorway.code = counted.parent GROUP BY 1
""")


class Reorganisations(TableStore[UUID, Reorganisation], table=reorganisations, upsert=True):
    """Reorganisations by id, protected by the lock on all definitions. A district has few."""

    def load_all(self) -> list[Reorganisation]:
        """Return every reorganisation, including unflushed changes in this transaction."""
        stored = {each.reorganisation_id: each for each in load_all(self.connection)}
        return list((stored | self._kept | self._staged).values())


def load_all(connection: Connection) -> list[Reorganisation]:
    """Return every reorganisation, the latest first."""
    order = "ORDER BY coalesce(in_force_on, effective_on) DESC, reorganisation_id"
    return Reorganisations.read(connection, order, {})


def is_due(connection: Connection) -> bool:
    """Return whether a reorganisation has reached its effective date."""
    return bool(connection.scalar(_IS_DUE))


def count_in_force(connection: Connection) -> int:
    """Return how many reorganisations have come into force."""
    return int(connection.scalar(_COUNT_IN_FORCE))


def load_district(connection: Connection) -> District:
    """Load the current state of the district."""
    places = PlaceStore.read(connection, _ABOVE_DOORWAYS, {})
    listed = Listings.read(connection, "WHERE removed_because IS NULL ORDER BY name, listing_id", {})
    planned = (each.definition for each in Versions.read(connection, "WHERE number IS NULL", {}))
    return District(
        places={each.value.code: each.value for each in places},
        households={row[0]: row[1] for row in connection.execute(_HOUSEHOLDS)},
        staff={each.account_id: each for each in staff_reads.list_open_accounts(connection)},
        listings={each.listing_id: each for each in listed},
        departments={each.code: each for each in list_all_departments(connection)},
        categories=tuple(list_all_categories(connection)),
        planned=tuple(each for each in planned if isinstance(each, Place)),
    )


def compute_outcome(connection: Connection, found: Reorganisation, *, today: date) -> Outcome:
    """Return the outcome of applying a plan to the current district. Raises: InvalidPlan."""
    return Outcome(load_district(connection), found.plan, found.compute_effective_day(today), found.members)
