"""The accounts of staff, for operators; invitations, and the caller's own password."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from uuid import UUID

from flask import Response

from chassis.rpc_client import NoAnswer
from contracts.registry.commands.accounts import ChangeAccount, CloseAccount, InviteAccount
from contracts.registry.queries.accounts import (
    AcceptInvitation,
    AcceptSecondFactor,
    ChangePassword,
    GetAccountEmail,
    GetAccountHistory,
    GetInvitee,
    GetStaffAccount,
    IssueInvitation,
    ListAccounts,
    ListGrids,
    OfferSecondFactor,
    SetAccountEmail,
)
from contracts.registry.views.accounts import (
    AccountEmail,
    InvitationAccepted,
    InvitationIssued,
    Invitee,
    RecoveryCodes,
    SecondFactorOffered,
    StaffAccount,
)
from contracts.vocabulary import Role
from gateway.answers import AccountInvited
from gateway.app_services import (
    PASSWORD_TIMEOUT_S,
    app_services,
    caller,
    principal,
    public_url,
    send_command,
    send_query,
)
from gateway.auth import devices, limits
from gateway.auth.access import OPERATOR, PUBLIC, SIGNED_IN, only
from gateway.auth.sign_ins import SignInMethod
from gateway.http.headers import command_id, derived_id
from gateway.http.responses import answer
from gateway.routes.registry.sign_ins import record_sign_in
from gateway.routing.routes import Routes
from gateway.schemas.bodies import (
    EmailAddress,
    InvitationAddress,
    InvitationToken,
    NewAccount,
    NewPassword,
    OwnCredentials,
    PasswordChange,
    SecondFactorCode,
)
from gateway.schemas.derived import body_of

routes = Routes("accounts", "Staff accounts, with their invitations, passwords and second factors.")

_ACCOUNT = "/accounts/<uuid:account_id>"
_APPOINTED = ("unknown_grid", "unknown_department", "key_reused")
_NOT_SIGNED_IN = ("wrong_credentials", "code_needed", "wrong_second_factor", "too_many_requests")
_EXAMPLE = {"roles": ["grid_worker"], "community": "c01", "grid": "c01-g01", "first_day": "2026-07-01"}

routes.query("/grids", ListGrids, only(*(role for role in Role if role is not Role.RESIDENT)))
routes.query("/accounts", ListAccounts, OPERATOR, problems=("malformed_cursor",))
routes.query(f"{_ACCOUNT}/history", GetAccountHistory, OPERATOR, problems=("not_found",))
routes.query(f"{_ACCOUNT}/email", GetAccountEmail, OPERATOR, problems=("not_found",))


@routes.view(
    "POST",
    "/accounts",
    OPERATOR,
    body=NewAccount,
    answer=AccountInvited,
    status=201,
    problems=(*_APPOINTED, "conflict"),
    example={
        "login": "zhang.san",
        "display_name": "张三",
        "appointments": [_EXAMPLE],
        "email": "zhang.san@district.example",
    },
)
def invite_account(body: dict[str, Any]) -> Response:
    """Open an account, and invite its owner to set a password: by e-mail, or by the link that is returned.

    A repeat with the same key returns the same account with a new invitation, which replaces the earlier
    invitation.
    """
    command = command_id(principal().subject)
    email = body.pop("email", None)
    account = send_command(
        InviteAccount(command_id=command, account_id=derived_id(command, "account"), **body)
    )
    invitation = send_query(IssueInvitation(account_id=account.account_id, site=public_url(), email=email))
    invited = AccountInvited(account=account, invitation=invitation)
    return answer(invited, status=201)


@routes.view(
    "POST",
    f"{_ACCOUNT}/invitations",
    OPERATOR,
    body=InvitationAddress,
    answer=InvitationIssued,
    status=201,
    keyed=False,
    problems=("not_found", "account_closed"),
    example={"email": "zhang.san@district.example"},
)
def issue_invitation(body: dict[str, Any], account_id: UUID) -> Response:
    """Invite a user to set a new password. The old password and all sessions are revoked at once."""
    with _end_sessions_afterwards(account_id):
        invitation = send_query(IssueInvitation(account_id=account_id, site=public_url(), **body))
    return answer(invitation, status=201)


@routes.view(
    "PUT",
    f"{_ACCOUNT}/email",
    OPERATOR,
    body=EmailAddress,
    answer=AccountEmail,
    problems=("not_found", "account_closed"),
    example={"email": "zhang.san@district.example"},
)
def set_account_email(body: dict[str, Any], account_id: UUID) -> Response:
    """Set the address at which a member of staff gets messages. The password stays as it is."""
    return answer(send_query(SetAccountEmail(account_id=account_id, **body)))


@routes.view(
    "DELETE", f"{_ACCOUNT}/email", OPERATOR, answer=AccountEmail, problems=("not_found", "account_closed")
)
def remove_account_email(account_id: UUID) -> Response:
    """Stop sending e-mails to a member of staff, and delete the address."""
    return answer(send_query(SetAccountEmail(account_id=account_id, email=None)))


@routes.view(
    "POST",
    f"{_ACCOUNT}/change",
    OPERATOR,
    body=body_of(ChangeAccount, without=("command_id", "account_id")),
    answer=StaffAccount,
    problems=(*_APPOINTED, "not_found", "account_closed", "last_operator", "conflict"),
    example={"appointments": [_EXAMPLE]},
)
def change_account(body: dict[str, Any], account_id: UUID) -> Response:
    """Change the name of an account, or replace its appointments. Omitted fields are unchanged.

    Open sessions have the new roles within two seconds.
    """
    command = ChangeAccount(command_id=command_id(principal().subject), account_id=account_id, **body)
    with _end_sessions_afterwards(account_id, only_if_unknown=True):
        changed = send_command(command)
    update_sessions(changed)
    return answer(changed)


@routes.view(
    "POST",
    f"{_ACCOUNT}/close",
    OPERATOR,
    body=body_of(CloseAccount, without=("command_id", "account_id")),
    answer=StaffAccount,
    problems=(
        "not_found",
        "conflict",
        "account_closed",
        "last_operator",
        "place_unattended",
        "successor_elsewhere",
        "successor_not_appointed",
        "key_reused",
    ),
    example={"successor": "0b9f7f0e-6f0e-4b0c-8f3e-0d6a1f0f7c11"},
)
def close_account(body: dict[str, Any], account_id: UUID) -> Response:
    """Close the account of somebody who has left, and end its sessions. It cannot be opened again.

    The successor must hold its present and future appointments, except that of an operator, or be given them
    by `appoint`. Without a successor, this is refused if nobody else has the same role at the same place,
    unless `unattended` is set.
    """
    command = CloseAccount(command_id=command_id(principal().subject), account_id=account_id, **body)
    with _end_sessions_afterwards(account_id, only_if_unknown=True):
        closed = send_command(command)
    app_services().sessions.close_account(str(account_id))
    if command.successor is not None:
        update_sessions(send_query(GetStaffAccount(account_id=command.successor)))
    return answer(closed)


@routes.view(
    "POST",
    "/invitations/preview",
    PUBLIC,
    public_api=True,
    body=InvitationToken,
    answer=Invitee,
    keyed=False,
    problems=("not_found", "too_many_requests"),
    example={"token": "what follows # in the link"},
)
@limits.guarded
def preview_invitation(body: dict[str, Any]) -> Response:
    """Return whose account an invitation is for, without using it up.

    One that is mistyped, used, replaced or expired is not found.
    """
    return answer(send_query(GetInvitee(**body)))


@routes.view(
    "POST",
    "/invitations/accept",
    PUBLIC,
    public_api=True,
    body=NewPassword,
    answer=InvitationAccepted,
    keyed=False,
    problems=("wrong_invitation", "too_many_requests"),
    example={"token": "what follows # in the link", "password": "a long password"},
)
@limits.guarded
def accept_invitation(body: dict[str, Any]) -> Response:
    """Set a password by the token of an invitation. Then sign in with the login that is returned."""
    return answer(send_query(AcceptInvitation(**body), timeout_s=PASSWORD_TIMEOUT_S))


@routes.view(
    "POST",
    "/me/password",
    SIGNED_IN,
    public_api=True,
    body=PasswordChange,
    status=204,
    keyed=False,
    problems=("wrong_password", "not_found", "too_many_requests"),
    example={"current": "the present password", "new": "another long password"},
)
@limits.guarded
def change_password(body: dict[str, Any]) -> Response:
    """Change your own password. Your other sessions end."""
    send_query(ChangePassword(**body), timeout_s=PASSWORD_TIMEOUT_S)
    devices.end_others(app_services().sessions, caller().session)
    return Response(status=204)


@routes.view(
    "POST",
    "/second-factor",
    PUBLIC,
    public_api=True,
    body=OwnCredentials,
    answer=SecondFactorOffered,
    keyed=False,
    problems=_NOT_SIGNED_IN,
    example={"login": "zhang.san", "password": "a long password"},
)
@limits.guarded
def offer_second_factor(body: dict[str, Any]) -> Response:
    """Return the secret for an authenticator app. It takes effect once one of its codes is accepted."""
    with record_sign_in(SignInMethod.SECOND_FACTOR_SETUP, login=body["login"]):
        return answer(send_query(OfferSecondFactor(**body), timeout_s=PASSWORD_TIMEOUT_S))


@routes.view(
    "POST",
    "/second-factor/accept",
    PUBLIC,
    public_api=True,
    body=SecondFactorCode,
    answer=RecoveryCodes,
    keyed=False,
    problems=_NOT_SIGNED_IN,
    example={"login": "zhang.san", "password": "a long password", "code": "042137"},
)
@limits.guarded
def accept_second_factor(body: dict[str, Any]) -> Response:
    """Activate the new authenticator app, and return recovery codes in case it is lost."""
    with record_sign_in(SignInMethod.SECOND_FACTOR_SETUP, login=body["login"]):
        return answer(send_query(AcceptSecondFactor(**body), timeout_s=PASSWORD_TIMEOUT_S))


def update_sessions(account: StaffAccount) -> None:
    """Apply an account's appointments to its open sessions."""
    app_services().sessions.appoint(
        str(account.account_id), display_name=account.display_name, appointments=account.appointments
    )


@contextmanager
def _end_sessions_afterwards(account_id: UUID, *, only_if_unknown: bool = False) -> Iterator[None]:
    """End an account's sessions after a change, even if the outcome of the change is unknown."""
    try:
        yield
    except NoAnswer:
        app_services().sessions.revoke_staff(str(account_id))
        raise
    if not only_if_unknown:
        app_services().sessions.revoke_staff(str(account_id))
