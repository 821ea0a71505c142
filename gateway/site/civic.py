"""Topics, hearings, assemblies and votes: their lists, and each with what became of it."""

from collections.abc import Callable, Mapping
from typing import Any
from uuid import UUID

from contracts.governance.queries import (
    GetAssembly,
    GetHearing,
    GetTopic,
    GetVote,
    ListAssemblies,
    ListHearings,
    ListSubjects,
    ListTopics,
    ListVotes,
)
from contracts.rpc import Query
from gateway.app_services import ask
from gateway.site.pages import page
from gateway.site.words import Words

_NEWEST = 8
_LISTS: Mapping[str, Callable[..., Query[Any]]] = {
    "topics": ListTopics,
    "hearings": ListHearings,
    "assemblies": ListAssemblies,
    "votes": ListVotes,
}


@page("/decisions", "decisions.html")
def decisions(_words: Words) -> dict[str, Any]:
    """Show the newest of each kind."""
    return {"lists": {kind: ask(query(limit=_NEWEST)) for kind, query in _LISTS.items()}}


@page("/<any(topics, hearings, assemblies, votes):kind>", "list.html", asks=("community", "cursor"))
def listed(
    _words: Words, kind: str, community: str | None = None, cursor: str | None = None
) -> dict[str, Any]:
    """Show a page of one kind, newest first."""
    found = ask(_LISTS[kind](community=community, cursor=cursor))
    return {"kind": kind, "found": found, "community": community}


@page("/topics/<uuid:topic_id>", "topic.html")
def topic(_words: Words, topic_id: UUID) -> dict[str, Any]:
    """Show a topic."""
    return {"found": ask(GetTopic(topic_id=topic_id))}


@page("/hearings/<uuid:hearing_id>", "hearing.html")
def hearing(_words: Words, hearing_id: UUID) -> dict[str, Any]:
    """Show a hearing with the answers to its opinions."""
    return {"found": ask(GetHearing(hearing_id=hearing_id))}


@page("/assemblies/<uuid:assembly_id>", "assembly.html")
def assembly(words: Words, assembly_id: UUID) -> dict[str, Any]:
    """Show an assembly with its counts."""
    found = ask(GetAssembly(assembly_id=assembly_id))
    doubts = {each.point_id: _doubt(words, each.doubted_subjects) for each in found.agenda}
    return {"found": found, "doubts": doubts}


@page("/votes/<uuid:vote_id>", "vote.html")
def vote(words: Words, vote_id: UUID) -> dict[str, Any]:
    """Show a vote with its result and the work that followed."""
    found = ask(GetVote(vote_id=vote_id))
    return {"found": found, "doubt": _doubt(words, found.doubted_subjects)}


def _doubt(words: Words, codes: tuple[str, ...]) -> str | None:
    """Return the warning that a question may be about listed subjects, if it may."""
    if not codes:
        return None
    subjects = (each for each in ask(ListSubjects()).items if each.code in codes)
    names = (each.name_zh if words.is_chinese else each.name_en for each in subjects)
    return words("doubted", subjects=" / ".join(names))
