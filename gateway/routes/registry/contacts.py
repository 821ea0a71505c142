"""The caller's delivery channels, and linking a WeChat account."""

from typing import Any

from flask import Response

from chassis.refusal import NotFound
from contracts.registry.queries.accounts import (
    AcceptLink,
    BeginLink,
    ListOwnContacts,
    ListUndelivered,
    RemoveLink,
    SendTestMessage,
)
from contracts.registry.views.accounts import LinkBegun, OwnContacts, VendorAnswer
from contracts.vocabulary import DeliveryChannel
from gateway.app_services import VENDOR_TIMEOUT_S, public_url, send_query
from gateway.auth.access import OPERATOR, SIGNED_IN
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("contacts", "Your contact channels outside the system.")

_LINK = "/me/contacts/<string:channel>"
_PROBLEMS = ("not_found", "proof_needed", "unavailable")

routes.query("/me/contacts", ListOwnContacts, SIGNED_IN)
routes.query("/operations/undelivered", ListUndelivered, OPERATOR)


@routes.view(
    "POST",
    "/operations/test-messages",
    OPERATOR,
    body=body_of(SendTestMessage),
    answer=VendorAnswer,
    keyed=False,
    problems=("not_found",),
    example={"channel": "sms", "to": "12000000000"},
)
def send_test_message(body: dict[str, Any]) -> Response:
    """Send a test message on one channel, and return the vendor's answer. A repeat sends another."""
    return answer(send_query(SendTestMessage(**body), timeout_s=VENDOR_TIMEOUT_S))


@routes.view("POST", f"{_LINK}/link", SIGNED_IN, answer=LinkBegun, keyed=False, problems=_PROBLEMS)
def begin_link(channel: str) -> Response:
    """Begin to link your WeChat (`wechat`) or WeCom (`wecom`) account: open `url` in its own browser."""
    return answer(send_query(BeginLink(channel=_parse_linkable_channel(channel), site=public_url())))


@routes.view(
    "POST",
    f"{_LINK}/accept",
    SIGNED_IN,
    body=body_of(AcceptLink, without=("channel",)),
    answer=OwnContacts,
    keyed=False,
    problems=_PROBLEMS,
    example={"authorization_code": "what WeChat calls code", "state": "what WeChat calls state"},
)
def accept_link(body: dict[str, Any], channel: str) -> Response:
    """Finish linking within ten minutes, with the parameters that the redirect from `url` returned."""
    return answer(
        send_query(AcceptLink(channel=_parse_linkable_channel(channel), **body), timeout_s=VENDOR_TIMEOUT_S)
    )


@routes.view("DELETE", _LINK, SIGNED_IN, answer=OwnContacts, problems=("not_found",))
def remove_link(channel: str) -> Response:
    """Unlink a channel. Messages are then sent through your other channels."""
    return answer(send_query(RemoveLink(channel=_parse_linkable_channel(channel))))


def _parse_linkable_channel(name: str) -> DeliveryChannel:
    """Return a channel that users can link themselves. Raises: NotFound."""
    if name not in (DeliveryChannel.WECHAT, DeliveryChannel.WECOM):
        raise NotFound
    return DeliveryChannel(name)
