"""Accounts from a list of staff, and invitation slips, for operators."""

from typing import Any

from flask import Response, request

from contracts.registry.queries.accounts import GetStaffAccount
from contracts.registry.queries.staffing import (
    MAX_STAFF_FILE_BYTES,
    GetStaffSample,
    IssueSlips,
    LoadStaff,
)
from contracts.registry.views.staffing import InvitationSlips, ListedStaff, StaffOutcome
from gateway.app_services import public_url, send_query
from gateway.auth.access import OPERATOR
from gateway.http.parsing import get_only_file
from gateway.http.refusals import PayloadTooLarge
from gateway.http.responses import XLSX, answer, answer_with_table
from gateway.routes.registry.accounts import update_sessions
from gateway.routing.routes import Routes
from gateway.schemas.bodies import StaffForm
from gateway.schemas.derived import body_of
from gateway.schemas.tables import pop_choice

routes = Routes("staffing", "Accounts from a list of staff, and their invitation slips.")

_TIMEOUT_S = 30.0


@routes.view("GET", "/staff-lists/sample", OPERATOR, binary=(XLSX,))
def staff_sample() -> Response:
    """Return an empty list of staff (.xlsx); its second sheet explains the columns."""
    return answer_with_table(send_query(GetStaffSample(), timeout_s=_TIMEOUT_S).content, "staff.xlsx")


@routes.view(
    "POST",
    "/staff-lists",
    OPERATOR,
    form=StaffForm,
    answer=ListedStaff,
    keyed=False,
    problems=("unsupported_media_type", "conflict"),
)
def load_staff(form: dict[str, Any]) -> Response:
    """Open accounts and add appointments from a file of up to 1,000 rows and 2 MB, sent as the part `file`.

    Faulty rows change nothing and are returned with their reasons; the other rows are imported. A person who
    has an account gets no second one, so the request can be repeated. With `dry_run` nothing is changed.
    Posts that the file does not name are returned as `unlisted`, and are kept unless their keys are in
    `ending`. docs/operator/imports.md describes the columns.
    """
    content = get_only_file(request).stream.read(MAX_STAFF_FILE_BYTES + 1)
    if len(content) > MAX_STAFF_FILE_BYTES:
        raise PayloadTooLarge(limit_bytes=MAX_STAFF_FILE_BYTES)
    ending = tuple(form.pop("ending").split(",")) if "ending" in form else ()
    choice = pop_choice(form)
    query = LoadStaff(content=content, site=public_url(), ending=ending, choice=choice, **form)
    found = send_query(query, timeout_s=_TIMEOUT_S)
    for each in found.people:
        is_changed = each.outcome is StaffOutcome.EXTENDED or any(post.ended for post in each.unlisted)
        if is_changed and each.account_id is not None and not form["dry_run"]:
            update_sessions(send_query(GetStaffAccount(account_id=each.account_id)))
    return answer(found)


@routes.view(
    "POST",
    "/invitation-slips",
    OPERATOR,
    body=body_of(IssueSlips, without=("site",)),
    answer=InvitationSlips,
    status=201,
    keyed=False,
    example={"account_ids": ["0b9f7f0e-6f0e-4b0c-8f3e-0d6a1f0f7c11"]},
)
def issue_slips(body: dict[str, Any]) -> Response:
    """Return new invitations to print, for those of these accounts whose owners have not set a password.

    Their earlier invitations end. Other accounts are left out and stay as they are.
    """
    return answer(send_query(IssueSlips(site=public_url(), **body), timeout_s=_TIMEOUT_S), status=201)
