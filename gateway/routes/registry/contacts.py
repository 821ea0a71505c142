"""How the caller is reached outside of the system, and linking a WeChat account."""

from typing import Any

from flask import Response

from chassis.refusal import NotFound
from contracts.registry.queries.accounts import (
    AcceptLink,
    BeginLink,
    ListOwnContacts,
    ListUndelivered,
    RemoveLink,
)
from contracts.registry.views.accounts import LinkBegun, OwnContacts
from contracts.vocabulary import DeliveryChannel
from gateway.app_services import ask, site
from gateway.auth.access import OPERATOR, SIGNED_IN
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("contacts", "How you are reached outside of the system.")

_LINK = "/me/contacts/<string:channel>"
_PROBLEMS = ("not_found", "proof_needed", "unavailable")

routes.query("/me/contacts", ListOwnContacts, SIGNED_IN)
routes.query("/operations/undelivered", ListUndelivered, OPERATOR)


@routes.view("POST", f"{_LINK}/link", SIGNED_IN, answer=LinkBegun, keyed=False, problems=_PROBLEMS)
def begin_link(channel: str) -> Response:
    """Begin to link your WeChat (`wechat`) or WeCom (`wecom`) account: open `url` in its own browser."""
    return answer(ask(BeginLink(channel=_channel(channel), site=site())))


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
    """Finish linking within ten minutes, with what `url` has led back with."""
    return answer(ask(AcceptLink(channel=_channel(channel), **body)))


@routes.view("DELETE", _LINK, SIGNED_IN, answer=OwnContacts, problems=("not_found",))
def remove_link(channel: str) -> Response:
    """Remove what you have linked. Messages then go by your other channels."""
    return answer(ask(RemoveLink(channel=_channel(channel))))


def _channel(name: str) -> DeliveryChannel:
    """Return a channel that people link by themselves. Raises: NotFound."""
    if name not in (DeliveryChannel.WECHAT, DeliveryChannel.WECOM):
        raise NotFound
    return DeliveryChannel(name)
