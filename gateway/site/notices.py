"""The page of current public notices and their remaining days."""

from datetime import UTC, datetime, timedelta
from typing import Any

import msgspec

from contracts.governance.queries import (
    GetVote,
    ListAssemblies,
    ListCommunityReports,
    ListHearings,
    ListVotes,
)
from contracts.governance.views.assemblies import AssemblyState
from contracts.governance.views.hearings import HearingState
from contracts.governance.views.votes import VoteView
from gateway.app_services import app_services, send_query
from gateway.site.community_reports import format_period_key
from gateway.site.pages import page
from gateway.site.words import Words

_A_DAY = timedelta(days=1)
_LOOKED_AT = 50


class Notice(msgspec.Struct, frozen=True, kw_only=True):
    """A public notice 公示. `days_left` is 0 on its last day."""

    kind: str
    title: str
    community: str
    path: str
    until: datetime
    days_left: int


@page("/notices", "notices.html")
def show_notices(words: Words) -> dict[str, Any]:
    """Show every notice, ordered by its end date."""
    now = _now()
    found = [
        *_list_vote_notices(),
        *_list_hearing_notices(),
        *_list_assembly_notices(),
        *_list_report_notices(words),
    ]
    current = [
        Notice(
            kind=kind, title=title, community=place, path=path, until=until, days_left=(until - now) // _A_DAY
        )
        for kind, title, place, path, until in found
        if until is not None and until > now
    ]
    return {"notices": sorted(current, key=lambda each: each.until)}


def end_of_display(vote: VoteView) -> datetime | None:
    """Return the deadline for objections to the roll or the result that a vote displays, if any."""
    if vote.state == "published" and vote.rule_data and vote.published_at:
        return vote.published_at + timedelta(days=vote.rule_data.publication_days)
    return vote.roll_objections_until if vote.state == "roll_published" else None


def keep_if_ahead(moment: datetime | None) -> datetime | None:
    """Return a moment unless it has passed on the cell's clock."""
    return moment if moment is not None and moment > _now() else None


def _now() -> datetime:
    return app_services().clock.now() or datetime.now(UTC)


_Found = tuple[str, str, str, str, datetime | None]


def _list_vote_notices() -> list[_Found]:
    found: list[_Found] = []
    for state, kind in (
        ("roll_published", "roll_notice"),
        ("noticed", "vote_notice"),
        ("published", "result_notice"),
    ):
        for each in send_query(ListVotes(state=state, limit=_LOOKED_AT)).items:
            path, until = f"/votes/{each.vote_id}", each.opens_at
            if state != "noticed":
                until = end_of_display(send_query(GetVote(vote_id=each.vote_id)))
            found.append((kind, each.title, each.community, path, until))
    return found


def _list_hearing_notices() -> list[_Found]:
    return [
        (
            "hearing_notice",
            each.title,
            each.community,
            f"/hearings/{each.hearing_id}",
            each.registration_until,
        )
        for each in send_query(ListHearings(limit=_LOOKED_AT)).items
        if each.state in (HearingState.NOTICED, HearingState.REGISTRATION)
    ]


def _list_assembly_notices() -> list[_Found]:
    return [
        (
            "result_notice",
            each.title,
            each.community,
            f"/assemblies/{each.assembly_id}",
            each.certifiable_from,
        )
        for each in send_query(ListAssemblies(limit=_LOOKED_AT)).items
        if each.state is AssemblyState.PUBLISHED
    ]


def _list_report_notices(words: Words) -> list[_Found]:
    latest = {
        f"/communities/{each.community}/reports?period={format_period_key(each)}": each
        for each in reversed(send_query(ListCommunityReports()).items)
    }
    return [
        ("affairs", words.of(each.content.title), each.community, path, each.posted_until)
        for path, each in latest.items()
    ]
