"""The query handler for the votes and consultations that concern a building. All of it is public."""

from collections.abc import Iterator
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import equals_any, is_one_of
from chassis.processing.queries import answer_anyone
from contracts.governance.history_queries import ListDecisionHistory
from contracts.governance.views.courtyard import ConsultationState
from contracts.history import HistoryEntry, HistoryKind, HistoryPart
from services.governance.concerned import list_current_codes
from services.governance.consultation.repository import Consultations
from services.governance.vote.lifecycle import State
from services.governance.vote.repository import Votes

_IN_PREPARATION = (State.DRAFT, State.STUDIED, State.RULE_BOUND, State.ROLL_REQUESTED)
_POLLING = (State.NOTICED, State.OPEN, State.EXTENDED)
_ENDED = (State.FAILED_QUORUM, State.CERTIFIED, State.REJECTED, State.VOIDED)


def list_decisions(database: Database, query: ListDecisionHistory) -> HistoryPart:
    """Return the decisions that concern the places. A community has a few dozen a year."""
    with database.reading() as connection:
        entries = [
            *_iter_votes(connection, query),
            *_iter_consultations(connection, query, cell_now(connection)),
        ]
    return HistoryPart.of(entries, query.range)


def _iter_votes(connection: Connection, query: ListDecisionHistory) -> Iterator[HistoryEntry]:
    vote = Votes.table.c
    found = sa.select(*vote["id", "title", "state", "drafted_at", "closes_at", "extended_until"]).where(
        vote.community == query.community,
        ~is_one_of(vote.state, _IN_PREPARATION),
        sa.case(
            (sa.func.cardinality(vote.places) > 0, vote.places.overlap(list(query.places))),
            else_=equals_any(vote.place, query.places),
        ),
    )
    for row in connection.execute(found):
        yield HistoryEntry(
            kind=HistoryKind.DECISION,
            id=row.id,
            title=row.title,
            state=row.state,
            is_open=row.state not in _ENDED,
            at=row.drafted_at,
            due_at=(row.extended_until or row.closes_at) if row.state in _POLLING else None,
            detail="vote",
            path=f"/public/votes/{row.id}",
        )


def _iter_consultations(
    connection: Connection, query: ListDecisionHistory, now: datetime
) -> Iterator[HistoryEntry]:
    found = Consultations.select().where(Consultations.table.c.community == query.community)
    for each in Consultations.fetch(connection, found):
        if set(list_current_codes(each.places)).isdisjoint(query.places):
            continue
        state = each.compute_state(now)
        yield HistoryEntry(
            kind=HistoryKind.DECISION,
            id=each.id,
            title=each.title,
            state=state,
            is_open=state is ConsultationState.OPEN,
            at=each.asked_at,
            due_at=each.closes_at if state is ConsultationState.OPEN else None,
            detail="consultation",
            path=f"/public/consultations/{each.id}",
        )


QUERIES = (answer_anyone(ListDecisionHistory, list_decisions),)
