"""Taking part in a vote: entitlements, ballots, objections."""

from contracts.governance.commands import votes
from contracts.governance.queries import ListEntitlements, ListObjections
from contracts.vocabulary import Role
from gateway.auth.access import RESIDENT, only
from gateway.routes.common import WORDS
from gateway.routes.governance.owners import add_owners
from gateway.routes.governance.votes import LEADERS, STEP, VOTE
from gateway.routing.routes import Routes

routes = Routes("ballots", "Taking part in a vote.")

routes.query(
    f"{VOTE}/entitlements",
    ListEntitlements,
    RESIDENT,
    public_api=True,
    finish=add_owners,
    problems=("not_found",),
)
routes.command(
    f"{VOTE}/ballots",
    votes.CastBallot,
    RESIDENT,
    public_api=True,
    status=201,
    problems=(
        "not_found",
        "conflict",
        "not_on_roll",
        "proof_needed",
        "phone_unconfirmed",
        "vote_not_open",
        "participated",
        "ballot_unfit",
        "unknown_option",
    ),
    example={
        "entitlement_id": "5a0c8f2e-6d0b-4f52-9d35-1c7a9e6b2f10",
        "ballot_id": "c3b1f0de-2f4a-4a57-8f0e-7d9b5a1e6c42",
        "choice": ["yes"],
        "nonce": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
    },
)
routes.query(
    f"{VOTE}/objections",
    ListObjections,
    only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR),
    public_api=True,
    problems=("not_found",),
)
routes.command(
    f"{VOTE}/objections",
    votes.ObjectToVote,
    only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK),
    public_api=True,
    makes="objection",
    status=201,
    problems=(*STEP, *WORDS, "conflict", "too_late"),
    example={"text": "名册中缺少3号楼2单元的两户居民。"},
)
routes.command(
    f"{VOTE}/complaints",
    votes.ComplainOfElection,
    only(Role.RESIDENT, Role.CLERK),
    makes="objection",
    status=201,
    problems=(*STEP, *WORDS, "conflict"),
    example={"text": "二号投票站有人代填选票。"},
)
routes.command(
    f"{VOTE}/objections/<uuid:objection_id>/answer",
    votes.AnswerObjection,
    LEADERS,
    problems=(*STEP, *WORDS, "already_resolved"),
    example={"upheld": True, "reason": "经核对确有遗漏, 重新编制名册。"},
)
