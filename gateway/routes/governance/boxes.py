"""Ballot boxes 票箱: their signing lists, their totals, and the result on the spot."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from flask import Response
from msgspec import UNSET
from msgspec.structs import replace

from chassis.refusal import NotFound
from contracts.governance import election_queries as queries
from contracts.governance.commands import boxes
from contracts.governance.queries import GetVote
from contracts.registry.queries.electors import DescribeElectors, FindEntitlementsAt, RevealSigningList
from contracts.registry.views.electors import SigningList
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import PUBLIC, only
from gateway.http.responses import answer
from gateway.media.serving import SHOWN_TYPES
from gateway.routes import evidence as files
from gateway.routes.common import WORDS
from gateway.routes.governance.votes import LEADERS, STEP, VOTE
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("boxes", "Ballot boxes, which are counted in public and entered as totals.")

_BOXES = f"{VOTE}/boxes"
_COUNTERS = only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK, Role.DISPATCHER)
_READERS = only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_ON_BOX = ("not_found", "conflict", "illegal_transition", "key_reused")
_LIST_TIMEOUT_S = 30.0


def _find_entitlements(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up who lives at the places of each box."""
    roll = send_query(GetVote(vote_id=params["vote_id"])).roll
    groups = tuple(each.places for each in params["boxes"])
    if roll is None or roll.frozen_at is None or not any(groups):
        return {}
    return {"found_entitlements": send_query(FindEntitlementsAt(roll_id=roll.roll_id, groups=groups))}


def _find_write_ins(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up the published names of those who were written in."""
    persons = tuple(each.person_id for each in params["write_ins"])
    if not persons:
        return {}
    community = send_query(GetVote(vote_id=params["vote_id"])).community
    return {"found_persons": send_query(DescribeElectors(community=community, person_ids=persons))}


routes.query(_BOXES, queries.ListBoxes, PUBLIC, problems=("not_found",))
routes.query(f"{_BOXES}/desk", queries.GetCountDesk, _READERS, problems=("not_found",))
routes.command(
    _BOXES,
    boxes.PlanBoxes,
    LEADERS,
    work_out=_find_entitlements,
    problems=(*STEP, *WORDS, "conflict", "too_late"),
    example={
        "boxes": [
            {"name": "社区服务中心", "kind": "polling_place"},
            {"name": "阳光小区门厅", "kind": "polling_place", "places": ["c01-g02"]},
            {"name": "流动票箱", "kind": "mobile", "named": ["5a0c8f2e-6d0b-4f52-9d35-1c7a9e6b2f10"]},
        ]
    },
)
routes.command(
    f"{_BOXES}/visits",
    boxes.AssignToMobileBox,
    _COUNTERS,
    problems=(*STEP, "conflict"),
    example={"entitlement_id": "5a0c8f2e-6d0b-4f52-9d35-1c7a9e6b2f10"},
)
routes.command(
    f"{_BOXES}/totals",
    boxes.EnterBoxTotals,
    _COUNTERS,
    status=201,
    work_out=_find_write_ins,
    problems=(*_ON_BOX, "unknown_media", "totals_do_not_add_up", "box_too_small"),
    example={
        "box": 1,
        "issued": 412,
        "returned": 410,
        "invalid": 3,
        "blank": 2,
        "votes": [
            {"option": "yes", "votes": 301},
            {"option": "no", "votes": 92},
            {"option": "abstain", "votes": 12},
        ],
        "evidence": ["c3b1f0de-2f4a-4a57-8f0e-7d9b5a1e6c42"],
    },
)
routes.command(f"{_BOXES}/mixing", boxes.MixBoxes, _COUNTERS, problems=_ON_BOX, example={"box": 3, "into": 1})
routes.command(
    f"{_BOXES}/recount",
    boxes.RecountBox,
    LEADERS,
    problems=(*_ON_BOX, *WORDS),
    example={"box": 2, "reason": "监票人发现一叠选票漏计。"},
)
routes.command(f"{VOTE}/announcement", boxes.AnnounceResult, LEADERS, problems=(*STEP, "boxes_missing"))


@routes.view(
    "POST",
    f"{_BOXES}/signing-list",
    _COUNTERS,
    body=body_of(queries.GetListedEntitlements, without=("vote_id",), name="BoxToList"),
    answer=SigningList,
    keyed=False,
    problems=("not_found", "conflict", "too_early"),
    example={"box": 1},
)
def reveal_signing_list(body: dict[str, Any], vote_id: UUID) -> Response:
    """签到名册: return the signing list of a box with full names, once online voting has ended.

    People who have voted online are not on any list. Whoever has died or left since the roll was compiled
    is marked, and a mandate that has lapsed has no `proxy`. The access is logged for each person, once a day.
    """
    listed = send_query(queries.GetListedEntitlements(vote_id=vote_id, **body))
    query = RevealSigningList(
        roll_id=listed.roll_id,
        entitlements=listed.entitlements,
        departures=listed.departures,
        holders=listed.holders,
    )
    lines = send_query(query, timeout_s=_LIST_TIMEOUT_S).items
    # The register's name for a proxy comes before the one that was typed with the mandate.
    items = tuple(
        replace(
            each,
            proxy=each.proxy or listed.proxies.get(each.entitlement_id),
            has_lapsed_proxy=each.entitlement_id in (listed.lapsed or ()) or UNSET,
        )
        for each in lines
    )
    return answer(SigningList(items=items, edition=listed.edition))


@routes.view("GET", f"{_BOXES}/media/<uuid:media_id>", _READERS, binary=SHOWN_TYPES, problems=("not_found",))
def tally_sheet_media(vote_id: UUID, media_id: UUID) -> Response:
    """Return the photo of a signed tally sheet, to those who run or oversee the vote."""
    for box in send_query(queries.GetCountDesk(vote_id=vote_id)).items:
        for each in (*box.evidence, *(photo for sheet in box.replaced for photo in sheet.evidence)):
            if each.media_id == media_id:
                return files.send(each)
    raise NotFound
