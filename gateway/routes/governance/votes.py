"""Votes 表决, from the draft to the cases that they become."""

from collections.abc import Mapping
from typing import Any

from contracts.governance.commands import votes
from contracts.governance.queries import (
    GetRepresentatives,
    GetVote,
    ListVoteActions,
    ListVotes,
    ListVotesForCaller,
)
from contracts.governance.views.assemblies import Seat
from contracts.governance.views.rules import Subject
from contracts.registry.queries.committees import ListOfficeHolders
from contracts.vocabulary import Role
from gateway.app_services import principal, send_query
from gateway.auth.access import COMMITTEE, PUBLIC, RESIDENT, only
from gateway.concerned import with_concerned
from gateway.routes.common import WORDS
from gateway.routes.open_data import Row, declare_csv_route
from gateway.routing.routes import Routes

routes = Routes("votes", "Votes, from the draft to the cases that carry out the result.")

VOTE = "/votes/<uuid:vote_id>"
STEP = ("not_found", "illegal_transition", "stale_version", "key_reused")
# An election committee of residents runs an election, and the district a recall. Governance checks which.
LEADERS = only(Role.COMMITTEE, Role.RESIDENT, Role.DISPATCHER)
_DRAFTERS = only(Role.COMMITTEE, Role.DISPATCHER)
_SAME = (
    "vote_id",
    "community",
    "place",
    "title",
    "subject",
    "roll_kind",
    "mode",
    "state",
    "rule",
    "opens_at",
    "closes_at",
    "published_at",
)
_COUNTED = ("roll", "ballots", "invalid", "quarantined")
_OPTIONS = ("yes", "no", "abstain")
_DECIDED = ("valid", "passed", "decided_by")


def _build_csv_row(vote: Row) -> Row:
    """Return a vote as a CSV row, with unpublished data left empty."""
    totals: dict[str, Any] = vote["totals"] or {}
    options = totals.get("options", {})
    outcome = vote["outcome"] or {}
    return (
        vote
        | {name: totals.get(name) for name in _COUNTED}
        | {name: options.get(name) for name in _OPTIONS}
        | {name: outcome.get(name) for name in _DECIDED}
    )


routes.query("/votes", ListVotes, PUBLIC, public_api=True, problems=("malformed_cursor",))
routes.query("/me/votes", ListVotesForCaller, RESIDENT, public_api=True, problems=("malformed_cursor",))
declare_csv_route(
    routes,
    "/votes/csv",
    ListVotes,
    (*_SAME, *_COUNTED, *_OPTIONS, *_DECIDED),
    name="votes",
    row=_build_csv_row,
)
routes.query(VOTE, GetVote, PUBLIC, public_api=True, finish=with_concerned, problems=("not_found",))
routes.query(f"{VOTE}/actions", ListVoteActions, LEADERS, public_api=True, problems=("not_found",))
_CONTENT = (*WORDS, "rule_unfit", "unknown_place", "unknown_subject", "not_repeatable", "no_run_off")
_DRAFT = {
    "place": "c01",
    "subject": "question",
    "roll_kind": "households",
    "mode": "secret",
    "title": "小区内兴办幼儿园",
    "text": "是否同意利用闲置的锅炉房旧址兴办一所幼儿园?",
    "important": True,
}


def _find_for_recall(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up the community's committee and representatives, if the draft is a recall."""
    if params.get("subject") != Subject.RECALL:
        return {}
    community = params["place"] if principal().has(Role.DISPATCHER) else principal().scope["community"]
    registered = send_query(GetRepresentatives(community=community)).members
    found = votes.RecallFacts(
        members=send_query(ListOfficeHolders(community=community)),
        representatives=tuple(each.person_id for each in registered if each.seat is Seat.REPRESENTATIVE),
    )
    return {"found_for_recall": found}


routes.command(
    "/votes",
    votes.DraftVote,
    _DRAFTERS,
    work_out=_find_for_recall,
    makes="vote",
    status=201,
    location="/votes/{vote_id}",
    problems=(*_CONTENT, "not_found", "conflict", "key_reused"),
    example=_DRAFT,
)
routes.command(
    f"{VOTE}/draft",
    votes.EditDraft,
    _DRAFTERS,
    work_out=_find_for_recall,
    problems=(*STEP, *_CONTENT),
    example=_DRAFT,
)
routes.command(f"{VOTE}/taking-back", votes.TakeBack, LEADERS, problems=STEP)
routes.command(
    f"{VOTE}/study",
    votes.RecordStudy,
    _DRAFTERS,
    problems=(*STEP, *WORDS, "occurred_in_future"),
    example={"studied_on": "2026-03-02", "text": "经社区党委研究, 同意提交居民表决。"},
)
routes.command(
    f"{VOTE}/rule",
    votes.BindRule,
    _DRAFTERS,
    problems=(*STEP, "not_studied", "rule_unfit", "hearing_required"),
    example={"rule": "CN-2026.residents"},
)
routes.command(
    f"{VOTE}/roll",
    votes.RequestRoll,
    LEADERS,
    problems=(*STEP, "invalid", "please_confirm", "roll_under_way"),
    example={"as_of": "2026-03-02"},
)
routes.command(
    f"{VOTE}/roll/freeze",
    votes.FreezeRoll,
    LEADERS,
    problems=(
        *STEP,
        "too_early",
        "objections_open",
        "objection_upheld",
        "roll_differs",
        "too_few_electors",
    ),
)
_TIMES = {
    "opens_at": "2026-03-20T08:00:00+08:00",
    "closes_at": "2026-03-22T18:00:00+08:00",
    "extended_until": "2026-03-25T18:00:00+08:00",
}
routes.command(
    f"{VOTE}/notice",
    votes.GiveNotice,
    LEADERS,
    problems=(*STEP, "invalid", "please_confirm", "too_early", "no_candidates"),
    example=_TIMES,
)
routes.command(
    f"{VOTE}/notice/corrections",
    votes.CorrectNotice,
    LEADERS,
    problems=(
        *STEP,
        *WORDS,
        "invalid",
        "please_confirm",
        "too_early",
        "rule_unfit",
        "hearing_required",
    ),
    example={**_TIMES, "reason": "投票日期写错。"},
)
routes.command(f"{VOTE}/count", votes.BeginCount, LEADERS, problems=STEP)
routes.command(
    f"{VOTE}/count/end", votes.FinishCount, LEADERS, problems=(*STEP, "slips_missing", "boxes_missing")
)
routes.command(f"{VOTE}/publication", votes.PublishResult, LEADERS, problems=STEP)
routes.command(
    f"{VOTE}/recount",
    votes.RecountVote,
    LEADERS,
    problems=(*STEP, "papers_not_marked"),
    example={"reason": "第17号纸质选票两次录入均有误。"},
)
routes.command(
    f"{VOTE}/certification",
    votes.CertifyVote,
    LEADERS,
    problems=(
        *STEP,
        *WORDS,
        "too_early",
        "objections_open",
        "objection_upheld",
        "nothing_decided",
        "unknown_grid",
        "unknown_category",
    ),
    example={"items": [{"grid": "c01-g01", "category": "0204", "text": "在锅炉房旧址兴办幼儿园, 请立项。"}]},
)
routes.command(
    f"{VOTE}/work",
    votes.AddWork,
    COMMITTEE,
    problems=(*STEP, *WORDS, "unknown_grid", "unknown_category"),
    example={"items": [{"grid": "c01-g01", "category": "0204", "text": "请同时整修通往幼儿园的道路。"}]},
)
routes.command(
    f"{VOTE}/voiding",
    votes.VoidVote,
    LEADERS,
    problems=(*STEP, *WORDS),
    example={"reason": "公告的议题表述有误, 须重新公告。"},
)
