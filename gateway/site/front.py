"""The home page: the district's main figures, the latest results, decided work and upcoming events."""

import math
from collections.abc import Iterable
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import msgspec

from contracts.governance.queries import ListAssemblies, ListDecidedWork, ListHearings, ListVotes
from contracts.governance.views.assemblies import AssemblyState, AssemblySummary
from contracts.governance.views.hearings import HearingState, HearingSummary
from contracts.governance.views.votes import VoteSummary
from contracts.intake.incident_queries import ListPublicIncidents
from contracts.intake.queries import CountReportedCases, GetFigures
from contracts.intake.views.incidents import PublicIncident
from contracts.registry.queries.announcements import ListPublicAnnouncements
from contracts.registry.queries.reference import NamePlaces
from contracts.vocabulary import Name
from gateway.app_services import app_services, send_query, system_time
from gateway.site.latest_results import list_latest_results
from gateway.site.pages import page
from gateway.site.rates import FIGURES, MAIN_RATES, format_figure, split_valid_reports
from gateway.site.words import Words

_WORK, _COMING, _LOOKED_AT = 6, 8, 50
# An announcement that nobody has ended then moves to the foot of the page, unless it warns of a danger.
_NEWS_FOR = timedelta(days=7)
# A picture with more dots is no pile of matters any more.
_MAX_DOTS = 3000
# How much wider than high the dots are together.
_WIDE = 5.5
# A few matters are as small as many.
_MIN_COLUMNS = 60
_VOTING = {"noticed": "vote_begins", "open": "vote_ends", "extended": "vote_ends"}
_HEARING = (
    HearingState.NOTICED,
    HearingState.REGISTRATION,
    HearingState.SEATS_LOCKED,
    HearingState.CHECK_IN,
    HearingState.ADJOURNED,
)
_CALLED = (AssemblyState.CONVENED, AssemblyState.ADJOURNED)


class UpcomingEvent(msgspec.Struct, frozen=True, kw_only=True):
    """A vote, a hearing or an assembly that people can still take part in."""

    at: datetime
    kind: str
    title: str
    community: str
    path: str
    venue: str = ""


@page("/", "front.html", asks=("community",))
def show_front_page(words: Words, community: str | None = None) -> dict[str, Any]:
    """Show the main figures, the latest results, decided work, and the next votes and hearings."""
    found = send_query(GetFigures())
    figures = {each.figure: each for group in found.groups for each in group.figures}
    totals = send_query(CountReportedCases(since=found.since, until=found.until))
    names = app_services().names.get() or {}
    here = community if community in names else None
    votes = send_query(ListVotes(community=here, limit=_LOOKED_AT)).items
    assemblies = send_query(ListAssemblies(community=here, limit=_LOOKED_AT)).items
    announcements = send_query(ListPublicAnnouncements(place=here)).items
    news = [each for each in announcements if each.danger or system_time() - each.made_at < _NEWS_FOR]
    return {
        "since": found.since,
        "last": found.until - timedelta(days=1),
        "incidents": send_query(ListPublicIncidents(place=here)).items,
        "format_area": partial(_format_area, words),
        "totals": totals,
        "kinds": split_valid_reports(figures.values()),
        "dots": _build_dot_chart(totals.reported - totals.refused, totals.closed),
        "rates": [
            (FIGURES[name], figures[name], format_figure(figures[name]))
            for name in MAIN_RATES
            if name in figures
        ],
        "work": send_query(ListDecidedWork(community=here, limit=_WORK)).items,
        "announcements": news,
        "earlier_announcements": [each for each in announcements if each not in news],
        "coming": _list_upcoming_events(here, votes=votes, assemblies=assemblies),
        "results": list_latest_results(words, votes, assemblies),
        "communities": sorted(set((app_services().places.get() or {}).values())),
        "community": here,
    }


def _build_dot_chart(everything: int, closed: int) -> dict[str, Any]:
    """Return the dot chart, column by column; each dot stands for one case or several."""
    each = max(1, -(-everything // _MAX_DOTS))
    number, done = -(-everything // each), closed // each
    rows = max(1, round(math.sqrt(number / _WIDE)))
    return {
        "each": each,
        "columns": max(_MIN_COLUMNS, -(-number // rows)),
        "rows": rows,
        "places": [(at // rows, at % rows, at < done) for at in range(number)],
    }


def _list_upcoming_events(
    community: str | None, *, votes: Iterable[VoteSummary], assemblies: Iterable[AssemblySummary]
) -> list[UpcomingEvent]:
    hearings = send_query(ListHearings(community=community, limit=_LOOKED_AT)).items
    found = [
        UpcomingEvent(
            at=at, kind=kind, title=each.title, community=each.community, path=f"/votes/{each.vote_id}"
        )
        for each in votes
        if (kind := _VOTING.get(each.state))
        and (at := each.opens_at if kind == "vote_begins" else each.closes_at)
    ]
    meetings: list[tuple[str, str, HearingSummary | AssemblySummary]] = [
        *(
            ("hearing_at", f"/hearings/{each.hearing_id}", each)
            for each in hearings
            if each.state in _HEARING
        ),
        *(
            ("assembly_at", f"/assemblies/{each.assembly_id}", each)
            for each in assemblies
            if each.state in _CALLED
        ),
    ]
    found += [
        UpcomingEvent(
            at=at, kind=kind, title=each.title, community=each.community, path=path, venue=each.venue
        )
        for kind, path, each in meetings
        if (at := each.held_at) is not None
    ]
    return sorted(found, key=lambda each: each.at)[:_COMING]


def _format_area(words: Words, incident: PublicIncident, codes: tuple[str, ...]) -> str:
    """Name an incident's places by community, listing grids and buildings if only part is affected."""
    names = app_services().names.get() or {}
    places = send_query(NamePlaces(codes=codes))
    parts = []
    for code in incident.communities:
        name = words.of(names[code]) if code in names else ""
        inside = (Name(zh=each.name_zh, en=each.name_en) for each in places if code in each.within)
        listed = name if code in codes else ("、" if words.is_chinese else ", ").join(map(words.of, inside))
        if listed:
            parts.append(listed if listed.startswith(name) else f"{name} {listed}")
    return " · ".join(parts)
