"""Assemblies of residents 居民会议 and of their representatives 居民代表会议."""

from typing import Any

from flask import Response

from contracts.governance.commands import assemblies
from contracts.governance.queries import GetAssembly, ListAssemblies
from contracts.governance.views.assemblies import AssemblyReceipt
from gateway.app_services import principal, send_command
from gateway.auth.access import COMMITTEE, PUBLIC, RESIDENT
from gateway.http.headers import command_id, derived_id
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routes.governance.hearings import ORGANISERS
from gateway.routes.open_data import csv_route
from gateway.routing.routes import Routes
from gateway.schemas.bodies import NewAssembly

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

routes.query("/assemblies", ListAssemblies, PUBLIC, problems=("malformed_cursor",))
csv_route(routes, "/assemblies/csv", ListAssemblies, _COLUMNS, name="assemblies")
routes.query(_ASSEMBLY, GetAssembly, PUBLIC, problems=("not_found",))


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
    ),
    headers=("Location",),
    example={
        "rule": "CN-2026.residents",
        "title": "阳光小区居民会议",
        "venue": "社区活动室",
        "held_at": "2026-04-20T09:00:00+08:00",
        "counts": {"n": 280},
        "agenda": [{"question": "是否同意在锅炉房旧址兴办幼儿园?", "topic_id": None}],
    },
)
def convene_assembly(body: dict[str, Any]) -> Response:
    """召集: convene an assembly of your community, by a rule that is in force.

    If the topic needs a hearing, that must have been held.
    """
    command = command_id(principal().subject)
    points = [
        assemblies.Point(point_id=derived_id(command, f"point {number}"), **each)
        for number, each in enumerate(body.pop("agenda"), start=1)
    ]
    receipt = send_command(
        assemblies.ConveneAssembly(
            command_id=command, assembly_id=derived_id(command, "assembly"), agenda=tuple(points), **body
        )
    )
    return answer(receipt, status=201, location=f"/assemblies/{receipt.assembly_id}")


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
    problems=_STEP,
    example={"present": 187},
)
routes.command(
    f"{_ASSEMBLY}/steps",
    assemblies.MoveAssembly,
    COMMITTEE,
    problems=(
        *_STEP,
        *WORDS,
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
    problems=(*_STEP, *WORDS, "already_resolved"),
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
    example={"yes": 280, "no": 20, "abstain": 0, "reason": "赞成票数少写一位。"},
)
routes.command(
    f"{_ASSEMBLY}/objections",
    assemblies.ObjectToAssembly,
    RESIDENT,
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
