"""The joint conference 联席会议, for cases that three visits could not close."""

from contracts.governance.commands import conference as commands
from contracts.governance.queries import GetAgenda
from gateway.auth.access import DISPATCHER, DISTRICT
from gateway.routes import lists
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes

routes = Routes("conference", "The joint conference.")

_MEETING = "/conference/meetings/<uuid:meeting_id>"
_ITEM = f"{_MEETING}/items/<uuid:item_id>"
_DECISION = (*WORDS, "not_found", "already_resolved", "key_reused", "quorum_missed")

routes.query("/conference/agenda", GetAgenda, DISTRICT, finish=lists.agenda)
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
    problems=("not_found", "conflict", "key_reused", "unknown_department"),
    example={"members": 15, "present": 12, "departments": ["CGJ", "ZJJ"]},
)
routes.command(
    f"{_MEETING}/resolutions",
    commands.CertifyResolution,
    DISPATCHER,
    makes="resolution",
    status=201,
    location="/cases/{case_id}",
    problems=(*WORDS, "not_found", "key_reused", "quorum_missed", "unknown_grid", "unknown_category"),
    example={"grid": "c01-g01", "category": "0204", "text": "在阳光小区南门外增设一处公交候车亭。"},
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
