"""Keeps earlier confidential reports from a number that staff have entered and nobody has confirmed."""

from flask import Request

from chassis.refusal import Forbidden
from gateway.routing.window import require_visible_case


def restrict_unconfirmed_phone(http_request: Request) -> None:
    """Hide earlier confidential cases until the caller's phone is confirmed. Raises: Forbidden, NotFound."""
    # An upload does not know its report. The files of a visible case are read through that case.
    if http_request.endpoint == "media.own_media":
        raise Forbidden("your number is not confirmed yet; ask the guidance centre to confirm it")
    require_visible_case(http_request)
