"""Passes a recall to the district when its committee has missed a time limit."""

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import inline, is_one_of, text_at
from contracts.governance.views.rules import Subject
from services.governance.live_notices import notify_pages
from services.governance.todos import days_after
from services.governance.vote.lifecycle import CASTING, FINAL, State
from services.governance.vote.models import vote
from services.governance.vote.recalled import TO_GIVE_NOTICE, TO_TAKE_STEP
from services.governance.vote.repository import Votes

_vote = vote.c
IS_RECALL = _vote.subject == inline(Subject.RECALL)
# NULL unless the vote is a recall that waits for its committee.
PASSES_AT = sa.case(
    (sa.or_(~IS_RECALL, _vote.district_leads_since.is_not(None)), sa.null()),
    (is_one_of(_vote.state, sorted(CASTING | FINAL)), sa.null()),
    (
        _vote.state == inline(State.PUBLISHED),
        days_after(_vote.closes_at + 2 * TO_TAKE_STEP, text_at(_vote.rule, "publication_days")),
    ),
    (
        is_one_of(_vote.state, (State.CLOSED, State.COUNTING, State.PRELIMINARY)),
        _vote.closes_at + TO_TAKE_STEP,
    ),
    else_=_vote.drafted_at + TO_GIVE_NOTICE,
)
_STALLED = sa.select(_vote.id).where(sa.func.cell_now() >= PASSES_AT).order_by(_vote.id).with_for_update()


def pass_to_district(database: Database) -> None:
    """Hand each recall vote whose committee has missed a time limit to the district, for good."""
    with database.writing(Context.for_system()) as uow:
        votes = uow.store(Votes)
        for vote_id in uow.connection.scalars(_STALLED).all():
            if (stalled := votes.get(vote_id)) is None:
                continue
            passed = replace(stalled, district_leads_since=uow.now, version=stalled.version + 1)
            votes.put(passed.id, passed)
            notify_pages(passed.id, uow, community=passed.community, version=passed.version)
