"""Maintains and applies `Principal.private_cases`."""

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from flask import Request, Response, after_this_request

from gateway.app_services import app_services, caller, principal
from gateway.routing.window import require_visible_case


def restrict_shared_phone(http_request: Request) -> None:
    """Refuse a write to a case that this session may not open; intake checks the reads. Raises: NotFound."""
    if http_request.method not in {"GET", "HEAD"}:
        require_visible_case(http_request)


def record_report(report: Mapping[str, Any]) -> None:
    """Let a limited session open the case that it is reporting. An anonymous report is never linked to it."""
    if principal().private_cases is None or report.get("anonymous"):
        return

    @after_this_request
    def record(response: Response) -> Response:
        if response.status_code == HTTPStatus.CREATED:
            app_services().sessions.add_private_cases(caller().session, [response.get_json()["case_id"]])
        return response
