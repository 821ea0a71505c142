"""Limits a session that was opened with a window code to reporting and following reports.

The clerk who handed the code out could have used it. A route is closed to such a session until it is listed
here.
"""

from flask import Request

from chassis.refusal import Forbidden
from contracts.intake.queries import GetCase
from gateway.app_services import principal, send_query

_BEFORE_FOLLOWING = ("cases.support_case", "nearby.matter_following", "nearby.follow_case")
# These leave the report as it is. Intake takes a yes to a danger from any session, and checks a no itself.
_ON_ANY_CASE = (*_BEFORE_FOLLOWING, "nearby.unfollow_case", "nearby.urge_case", "danger.state_danger")
ALLOWED = frozenset(
    {
        "sessions.who_am_i",
        "sessions.end_session",
        # Reporting
        "cases.report_case",
        "media.upload",
        "uploads.begin_upload",
        "uploads.upload_state",
        "uploads.add_piece",
        "uploads.give_upload_up",
        "cases.find_nearby_cases",
        *_BEFORE_FOLLOWING,
        "nearby.unfollow_case",
        "nearby.urge_case",
        "nearby.withdraw_picture",
        # Following
        "cases.list_cases",
        "cases.get_case",
        "cases.case_timeline",
        "cases.case_seal",
        "cases.orders",
        "cases.deadlines",
        "cases.case_media",
        "files.case_evidence",
        "confidentiality.mark_confidential",
        "confidentiality.lift_confidentiality",
        "corrections.add_text",
        "corrections.remove_evidence",
        "corrections.restore_case",
        "joining.leave_incident",
        "danger.state_danger",
        "follow-up.add_evidence",
        "follow-up.record_satisfied",
        "follow-up.record_dissatisfied",
        "outcomes.get_outcome",
        "outcomes.answer_outcome",
        "reporter.answer_question",
        "reporter.reopen_case",
        "reporter.withdraw_case",
    }
)


def restrict_window_session(http_request: Request) -> None:
    """Check that a session opened with a window code may make this request.

    Raises: Forbidden; NotFound for a case that is hidden from the session.
    """
    if http_request.endpoint not in ALLOWED:
        raise Forbidden(
            "a window code only lets you report and follow reports; sign in by phone, or ask at the window"
        )
    require_visible_case(http_request)
    case_id = (http_request.view_args or {}).get("case_id")
    alters = http_request.method not in {"GET", "HEAD"} and http_request.endpoint not in _ON_ANY_CASE
    if alters and case_id is not None and not principal().may_alter(case_id):
        raise Forbidden(
            "a window code cannot change an earlier report; make a new report, or sign in by phone"
        )


def require_visible_case(http_request: Request) -> None:
    """Check that the session may see the case in the request's path, if any. Raises: NotFound."""
    case_id = (http_request.view_args or {}).get("case_id")
    # Intake hides confidential cases from these reads, but not from steps. Whoever supports a case cannot
    # read it yet, and no confidential case can be supported.
    if case_id is not None and http_request.endpoint not in {"cases.get_case", *_BEFORE_FOLLOWING}:
        send_query(GetCase(case_id=case_id))
