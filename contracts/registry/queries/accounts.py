"""Queries about staff accounts, passwords and contact channels.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.

Passwords and tokens are only sent by RPC, which is not persistent, and are never logged or kept.
"""

from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.intake.views.notes import Colleagues
from contracts.limits import Code, Cursor, PageSize, described
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.accounts import (
    AccountHistory,
    AccountView,
    DemoLogins,
    Grids,
    InvitationAccepted,
    InvitationIssued,
    LinkBegun,
    OwnContacts,
    RecoveryCodes,
    SecondFactorOffered,
    StaffAccount,
    StaffPage,
    UndeliveredList,
)
from contracts.vocabulary import DeliveryChannel, Role


class CheckPassword(RegistryWritingQuery[AccountView]):
    """The account of the person who signs in. `code` is that of their second factor, if they have one."""

    method: ClassVar[str] = "check_password"
    login: str
    password: str
    code: str | None = None


class ListDemoLogins(RegistryQuery[DemoLogins]):
    """The accounts that a demo offers to whoever opens it: one for each role. A real district has none."""

    method: ClassVar[str] = "demo_logins"


class GetAccount(RegistryQuery[AccountView]):
    """An account, for its owner or an operator."""

    method: ClassVar[str] = "account"
    account_id: UUID


class ListAccounts(RegistryQuery[StaffPage]):
    """A page of the accounts of staff, in the order of their logins."""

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


class NameColleagues(RegistryQuery[Colleagues]):
    """The names of up to a hundred accounts of staff, also of those who have left."""

    method: ClassVar[str] = "name_colleagues"
    account_ids: tuple[UUID, ...]


class ListGrids(RegistryQuery[Grids]):
    """Every grid, with who is in charge of it, from when to when, and who stands in for them."""

    method: ClassVar[str] = "grids"
    community: Code | None = None


class GetStaffAccount(RegistryQuery[StaffAccount]):
    """An account of staff."""

    method: ClassVar[str] = "staff_account"
    account_id: UUID


class GetAccountHistory(RegistryQuery[AccountHistory]):
    """What was done to an account, when and by whom."""

    method: ClassVar[str] = "account_history"
    account_id: UUID


class IssueInvitation(RegistryWritingQuery[InvitationIssued]):
    """Let somebody set a new password by a link that is valid once. The present password ends at once.

    The link leads to the web client at `site`. It is sent to `email` if the cell has a mail server.
    """

    method: ClassVar[str] = "issue_invitation"
    account_id: UUID
    site: str
    email: str | None = None
    remove_second_factor: bool = False


class AcceptInvitation(RegistryWritingQuery[InvitationAccepted]):
    """Set the password of an account by the token of its invitation: what follows `#` in the link."""

    method: ClassVar[str] = "accept_invitation"
    token: str
    password: str


class OfferSecondFactor(RegistryWritingQuery[SecondFactorOffered]):
    """A new secret for an authenticator app. `code` is that of the present second factor, if there is one."""

    method: ClassVar[str] = "offer_second_factor"
    login: str
    password: str
    code: str | None = None


class AcceptSecondFactor(RegistryWritingQuery[RecoveryCodes]):
    """Let the secret that was offered last count from now on, by a code of it."""

    method: ClassVar[str] = "accept_second_factor"
    login: str
    password: str
    code: str


class SignInByProvider(RegistryWritingQuery[AccountView]):
    """The account of somebody whom the district's identity provider has verified.

    `issuer` and `subject` identify the person for good. `login` counts at the first sign-in alone: it names
    the account. With `second_factor`, the provider has checked one; otherwise `code` is that of ours.
    """

    method: ClassVar[str] = "sign_in_by_provider"
    issuer: str
    subject: str
    login: str | None = None
    second_factor: bool = False
    code: str | None = None


class ChangePassword(RegistryWritingQuery[AccountView]):
    """Change the caller's own password."""

    method: ClassVar[str] = "change_password"
    current: str
    new: str


Given = Annotated[str, msgspec.Meta(max_length=512)]


class ListOwnContacts(RegistryQuery[OwnContacts]):
    """How you are reached outside of the system. Only a part of each address is shown."""

    method: ClassVar[str] = "list_own_contacts"


class ListUndelivered(RegistryQuery[UndeliveredList]):
    """Messages that have not arrived in the last seven days, by channel and the vendor's reason."""

    method: ClassVar[str] = "list_undelivered"


class BeginLink(RegistryQuery[LinkBegun]):
    """Begin to link the caller's account with WeChat or WeCom; `site` is the address of the web client."""

    method: ClassVar[str] = "begin_link"
    channel: DeliveryChannel
    site: str


class AcceptLink(RegistryWritingQuery[OwnContacts]):
    """Link the account that WeChat or WeCom names for `authorization_code`."""

    method: ClassVar[str] = "accept_link"
    channel: DeliveryChannel
    authorization_code: Given
    state: Given


class RemoveLink(RegistryWritingQuery[OwnContacts]):
    """Remove what the caller has linked."""

    method: ClassVar[str] = "remove_link"
    channel: DeliveryChannel
