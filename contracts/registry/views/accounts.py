"""Views of staff accounts, passwords and contact channels."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.appointments import Appointment
from contracts.limits import described
from contracts.vocabulary import DeliveryChannel


class AccountView(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An account with its roles and place as of today.

    `shared_phone` means that the resident signed in with a shared phone, without proving their identity.
    `shares_number` means that their number is on record for others too, however they signed in.
    `revision` and `last_sign_out` are given when a resident signs in; see `GetSessionStatus`. A guest is not
    on the register. `phone_unconfirmed_since` is when staff entered a number that is still unconfirmed.
    """

    account_id: UUID
    login: str
    display_name: str
    roles: tuple[str, ...]
    community: str | None
    grid: str | None
    department: str | None
    appointments: tuple[Appointment, ...] = ()
    shared_phone: bool = False
    shares_number: bool = False
    revision: int = 0
    last_sign_out: int = 0
    is_guest: bool = False
    phone_unconfirmed_since: datetime | None = None


class DemoLogin(msgspec.Struct, frozen=True, kw_only=True):
    """A public account of a demo."""

    login: str
    password: str
    display_name: str
    role: str


class DemoLogins(msgspec.Struct, frozen=True, kw_only=True):
    """The accounts that a demo offers, one for each role; a real district has none."""

    items: tuple[DemoLogin, ...]


class AccountState(StrEnum):
    """Whether an account is invited, active or closed."""

    INVITED = "invited"  # 已邀请: has not set a password yet
    ACTIVE = "active"  # 在用
    CLOSED = "closed"  # 已停用


class MailState(StrEnum):
    """The delivery state of an invitation's e-mail."""

    WAITING = "waiting"  # 待发送
    ACCEPTED = "accepted"  # 已发出: by the mail server
    UNKNOWN = "unknown"  # 不确定: it may have arrived
    FAILED = "failed"  # 未送达


class AccountAction(StrEnum):
    """The kind of an entry in an account's history."""

    OPENED = "opened"  # 开通
    INVITED = "invited"  # 邀请: also after a password was lost
    PASSWORD_SET = "password_set"  # 设定密码  # noqa: S105 - what was done, no password
    PASSWORD_CHANGED = "password_changed"  # 修改密码  # noqa: S105 - as above
    CHANGED = "changed"  # 变更
    SECOND_FACTOR_SET = "second_factor_set"  # 设置动态验证码
    SECOND_FACTOR_REMOVED = "second_factor_removed"  # 取消动态验证码
    IDENTITY_LINKED = "identity_linked"  # 关联统一身份认证
    IDENTITY_REMOVED = "identity_removed"  # 取消关联统一身份认证
    TOOK_OVER = "took_over"  # 接手
    CLOSED = "closed"  # 停用


class StaffAccount(msgspec.Struct, frozen=True, kw_only=True):
    """An account as an administrator sees it. `roles` and the places are those of today.

    `signed_in` says whether its owner has ever signed in with a password. `mail` describes the e-mail that
    carries an open invitation, and is null if there is no such e-mail.
    """

    account_id: UUID
    login: str
    display_name: str
    state: AccountState
    roles: tuple[str, ...]
    community: str | None
    grid: str | None
    department: str | None
    appointments: tuple[Appointment, ...]
    closed_at: datetime | None
    second_factor: bool = False
    signed_in: bool = True
    mail: MailState | None = None


class StaffPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of accounts, in the order of their logins."""

    items: tuple[StaffAccount, ...]
    next_cursor: str | None


class AccountEmail(msgspec.Struct, frozen=True, kw_only=True):
    """The address at which a member of staff gets messages, or null.

    No e-mail is sent unless `has_mail_server` is true.
    """

    email: str | None
    has_mail_server: bool


class InvitationIssued(msgspec.Struct, frozen=True, kw_only=True):
    """An invitation. Whoever opens its link sets the password of the account.

    `link` is shown only here, also as a picture `qr` (a data URL). Both are null if it was sent by e-mail.
    """

    link: str | None
    qr: str | None
    expires_at: datetime


class Invitee(msgspec.Struct, frozen=True, kw_only=True):
    """Whose account an invitation is for."""

    login: str
    display_name: str


class InvitationAccepted(msgspec.Struct, frozen=True, kw_only=True):
    """The login with which the invited person can now sign in."""

    login: str
    display_name: str


class SecondFactorOffered(msgspec.Struct, frozen=True, kw_only=True):
    """The secret of a new second factor, which becomes active once it is confirmed with a code.

    An authenticator app reads it from the picture `qr` (a data URL), from `uri`, or typed in.
    """

    secret: str
    uri: str
    qr: str


class RecoveryCodes(msgspec.Struct, frozen=True, kw_only=True):
    """Codes for a lost phone, each valid once. They are shown only here, and replace earlier ones."""

    codes: tuple[str, ...]


class AccountEntry(msgspec.Struct, frozen=True, kw_only=True):
    """A change to an account, its time (real time) and its author: an account id or `system`.

    `appointments` are those after the change. `other` is the successor, or the account whose work was taken
    over.
    """

    at: datetime
    by: str
    action: AccountAction
    appointments: tuple[Appointment, ...] | None = None
    other: UUID | None = None


class AccountHistory(msgspec.Struct, frozen=True, kw_only=True):
    """The newest two hundred entries, newest first."""

    items: tuple[AccountEntry, ...]


class InCharge(msgspec.Struct, frozen=True, kw_only=True):
    """A grid worker and the period in which they are in charge of a grid.

    Both days are inclusive; a missing one leaves that end open.
    """

    account_id: UUID
    name: str
    first_day: date | None = None
    last_day: date | None = None
    stands_in: Annotated[bool, described("They have a grid of their own, and look after this one too.")] = (
        False
    )


class CoverReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The grid whose cover a command has changed."""

    grid: str


class GridView(msgspec.Struct, frozen=True, kw_only=True):
    """A grid with its current and future grid workers, earliest first and stand-ins last."""

    code: str
    name_zh: str
    name_en: str
    community: str
    in_charge: tuple[InCharge, ...]


class Grids(msgspec.Struct, frozen=True, kw_only=True):
    """Every grid that exists today, ordered by code."""

    items: tuple[GridView, ...]


class ContactView(msgspec.Struct, frozen=True, kw_only=True):
    """A channel that reaches the caller. `address` is partly masked, and omitted for WeChat."""

    channel: DeliveryChannel
    address: str | None


class OwnContacts(msgspec.Struct, frozen=True, kw_only=True):
    """The caller's contact channels.

    `linkable` are the channels that the caller can link without help, and `connected` are all channels that
    the district has set up. Just after linking WeChat, `must_follow` says that the caller does not follow the
    official account yet.
    """

    items: tuple[ContactView, ...]
    linkable: tuple[DeliveryChannel, ...]
    connected: tuple[DeliveryChannel, ...] = ()
    must_follow: bool = False


class VendorAnswer(msgspec.Struct, frozen=True, kw_only=True):
    """What a vendor has answered to a test message: its `reason` for a refusal, or its `receipt`."""

    state: str
    reason: str
    receipt: str


class Undelivered(msgspec.Struct, frozen=True, kw_only=True):
    """The undelivered or unconfirmed messages of one channel that share a vendor's reason.

    `case_number` belongs to the latest of them, if it was about a case.
    """

    channel: DeliveryChannel
    state: str
    reason: str
    count: int
    last_at: datetime
    case_number: str | None


class UndeliveredList(msgspec.Struct, frozen=True, kw_only=True):
    """The undelivered messages of the last seven days, most frequent reasons first."""

    items: tuple[Undelivered, ...]


class LinkBegun(msgspec.Struct, frozen=True, kw_only=True):
    """The authorization `url` of WeChat or WeCom, which works only in that app's built-in browser."""

    url: str
