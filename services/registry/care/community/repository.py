"""The directory in PostgreSQL, and the SQL behind a community's figures."""

from datetime import date
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.sql import (
    fetch_values,
)
from chassis.data.table_store import TableStore
from contracts.registry.views.community import CommunityFigure, Listing
from contracts.vocabulary import Point
from services.registry.care.community.coverage import Building
from services.registry.care.community.listing import StoredListing

metadata = sa.MetaData()

listings = sa.Table(
    "listing",
    metadata,
    sa.Column("listing_id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("name", sa.Text, nullable=False),
    sa.Column("checked_on", sa.Date, nullable=False),
    sa.Column("facility", JSONB),
    sa.Column("premises", JSONB),
    sa.Column("provider", JSONB),
    sa.Column("removed_because", sa.Text),
)

# A household lies at the nearest place above it that has a position.
_BUILDINGS = sa.text("""
WITH RECURSIVE below AS (
    SELECT code, tier, code AS located FROM place WHERE code = :community
    UNION ALL SELECT p.code, p.tier,
        CASE WHEN p.longitude_deg IS NULL OR p.tier = 'household' THEN located ELSE p.code END
    FROM place p JOIN below ON p.parent = below.code WHERE p.valid_to IS NULL OR :today < p.valid_to
)
SELECT p.code, longitude_deg, latitude_deg, count(*) FROM below JOIN place p ON p.code = located
WHERE below.tier = 'household' GROUP BY p.code ORDER BY p.code
""")
_FIGURES = sa.text("""
WITH owed AS (
    SELECT kind, state, household, due_on, timezone('Asia/Shanghai', ended_at)::date AS ended_on
    FROM commitment WHERE community = ANY(:communities) AND (due_on >= :since OR ended_at IS NULL)
)
SELECT wanted AS name, coalesce(sum(amount), 0)::int AS numerator, coalesce(sum(times), 0)::int AS denominator
FROM unnest(ARRAY['settled_at_once', 'minutes_to_door']) AS wanted
LEFT JOIN community_count ON name = wanted AND community = ANY(:communities) AND day >= :since
GROUP BY wanted
UNION ALL SELECT 'promises_kept', count(*) FILTER (WHERE state = 'kept' AND ended_on <= due_on), count(*)
FROM owed WHERE kind = 'promise' AND (due_on < :today OR state = 'kept')
UNION ALL SELECT 'papers_returned', count(ended_on), count(*) FROM owed WHERE kind = 'errand'
UNION ALL SELECT 'requests_met', count(*) FILTER (WHERE state = 'kept'), count(*)
FROM owed WHERE kind = 'help' AND household IS NOT NULL
""")


class Listings(TableStore[UUID, StoredListing], table=listings, lock="UPDATE", upsert=True):
    """Directory entries by id."""


def list_listings(connection: Connection) -> list[Listing]:
    """Return the district's directory entries, ordered by name."""
    found = Listings.read(connection, "WHERE removed_because IS NULL ORDER BY name, listing_id", {})
    return [msgspec.convert(msgspec.structs.asdict(each), Listing) for each in found]


def list_buildings(connection: Connection, community: str, *, today: date) -> list[Building]:
    """Return a community's buildings with their positions and numbers of households."""
    rows = connection.execute(_BUILDINGS, {"community": community, "today": today})
    return [
        Building(code, None if east is None else Point(longitude_deg=east, latitude_deg=north), households)
        for code, east, north, households in rows
    ]


def compute_figures(
    connection: Connection, communities: list[str], *, since: date, today: date
) -> list[CommunityFigure]:
    """Return these communities' joint service figures for the period from `since` to today."""
    return fetch_values(
        connection, CommunityFigure, _FIGURES, {"communities": communities, "since": since, "today": today}
    )
