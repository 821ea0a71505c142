"""The steps after a department's answer: check, return visit and archive."""

from uuid import UUID

from flask import Response

from contracts.intake.commands import cases as commands
from contracts.intake.queries import GetReporterToCall
from contracts.procedures import CENTRE
from contracts.registry.queries.people import RevealPerson
from contracts.registry.views.people import PersonRevealed, Revealable
from contracts.vocabulary import Role
from gateway.app_services import principal, send_query
from gateway.auth.access import ARCHIVIST, only
from gateway.http.responses import answer
from gateway.routes.common import CASE, PHOTO, STEP, WORDS
from gateway.routes.intake.reporter import REPORTERS, REPORTING
from gateway.routes.locating import locate_correction
from gateway.routing.routes import Routes

routes = Routes("follow-up", "The steps after a department's answer.")

# The procedure says which of these act in a case.
_CALLERS = only(Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_VERIFIERS = only(Role.GRID_WORKER, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_CHECK = (*STEP, "evidence_missing", "too_far_away", "unknown_media", "handler_may_not_check", *WORDS)

routes.command(
    f"{CASE}/checks",
    commands.PassCheck,
    _VERIFIERS,
    public_api=True,
    problems=(*_CHECK, "conflict"),
    example={"evidence": [PHOTO]},
)
routes.command(
    f"{CASE}/checks/failed",
    commands.FailCheck,
    _VERIFIERS,
    public_api=True,
    problems=_CHECK,
    example={"reason": "灯罩仍然破损, 只换了一盏灯泡。", "evidence": [PHOTO]},
)
routes.command(
    f"{CASE}/visits/satisfied",
    commands.RecordSatisfied,
    REPORTERS,
    public_api=True,
    problems=(*STEP, "own_matter"),
    example={"resolved": True, "score": 5, "channel": "phone"},
)
routes.command(
    f"{CASE}/visits/dissatisfied",
    commands.RecordDissatisfied,
    REPORTERS,
    public_api=True,
    problems=(*STEP, *WORDS, "own_matter"),
    example={"reason": "路灯修好一天后又不亮了, 请再派人查看。", "channel": "phone"},
)
routes.command(
    f"{CASE}/visits/attempts",
    commands.RecordAttempt,
    _CALLERS,
    public_api=True,
    problems=(*STEP, "occurred_in_future", "own_matter", "reporter_unknown"),
    example={"channel": "phone", "at": "2026-03-05T10:20:00+08:00"},
)
routes.command(
    f"{CASE}/visits/unreachable",
    commands.RecordUnreachable,
    _CALLERS,
    public_api=True,
    problems=(*STEP, "too_few_attempts", "own_matter"),
)
routes.command(
    f"{CASE}/place",
    commands.CorrectPlace,
    only(Role.DISPATCHER, Role.INSPECTOR, Role.GRID_WORKER, Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE),
    public_api=True,
    work_out=locate_correction,
    problems=(*STEP, *WORDS, "unknown_grid", "evidence_missing"),
    example={
        "reason": "地图上的位置偏了五百多米, 已到现场核对。",
        "point": {"longitude_deg": 113.57, "latitude_deg": 37.87},
    },
)
routes.command(
    f"{CASE}/evidence",
    commands.AddEvidence,
    only(*REPORTING, Role.INSPECTOR, Role.DEPARTMENT),
    public_api=True,
    problems=(*STEP, "evidence_missing", "unknown_media"),
    example={"evidence": [PHOTO]},
)
routes.command(f"{CASE}/archive", commands.ArchiveCase, ARCHIVIST, public_api=True, problems=STEP)


@routes.view(
    "POST",
    f"{CASE}/contact",
    _CALLERS,
    public_api=True,
    answer=PersonRevealed,
    keyed=False,
    problems=("not_found", "foreign_grid", "illegal_transition", "reporter_unknown", "own_matter"),
)
def contact_of_reporter(case_id: UUID) -> Response:
    """Return a reporter's name and phone for the return visit. The access is logged.

    The community's clerk may send this request. The district centre may send it where the procedure or a
    conflict of interest gives the return visit to the centre.
    """
    reporter = send_query(GetReporterToCall(case_id=case_id))
    return answer(
        send_query(
            RevealPerson(
                person_id=reporter.account_id,
                fields=(Revealable.NAME, Revealable.PHONE),
                reason=f"回访案件 {reporter.number}",
                confidential=reporter.confidential or principal().has(*CENTRE),
            )
        )
    )
