"""The joint conference 联席会议, for cases that three visits could not close, and for disputed tasks."""

from contracts.governance.commands import conference as commands
from contracts.governance.commands.tasks import ReferTask, ResolveTask
from contracts.governance.queries import GetAgenda
from contracts.vocabulary import Role
from gateway.auth.access import CENTRE, COMMITTEE, DISPATCHER, only
from gateway.routes import lists
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes

routes = Routes("conference", "The joint conference.")

_MEETING = "/conference/meetings/<uuid:meeting_id>"
_ITEM = f"{_MEETING}/items/<uuid:item_id>"
_DECISION = (*WORDS, "not_found", "already_resolved", "key_reused", "quorum_missed", "too_early")

_CHANGE = (*WORDS, "not_found", "conflict", "key_reused")
_OF_MEETING = {"meeting_id": "5a0c8f2e-6d0b-4f52-9d35-1c7a9e6b2f10"}
_READERS = only(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR, Role.COMMITTEE)

routes.query("/conference/agenda", GetAgenda, _READERS, finish=lists.enrich_agenda)
routes.command(
    "/conference/meetings",
    commands.ConveneMeeting,
    DISPATCHER,
    makes="meeting",
    status=201,
    problems=(*WORDS, "key_reused", "conflict"),
    example={"held_on": "2026-03-20", "title": "三月联席会议"},
)
routes.command(
    f"{_MEETING}/attendance",
    commands.TakeAttendance,
    DISPATCHER,
    problems=("not_found", "conflict", "key_reused", "unknown_department", "too_early"),
    example={"members": 15, "present": 12, "departments": ["CGJ", "ZJJ"]},
)
routes.command(
    f"{_MEETING}/resolutions",
    commands.CertifyResolution,
    DISPATCHER,
    makes="resolution",
    status=201,
    location="/cases/{case_id}",
    problems=(
        *_CHANGE,
        "quorum_missed",
        "too_early",
        "unknown_grid",
        "unknown_category",
        "unknown_department",
    ),
    example={
        "grid": "c01-g01",
        "category": "0204",
        "lead": "CGJ",
        "text": "在阳光小区南门外增设一处公交候车亭。",
        "due_on": "2026-04-30",
    },
)
routes.command(
    "/tasks/<uuid:task_id>/referral",
    ReferTask,
    CENTRE,
    problems=("not_found", "conflict", "key_reused"),
    example=_OF_MEETING,
)
routes.command(
    "/tasks/<uuid:task_id>/resolution",
    ResolveTask,
    DISPATCHER,
    problems=(*_CHANGE, "quorum_missed", "too_early"),
    example=_OF_MEETING | {"ruling": "withdrawn", "reason": "不在准入清单内。"},
)
routes.command(
    f"{_ITEM}/adopt",
    commands.AdoptResolution,
    DISPATCHER,
    makes="resolution",
    status=201,
    problems=(*_DECISION, "unknown_department"),
    example={"lead": "CGJ", "due_on": "2026-04-03", "text": "由城管局牵头, 两周内更换整条线路。"},
)
routes.command(
    f"{_ITEM}/decline",
    commands.DeclineItem,
    DISPATCHER,
    makes="resolution",
    status=201,
    problems=_DECISION,
    example={"reason": "属于产权人自行维护的设施, 已当面说明。"},
)
routes.command(
    f"{_MEETING}/corrections",
    commands.CorrectMeeting,
    DISPATCHER,
    problems=_CHANGE,
    example={"held_on": "2026-03-21", "title": "三月联席会议", "reason": "与区里的会议冲突。"},
)
routes.command(
    f"{_MEETING}/replies",
    commands.ReplyToMeeting,
    COMMITTEE,
    problems=_CHANGE,
    example={"attends": True, "text": "建议更换整条线路。"},
)
routes.command(
    f"{_MEETING}/attendance/corrections",
    commands.CorrectAttendance,
    DISPATCHER,
    problems=(*_CHANGE, "unknown_department"),
    example={"members": 15, "present": 13, "reason": "漏记一人。"},
)
routes.command(
    f"{_MEETING}/closing", commands.CloseMeeting, DISPATCHER, problems=("not_found", "conflict", "key_reused")
)
