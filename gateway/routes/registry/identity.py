"""Signing in through the district's identity provider."""

import hmac
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

import msgspec
from flask import Response, after_this_request, request

from chassis.refusal import NotFound
from chassis.rpc_client import RemoteRefusal
from contracts.registry.queries.accounts import SignInByProvider
from gateway.answers import IdentityProviderView, SessionOpened, SignInBegun
from gateway.app_services import PASSWORD_TIMEOUT_S, app_services, public_url, send_query
from gateway.auth import limits
from gateway.auth.access import PUBLIC
from gateway.auth.sign_ins import SignInMethod
from gateway.http.errors import wants_chinese
from gateway.http.refusals import SignInExpired
from gateway.http.responses import PREFIX, answer
from gateway.identity.ticket import LIFETIME, Identity, Ticket
from gateway.routes.registry.sessions import start_session
from gateway.routes.registry.sign_ins import record_sign_in
from gateway.routing.authentication import find_locked_session
from gateway.routing.routes import Routes
from gateway.schemas.bodies import ProviderAnswer

if TYPE_CHECKING:
    from gateway.identity.provider import IdentityProvider

routes = Routes("identity", "Signing in through the district's identity provider (OpenID Connect).")

_COOKIE, _PATH = "qiaotou_identity", "/sessions/provider"
_RETURN = "/signed-in"


@routes.view("GET", _PATH, PUBLIC, answer=IdentityProviderView)
def identity_provider() -> Response:
    """Return the name of the identity provider, if the district has one."""
    provider = app_services().provider
    name = (
        None
        if provider is None
        else provider.name or ("统一身份认证" if wants_chinese() else "your district account")
    )
    return answer(IdentityProviderView(name=name))


@routes.view(
    "POST",
    _PATH,
    PUBLIC,
    answer=SignInBegun,
    keyed=False,
    problems=("not_found", "provider_unavailable", "too_many_requests"),
    headers=("Set-Cookie",),
)
@limits.guarded
def begin_at_provider() -> Response:
    """Start a sign-in: open `url` in the browser that received this response's cookie."""
    url, ticket = _require_provider().begin(
        f"{public_url().rstrip('/')}{_RETURN}", reauthenticate=find_locked_session(request) is not None
    )
    return _set_ticket_cookie(answer(SignInBegun(url=url)), ticket)


@routes.view(
    "POST",
    f"{_PATH}/accept",
    PUBLIC,
    body=ProviderAnswer,
    answer=SessionOpened,
    status=201,
    keyed=False,
    problems=(
        "not_found",
        "sign_in_expired",
        "identity_not_verified",
        "provider_unavailable",
        "no_fresh_sign_in",
        "link_needed",
        "wrong_credentials",
        "wrong_invitation",
        "own_account_closed",
        "other_identity",
        "no_role_today",
        "address_not_allowed",
        "code_needed",
        "wrong_second_factor",
        "second_factor_needed",
        "too_many_requests",
    ),
    headers=("Set-Cookie",),
    example={"authorization_code": "what the provider calls code", "state": "what the provider calls state"},
)
@limits.guarded
def accept_from_provider(body: dict[str, Any]) -> Response:
    """Sign in with the provider's response. After `code_needed`, repeat the request with a `code`.

    After `link_needed`, which names the `identity`, repeat it with the `login` and `password` of the account
    or the token of its `invitation`.
    """
    provider = _require_provider()
    ticket = _read_ticket(body["state"])
    with record_sign_in(SignInMethod.PROVIDER, login=body.get("login"), device=body["device"]) as attempt:
        identity = _identify(provider, ticket, body["authorization_code"])
        query = SignInByProvider(
            issuer=identity.issuer,
            subject=identity.subject,
            second_factor=identity.second_factor,
            **{name: body.get(name) for name in ("login", "password", "invitation", "code")},
        )
        try:
            found = send_query(query, timeout_s=PASSWORD_TIMEOUT_S)
        except RemoteRefusal as refusal:
            if refusal.code == "link_needed":
                refusal.fields["identity"] = identity.name
            raise
        attempt.admit(found)
    return start_session(found, body["device"], lock_when_idle=body.get("lock_when_idle", False))


def _identify(provider: IdentityProvider, ticket: Ticket, authorization_code: str) -> Identity:
    """Return the identity that the provider has verified.

    Raises: ProviderUnavailable, IdentityNotVerified, NoFreshSignIn.
    """
    identity = ticket.identity or provider.identify(ticket, authorization_code)
    ticket = msgspec.structs.replace(ticket, identity=identity)

    @after_this_request
    def keep(response: Response) -> Response:
        # The provider accepts its code only once, so keep the verified identity for a repeated request.
        return (
            _delete_ticket_cookie(response)
            if response.status_code == HTTPStatus.CREATED
            else _set_ticket_cookie(response, ticket)
        )

    return identity


def _require_provider() -> IdentityProvider:
    """Return the provider. Raises: NotFound if there is none."""
    provider = app_services().provider
    if provider is None:
        raise NotFound("this district has no identity provider")
    return provider


def _read_ticket(state: str) -> Ticket:
    """Return the ticket in the browser's cookie if it matches `state`. Raises: SignInExpired."""
    ticket = app_services().tickets.read(request.cookies.get(_COOKIE, ""))
    if ticket is None or not hmac.compare_digest(ticket.state.encode(), state.encode()):
        raise SignInExpired
    return ticket


def _set_ticket_cookie(response: Response, ticket: Ticket) -> Response:
    response.set_cookie(
        _COOKIE,
        app_services().tickets.sign(ticket),
        max_age=LIFETIME,
        path=f"{PREFIX}{_PATH}",
        secure=app_services().settings.secure_cookies,
        httponly=True,
        samesite="Strict",
    )
    return response


def _delete_ticket_cookie(response: Response) -> Response:
    response.delete_cookie(_COOKIE, path=f"{PREFIX}{_PATH}", httponly=True, samesite="Strict")
    return response
