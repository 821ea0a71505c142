"""The SQL that moves tasks and open decisions to their heirs.

An heir 接收单位 is the community that takes over from a dissolved community.
"""

from collections.abc import Mapping
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.sql import Condition, fetch_values
from chassis.local_time import get_day_start
from contracts.governance.views.funds import UnderWay
from contracts.registry.events import ReorganisationInForce
from services.governance.assembly.repository import assembly
from services.governance.consultation.repository import consultation, consultation_answer
from services.governance.hearing.models import hearing
from services.governance.small_hearing.repository import small_hearing
from services.governance.task.repository import committee_task
from services.governance.topic.repository import topic
from services.governance.vote.models import vote


class _Move(NamedTuple):
    """How one kind of decision moves: its table, the condition for being open, and the new community."""

    table: sa.Table
    is_open: Condition
    heir: sa.ColumnElement[str]

    @property
    def condition(self) -> Condition:
        """The condition for a decision to move."""
        return self.is_open & (self.heir != self.table.c.community)


def move_to_heirs(connection: Connection, event: ReorganisationInForce) -> None:
    """Move tasks and open decisions to the communities that take them over. Votes keep their rolls."""
    for move in _build_moves(event):
        connection.execute(sa.update(move.table).where(move.condition).values(community=move.heir))
    heir = _build_heir(committee_task, event)
    connection.execute(sa.update(committee_task).where(heir.is_not(None)).values(community=heir))
    successors = {each.grid: each.successor for each in event.grids}
    grid = consultation_answer.c.grid
    connection.execute(
        sa.update(consultation_answer).where(grid.in_(successors)).values(grid=_look_up(successors, grid))
    )


def list_decisions_to_move(connection: Connection, event: ReorganisationInForce) -> tuple[UnderWay, ...]:
    """Return the open decisions that a reorganisation would move to another committee."""
    queries = (
        sa.select(
            sa.literal(move.table.name, sa.Text).label("kind"),
            move.table.c.id.label("about"),
            *move.table.c["title", "community"],
            move.heir.label("heir"),
        ).where(move.condition)
        for move in _build_moves(event)
    )
    return tuple(
        fetch_values(connection, UnderWay, sa.union_all(*queries).order_by("community", "kind", "title"))
    )


def _build_moves(event: ReorganisationInForce) -> tuple[_Move, ...]:
    """Describe how each kind of decision moves. A decision about certain grids moves with those grids."""
    takers = {each.grid: each.community_after for each in event.grids}

    def move(table: sa.Table, is_open: Condition, *taker: sa.ColumnElement[str]) -> _Move:
        return _Move(table, is_open, sa.func.coalesce(*taker, _build_heir(table, event)))

    is_asking = consultation.c.reason.is_(None) & (consultation.c.closes_at > get_day_start(event.on))
    is_voting = vote.c.state.not_in(("failed_quorum", "certified", "rejected", "voided"))
    return (
        move(topic, topic.c.state.in_(("raised", "admitted"))),
        move(consultation, is_asking, _build_sole_taker(consultation, takers)),
        move(small_hearing, small_hearing.c.state == "announced", _build_sole_taker(small_hearing, takers)),
        move(hearing, hearing.c.state.not_in(("archived", "cancelled"))),
        move(assembly, assembly.c.state.not_in(("certified", "cancelled"))),
        move(vote, is_voting, _look_up(takers, vote.c.place)),
    )


def _build_heir(table: sa.Table, event: ReorganisationInForce) -> sa.ColumnElement[str]:
    """Build the expression for the heir of a row's community; NULL unless that community is dissolved."""
    return _look_up({each.community: each.heir for each in event.ended}, table.c.community)


def _build_sole_taker(table: sa.Table, takers: Mapping[str, str | None]) -> sa.ColumnElement[str]:
    """Build the expression for the one community that takes over the grids of all of a row's places.

    It is NULL if a grid does not move, or if the grids go to different communities.
    """
    places = sa.func.jsonb_to_recordset(table.c.places).table_valued(sa.column("grid", sa.Text))
    taker = _look_up(takers, places.render_derived(with_types=True).c.grid)
    return (
        sa.select(sa.func.min(taker))
        .having(sa.func.count(taker) == sa.func.count(), sa.func.count(taker.distinct()) == 1)
        .scalar_subquery()
    )


def _look_up(mapping: Mapping[str, str | None], key: sa.ColumnElement[str]) -> sa.ColumnElement[str]:
    """Build the expression for `mapping.get(key)`."""
    return sa.literal(mapping, JSONB).op("->>", return_type=sa.Text)(key)
