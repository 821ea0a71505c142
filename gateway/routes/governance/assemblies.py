"""Assemblies of residents 居民会议 and of their representatives 居民代表会议."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from flask import Response

from contracts.governance.commands import assemblies, representatives
from contracts.governance.queries import GetAssembly, GetAssemblyRecord, GetRepresentatives, ListAssemblies
from contracts.governance.views.assemblies import AssemblyReceipt
from contracts.registry.queries.committees import ListOfficeHolders
from contracts.registry.queries.people import FindAdults, PreviewRoll
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import COMMITTEE, PUBLIC, only
from gateway.http.headers import command_id, derived_id
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routes.governance.hearings import ORGANISERS
from gateway.routes.open_data import declare_csv_route
from gateway.routing.routes import Routes
from gateway.schemas.bodies import CorrectedEntitled, NewAssembly

routes = Routes("assemblies", "Assemblies of residents and of their representatives.")

_ASSEMBLY = "/assemblies/<uuid:assembly_id>"
_POINT = f"{_ASSEMBLY}/agenda/<uuid:point_id>"
_STEP = ("not_found", "illegal_transition")
_COLUMNS = (
    "assembly_id",
    "community",
    "title",
    "state",
    "rule",
    "rule_hash",
    "sitting",
    "convened_at",
    "held_at",
    "venue",
    "present",
    "published_at",
    "certifiable_from",
)
_PERSON = {"person_id": "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11"}


def _find_adult(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up the person whom a command names on the roll of adults."""
    return {"found_adults": send_query(FindAdults(person_ids=(params["person_id"],)))}


def _find_members(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up the members of the committee that an assembly appraises."""
    community = send_query(GetAssembly(assembly_id=params["assembly_id"])).community
    return {"found_holders": send_query(ListOfficeHolders(community=community))}


routes.query("/assemblies", ListAssemblies, PUBLIC, public_api=True, problems=("malformed_cursor",))
declare_csv_route(routes, "/assemblies/csv", ListAssemblies, _COLUMNS, name="assemblies")
routes.query(_ASSEMBLY, GetAssembly, PUBLIC, public_api=True, problems=("not_found",))
routes.query(f"{_ASSEMBLY}/record", GetAssemblyRecord, ORGANISERS, problems=("not_found",))


@routes.view(
    "POST",
    "/assemblies",
    COMMITTEE,
    body=NewAssembly,
    answer=AssemblyReceipt,
    status=201,
    problems=(
        *_STEP,
        *WORDS,
        "conflict",
        "rule_unfit",
        "notice_too_short",
        "hearing_required",
        "no_representatives",
        "please_confirm",
    ),
    headers=("Location",),
    example={
        "rule": "CN-2026.residents",
        "title": "阳光小区居民会议",
        "venue": "社区活动室",
        "held_at": "2026-04-20T09:00:00+08:00",
        "electorate": "households",
        "counts": {},
        "agenda": [{"question": "是否同意在锅炉房旧址兴办幼儿园?", "topic_id": None}],
    },
)
def convene_assembly(body: dict[str, Any]) -> Response:
    """召集: convene an assembly of your community, by a rule that is in force.

    If the topic needs a hearing, the hearing must have been held. Empty `counts` are taken from the roster or
    the register of representatives. Counts that contradict those sources need `counts_reason` and
    `confirmed`.
    """
    command = command_id(principal().subject)
    points = [
        assemblies.Point(point_id=derived_id(command, f"point {number}"), **each)
        for number, each in enumerate(body.pop("agenda"), start=1)
    ]
    receipt = send_command(
        assemblies.ConveneAssembly(
            command_id=command,
            assembly_id=derived_id(command, "assembly"),
            agenda=tuple(points),
            roster=send_query(PreviewRoll()),
            **body,
        )
    )
    return answer(receipt, status=201, location=f"/assemblies/{receipt.assembly_id}")


@routes.view(
    "POST",
    f"{_ASSEMBLY}/entitled",
    COMMITTEE,
    body=CorrectedEntitled,
    answer=AssemblyReceipt,
    problems=(*_STEP, *WORDS, "please_confirm"),
    example={"counts": {"n": 2950}, "counts_reason": "五十户已迁出，名册尚未更新。", "confirmed": True},
)
def correct_entitled(body: dict[str, Any], assembly_id: UUID) -> Response:
    """更正应到人数: correct the number of people entitled to attend, before the assembly opens.

    The number is taken from the register again, or you enter it. The fields mean the same as when the
    assembly is convened. Sign-ins that no longer count are removed, and so is an attendance that was entered
    by hand.
    """
    command = assemblies.CorrectEntitled(
        command_id=command_id(principal().subject),
        assembly_id=assembly_id,
        roster=send_query(PreviewRoll()),
        **body,
    )
    return answer(send_command(command))


routes.command(
    f"{_ASSEMBLY}/sign-ins",
    assemblies.SignInAttendee,
    ORGANISERS,
    work_out=_find_adult,
    problems=(*_STEP, "conflict", "too_early"),
    example=_PERSON,
)
routes.command(
    f"{_ASSEMBLY}/minutes",
    assemblies.WriteAssemblyMinutes,
    ORGANISERS,
    problems=(*_STEP, *WORDS),
    example={"text": "居委会介绍了办园方案，六名代表发言。"},
)
routes.command(
    f"{_ASSEMBLY}/appraisal",
    assemblies.RecordAppraisal,
    only(Role.RESIDENT, Role.DISPATCHER, Role.COMMITTEE, Role.CLERK),
    work_out=_find_members,
    problems=(*_STEP, *WORDS, "conflict"),
    example={"members": [{"name": "张三", "competent": 48, "basically_competent": 9, "incompetent": 2}]},
)
routes.command(
    f"{_ASSEMBLY}/notice",
    assemblies.ReconveneAssembly,
    COMMITTEE,
    problems=(*_STEP, *WORDS, "rule_unfit", "notice_too_short", "no_representatives"),
    example={"held_at": "2026-05-04T09:00:00+08:00", "venue": "社区活动室"},
)
routes.command(
    f"{_ASSEMBLY}/attendance",
    assemblies.RecordAttendance,
    ORGANISERS,
    problems=(*_STEP, "too_early"),
    example={"present": 187},
)
routes.command(
    f"{_ASSEMBLY}/steps",
    assemblies.MoveAssembly,
    COMMITTEE,
    problems=(
        *_STEP,
        *WORDS,
        "conflict",
        "too_early",
        "quorum_missed",
        "no_representatives",
        "points_open",
        "objections_open",
        "objection_upheld",
        "objection_needed",
    ),
    example={"step": "adjourn", "reason": "到会人数未过半数, 另行召集。"},
)
routes.command(
    f"{_POINT}/hands",
    assemblies.CountHands,
    COMMITTEE,
    problems=(*_STEP, *WORDS, "already_resolved", "quorum_missed"),
    example={
        "yes": 161,
        "no": 20,
        "abstain": 6,
        "text": "同意在锅炉房旧址兴办幼儿园。",
        "owner": "居委会",
        "due_on": "2026-09-01",
    },
)
routes.command(
    f"{_POINT}/hands/corrections",
    assemblies.CorrectHands,
    COMMITTEE,
    problems=(*_STEP, *WORDS, "points_open", "objection_needed"),
    example={"yes": 280, "no": 20, "abstain": 0, "reason": "同意票数少写一位。"},
)
routes.command(
    f"{_ASSEMBLY}/objections",
    assemblies.ObjectToAssembly,
    only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK),
    makes="objection",
    problems=(*_STEP, *WORDS, "objection_period_over"),
    example={"text": "到会人数统计有误, 请复核。"},
)
routes.command(
    f"{_ASSEMBLY}/objections/<uuid:objection_id>/answer",
    assemblies.AnswerAssemblyObjection,
    COMMITTEE,
    problems=(*_STEP, *WORDS),
    example={"answer": "已与签到册核对, 到会人数无误。"},
)
routes.command(
    f"{_POINT}/dispatch",
    assemblies.DispatchPoint,
    COMMITTEE,
    problems=(*_STEP, *WORDS, "already_resolved", "not_passed", "unknown_grid", "unknown_category"),
    example={"actions": [{"grid": "c01-g01", "category": "1101", "text": "请教育局三十日内答复办园条件。"}]},
)

routes.query("/representatives", GetRepresentatives, ORGANISERS)
routes.command(
    "/representatives", representatives.AddRepresentative, COMMITTEE, work_out=_find_adult, example=_PERSON
)
routes.command("/representatives/removals", representatives.RemoveRepresentative, COMMITTEE, example=_PERSON)
routes.command(
    "/representatives/removals/decision",
    representatives.DecideRemovals,
    ORGANISERS,
    problems=("conflict",),
    example={"person_ids": [_PERSON["person_id"]], "confirmed": True},
)
routes.command(
    "/representatives/elected",
    representatives.AddElectedRepresentatives,
    COMMITTEE,
    problems=("not_found", "conflict"),
    example={"vote_id": "7c1d2f3a-58b4-5c0e-9f21-6a4e8d0b1c22"},
)
