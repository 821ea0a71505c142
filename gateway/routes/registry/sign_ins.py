"""Recording the sign-ins of staff, and reading the records."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

from flask import Response, request

from chassis.refusal import Refusal
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.registry.queries.accounts import GetLoginOwner
from contracts.registry.views.accounts import AccountView
from contracts.vocabulary import Role
from gateway.app_services import app_services, send_query
from gateway.auth.access import only
from gateway.auth.desk_rules import normalise_address
from gateway.auth.sign_ins import SUCCEEDED, SignInFilter, SignInMethod, SignInPage, SignInRecord
from gateway.http.responses import answer
from gateway.routing import desks
from gateway.routing.routes import Routes
from gateway.schemas.bodies import SignInSearch

routes = Routes("sign-ins", "The log of staff sign-ins.")

# Usual steps of a sign-in, and faults of the system.
_NO_FAILURES = frozenset(
    {"code_needed", "link_needed", "unavailable", "expired", "internal", "provider_unavailable"}
)


@routes.view(
    "POST",
    "/sign-ins/search",
    only(Role.OPERATOR, Role.INSPECTOR),
    body=SignInSearch,
    answer=SignInPage,
    keyed=False,
    problems=("malformed_cursor",),
    example={"q": "zhang.san", "failed": True},
)
def search_sign_ins(body: dict[str, Any]) -> Response:
    """Return the sign-ins of staff and the failed attempts of the last year, newest first."""
    return answer(app_services().sign_ins.search(SignInFilter(**body)))


class SignInAttempt:
    """The credentials of the current request, as far as they are recorded."""

    def __init__(self, method: SignInMethod, login: str | None, device: str | None) -> None:
        self._login = login
        self._method = method
        self._device = device
        self._account: AccountView | None = None

    def admit(self, account: AccountView) -> None:
        """Note which account was authenticated, and check its address. Raises: AddressNotAllowed."""
        self._account = account
        desks.check_address(account.roles, request)

    def record(self, outcome: str) -> None:
        """Store the outcome, unless the account is a resident's."""
        account = self._account or self._find_account()
        if account is not None and account.roles == (Role.RESIDENT,):
            return
        app_services().sign_ins.add(
            SignInRecord(
                at=datetime.now(UTC),
                login="" if account is None else account.login,
                display_name="" if account is None else account.display_name,
                address=normalise_address(request.remote_addr or ""),
                device=self._device,
                method=self._method,
                outcome=outcome,
            )
        )

    def _find_account(self) -> AccountView | None:
        try:
            return send_query(GetLoginOwner(login=self._login)) if self._login else None
        except RemoteRefusal, ServiceUnavailable, NoAnswer:
            return None


@contextmanager
def record_sign_in(
    method: SignInMethod, *, login: str | None = None, device: str | None = None
) -> Iterator[SignInAttempt]:
    """Record the outcome of a block that checks credentials."""
    attempt = SignInAttempt(method, login, device)
    try:
        yield attempt
    except (Refusal, RemoteRefusal) as refusal:
        if refusal.code not in _NO_FAILURES:
            attempt.record(refusal.code)
        raise
    attempt.record(SUCCEEDED)
