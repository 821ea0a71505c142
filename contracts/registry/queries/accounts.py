"""Queries about staff accounts, passwords and contact channels.

Passwords, tokens and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.intake.views.notes import Colleagues
from contracts.limits import Code, Cursor, PageSize, described
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.accounts import (
    AccountEmail,
    AccountHistory,
    AccountView,
    DemoLogins,
    Grids,
    InvitationAccepted,
    InvitationIssued,
    Invitee,
    LinkBegun,
    OwnContacts,
    RecoveryCodes,
    SecondFactorOffered,
    StaffAccount,
    StaffPage,
    UndeliveredList,
    VendorAnswer,
)
from contracts.vocabulary import DeliveryChannel, Role


class CheckPassword(RegistryWritingQuery[AccountView]):
    """Sign in with a password and return the account. `code` is the second-factor code, if one is set up."""

    method: ClassVar[str] = "check_password"
    login: str
    password: str
    code: str | None = None


class ListDemoLogins(RegistryQuery[DemoLogins]):
    """The public accounts of a demo, one for each role. A real district has none."""

    method: ClassVar[str] = "demo_logins"


class GetLoginOwner(RegistryQuery[AccountView]):
    """The account that has a login, for the gateway's record of a failed sign-in. No route offers it."""

    method: ClassVar[str] = "login_owner"
    login: str


class GetAccount(RegistryQuery[AccountView]):
    """An account, for its owner or an operator."""

    method: ClassVar[str] = "account"
    account_id: UUID


class ListAccounts(RegistryQuery[StaffPage]):
    """A page of staff accounts, ordered by login."""

    method: ClassVar[str] = "list_accounts"
    role: Annotated[Role | None, described("Only those who have this role today or will have it.")] = None
    place: Annotated[Code | None, described("Only those of this community, grid or department.")] = None
    closed: Annotated[bool, described("Include closed accounts.")] = False
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListColleagues(RegistryQuery[Colleagues]):
    """The staff who work for the whole district or at a place, and can open its cases."""

    method: ClassVar[str] = "colleagues"
    community: str
    grid: str


class ListDutyCandidates(RegistryQuery[Colleagues]):
    """Those who can be on the duty list: dispatchers and inspectors."""

    method: ClassVar[str] = "duty_candidates"


class ListHandlers(RegistryQuery[Colleagues]):
    """Those who handle the same orders as you today, yourself included."""

    method: ClassVar[str] = "department_colleagues"


class NameColleagues(RegistryQuery[Colleagues]):
    """The names of up to a hundred staff accounts, including closed ones."""

    method: ClassVar[str] = "name_colleagues"
    account_ids: tuple[UUID, ...]


class ListGrids(RegistryQuery[Grids]):
    """Every grid, with its grid workers, their periods and their stand-ins."""

    method: ClassVar[str] = "grids"
    community: Code | None = None


class GetStaffAccount(RegistryQuery[StaffAccount]):
    """A staff account."""

    method: ClassVar[str] = "staff_account"
    account_id: UUID


class GetAccountHistory(RegistryQuery[AccountHistory]):
    """The history of changes to an account, with their times and authors."""

    method: ClassVar[str] = "account_history"
    account_id: UUID


class GetAccountEmail(RegistryQuery[AccountEmail]):
    """The e-mail address at which a member of staff gets messages."""

    method: ClassVar[str] = "account_email"
    account_id: UUID


class SetAccountEmail(RegistryWritingQuery[AccountEmail]):
    """Set the e-mail address at which a member of staff gets messages; null removes it."""

    method: ClassVar[str] = "set_account_email"
    account_id: UUID
    email: str | None


class IssueInvitation(RegistryWritingQuery[InvitationIssued]):
    """Issue a one-time link for setting a new password. The current password is revoked at once.

    The link leads to the web client at `site`. It is sent to `email` if the cell has a mail server.
    """

    method: ClassVar[str] = "issue_invitation"
    account_id: UUID
    site: str
    email: str | None = None
    remove_second_factor: bool = False


class GetInvitee(RegistryQuery[Invitee]):
    """The account that an open invitation is for, found by the invitation's token."""

    method: ClassVar[str] = "invitee"
    token: str


class AcceptInvitation(RegistryWritingQuery[InvitationAccepted]):
    """Set the password of an account by the token of its invitation: what follows `#` in the link."""

    method: ClassVar[str] = "accept_invitation"
    token: str
    password: str


class OfferSecondFactor(RegistryWritingQuery[SecondFactorOffered]):
    """Generate a secret for an authenticator app. `code` is from the current second factor, if any."""

    method: ClassVar[str] = "offer_second_factor"
    login: str
    password: str
    code: str | None = None


class AcceptSecondFactor(RegistryWritingQuery[RecoveryCodes]):
    """Activate the most recently offered secret by entering a code generated from it."""

    method: ClassVar[str] = "accept_second_factor"
    login: str
    password: str
    code: str


class SignInByProvider(RegistryWritingQuery[AccountView]):
    """Sign in a user whom the district's identity provider has verified, and return the account.

    `issuer` and `subject` identify the person permanently. The account's owner links them to it once, with
    `login` and `password` or with the token of an `invitation`. `second_factor` is true if the provider has
    checked a second factor. `code` is the code for the account's own second factor.
    """

    method: ClassVar[str] = "sign_in_by_provider"
    issuer: str
    subject: str
    login: str | None = None
    password: str | None = None
    invitation: str | None = None
    second_factor: bool = False
    code: str | None = None


class ChangePassword(RegistryWritingQuery[AccountView]):
    """Change the caller's own password."""

    method: ClassVar[str] = "change_password"
    current: str
    new: str


Given = Annotated[str, msgspec.Meta(max_length=512)]


class ListOwnContacts(RegistryQuery[OwnContacts]):
    """The external channels on which you can be reached. Addresses are partly masked."""

    method: ClassVar[str] = "list_own_contacts"


class ListUndelivered(RegistryQuery[UndeliveredList]):
    """Messages that have not arrived in the last seven days, by channel and the vendor's reason."""

    method: ClassVar[str] = "list_undelivered"


class BeginLink(RegistryQuery[LinkBegun]):
    """Start linking the caller's account with WeChat or WeCom; `site` is the URL of the web client."""

    method: ClassVar[str] = "begin_link"
    channel: DeliveryChannel
    site: str


class AcceptLink(RegistryWritingQuery[OwnContacts]):
    """Link the account that WeChat or WeCom names for `authorization_code`."""

    method: ClassVar[str] = "accept_link"
    channel: DeliveryChannel
    authorization_code: Given
    state: Given


class SendTestMessage(RegistryWritingQuery[VendorAnswer]):
    """Send a test message `to` a phone or an e-mail address; on WeChat and WeCom, to your own account.

    With `warning`, the message is sent with the template for announcements of danger.
    """

    method: ClassVar[str] = "send_test_message"
    channel: DeliveryChannel
    to: Given | None = None
    warning: bool = False


class RemoveLink(RegistryWritingQuery[OwnContacts]):
    """Remove the caller's link on a channel."""

    method: ClassVar[str] = "remove_link"
    channel: DeliveryChannel
