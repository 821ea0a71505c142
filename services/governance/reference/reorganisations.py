"""Which communities exist, and which of them a reorganisation has founded or dissolved."""

from collections.abc import Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Forbidden
from contracts.registry.events import ReorganisationInForce

_RECORD_CHANGES = sa.text("""
INSERT INTO reorganised_community (code, has_ended, has_representatives)
SELECT code, code = ANY(:ended), code <> ALL(:unrepresented) AND code <> ALL(:ended)
FROM unnest(CAST(:codes AS text[])) AS code ON CONFLICT (code)
DO UPDATE SET has_ended = EXCLUDED.has_ended, has_representatives = EXCLUDED.has_representatives
""")
_FIRST_TIME = sa.text("INSERT INTO reorganisation VALUES (:id) ON CONFLICT DO NOTHING RETURNING 1")
_APPLIED = sa.text("SELECT 1 FROM reorganisation WHERE id = :id")
_ELECTED = sa.text(
    "UPDATE reorganised_community SET has_representatives = true WHERE code = :code AND NOT has_ended"
)
_REORGANISED = sa.text("SELECT has_ended, has_representatives FROM reorganised_community WHERE code = :code")
_DEFINED = sa.text("SELECT 1 FROM community WHERE code = :code")

metadata = sa.MetaData()

sa.Table("reorganisation", metadata, sa.Column("id", sa.UUID, primary_key=True))
_changed = sa.Table(
    "reorganised_community",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("has_ended", sa.Boolean, nullable=False),
    sa.Column("has_representatives", sa.Boolean, nullable=False),
)


class ChangedCommunity(msgspec.Struct, frozen=True):
    """A community that a reorganisation has founded or ended."""

    code: str
    has_ended: bool
    has_representatives: bool


class ChangedCommunities(TableStore[str, ChangedCommunity], table=_changed):
    """The communities founded or ended by reorganisations, by code."""


def record_if_new(connection: Connection, reorganisation_id: UUID) -> bool:
    """Record a reorganisation; return False if it is already recorded.

    Registry sends such duplicates after it has been restored from a backup.
    """
    return bool(connection.scalar(_FIRST_TIME, {"id": reorganisation_id}))


def is_applied(connection: Connection, reorganisation_id: UUID) -> bool:
    """Return whether a reorganisation has been applied here."""
    return bool(connection.scalar(_APPLIED, {"id": reorganisation_id}))


def record_changed_communities(connection: Connection, event: ReorganisationInForce) -> None:
    """Record the communities that a reorganisation founds or dissolves."""
    ended = list(dict.fromkeys(each.community for each in event.ended))
    unrepresented = list(event.without_representatives)
    params = {"codes": [*event.founded, *ended], "ended": ended, "unrepresented": unrepresented}
    connection.execute(_RECORD_CHANGES, params)


def record_representatives(connection: Connection, community: str) -> None:
    """Record that a new community has elected its representatives."""
    connection.execute(_ELECTED, {"code": community})


def has_representatives(connection: Connection, community: str) -> bool:
    """Return whether a community has representatives; only a reorganised community can lack them."""
    return all(has for _, has in _query_by_code(connection, _REORGANISED, community))


def is_known(connection: Connection, community: str) -> bool:
    """Return whether this community or street office exists or once existed."""
    return bool(
        _query_by_code(connection, _REORGANISED, community) or _query_by_code(connection, _DEFINED, community)
    )


def is_active(connection: Connection, community: str) -> bool:
    """Return whether this community or street office exists and has not been dissolved."""
    is_over = any(ended for ended, _ in _query_by_code(connection, _REORGANISED, community))
    return not is_over and is_known(connection, community)


def has_ended(community: str, uow: UnitOfWork) -> bool:
    """Return whether a reorganisation has ended a community."""
    found = uow.store(ChangedCommunities).get(community)
    return found is not None and found.has_ended


def refuse_if_ended(community: str, uow: UnitOfWork) -> None:
    """Refuse new business in a dissolved community. Raises: Forbidden.

    A user's session learns of the dissolution a few seconds late, so the session alone would still allow the
    command.
    """
    if has_ended(community, uow):
        raise Forbidden("this community has ended")


def _query_by_code(connection: Connection, query: sa.TextClause, code: str) -> Sequence[Sequence[bool]]:
    """Run a query for a place code; a code that contains NUL matches nothing."""
    return [] if "\0" in code else connection.execute(query, {"code": code}).all()
