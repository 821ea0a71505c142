"""Reporting without an account."""

from functools import partial
from typing import Any

from flask import Response
from msgspec.structs import replace

from chassis.principal import GUEST, Principal, require_account_id
from contracts.intake.queries import ListCases
from contracts.registry.queries.privacy import DeleteGuest
from contracts.registry.queries.sessions import GetSessionStatus
from contracts.vocabulary import Role
from gateway.answers import Account, GuestSessionOpened, SessionOpened
from gateway.app_services import app_services, context, principal, send_query
from gateway.auth import limits, lookup_codes
from gateway.auth.access import PUBLIC, RESIDENT
from gateway.auth.session_values import STAFF
from gateway.http.refusals import WrongLookupCode
from gateway.http.responses import answer
from gateway.routes.personal_data import count_open_cases
from gateway.routes.registry.sessions import set_cookie
from gateway.routing.guests import take_turn
from gateway.routing.routes import Routes
from gateway.schemas.bodies import LookupCodeSignIn, NewGuest
from gateway.schemas.derived import body_of

routes = Routes("guests", "Reporting without an account.")

_BY = "lookup_code"


@routes.view(
    "POST",
    "/sessions/guests",
    PUBLIC,
    public_api=True,
    body=NewGuest,
    answer=GuestSessionOpened,
    status=201,
    keyed=False,
    problems=("too_many_requests",),
    headers=("Set-Cookie",),
    example={},
)
@limits.guarded
def open_guest_session(body: dict[str, Any]) -> Response:
    """Open a session for somebody who leaves no phone number. It can only report and follow its reports."""
    take_turn()
    code = lookup_codes.generate_code()
    return _open(_build_guest_account(code), body["device"], GuestSessionOpened, lookup_code=code)


@routes.view(
    "POST",
    "/sessions/lookup",
    PUBLIC,
    public_api=True,
    body=LookupCodeSignIn,
    answer=SessionOpened,
    status=201,
    keyed=False,
    problems=("wrong_lookup_code", "too_many_requests"),
    headers=("Set-Cookie",),
    example={"lookup_code": "7K2M-9QXD-40BA-TR6E"},
)
@limits.guarded
def open_lookup_session(body: dict[str, Any]) -> Response:
    """Sign a guest in again by the lookup code under which they have reported, unless they are deleted."""
    take_turn()
    account = _build_guest_account(body["lookup_code"])
    guest = Principal(subject=account.account_id, roles=frozenset(account.roles), scope={GUEST: _BY})
    ask = partial(app_services().rpc.query, context=replace(context(), principal=guest))
    if not ask(ListCases(mine=True, limit=1)).items or ask(GetSessionStatus(last_sign_out=0)).end:
        raise WrongLookupCode
    return _open(account, body["device"], SessionOpened)


@routes.view(
    "POST",
    "/me/deletion",
    RESIDENT,
    public_api=True,
    body=body_of(DeleteGuest, without=("open_cases",)),
    status=204,
    keyed=False,
    problems=("data_still_needed",),
    example={"name": "王小花"},
)
def delete_guest(body: dict[str, Any]) -> Response:
    """As a guest, delete your phone number, and black out your name and numbers in your reports.

    It ends your sessions and cannot be undone. It is refused while one of your reports is not settled.
    """
    guest = principal()
    # Anybody can open such sessions without limit, and nothing is stored of one that has not reported.
    if guest.scope.get(GUEST) != _BY or send_query(ListCases(mine=True, limit=1)).items:
        send_query(
            DeleteGuest(**body, open_cases=count_open_cases(require_account_id(guest), confidential=True))
        )
        app_services().erasure_signal.send()
    app_services().sessions.close_account(guest.subject)
    return Response(status=204)


def _build_guest_account(code: str) -> Account:
    return Account(
        account_id=str(lookup_codes.derive_account_id(code)),
        display_name="访客",
        roles=(Role.RESIDENT,),
        community=None,
        grid=None,
        department=None,
        guest=_BY,
    )


def _open(account: Account, device: str | None, opened: type[SessionOpened], **more: Any) -> Response:
    token, session = app_services().sessions.open(account=account, kind=STAFF, device=device)
    response = answer(opened(token=token, expires_at=session.expires_at, account=account, **more), status=201)
    set_cookie(response, token, session)
    return response
