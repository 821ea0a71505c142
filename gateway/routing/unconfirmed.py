"""Keeps earlier confidential reports from a number that staff have entered and nobody has confirmed."""

from flask import Request

from chassis.refusal import Forbidden
from gateway.routing.window import require_visible_case


def limit(http_request: Request) -> None:
    """Check the request of an unconfirmed number. Raises: Forbidden; NotFound for a case kept from it."""
    # An upload does not know its report. The files of a visible case are read through that case.
    if http_request.endpoint == "media.own_media":
        raise Forbidden("your number is not confirmed yet; ask the guidance centre to confirm it")
    require_visible_case(http_request)
