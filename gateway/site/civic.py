"""The public pages of topics, hearings, assemblies and votes: their lists, details and outcomes."""

from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Any
from uuid import UUID

from contracts.governance.election_queries import ListElections
from contracts.governance.queries import (
    GetAssembly,
    GetConsultation,
    GetHearing,
    GetSmallHearing,
    GetTopic,
    GetVote,
    ListAssemblies,
    ListConsultations,
    ListHearings,
    ListMeetingResults,
    ListSmallHearings,
    ListSubjects,
    ListTopics,
    ListVotes,
)
from contracts.governance.views.assemblies import AssemblyState
from contracts.governance.views.courtyard import ConcernedPlace, ConsultationView, SmallHearingView
from contracts.rpc import Query
from gateway.app_services import send_query
from gateway.concerned import with_concerned
from gateway.site import elections, results
from gateway.site.notices import end_of_display, keep_if_ahead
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
def show_decisions(_words: Words) -> dict[str, Any]:
    """Show the newest topics, hearings, assemblies, votes and elections."""
    lists = {kind: send_query(query(limit=_NEWEST)) for kind, query in _LISTS.items()}
    return {"lists": lists, "elections": send_query(ListElections()).items[:_NEWEST]}


@page("/<any(topics, hearings, assemblies, votes):kind>", "list.html", asks=("community", "cursor"))
def show_list(
    _words: Words, kind: str, community: str | None = None, cursor: str | None = None
) -> dict[str, Any]:
    """Show one page of topics, hearings, assemblies or votes, newest first."""
    found = send_query(_LISTS[kind](community=community, cursor=cursor))
    return {"kind": kind, "found": found, "community": community}


@page("/topics/<uuid:topic_id>", "topic.html")
def show_topic(_words: Words, topic_id: UUID) -> dict[str, Any]:
    """Show a topic."""
    return {"found": send_query(GetTopic(topic_id=topic_id))}


@page("/conferences", "conferences.html")
def show_conferences(_words: Words) -> dict[str, Any]:
    """Show the results of the latest joint conferences."""
    return {"found": send_query(ListMeetingResults())}


@page("/courtyards", "courtyards.html", asks=("community",))
def show_courtyards(_words: Words, community: str | None = None) -> dict[str, Any]:
    """Show the newest consultations and small hearings."""
    consultations = send_query(ListConsultations(community=community, limit=100))
    hearings = send_query(ListSmallHearings(community=community, limit=100))
    return {"lists": {"consultation": consultations, "small_hearing": hearings}}


@page("/consultations/<uuid:consultation_id>", "courtyard.html")
def show_consultation(words: Words, consultation_id: UUID) -> dict[str, Any]:
    """Show a consultation with its result so far."""
    return _describe_courtyard(
        words, "consultation", send_query(GetConsultation(consultation_id=consultation_id))
    )


@page("/small-hearings/<uuid:small_hearing_id>", "courtyard.html")
def show_small_hearing(words: Words, small_hearing_id: UUID) -> dict[str, Any]:
    """Show a small hearing with its record."""
    return _describe_courtyard(
        words, "small_hearing", send_query(GetSmallHearing(small_hearing_id=small_hearing_id))
    )


def _describe_courtyard(
    words: Words, kind: str, found: ConsultationView | SmallHearingView
) -> dict[str, Any]:
    return {"kind": kind, "found": found, "concerned": _join_names(words, found.places)}


def _join_names(words: Words, places: tuple[ConcernedPlace, ...]) -> str:
    return " / ".join(each.name_zh if words.is_chinese else each.name_en for each in places)


@page("/hearings/<uuid:hearing_id>", "hearing.html")
def show_hearing(_words: Words, hearing_id: UUID) -> dict[str, Any]:
    """Show a hearing with the answers to its opinions."""
    return {"found": send_query(GetHearing(hearing_id=hearing_id))}


@page("/assemblies/<uuid:assembly_id>", "assembly.html")
def show_assembly(words: Words, assembly_id: UUID) -> dict[str, Any]:
    """Show an assembly with its counts."""
    found = send_query(GetAssembly(assembly_id=assembly_id))
    doubts = {each.point_id: _build_subject_warning(words, each.doubted_subjects) for each in found.agenda}
    shares = {
        each.point_id: results.format_percent(each.yes or 0, found.present or 0, needed=Fraction(1, 2))
        for each in found.agenda
    }
    until = keep_if_ahead(found.certifiable_from) if found.state is AssemblyState.PUBLISHED else None
    return {"found": found, "doubts": doubts, "shares": shares, "objections_until": until}


@page("/votes/<uuid:vote_id>", "vote.html")
def show_vote(words: Words, vote_id: UUID) -> dict[str, Any]:
    """Show a vote with its result and the work that followed."""
    found = with_concerned(send_query(GetVote(vote_id=vote_id)))
    boxes = elections.fetch_boxes(found)
    return {
        "found": found,
        "doubt": _build_subject_warning(words, found.doubted_subjects),
        "elected": results.describe_winners(words, found),
        "sentences": results.describe_shares(words, found),
        "objections_until": keep_if_ahead(end_of_display(found)),
        "sequel": results.describe_next_step(words, found),
        "turnout_needed": results.describe_turnout_needed(words, found),
        "lines": results.list_options(words, found),
        "replaced": results.list_earlier_counts(words, found),
        "concerned": _join_names(words, found.concerned),
        "posts": elections.list_posts(words, found),
        "boxes": boxes,
        "box_names": {each.number: each.name for each in boxes.items} if boxes else {},
        "box_places": elections.name_box_places(words, boxes),
        "subtotals": elections.build_subtotals(words, found, boxes),
    }


def _build_subject_warning(words: Words, codes: tuple[str, ...]) -> str | None:
    """Return a warning if a vote's question may concern listed subjects, else None."""
    if not codes:
        return None
    subjects = (each for each in send_query(ListSubjects()).items if each.code in codes)
    names = (each.name_zh if words.is_chinese else each.name_en for each in subjects)
    return words("doubted", subjects=" / ".join(names))
