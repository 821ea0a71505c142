"""Candidates and mandates of elections 选举. The other steps are those of any vote."""

from contracts.governance.commands import elections
from contracts.governance.queries import ListMandates
from contracts.vocabulary import Role
from gateway.auth.access import COMMITTEE, PUBLIC, only
from gateway.routes.common import WORDS
from gateway.routes.governance.votes import LEADERS, STEP, VOTE
from gateway.routing.routes import Routes

routes = Routes("elections", "Candidates in elections, and mandates for proxy voting.")

routes.command(
    f"{VOTE}/candidates",
    elections.NameCandidates,
    COMMITTEE,
    problems=(*STEP, *WORDS, "no_run_off"),
    example={
        "candidates": [
            {
                "code": "c1",
                "name": "王秀兰",
                "account": "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11",
                "nominated_by": "party",
            }
        ]
    },
)
routes.command(
    f"{VOTE}/candidates/withdrawals",
    elections.WithdrawCandidate,
    LEADERS,
    problems=(*STEP, "invalid"),
    example={"candidate": "c1"},
)
routes.query(f"{VOTE}/mandates", ListMandates, PUBLIC, problems=("not_found",))
routes.command(
    f"{VOTE}/mandates",
    elections.GiveMandate,
    only(Role.COMMITTEE, Role.CLERK, Role.RESIDENT),
    problems=(*STEP, *WORDS, "conflict", "no_candidates"),
    example={
        "giver": "7c1d2f3a-58b4-5c0e-9f21-6a4e8d0b1c22",
        "holder": "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11",
        "giver_name": "赵德明",
        "holder_name": "赵小军",
        "sha256": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
    },
)
routes.command(
    f"{VOTE}/mandates/revocations",
    elections.RevokeMandate,
    only(Role.COMMITTEE, Role.CLERK, Role.RESIDENT),
    problems=(*STEP, "participated"),
    example={"giver": "7c1d2f3a-58b4-5c0e-9f21-6a4e8d0b1c22"},
)
