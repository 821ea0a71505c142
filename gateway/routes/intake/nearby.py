"""Public matters 身边事, which anybody may see, and urging an overdue case."""

from functools import partial
from typing import Any
from uuid import UUID

import msgspec
from flask import Response
from msgspec.structs import replace

from chassis.refusal import NotFound
from contracts.intake.commands import nearby as commands
from contracts.intake.queries import (
    GetMatterFollowing,
    GetPublicCategories,
    GetPublicMatter,
    ListPublicMatters,
)
from contracts.intake.views.nearby import PublicMatters
from contracts.registry.events import Tier
from contracts.registry.queries.reference import NamePlaces
from contracts.vocabulary import Role
from gateway.app_services import app_services, send_query
from gateway.auth.access import OPERATOR, PUBLIC, only
from gateway.http.parsing import check_path_code
from gateway.http.responses import build_cacheable_response
from gateway.routes import evidence, lists
from gateway.routes.common import CASE
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of

routes = Routes("nearby", "Public matters in a neighbourhood, and urging an overdue case.")

_MATTER = "/nearby/<uuid:case_id>"
_NEIGHBOURS = only(Role.RESIDENT, Role.GRID_WORKER)
_RELEASERS = (Role.DISPATCHER, Role.GRID_WORKER, Role.CLERK)
_STEP = ("not_found", "stale_version", "key_reused")


@routes.view(
    "GET",
    "/nearby",
    PUBLIC,
    public_api=True,
    query=query_of(ListPublicMatters, without=("community", "grid")),
    answer=PublicMatters,
    problems=("not_found",),
    headers=("ETag",),
)
def public_matters(query: dict[str, Any]) -> Response:
    """Return the public matters of a place: the newest 300 open ones, and 50 closed in the last 30 days.

    All readers share one answer for five seconds. The answer contains no text that anybody has written.
    """
    place = query.get("place") or ""
    body = app_services().nearby.get(place, partial(_encode_matters, place))
    return build_cacheable_response(msgspec.Raw(body))


@routes.view(
    "GET", f"{_MATTER}/picture", PUBLIC, public_api=True, binary=("image/jpeg",), problems=("not_found",)
)
def public_picture(case_id: UUID) -> Response:
    """Return the photo of a public matter, as long as staff have released one."""
    (matter,) = send_query(GetPublicMatter(case_id=case_id)).items
    if matter.picture is None:
        raise NotFound
    response = evidence.send(matter.picture)
    # A photo that is taken back must not live on in caches.
    response.headers["Cache-Control"] = "private, no-cache"
    return response


def _encode_matters(place: str) -> str:
    """Return the encoded public matters of a place, or of the district. Raises: NotFound."""
    paths = send_query(NamePlaces(codes=(check_path_code(place),))) if place else ()
    if place and not paths:
        raise NotFound
    grid, within = (paths[0].grid, paths[0].within) if paths else (None, ())
    is_community = bool(paths) and paths[0].tier == Tier.COMMUNITY
    community = place if is_community else (app_services().places.get() or {}).get(grid or "")
    found = send_query(ListPublicMatters(community=community, grid=grid))
    located = replace(found, community=community, grid=grid, within=within)
    return msgspec.json.encode(lists.enrich_public_matters(located)).decode()


routes.query(
    _MATTER,
    GetPublicMatter,
    PUBLIC,
    public_api=True,
    finish=lists.enrich_public_matters,
    problems=("not_found",),
)
routes.query(
    f"{_MATTER}/following", GetMatterFollowing, _NEIGHBOURS, public_api=True, problems=("not_found",)
)
routes.command(
    f"{_MATTER}/following",
    commands.FollowCase,
    _NEIGHBOURS,
    public_api=True,
    problems=("not_found", "key_reused", "foreign_grid", "illegal_transition", "guest_limit"),
)
routes.command(
    f"{_MATTER}/following/end",
    commands.UnfollowCase,
    _NEIGHBOURS,
    public_api=True,
    problems=("not_found", "key_reused"),
)
routes.command(
    f"{CASE}/urging",
    commands.UrgeCase,
    only(Role.RESIDENT, Role.GRID_WORKER, Role.CLERK, Role.HOTLINE, Role.DISPATCHER, Role.INSPECTOR),
    public_api=True,
    problems=(*_STEP, "not_overdue", "not_with_department", "urged_today"),
)
routes.command(
    f"{CASE}/media/<uuid:media_id>/release",
    commands.ReleasePicture,
    only(*_RELEASERS),
    problems=(*_STEP, "foreign_grid", "not_public"),
)
routes.command(
    f"{CASE}/picture-withdrawal",
    commands.WithdrawPicture,
    only(*_RELEASERS, Role.RESIDENT, Role.HOTLINE),
    problems=(*_STEP, "foreign_grid"),
)
routes.query("/public-categories", GetPublicCategories, PUBLIC)
routes.command(
    "/public-categories",
    commands.SavePublicCategories,
    OPERATOR,
    problems=("key_reused", "stale_version", "never_public"),
    example={"categories": ["0101", "0202", "0205"]},
)
