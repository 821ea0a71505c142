"""Query handlers for votes, with their permission checks."""

from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import fetch_values
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Invalid
from contracts.governance.commands.elections import Candidate
from contracts.governance.queries import (
    GetVote,
    GetVoteTitles,
    ListEntitlements,
    ListObjections,
    ListOwnVotes,
    ListVoteActions,
    ListVotes,
    ListVotesForCaller,
)
from contracts.governance.views.elections import CandidateView
from contracts.governance.views.privacy import OwnVote, OwnVotes
from contracts.governance.views.votes import (
    About,
    Entitlements,
    Objections,
    PreliminaryResult,
    RollView,
    VoteActions,
    VoteItem,
    VotePage,
    VoteTitles,
    VoteView,
)
from contracts.vocabulary import Role
from services.governance.authority import require_account
from services.governance.decided_work import reads as work_reads
from services.governance.paging import decode, validate_limit
from services.governance.roll.repository import Rolls
from services.governance.roll.roll import Roll
from services.governance.topic.repository import Topics
from services.governance.topic.topic import Topic
from services.governance.vote import reads, repository
from services.governance.vote.access import is_leader
from services.governance.vote.actions import VoteContext, find_next_step, list_actions, list_open_steps
from services.governance.vote.box_repository import find_polling
from services.governance.vote.departed import list_dead_candidates, list_departed
from services.governance.vote.drafting import list_doubted_subjects, match_subjects
from services.governance.vote.errors import UnknownVote
from services.governance.vote.lifecycle import By, State
from services.governance.vote.mandate_repository import list_own_mandates
from services.governance.vote.paper_repository import read_progress
from services.governance.vote.proxies import drop_lapsed
from services.governance.vote.results import ObjectionCounts, is_for_district
from services.governance.vote.roll_guards import compute_objection_deadline
from services.governance.vote.vote import Nominee, Vote

_SAME = (
    "place",
    "places",
    "automatic",
    "community",
    "subject",
    "roll_kind",
    "mode",
    "title",
    "text",
    "seats",
    "important",
    "studied_on",
    "topic_id",
    "topic_subject",
    "repeats",
    "run_off_of",
    "rule_hash",
    "drafted_at",
    "opens_at",
    "closes_at",
    "extended_until",
    "published_at",
    "void_reason",
    "version",
    "election_id",
    "district_leads_since",
    "posts",
    "polls_open_at",
    "online_until",
)
_READS_OBJECTIONS = (Role.DISPATCHER, Role.INSPECTOR)
_TITLES = sa.text("SELECT id, title FROM vote WHERE id = ANY(:ids)")
# An open ballot's choice is shown after the count, as it is to other owners. A secret one cannot be found.
_VOTES = sa.text("""
SELECT v.id AS vote_id, v.title, v.community, v.mode, v.state, v.opens_at, v.closes_at, e.entitlement_id,
       p.vote_id IS NOT NULL AS used, CASE WHEN v.counted_at IS NOT NULL THEN b.choice END AS choice
FROM roll_entry e JOIN vote v ON v.roll_id = e.roll_id
LEFT JOIN participation p ON p.vote_id = v.id AND p.entitlement_id = e.entitlement_id
LEFT JOIN open_ballot b
    ON b.vote_id = v.id AND b.entitlement_id = e.entitlement_id AND b.cast_by = :account
WHERE e.electors @> ARRAY[CAST(:account AS uuid)]
ORDER BY v.drafted_at DESC, v.id, e.entitlement_id
""")


def list_votes(database: Database, query: ListVotes) -> VotePage:
    """Return a public page of votes, newest first. Raises: Invalid, MalformedCursor."""
    behind = decode(query.cursor)
    limit = validate_limit(query.limit)
    if query.state is not None and query.state not in list(State):
        raise Invalid(field="state", reason="not_one_of_these")
    with database.reading() as connection:
        return reads.read_page(
            connection, community=query.community, state=query.state, behind=behind, limit=limit
        )


def list_votes_for_caller(database: Database, principal: Principal, query: ListVotesForCaller) -> VotePage:
    """Return a page of the votes that concern the caller. Raises: Forbidden, Invalid, MalformedCursor."""
    behind = decode(query.cursor)
    limit = validate_limit(query.limit)
    home = principal.scope.get("community")
    with database.reading() as connection:
        return reads.read_page_for_account(
            connection, require_account(principal), home=home, behind=behind, limit=limit
        )


def get_vote(database: Database, query: GetVote) -> VoteView:
    """Return the public view of a vote. Raises: UnknownVote."""
    with database.reading() as connection:
        return _build_vote_view(connection, _require_vote(connection, query.vote_id))


def list_vote_actions(database: Database, principal: Principal, query: ListVoteActions) -> VoteActions:
    """Return the steps that the caller may take with a vote. Raises: UnknownVote."""
    with database.reading() as connection:
        vote = _require_vote(connection, query.vote_id)
        now = cell_now(connection)
        context = _load_context(connection, vote)
        departed = list_departed(connection, vote) if _is_own_committee(vote, principal) else ()
    return VoteActions(
        vote_id=vote.id,
        version=vote.version,
        next=find_next_step(vote, context),
        actions=list_actions(vote, context, principal, now=now),
        preliminary=_get_preliminary_result(vote, principal),
        study=vote.study if _is_own_committee(vote, principal) else None,
        departed=departed or UNSET,
    )


def _is_own_committee(vote: Vote, principal: Principal) -> bool:
    is_at_home = vote.led_by != By.COMMITTEE or principal.scope.get("community") == vote.community
    return is_at_home and is_leader(vote, principal)


def _get_preliminary_result(vote: Vote, principal: Principal) -> PreliminaryResult | None:
    """Return the unpublished result, if the caller is on the vote's committee or at the guidance centre."""
    may_see = _is_own_committee(vote, principal) or principal.has(Role.DISPATCHER)
    if vote.state is not State.PRELIMINARY or not may_see:
        return None
    assert vote.totals is not None, "it has been counted"
    assert vote.outcome is not None, "it has been counted"
    return PreliminaryResult(totals=vote.totals, outcome=vote.outcome, elected=vote.elected)


def _find_topic(connection: sa.Connection, vote: Vote) -> Topic | None:
    return None if vote.topic_id is None else Topics.find(connection, [vote.topic_id]).get(vote.topic_id)


def _find_roll(connection: sa.Connection, vote: Vote) -> Roll | None:
    return None if vote.roll_id is None else Rolls.find(connection, [vote.roll_id]).get(vote.roll_id)


def _load_context(connection: sa.Connection, vote: Vote) -> VoteContext:
    topic = _find_topic(connection, vote)
    objected = reads.count_objections(connection, vote.id)
    polling = find_polling(connection, vote)
    return VoteContext(
        roll=_find_roll(connection, vote),
        about=match_subjects(vote, topic),
        heard=topic is not None and topic.hearing_id is not None,
        to_roll=objected.get(About.ROLL, ObjectionCounts()),
        to_result=objected.get(About.RESULT, ObjectionCounts()),
        complaints=objected.get(About.CONDUCT, ObjectionCounts()),
        boxes=0 if polling is None else len(polling.counted),
        settled_boxes=0 if polling is None else len(polling.sheets),
        dead_candidates=list_dead_candidates(connection, vote),
        **read_progress(connection, vote.id)._asdict(),
    )


def list_entitlements(database: Database, principal: Principal, query: ListEntitlements) -> Entitlements:
    """Return the caller's own entitlements in a vote. Raises: Forbidden, UnknownVote."""
    account = require_account(principal)
    with database.reading() as connection:
        vote = _require_vote(connection, query.vote_id)
        items = reads.list_entitlements(connection, vote.id, of=account)
        polling = find_polling(connection, vote)
        own = next((each.entitlement_id for each in items if not each.by_mandate), None)
        return Entitlements(
            vote_id=vote.id,
            items=drop_lapsed(connection, vote, items, holder=account),
            box=UNSET if own is None or polling is None else polling.find_box_number(own),
            mandates=list_own_mandates(connection, vote.id, account)
            if vote.rule and vote.rule.proxies
            else (),
            phone_unconfirmed=reads.is_paper_only(connection, vote, principal) or UNSET,
        )


def list_objections(database: Database, principal: Principal, query: ListObjections) -> Objections:
    """Return the objections to a vote that the caller may read. Raises: Forbidden, UnknownVote."""
    account = require_account(principal)
    with database.reading() as connection:
        vote = _require_vote(connection, query.vote_id)
        answers = _is_own_committee(vote, principal)
        oversees = principal.has(*_READS_OBJECTIONS)
        readable = [each for each in About if oversees or (answers and not is_for_district(vote, each))]
        items = reads.list_objections(connection, vote.id, of=account, all_about=readable, answers=answers)
    return Objections(items=tuple(items))


def _require_vote(connection: sa.Connection, vote_id: UUID) -> Vote:
    vote = reads.find_vote(connection, vote_id)
    if vote is None:
        raise UnknownVote
    return vote


def _build_vote_view(connection: sa.Connection, vote: Vote) -> VoteView:
    shown = vote.result_is_public
    items = work_reads.list_for_decisions(connection, [vote.id])
    roll = None if vote.roll_id is None else reads.find_roll(connection, vote.roll_id)
    return VoteView(
        vote_id=vote.id,
        state=vote.state.value,
        rule=None if vote.rule is None else vote.rule.code,
        rule_data=vote.rule,
        roll=roll,
        roll_objections_until=_compute_roll_objection_deadline(vote, roll),
        open_steps=list_open_steps(vote, _find_roll(connection, vote), now=cell_now(connection)),
        doubted_subjects=list_doubted_subjects(vote, _find_topic(connection, vote)),
        participated=_count_turnout(connection, vote),
        min_online_ballots=vote.announced_minimum,
        destroyed_ballots=len(vote.destroyed or ()),
        options=vote.options if shown else vote.printed_options,
        post_results=vote.post_results if shown else (),
        totals=vote.totals if shown else None,
        outcome=vote.outcome if shown else None,
        candidates=_build_candidate_views(vote),
        elected=vote.elected if shown else None,
        run_off=vote.run_off if shown else None,
        office=vote.office,
        items=tuple(
            VoteItem(case_id=each.case_id, grid=each.grid, category=each.category, text=each.text)
            for each in items
        ),
        objections=reads.list_public_objections(connection, vote.id),
        steps=reads.list_steps(connection, vote.id),
        corrections=repository.list_corrections(connection, vote.id),
        followed_by=repository.find_successor(connection, vote.id) if shown else None,
        **{name: getattr(vote, name) for name in _SAME},
    )


def _compute_roll_objection_deadline(vote: Vote, roll: RollView | None) -> datetime | None:
    if vote.rule is None or roll is None or roll.answered_at is None:
        return None
    return compute_objection_deadline(vote.rule, roll.answered_at)


def _count_turnout(connection: sa.Connection, vote: Vote) -> int:
    """Return the number of voters so far. Those who voted at a box are included only after the count."""
    if vote.has_boxes and vote.result_is_public and vote.totals is not None:
        return vote.totals.ballots
    return reads.count_participations(connection, vote.id)


def _build_candidate_views(vote: Vote) -> tuple[CandidateView, ...]:
    if not vote.posts:
        return tuple(_build_candidate_view(each, vote) for each in vote.candidates)
    return tuple(
        _build_nominee_view(each, vote) for each in (vote.slate if vote.result_is_public else vote.nominees)
    )


def _build_nominee_view(nominee: Nominee, vote: Vote) -> CandidateView:
    return CandidateView(
        code=nominee.code,
        name=nominee.name,
        nominated_by=nominee.nominated_by,
        nominators=nominee.nominators,
        withdrawn=nominee.code in vote.withdrawn,
        post=nominee.post,
        write_in=nominee.write_in,
    )


def _build_candidate_view(candidate: Candidate, vote: Vote) -> CandidateView:
    return CandidateView(
        code=candidate.code,
        name=candidate.name,
        nominated_by=candidate.nominated_by,
        nominators=len(set(candidate.nominators)),
        withdrawn=candidate.code in vote.withdrawn,
    )


def list_own_votes(database: Database, principal: Principal, _query: ListOwnVotes) -> OwnVotes:
    """Return the votes whose roll includes the caller. Raises: Forbidden."""
    params = {"account": require_account(principal)}
    with database.reading() as connection:
        return OwnVotes(items=tuple(fetch_values(connection, OwnVote, _VOTES, params)))


def get_vote_titles(database: Database, _principal: Principal, query: GetVoteTitles) -> VoteTitles:
    """Return the titles of votes. No route exposes this; the ids come from the caller's own messages."""
    with database.reading() as connection:
        return VoteTitles(titles=dict(connection.execute(_TITLES, {"ids": list(query.vote_ids)}).all()))


QUERIES = (
    answer(GetVoteTitles, get_vote_titles),
    answer_anyone(ListVotes, list_votes),
    answer(ListVotesForCaller, list_votes_for_caller),
    answer_anyone(GetVote, get_vote),
    answer(ListVoteActions, list_vote_actions),
    answer(ListEntitlements, list_entitlements),
    answer(ListObjections, list_objections),
    answer(ListOwnVotes, list_own_votes),
)
