"""Signing in and out."""

from typing import Any
from uuid import UUID

from flask import Response, request
from msgspec import UNSET

from contracts.registry.queries.accounts import CheckPassword, ListDemoLogins
from contracts.registry.queries.sessions import (
    GetCodeDelivery,
    HandOutWindowCode,
    ListPhoneHolders,
    RequestCode,
    SignInByCode,
    SignInByWechat,
    SignInByWindowCode,
)
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.people import CodeRequested, PhoneHolders
from contracts.registry.views.sessions import WindowCode
from contracts.vocabulary import Role
from gateway.answers import Account, Me, SessionOpened
from gateway.app_services import PASSWORD_TIMEOUT_S, app_services, caller, client_address, send_query
from gateway.auth import devices, limits
from gateway.auth.access import PUBLIC, SIGNED_IN, only
from gateway.auth.devices import DeviceSessions
from gateway.auth.session_values import STAFF, Session
from gateway.auth.sign_ins import SignInMethod
from gateway.http.responses import answer
from gateway.routes.registry.sign_ins import record_sign_in
from gateway.routing.authentication import COOKIE, find_browser_caller
from gateway.routing.routes import Routes
from gateway.schemas.bodies import (
    CodeRequest,
    CodeSignIn,
    Credentials,
    OneTimeCode,
    WechatSignIn,
    WindowCodeSignIn,
)

routes = Routes("sessions", "Signing in and out.")

routes.query("/sessions/demo", ListDemoLogins, PUBLIC)
routes.query("/sessions/code-delivery", GetCodeDelivery, PUBLIC, public_api=True)


@routes.view(
    "POST",
    "/sessions",
    PUBLIC,
    public_api=True,
    body=Credentials,
    answer=SessionOpened,
    status=201,
    keyed=False,
    problems=(
        "wrong_credentials",
        "code_needed",
        "wrong_second_factor",
        "second_factor_needed",
        "no_role_today",
        "address_not_allowed",
        "too_many_requests",
    ),
    headers=("Set-Cookie",),
    example={"login": "worker-c01-g01", "password": "a long password"},
)
@limits.guarded
def open_session(credentials: dict[str, Any]) -> Response:
    """Sign in with login and password.

    Only this answer has the token. Programs send it as `Authorization: Bearer`; browsers use the cookie.
    """
    device, lock_when_idle = credentials.pop("device"), credentials.pop("lock_when_idle", False)
    with record_sign_in(SignInMethod.PASSWORD, login=credentials["login"], device=device) as attempt:
        found = send_query(CheckPassword(**credentials), timeout_s=PASSWORD_TIMEOUT_S)
        attempt.admit(found)
    return start_session(found, device, lock_when_idle=lock_when_idle)


@routes.view(
    "POST",
    "/sessions/codes",
    PUBLIC,
    public_api=True,
    body=CodeRequest,
    answer=CodeRequested,
    status=202,
    keyed=False,
    problems=("too_many_requests", "no_more_codes"),
    example={"phone": "12000000000"},
)
@limits.guarded
def request_code(body: dict[str, Any]) -> Response:
    """Send a one-time code to a resident's phone or any mobile, at most ten a day.

    It is valid for ten minutes and five attempts. The answer is the same whether the phone is known or not.
    """
    return answer(send_query(RequestCode(**body, address=client_address())), status=202)


@routes.view(
    "POST",
    "/sessions/residents/persons",
    PUBLIC,
    public_api=True,
    body=OneTimeCode,
    answer=PhoneHolders,
    keyed=False,
    problems=("wrong_code", "too_many_requests"),
    example={"request_id": "0b9f7f0e-6f0e-4b0c-8f3e-0d6a1f0f7c11", "code": "042137"},
)
@limits.guarded
def list_phone_holders(body: dict[str, Any]) -> Response:
    """Return who can sign in by a one-time code, if several people share the phone. The code stays valid."""
    return answer(send_query(ListPhoneHolders(**body)))


@routes.view(
    "POST",
    "/sessions/residents",
    PUBLIC,
    public_api=True,
    body=CodeSignIn,
    answer=SessionOpened,
    status=201,
    keyed=False,
    problems=(
        "wrong_code",
        "wrong_proof",
        "proof_needed",
        "several_persons",
        "no_guest_reports",
        "too_many_requests",
    ),
    headers=("Set-Cookie",),
    example={"request_id": "0b9f7f0e-6f0e-4b0c-8f3e-0d6a1f0f7c11", "code": "042137"},
)
@limits.guarded
def open_residents_session(body: dict[str, Any]) -> Response:
    """Sign a resident in by a one-time code. The first time, their account is opened.

    Where several people share the phone, `person_id` says who signs in. A number that is not on the
    register signs in as a guest.
    """
    device = body.pop("device")
    return start_session(send_query(SignInByCode(**body)), device)


@routes.view(
    "POST",
    "/people/<uuid:person_id>/window-codes",
    only(Role.CLERK, Role.COMMITTEE, Role.DISPATCHER, Role.INSPECTOR),
    answer=WindowCode,
    status=201,
    keyed=False,
    problems=("not_found",),
)
def hand_out_window_code(person_id: UUID) -> Response:
    """Create a sign-in code for a person at the service window or the guidance centre.

    The person's earlier code becomes invalid. The request is logged.
    """
    return answer(send_query(HandOutWindowCode(person_id=person_id)), status=201)


@routes.view(
    "POST",
    "/sessions/window",
    PUBLIC,
    public_api=True,
    body=WindowCodeSignIn,
    answer=SessionOpened,
    status=201,
    keyed=False,
    problems=("wrong_code", "too_many_requests"),
    headers=("Set-Cookie",),
    example={"code": "042137965508"},
)
@limits.guarded
def open_window_session(body: dict[str, Any]) -> Response:
    """Sign a resident in by a window code. The session can only report and follow reports."""
    found = send_query(SignInByWindowCode(code=body["code"]))
    return start_session(found, body["device"], by_window_code=True)


@routes.view(
    "POST",
    "/sessions/wechat",
    PUBLIC,
    public_api=True,
    body=WechatSignIn,
    answer=SessionOpened,
    status=201,
    keyed=False,
    problems=("not_linked", "too_many_requests"),
    headers=("Set-Cookie",),
    example={"authorization_code": "what WeChat calls code"},
)
@limits.guarded
def open_wechat_session(body: dict[str, Any]) -> Response:
    """Sign in a resident who has linked WeChat. The caller has to compare WeChat's `state` with its own."""
    asked = SignInByWechat(authorization_code=body["authorization_code"])
    return start_session(send_query(asked), body["device"])


@routes.view("GET", "/me", SIGNED_IN, public_api=True, answer=Me)
def who_am_i() -> Response:
    """Return the account that is signed in, with its roles and its place."""
    session = caller().session
    account = app_services().sessions.add_street(session.account())
    response = answer(Me(kind=session.kind, expires_at=session.expires_at, account=account))
    if COOKIE in request.cookies and "Authorization" not in request.headers:
        set_cookie(response, request.cookies[COOKIE], session)
    return response


@routes.view("GET", "/me/sessions", SIGNED_IN, public_api=True, answer=DeviceSessions)
def own_sessions() -> Response:
    """Return your open sessions, with the names of their devices."""
    return answer(devices.list_sessions(app_services().sessions, caller().session))


@routes.view("DELETE", "/me/sessions", SIGNED_IN, public_api=True, status=204)
def end_other_sessions() -> Response:
    """End all your sessions except this one. Their tokens can still be accepted for two seconds."""
    devices.end_others(app_services().sessions, caller().session)
    return Response(status=204)


@routes.view(
    "DELETE",
    "/me/sessions/<uuid:session_id>",
    SIGNED_IN,
    public_api=True,
    status=204,
    problems=("not_found",),
)
def end_own_session(session_id: UUID) -> Response:
    """End one of your sessions. Its token can still be accepted for two seconds."""
    devices.end(app_services().sessions, caller().session, session_id)
    return Response(status=204)


@routes.view("DELETE", "/sessions/current", SIGNED_IN, public_api=True, status=204)
def end_session() -> Response:
    """Sign out. The token can still be accepted for two seconds."""
    app_services().sessions.revoke(caller().session)
    response = Response(status=204)
    if COOKIE in request.cookies:
        response.delete_cookie(COOKIE, path="/api/", httponly=True, samesite="Strict")
    return response


def start_session(
    found: AccountView, device: str | None, *, by_window_code: bool = False, lock_when_idle: bool = False
) -> Response:
    """Open a session for an account, and return it as the response.

    If the browser has a locked session, that session is revoked. If it has a session of the same resident,
    for example one from before an identity check, the new session can open the same private matters.
    """
    account = Account(
        account_id=str(found.account_id),
        display_name=found.display_name,
        roles=found.roles,
        community=found.community,
        grid=found.grid,
        department=found.department,
        # The services refuse an unproven resident's ballots and data too.
        shared_phone=found.shared_phone or by_window_code,
        shares_number=(found.shares_number and not by_window_code) or UNSET,
        by_window_code=by_window_code or UNSET,
        guest="phone" if found.is_guest else UNSET,
        phone_unconfirmed_since=found.phone_unconfirmed_since or UNSET,
    )
    token, session = app_services().sessions.open(
        account=account,
        kind=STAFF,
        device=device,
        appointments=found.appointments,
        revision=found.revision,
        last_sign_out=found.last_sign_out,
        idle_limit=app_services().desk_rules.get_idle_limit(found.roles) if lock_when_idle else None,
    )
    earlier = find_browser_caller(request)
    if earlier is not None and earlier.session.is_locked:
        app_services().sessions.revoke(earlier.session)
    elif earlier is not None and account.shares_number and earlier.principal.subject == account.account_id:
        app_services().sessions.add_private_cases(session, earlier.principal.private_cases or ())
    account = app_services().sessions.add_street(account)
    opened = SessionOpened(
        token=token, expires_at=session.expires_at, account=account, locks_at=session.locks_at or UNSET
    )
    response = answer(opened, status=201)
    set_cookie(response, token, session)
    return response


def set_cookie(response: Response, token: str, session: Session) -> None:
    """Give a browser the token of its session."""
    response.set_cookie(
        COOKIE,
        token,
        expires=session.expires_at,
        path="/api/",
        secure=app_services().settings.secure_cookies,
        httponly=True,
        samesite="Strict",
    )
