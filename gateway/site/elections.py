"""The public pages of committee elections, and what a vote's page says of posts and ballot boxes."""

from typing import Any, NamedTuple
from uuid import UUID

from contracts.governance.election_queries import GetElection, ListBoxes, ListElections
from contracts.governance.views.boxes import Boxes, Subtotal
from contracts.governance.views.elections import CandidateView
from contracts.governance.views.votes import VoteView
from contracts.registry.queries.reference import NamePlaces
from contracts.vocabulary import Name
from gateway.app_services import send_query
from gateway.site import results
from gateway.site.pages import page
from gateway.site.words import Words

_FIGURES = ("listed", "issued", "returned", "invalid", "blank")


class PostSection(NamedTuple):
    """A post on the ballot paper: its candidates and, once the result is published, their votes."""

    title: str
    candidates: list[CandidateView]
    lines: list[results.Line]
    vacant: int


class Row(NamedTuple):
    """A figure or an option, with its number in each subtotal."""

    name: str
    numbers: list[int]


class SubtotalTable(NamedTuple):
    """The subtotals of a vote side by side."""

    columns: list[str]
    rows: list[Row]


@page("/elections", "elections.html", asks=("community",))
def show_elections(_words: Words, community: str | None = None) -> dict[str, Any]:
    """Show the latest elections of residents' committees."""
    return {"found": send_query(ListElections(community=community))}


@page("/elections/<uuid:election_id>", "election.html")
def show_election(_words: Words, election_id: UUID) -> dict[str, Any]:
    """Show an election with its election committee, its rounds and its winners."""
    return {"found": send_query(GetElection(election_id=election_id))}


def list_posts(words: Words, vote: VoteView) -> list[PostSection]:
    """Return the posts of a vote, highest first."""
    lines = results.list_options(words, vote)
    vacant = {each.post: each.elected.vacant for each in vote.post_results if each.elected.valid}
    return [
        PostSection(
            title=words("post_seats", post=words(f"post_{each.post}"), seats=each.seats),
            candidates=[one for one in vote.candidates if one.post == each.post],
            lines=[line for line in lines if line.post == each.post],
            vacant=vacant.get(each.post, 0),
        )
        for each in vote.posts
    ]


def fetch_boxes(vote: VoteView) -> Boxes | None:
    """Return the ballot boxes of a vote, or None if it has announced none."""
    return None if vote.polls_open_at is None else send_query(ListBoxes(vote_id=vote.vote_id))


def name_box_places(words: Words, boxes: Boxes | None) -> dict[int, str]:
    """Return the names of the places whose electors vote at each box, by the box's number."""
    found = {}
    for box in () if boxes is None else boxes.items:
        named = send_query(NamePlaces(codes=box.places)) if box.places else ()
        found[box.number] = " / ".join(words.of(Name(zh=each.name_zh, en=each.name_en)) for each in named)
    return found


def build_subtotals(words: Words, vote: VoteView, boxes: Boxes | None) -> SubtotalTable | None:
    """Return the published subtotals, or None before the result."""
    if boxes is None or not boxes.subtotals:
        return None
    parts = boxes.subtotals
    figures = [Row(words(f"box_{name}"), [getattr(each, name) for each in parts]) for name in _FIGURES]
    options = [
        Row(results.format_candidate(words, line), [each.votes.get(line.code, 0) for each in parts])
        for line in results.list_options(words, vote)
    ]
    return SubtotalTable([_name_subtotal(words, each, boxes) for each in parts], [*figures, *options])


def _name_subtotal(words: Words, subtotal: Subtotal, boxes: Boxes) -> str:
    names = [each.name for each in boxes.items if each.number in subtotal.boxes]
    if subtotal.online or not names:
        names.append(words("online_ballots"))
    return " + ".join(names)
