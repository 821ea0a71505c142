"""The SQL that moves open records to their new communities and grids. Closed records stay."""

import json
from collections.abc import Mapping
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.sql import (
    Expression,
    equals_any,
    inline,
    is_one_of,
)
from contracts.registry.events import Tier
from services.registry.accounts.repository import accounts
from services.registry.care.agreements.repository import agreements
from services.registry.care.party.repository import party_offers
from services.registry.care.rounds.models import commitments, entries
from services.registry.care.volunteers.repository import teams
from services.registry.places.organisation.community import build_bodies
from services.registry.places.organisation.models import grouped_households, groups
from services.registry.reorganisation.tree import TreeChange
from services.registry.residents.electors.repository import rulings
from services.registry.residents.people.models import residences
from services.registry.sql import place_above

# The model of this table is in `privacy`, which this package may not import.
_data_requests = sa.table(
    "data_request", sa.column("community", sa.Text), sa.column("person_id"), sa.column("state")
)
_COPY_ALLOWANCES = sa.text("""
INSERT INTO text_allowance (community, monthly_texts, month, used)
SELECT new.key, monthly_texts, month, 0 FROM jsonb_each_text(CAST(:unit_predecessors AS jsonb)) AS new
JOIN text_allowance ON community = new.value ON CONFLICT DO NOTHING
""")
# A grid that is divided keeps its branch until the Party committee decides otherwise.
_COPY_PARTY_LINKS = sa.text("""
INSERT INTO party_link (place, unit_id, since)
SELECT new.key, unit_id, :on FROM jsonb_each_text(CAST(:predecessors AS jsonb)) AS new
JOIN party_link ON place = new.value AND until IS NULL ON CONFLICT DO NOTHING
""")
_END_PARTY_LINKS = sa.text("UPDATE party_link SET until = :on WHERE until IS NULL AND place = ANY(:ended)")
_DELETE_SECRETARIES = sa.text("DELETE FROM party_secretary WHERE organisation = ANY(:ended)")
_END_BODIES = sa.text("""
UPDATE community_body SET valid_to = greatest(:on, valid_from + 1)
WHERE community = ANY(:ended) AND valid_to IS NULL
""")
_RENAME_BODY = sa.text(
    "UPDATE community_body SET name_zh = :name_zh, name_en = :name_en, valid_to = NULL WHERE code = :code"
)
_LOCK_STAFF = sa.text(
    "SELECT 1 FROM account JOIN credential USING (account_id) ORDER BY account_id FOR UPDATE OF account"
)
_LOCK_LISTINGS = sa.text("LOCK listing IN EXCLUSIVE MODE")


class Shift(NamedTuple):
    """A change of boundaries.

    `heirs` has the heir of each place that ends, `units` are the communities and street offices that change,
    and `giving_grids` the grids that end or lose a building.
    """

    heirs: Mapping[str, str]
    units: list[str]
    giving_grids: list[str]


def lock_staff_and_listings(connection: Connection) -> None:
    """Lock the staff accounts and the directory until the transaction ends."""
    connection.execute(_LOCK_STAFF)
    connection.execute(_LOCK_LISTINGS)


def transfer_open_records(connection: Connection, shift: Shift) -> None:
    """Move open records to the communities and grids that are now responsible."""
    for transfer in (*_build_grid_transfers(shift), *_build_community_transfers(shift)):
        connection.execute(transfer)


def transfer_institutions(connection: Connection, tree: TreeChange) -> None:
    """Give new places their allowances and Party branches, and end or rename the bodies of the others."""
    params = {
        "on": tree.on,
        "ended": list(tree.heirs),
        "predecessors": _encode_predecessors(tree, Tier.GRID),
        "unit_predecessors": _encode_predecessors(tree, Tier.COMMUNITY),
    }
    for statement in (
        _COPY_ALLOWANCES,
        _COPY_PARTY_LINKS,
        _END_PARTY_LINKS,
        _DELETE_SECRETARIES,
        _END_BODIES,
    ):
        connection.execute(statement, params)
    for body in build_bodies(each for code, each in tree.changed.items() if code in tree.after):
        connection.execute(
            _RENAME_BODY, {"code": body.code, "name_zh": body.name_zh, "name_en": body.name_en}
        )


def find_moved_residents(connection: Connection, shift: Shift) -> dict[UUID, str]:
    """Return the new community by account id, for the residents whose community has changed."""
    account = accounts.c
    moved = sa.func.coalesce(
        _select_home_community(account.account_id), _follow_heir(account.community, shift)
    )
    query = sa.select(account.account_id, moved).where(
        equals_any(account.community, shift.units),
        account.roles == ["resident"],
        account.appointments == inline("[]"),
        moved != account.community,
    )
    return {row[0]: row[1] for row in connection.execute(query)}


def _build_grid_transfers(shift: Shift) -> tuple[sa.Update, ...]:
    """Build the statements that transfer commitments and diary entries.

    Each record moves with its household or, if it has no household, with its grid.
    """

    def find_new_grid(table: sa.Table) -> sa.ColumnElement[str]:
        return sa.func.coalesce(place_above(table.c.household, "grid"), _follow_heir(table.c.grid, shift))

    commitment = commitments.c
    grid = find_new_grid(commitments)
    community = sa.func.coalesce(place_above(grid, "community"), _follow_heir(commitment.community, shift))
    is_open = commitment.ended_at.is_(None) | (commitment.kind == "pledge")
    return (
        sa.update(commitments)
        .where(equals_any(commitment.community, shift.units), is_open)
        .values(grid=grid, community=community),
        sa.update(entries)
        .where(equals_any(entries.c.grid, shift.giving_grids), entries.c.grid != find_new_grid(entries))
        .values(grid=find_new_grid(entries)),
    )


def _build_community_transfers(shift: Shift) -> tuple[sa.Update, ...]:
    """Build the statements that transfer a community's records.

    Each record moves with the people that it concerns, or else to the community's heir.
    """

    def transfer(table: sa.TableClause, *preferred: Expression) -> sa.Update:
        community = sa.func.coalesce(*preferred, _follow_heir(table.c.community, shift))
        return sa.update(table).where(equals_any(table.c.community, shift.units)).values(community=community)

    community_of_most_households = (
        sa.select(sa.func.mode().within_group(place_above(grouped_households.c.household, "community")))
        .where(grouped_households.c.group_code == groups.c.code)
        .scalar_subquery()
    )
    request, offer = _data_requests.c, party_offers.c
    return (
        transfer(groups, community_of_most_households),
        transfer(teams),
        transfer(rulings),
        transfer(agreements),
        transfer(_data_requests, _select_home_community(request.person_id)).where(
            is_one_of(request.state, ("open", "checked"))
        ),
        transfer(party_offers, _select_home_community(offer.person_id)).where(offer.ended_at.is_(None)),
    )


def _follow_heir(place: Expression, shift: Shift) -> sa.ColumnElement[str]:
    """Build the expression for the heir of a place, or for the place itself if it does not end."""
    heir = sa.literal(dict(shift.heirs), JSONB).op("->>", return_type=sa.Text)(place)
    return sa.func.coalesce(heir, place)


def _select_home_community(person_id: Expression) -> sa.ColumnElement[str]:
    """Build a subquery for the community in which a person lives now."""
    return (
        sa.select(place_above(residences.c.household, "community"))
        .where(residences.c.person_id == person_id, residences.c.valid_to.is_(None))
        .scalar_subquery()
    )


def _encode_predecessors(tree: TreeChange, tier: Tier) -> str:
    """Return a JSON object with the predecessor of each new place of a tier."""
    return json.dumps(
        {each.code: tree.find_predecessor(each.code) for each in tree.list_founded() if each.tier is tier}
    )
