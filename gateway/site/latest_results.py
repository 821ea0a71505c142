"""The latest results of votes, elections and assemblies, in words."""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

from contracts.governance.queries import GetAssembly, GetVote
from contracts.governance.views.assemblies import AssemblyState, AssemblySummary
from contracts.governance.views.votes import VoteSummary
from gateway.app_services import send_query
from gateway.site import results
from gateway.site.words import Words

_SHOWN = 6
# A count that was voided, or is being repeated, is no result.
_COUNTED = ("published", "certified", "rejected", "failed_quorum")
_HELD = (AssemblyState.PUBLISHED, AssemblyState.CERTIFIED)


class Result(NamedTuple):
    """A published result. `kind` names the life cycle that `state` belongs to."""

    at: datetime
    kind: str
    state: str
    title: str
    community: str
    path: str
    sentences: list[str]


def list_latest_results(
    words: Words, votes: Iterable[VoteSummary], assemblies: Iterable[AssemblySummary]
) -> list[Result]:
    """Return the latest results among these votes and assemblies, newest first."""
    finished: list[tuple[datetime, VoteSummary | AssemblySummary]] = [
        *(
            (at, each)
            for each in votes
            if each.state in _COUNTED and (at := each.published_at or each.closes_at)
        ),
        *((each.published_at or each.held_at, each) for each in assemblies if each.state in _HELD),
    ]
    return [
        _build_vote_result(words, each, at=at)
        if isinstance(each, VoteSummary)
        else _build_assembly_result(words, each, at=at)
        for at, each in sorted(finished, key=lambda pair: pair[0], reverse=True)[:_SHOWN]
    ]


def _build_vote_result(words: Words, summary: VoteSummary, *, at: datetime) -> Result:
    vote = send_query(GetVote(vote_id=summary.vote_id))
    sentences = results.describe_shares(words, vote)
    if vote.outcome is not None:
        sentences.insert(0, results.describe_verdict(words, vote, vote.outcome))
    return Result(at, "vote", vote.state, vote.title, vote.community, f"/votes/{vote.vote_id}", sentences)


def _build_assembly_result(words: Words, summary: AssemblySummary, *, at: datetime) -> Result:
    found = send_query(GetAssembly(assembly_id=summary.assembly_id))
    sentences = [
        words(
            "point_result",
            verdict=words("passed" if each.passed else "rejected"),
            question=each.question,
            yes=each.yes,
            present=found.present,
        )
        for each in found.agenda
        if each.passed is not None
    ]
    path = f"/assemblies/{found.assembly_id}"
    return Result(at, "assembly", found.state, found.title, found.community, path, sentences)
