"""The status of reorganised communities, and the SQL that moves open decisions to their heirs.

An heir 接收单位 is the community that takes over from a dissolved community.
"""

import json
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import first_moment
from chassis.refusal import Forbidden
from contracts.governance.views.funds import UnderWay
from contracts.registry.events import ReorganisationInForce

_HEIR = "%(heirs)s::jsonb ->> community"
# Whoever takes over every grid in which the places lie, or else the heir.
_WITH_PLACES = f"""coalesce((
    SELECT min(taker) FROM jsonb_to_recordset(places) AS place (grid text),
        LATERAL (SELECT %(grids)s::jsonb ->> place.grid AS taker) AS moved
    HAVING count(taker) = count(*) AND count(DISTINCT taker) = 1
), {_HEIR})"""  # noqa: S608 - a constant
# By table: what has not ended yet, and who finishes it. The vote of a grid goes with the grid.
_UNDER_WAY = {
    "topic": ("state IN ('raised', 'admitted')", _HEIR),
    "consultation": ("reason IS NULL AND closes_at > %(since)s", _WITH_PLACES),
    "small_hearing": ("state = 'announced'", _WITH_PLACES),
    "hearing": ("state NOT IN ('archived', 'cancelled')", _HEIR),
    "assembly": ("state NOT IN ('certified', 'cancelled')", _HEIR),
    "vote": (
        "state NOT IN ('failed_quorum', 'certified', 'rejected', 'voided')",
        f"coalesce(%(grids)s::jsonb ->> place, {_HEIR})",
    ),
}
_LISTED = " UNION ALL ".join(
    f"SELECT '{table}' AS kind, id AS about, title, community, {heir} AS heir FROM {table} "  # noqa: S608
    f"WHERE {is_open} AND {heir} <> community"
    for table, (is_open, heir) in _UNDER_WAY.items()
)
_FOLLOWING = (
    *(
        f"UPDATE {table} SET community = {heir} WHERE {is_open} AND {heir} <> community"  # noqa: S608
        for table, (is_open, heir) in _UNDER_WAY.items()
    ),
    f"UPDATE committee_task SET community = {_HEIR} WHERE {_HEIR} IS NOT NULL",  # noqa: S608
    "UPDATE consultation_answer SET grid = %(successors)s::jsonb ->> grid WHERE %(successors)s::jsonb ? grid",
    """INSERT INTO reorganised_community (code, has_ended, has_representatives)
       SELECT code, %(heirs)s::jsonb ? code, code <> ALL(%(unrepresented)s) AND NOT %(heirs)s::jsonb ? code
       FROM unnest(%(codes)s::text[]) AS code ON CONFLICT (code)
       DO UPDATE SET has_ended = EXCLUDED.has_ended, has_representatives = EXCLUDED.has_representatives""",
)
_FIRST_TIME = "INSERT INTO reorganisation VALUES (%(id)s) ON CONFLICT DO NOTHING RETURNING 1"
_APPLIED = "SELECT FROM reorganisation WHERE id = %(id)s"
_ELECTED = (
    "UPDATE reorganised_community SET has_representatives = true WHERE code = %(code)s AND NOT has_ended"
)
_REORGANISED = "SELECT has_ended, has_representatives FROM reorganised_community WHERE code = %(code)s"
_DEFINED = "SELECT FROM community WHERE code = %(code)s"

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
    """Record a reorganisation; return False for a duplicate, as sent by a restored registry."""
    return bool(direct.rows(connection, _FIRST_TIME, {"id": reorganisation_id}))


def is_applied(connection: Connection, reorganisation_id: UUID) -> bool:
    """Return whether a reorganisation has been applied here."""
    return bool(direct.rows(connection, _APPLIED, {"id": reorganisation_id}))


def move_to_heirs(connection: Connection, event: ReorganisationInForce) -> None:
    """Move tasks and open decisions to the communities that take them over. Votes keep their rolls."""
    given = _sql_parameters(event)
    for statement in _FOLLOWING:
        direct.execute(connection, statement, given)


def open_decisions(connection: Connection, event: ReorganisationInForce) -> list[UnderWay]:
    """Return the open decisions that a reorganisation would move to another committee."""
    return direct.values(
        connection, UnderWay, f"{_LISTED} ORDER BY community, kind, title", _sql_parameters(event)
    )


def record_representatives(connection: Connection, community: str) -> None:
    """Record that a new community has elected its representatives."""
    direct.execute(connection, _ELECTED, {"code": community})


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

    This is needed because a user's session learns of the dissolution a few seconds late.
    """
    if has_ended(community, uow):
        raise Forbidden("this community has ended")


def _query_by_code(connection: Connection, query: str, code: str) -> list[tuple[bool, ...]]:
    """Run a query for a place code; a code that contains NUL matches nothing."""
    return [] if "\0" in code else direct.rows(connection, query, {"code": code})


def _sql_parameters(event: ReorganisationInForce) -> dict[str, object]:
    heirs = {each.community: each.heir for each in event.ended}
    return {
        "heirs": json.dumps(heirs),
        "grids": json.dumps({each.grid: each.community_after for each in event.grids}),
        "successors": json.dumps({each.grid: each.successor for each in event.grids}),
        "since": first_moment(event.on),
        "codes": [*event.founded, *heirs],
        "unrepresented": list(event.without_representatives),
    }
