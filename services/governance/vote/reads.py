"""Read-only queries about votes."""

from collections.abc import Collection, Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import array_of, fetch_values, text_at
from chassis.principal import Principal
from contracts.governance.views.votes import (
    About,
    AnsweredObjection,
    EntitlementView,
    ObjectionView,
    RollView,
    VotePage,
    VoteStep,
    VoteSummary,
)
from services.governance import paging
from services.governance.paging import CURSORS, Cursor
from services.governance.roll.repository import Rolls, roll_entry
from services.governance.vote.casting import is_number_too_new
from services.governance.vote.repository import Votes
from services.governance.vote.results import ObjectionCounts
from services.governance.vote.vote import Vote

_vote = Votes.table.c
_IS_PUBLIC = _vote.published_at.is_not(None) | _vote.state.in_(("failed_quorum", "voided"))
_SUMMARIES = sa.select(
    _vote.id.label("vote_id"),
    *_vote["place", "community", "subject", "roll_kind", "mode", "title", "state"],
    *_vote["drafted_at", "opens_at", "closes_at", "published_at", "election_id"],
    text_at(_vote.rule, "code").label("rule"),
    sa.case((_IS_PUBLIC, _vote.totals)).label("totals"),
    sa.case((_IS_PUBLIC, _vote.outcome)).label("outcome"),
)
_ROLL = sa.text(
    "SELECT id AS roll_id, kind, as_of, count, area_hundredths_m2, root, fault, answered_at, frozen_at "
    "FROM roll WHERE id = :roll_id"
)
_STEPS = sa.text("SELECT at, step, state FROM vote_timeline WHERE vote_id = :vote_id ORDER BY position")
_PARTICIPATED = sa.text("SELECT count(*) FROM participation WHERE vote_id = :vote_id")
# The law gives the days for a ruling on the roll; the ten days for the district are this product's own.
# How long the district has to answer a complaint about an election.
COMPLAINT_DAYS = 10
_OBJECTIONS = sa.text("""
SELECT o.id AS objection_id, o.about, o.text, o.raised_at, o.raised_by, o.upheld, o.reason, o.answered_at,
       o.in_person,
       CASE WHEN o.about = 'roll' AND d.days > 0 THEN o.raised_at + d.days * interval '1 day'
            WHEN v.election_id IS NOT NULL THEN o.raised_at + :days * interval '1 day' END AS due_at
FROM objection o JOIN vote v ON v.id = o.vote_id
CROSS JOIN LATERAL (SELECT CAST(v.rule ->> 'ruling_days' AS integer) AS days) AS d
WHERE o.vote_id = :vote_id ORDER BY o.raised_at, o.id
""").bindparams(days=COMPLAINT_DAYS)
_OBJECTED = sa.text(
    "SELECT about, count(*) FILTER (WHERE upheld IS NULL), count(*), max(answered_at) FILTER (WHERE upheld) "
    "FROM objection WHERE vote_id = :vote_id GROUP BY about"
)
_ENTITLEMENTS = sa.text("""
SELECT e.entitlement_id, e.area_hundredths_m2, p.vote_id IS NOT NULL AS participated,
       NOT e.electors @> ARRAY[CAST(:account AS uuid)] AS by_mandate,
       ARRAY(SELECT giver FROM mandate WHERE vote_id = :vote_id AND holder = :account
             AND giver = ANY(e.electors) AND :account <> ALL(e.electors) ORDER BY giver) AS givers,
       CASE WHEN o.ballots = 2 AND o.own THEN 'disagrees'
            WHEN o.ballots = 1 AND NOT o.own AND e.electors @> ARRAY[CAST(:account AS uuid)]
                 AND (e.electors @> ARRAY[o.first] OR v.roll_kind = 'owners' AND p.channel = 'online')
            THEN 'voted' END AS co_owner,
       (SELECT b.choice FROM open_ballot b WHERE p.channel <> 'online'
        AND (b.vote_id, b.entitlement_id) = (v.id, e.entitlement_id) LIMIT 1) AS read_as,
       (SELECT b.choice FROM open_ballot b WHERE p.channel = 'online'
        AND (b.vote_id, b.entitlement_id) = (v.id, e.entitlement_id)
        AND :account = ANY(e.electors) AND b.cast_by <> ALL(e.electors) LIMIT 1) AS proxy_choice
FROM vote v
JOIN roll_entry e ON e.roll_id = v.roll_id AND e.electors && (ARRAY[CAST(:account AS uuid)]
    || ARRAY(SELECT giver FROM mandate WHERE vote_id = :vote_id AND holder = :account AND giver NOT IN (
        SELECT person_id FROM person_departure WHERE person_id = giver AND departure IN ('died', 'deleted'))))
LEFT JOIN participation p ON p.vote_id = v.id AND p.entitlement_id = e.entitlement_id
CROSS JOIN LATERAL (
    SELECT count(*) AS ballots, bool_or(cast_by = :account) AS own, (array_agg(cast_by))[1] AS first
    FROM open_ballot WHERE v.mode = 'open' AND vote_id = v.id AND entitlement_id = e.entitlement_id
) AS o
WHERE v.id = :vote_id ORDER BY by_mandate, e.entitlement_id
""")


def find_vote(connection: Connection, vote_id: UUID) -> Vote | None:
    """Return a vote, or None."""
    return Votes.find(connection, [vote_id]).get(vote_id)


def read_page(
    connection: Connection, *, community: str | None, state: str | None, behind: Cursor | None, limit: int
) -> VotePage:
    """Return a page of votes, newest first."""
    query = paging.select_page(_SUMMARIES, _vote.drafted_at, community=community, behind=behind, limit=limit)
    if state is not None:
        query = query.where(_vote.state == state)
    return _to_page(fetch_values(connection, VoteSummary, query), limit)


def read_page_for_account(
    connection: Connection, account: UUID, *, home: str | None, behind: Cursor | None, limit: int
) -> VotePage:
    """Return a page of the votes that are held in the community `home` or have `account` on the roll."""
    rolls = sa.select(roll_entry.c.roll_id).where(roll_entry.c.electors.contains([account]))
    condition = _vote.roll_id == sa.any_(array_of(rolls))
    if home is not None:
        condition |= _vote.community == home
    query = paging.select_page(
        _SUMMARIES.where(condition), _vote.drafted_at, community=None, behind=behind, limit=limit
    )
    return _to_page(fetch_values(connection, VoteSummary, query), limit)


def _to_page(found: Sequence[VoteSummary], limit: int) -> VotePage:
    items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.drafted_at, last.vote_id))
    return VotePage(items=items, next_cursor=next_cursor)


def find_roll(connection: Connection, roll_id: UUID) -> RollView | None:
    """Return a roll without its entries."""
    return next(iter(fetch_values(connection, RollView, _ROLL, {"roll_id": roll_id})), None)


def list_steps(connection: Connection, vote_id: UUID) -> tuple[VoteStep, ...]:
    """Return a vote's timeline, without who took each step."""
    return tuple(fetch_values(connection, VoteStep, _STEPS, {"vote_id": vote_id}))


def count_participations(connection: Connection, vote_id: UUID) -> int:
    """Return the number of entitlements that were used."""
    return int(connection.scalar(_PARTICIPATED, {"vote_id": vote_id}) or 0)


def list_public_objections(connection: Connection, vote_id: UUID) -> tuple[AnsweredObjection, ...]:
    """Return the objections without their text and authors."""
    return tuple(fetch_values(connection, AnsweredObjection, _OBJECTIONS, {"vote_id": vote_id}))


def count_objections(connection: Connection, vote_id: UUID) -> dict[About, ObjectionCounts]:
    """Return the counts of the objections to a vote's roll and to its result."""
    rows = connection.execute(_OBJECTED, {"vote_id": vote_id})
    return {About(about): ObjectionCounts(*rest) for about, *rest in rows}


def list_objections(
    connection: Connection, vote_id: UUID, *, of: UUID, all_about: Collection[About], answers: bool
) -> list[ObjectionView]:
    """Return the objections to a vote, oldest first.

    An objection is returned only if the account `of` raised it, or if its subject is in `all_about`. The
    objectors' ids are included only if `answers` is true.
    """
    rows = connection.execute(_OBJECTIONS, {"vote_id": vote_id}).mappings()
    return [
        msgspec.convert(
            {
                **row,
                "mine": row["raised_by"] == of,
                "objector_id": row["raised_by"] if answers and not row["in_person"] else None,
            },
            ObjectionView,
        )
        for row in rows
        if row["about"] in all_about or row["raised_by"] == of
    ]


def list_entitlements(connection: Connection, vote_id: UUID, *, of: UUID) -> tuple[EntitlementView, ...]:
    """Return the entitlements that an account may use in a vote, its own first."""
    params = {"vote_id": vote_id, "account": of}
    return tuple(fetch_values(connection, EntitlementView, _ENTITLEMENTS, params))


def is_paper_only(connection: sa.Connection, of: Vote, principal: Principal) -> bool:
    """Return whether the caller cannot vote online because their phone number is unconfirmed."""
    since = principal.unconfirmed_since
    if since is None or of.roll_id is None:
        return False
    frozen_at = Rolls.find(connection, [of.roll_id])[of.roll_id].frozen_at
    return frozen_at is not None and is_number_too_new(since, frozen_at=frozen_at)
