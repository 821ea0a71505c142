"""Party work in PostgreSQL. Members' offers and service records are encrypted."""

from collections import defaultdict
from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, TIMESTAMP

from chassis.data import direct
from chassis.data.sql import (
    Condition,
)
from chassis.data.store import Change, Journal
from chassis.data.table_store import TableStore
from contracts.registry.events import Tier
from contracts.registry.views.organisation import BranchView
from contracts.registry.views.party import OfferState, PartyService
from services.registry.residents.people.models import persons, residences
from services.registry.residents.people.sealed_store import SealedStore
from services.registry.sql import place_above

metadata = sa.MetaData()

party_secretaries = sa.Table(
    "party_secretary",
    metadata,
    sa.Column("organisation", sa.Text, primary_key=True),
    sa.Column("account_id", sa.UUID, nullable=False),
)

party_offers = sa.Table(
    "party_offer",
    metadata,
    sa.Column("offer_id", sa.UUID, primary_key=True),
    sa.Column("person_id", sa.UUID, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("home", sa.Text),
    sa.Column("terms", BYTEA, nullable=False),
    sa.Column("services", BYTEA, nullable=False),
    sa.Column("ended_at", TIMESTAMP(timezone=True)),
)

# A branch belongs to the community of its grids, so it goes with them.
_UNITS = sa.text("""
SELECT place_above(place, 'community'), unit_id, name, array_agg(place ORDER BY place)
FROM party_link JOIN party_unit USING (unit_id) JOIN place ON code = place
WHERE until IS NULL AND tier = :tier AND valid_to IS NULL GROUP BY 1, 2, 3 ORDER BY 4
""")
_SAVE_UNIT = (
    """INSERT INTO party_unit VALUES (%(unit_id)s, %(name)s)
       ON CONFLICT (unit_id) DO UPDATE SET name = %(name)s""",
    """UPDATE party_link SET until = %(today)s WHERE until IS NULL
       AND (unit_id = %(unit_id)s) <> (place = ANY(%(places)s))
       AND place_above(place, 'community') = %(community)s""",
    """INSERT INTO party_link (place, unit_id, since)
       SELECT unnest(%(places)s::text[]), %(unit_id)s, %(today)s ON CONFLICT DO NOTHING""",
)
_TIERS = sa.text("""
SELECT code, tier FROM place
WHERE code = ANY(:codes) AND valid_to IS NULL AND place_above(code, 'community') = :community
""")
_offer = party_offers.c
# The member is alive and still lives in the community of the offer.
_MEMBER_IS_PRESENT = sa.exists().where(
    residences.c.person_id == _offer.person_id,
    persons.c.person_id == residences.c.person_id,
    residences.c.valid_to.is_(None),
    persons.c.died_on.is_(None),
    place_above(residences.c.household, "community") == _offer.community,
)


class Secretary(msgspec.Struct, frozen=True, kw_only=True):
    """The Party secretary of a community or a department. They stay secretary only while they work there."""

    organisation: str
    account_id: UUID


class Terms(msgspec.Struct, frozen=True, kw_only=True):
    """The content of a Party member's offer: the help offered and how to reach the member."""

    offer: str
    reach: str
    certificate: str | None
    as_volunteer: bool


class Offer(msgspec.Struct, frozen=True, kw_only=True):
    """A Party member's offer to serve their community.

    `home` is the department whose Party organisation the member belongs to.
    """

    offer_id: UUID
    person_id: UUID
    state: OfferState
    community: str
    home: str | None
    terms: Terms
    services: tuple[PartyService, ...] = ()
    ended_at: datetime | None = None


class PartyUnit(NamedTuple):
    """A Party branch or group, and the places in a community that are assigned to it from today."""

    unit_id: UUID
    name: str
    community: str
    places: list[str]
    today: date


class Secretaries(TableStore[str, Secretary], table=party_secretaries, upsert=True):
    """Secretaries by their community or department."""


class Offers(SealedStore[UUID, Offer | None], table=party_offers, lock="UPDATE", upsert=True):
    """Members' offers by id, locked when read. Storing None deletes an offer."""

    sealed = as_json = ("terms", "services")

    def save_many(self, changes: list[Change[UUID, Offer | None]]) -> None:
        """Write and delete offers."""
        super().save_many([each for each in changes if each.new is not None])
        gone = [each.key for each in changes if each.new is None]
        direct.execute(
            self.connection, "DELETE FROM party_offer WHERE offer_id = ANY(%(ids)s)", {"ids": gone}
        )


class PartyUnits(Journal[PartyUnit]):
    """Assignments of Party branches and groups to places.

    A place has only one assignment at a time. Past assignments stay on record.
    """

    def write_many(self, rows: list[PartyUnit]) -> None:
        """End the outdated assignments and insert the new ones."""
        for each in rows:
            for statement in _SAVE_UNIT:
                direct.execute(self.connection, statement, each._asdict())


def list_secretaries(connection: Connection) -> dict[str, UUID]:
    """Return the secretary's account id by community or department code."""
    return {each.organisation: each.account_id for each in Secretaries.read(connection, "ORDER BY 1", {})}


def list_units(connection: Connection, tier: Tier) -> defaultdict[str, list[BranchView]]:
    """Return the branches (tier grid) or the groups (tier building) by community."""
    found = defaultdict[str, list[BranchView]](list)
    for community, unit_id, name, places in connection.execute(_UNITS, {"tier": tier.value}):
        found[community].append(BranchView(unit_id=unit_id, name=name, places=tuple(places)))
    return found


def find_tiers(connection: Connection, community: str, codes: list[str]) -> dict[str, str]:
    """Return the tier of each of these places that is in the community."""
    rows = connection.execute(_TIERS, {"community": community, "codes": codes})
    return {row.code: row.tier for row in rows}


def list_member_offers(connection: Connection, person_id: UUID) -> list[Offer]:
    """Return a member's offers, open ones first."""
    order = "WHERE person_id = %(id)s ORDER BY ended_at DESC NULLS FIRST"
    return [each for each in Offers.read(connection, order, {"id": person_id}) if each]


def list_received_offers(
    connection: Connection, *, community: str | None, department: str | None
) -> list[Offer]:
    """Return the offers to a community, or the accepted offers of a department's members."""
    is_wanted: list[Condition] = []
    if community is not None:
        is_wanted.append(_offer.community == community)
    if department is not None:
        is_wanted.append((_offer.home == department) & (_offer.state == "active"))
    query = Offers.select().where(
        _offer.ended_at.is_(None), _MEMBER_IS_PRESENT, sa.or_(sa.false(), *is_wanted)
    )
    found = Offers.fetch(connection, query.order_by(_offer.state.desc(), _offer.offer_id))
    return [each for each in found if each]
