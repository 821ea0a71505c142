"""Agreements in PostgreSQL."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA

from contracts.registry.views.agreements import AgreementState
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.repository import Commitments
from services.registry.residents.people.sealed_store import SealedStore

metadata = sa.MetaData()

agreements = sa.Table(
    "agreement",
    metadata,
    sa.Column("agreement_id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("unit", sa.Text, nullable=False),
    sa.Column("contact", BYTEA, nullable=False),
    sa.Column("starts_on", sa.Date, nullable=False),
    sa.Column("ends_on", sa.Date, nullable=False),
    sa.Column("part_time_seat", sa.Boolean, nullable=False),
    sa.Column("renews", sa.UUID),
    sa.Column("signed_on", sa.Date),
    sa.Column("reason", sa.Text),
)

# A draft that was given up is shown to nobody.
_OF_COMMUNITY = """
WHERE community = %(community)s AND (signed_on IS NOT NULL OR %(drafts)s AND state = 'draft')
ORDER BY unit, starts_on DESC, agreement_id
"""
_PLEDGES = "WHERE agreement_id = ANY(%(ids)s) ORDER BY due_on, commitment_id"


class Agreement(msgspec.Struct, frozen=True, kw_only=True):
    """An agreement between a community and a local organisation, valid up to and including `ends_on`."""

    agreement_id: UUID
    community: str
    state: AgreementState
    unit: str
    contact: str
    starts_on: date
    ends_on: date
    part_time_seat: bool
    renews: UUID | None = None
    signed_on: date | None = None
    reason: str | None = None


class Agreements(SealedStore[UUID, Agreement], table=agreements, lock="UPDATE", upsert=True):
    """Agreements by id, locked when read and written before their pledges."""

    sealed = ("contact",)
    flush_order = -1


def list_agreements(connection: Connection, community: str, *, drafts: bool) -> list[Agreement]:
    """Return a community's agreements, ordered by the name of the local organisation."""
    return Agreements.read(connection, _OF_COMMUNITY, {"community": community, "drafts": drafts})


def list_pledges(
    connection: Connection, agreement_ids: Iterable[UUID]
) -> defaultdict[UUID | None, list[Commitment]]:
    """Return the pledges of these agreements by agreement id, earliest first."""
    found = defaultdict[UUID | None, list[Commitment]](list)
    for each in Commitments.read(connection, _PLEDGES, {"ids": list(agreement_ids)}):
        found[each.agreement_id].append(each)
    return found
