"""The votes that wait for the committee or the district, and the complaints about elections, as to-dos."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.sql import Query, inline, is_one_of, text_at
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.governance.views.votes import About
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.governance.todos import days_after, select_decisions
from services.governance.vote.actions import NEXT_STEP
from services.governance.vote.lifecycle import State
from services.governance.vote.models import objection, vote, vote_timeline
from services.governance.vote.reads import COMPLAINT_DAYS
from services.governance.vote.recalled import TO_TAKE_STEP
from services.governance.vote.stalled_recalls import IS_RECALL, PASSES_AT
from services.todos import NOW, select_todos

_vote, _objection, _entry = vote.c, objection.c, vote_timeline.c
_IS_OPEN = sa.and_(
    _objection.vote_id == _vote.id, _objection.answered_at.is_(None), _vote.state != inline(State.VOIDED)
)
_IS_TO_ROLL = _objection.about == inline(About.ROLL)
_later = vote_timeline.alias("later").c
_IS_LATEST_STATE = ~sa.exists().where(
    _later.vote_id == _entry.vote_id, _later.position >= _entry.position, _later.state != _entry.state
)
_STATE_SINCE = sa.func.coalesce(
    sa.select(sa.func.min(_entry.at)).where(_entry.vote_id == _vote.id, _IS_LATEST_STATE).scalar_subquery(),
    _vote.drafted_at,
)
# A roll and a result stay on display for a period, in which only objections need the committee.
_CAN_GO_ON_AT = sa.case(
    (
        _vote.state == inline(State.ROLL_PUBLISHED),
        days_after(_STATE_SINCE, text_at(_vote.rule, "objection_days")),
    ),
    (
        _vote.state == inline(State.PUBLISHED),
        days_after(_vote.published_at, text_at(_vote.rule, "publication_days")),
    ),
    (is_one_of(_vote.state, NEXT_STEP), NOW),
    # A roll that could not be compiled must not let a recall's time run out unseen.
    (sa.and_(IS_RECALL, _vote.state == inline(State.ROLL_REQUESTED)), NOW),
)
_WAITS = sa.and_(_vote.election_id.is_(None), sa.or_(_CAN_GO_ON_AT <= NOW, sa.exists().where(_IS_OPEN)))


def _select_votes(principal: Principal) -> Iterator[Query]:
    """Select the community's votes; the rounds of an election are the election committee's."""
    days = sa.func.nullif(text_at(_vote.rule, "ruling_days"), inline("0"))
    first = sa.select(sa.func.min(_objection.raised_at)).where(_IS_OPEN, _IS_TO_ROLL).scalar_subquery()
    query = select_decisions(
        TodoKind.VOTE,
        vote,
        principal,
        since=_STATE_SINCE,
        due_at=sa.func.least(days_after(first, days), PASSES_AT),
    )
    is_about_other = text_at(_vote.recalled, "account_id").is_distinct_from(principal.subject)
    yield query.where(_WAITS, _vote.district_leads_since.is_(None), is_about_other)


def _select_recalls(_principal: Principal) -> Iterator[Query]:
    """Select the recall votes that the district leads and that wait for it; it has a week for each step.

    The week starts with the oldest open objection or when the next step became possible, whichever is
    earlier, but not before the district took over.
    """
    first_objection_at = sa.select(sa.func.min(_objection.raised_at)).where(_IS_OPEN).scalar_subquery()
    is_on_display = is_one_of(_vote.state, (State.ROLL_PUBLISHED, State.PUBLISHED))
    has_next_step = _CAN_GO_ON_AT.is_not(None)
    step_possible_at = sa.case((is_on_display, _CAN_GO_ON_AT), (has_next_step, _STATE_SINCE))
    waits_from = sa.func.least(first_objection_at, step_possible_at)
    since = sa.func.greatest(_vote.district_leads_since, waits_from, type_=_vote.drafted_at.type)
    named = {name: _vote[name] for name in ("title", "state", "community")}
    query = select_todos(
        TodoKind.VOTE, subject_id=_vote.id, since=since, due_at=since + TO_TAKE_STEP, **named
    )
    yield query.where(_WAITS, _vote.district_leads_since.is_not(None))


def _select_complaints(_principal: Principal) -> Iterator[Query]:
    first = sa.func.min(_objection.raised_at)
    query = select_todos(
        TodoKind.ELECTION,
        subject_id=_vote.election_id,
        community=_vote.community,
        since=first,
        due_at=days_after(first, inline(COMPLAINT_DAYS)),
        count=sa.func.count(),
    )
    query = query.join_from(vote, objection, _IS_OPEN).where(_vote.election_id.is_not(None), ~_IS_TO_ROLL)
    yield query.group_by(_vote.election_id, _vote.community)


TODOS = (
    SelectedTodos((TodoKind.VOTE,), (Role.COMMITTEE,), _select_votes),
    SelectedTodos((TodoKind.VOTE,), (Role.DISPATCHER,), _select_recalls),
    SelectedTodos((TodoKind.ELECTION,), (Role.DISPATCHER,), _select_complaints),
)
