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
    """An account with its roles and its place, which are those of today if it has appointments.

    `shared_phone`: the resident signed in by a phone that others share, without proving who they are.
    `revision` and `last_sign_out` are given when a resident signs in; see `GetSessionStatus`.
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
    revision: int = 0
    last_sign_out: int = 0


class DemoLogin(msgspec.Struct, frozen=True, kw_only=True):
    """An account that a demo offers to whoever opens it."""

    login: str
    password: str
    display_name: str
    role: str


class DemoLogins(msgspec.Struct, frozen=True, kw_only=True):
    """The accounts that a demo offers, one for each role; a real district has none."""

    items: tuple[DemoLogin, ...]


class AccountState(StrEnum):
    """Whether somebody can sign in."""

    INVITED = "invited"  # 已邀请: has not set a password yet
    ACTIVE = "active"  # 在用
    CLOSED = "closed"  # 已停用


class MailState(StrEnum):
    """What became of the e-mail with an invitation."""

    WAITING = "waiting"  # 待发送
    ACCEPTED = "accepted"  # 已发出: by the mail server
    UNKNOWN = "unknown"  # 不确定: it may have arrived
    FAILED = "failed"  # 未送达


class AccountAction(StrEnum):
    """What was done to an account."""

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

    `signed_in` says whether its owner has ever signed in with a password. `mail` is about the e-mail with an
    open invitation, null if there is none.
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


class InvitationIssued(msgspec.Struct, frozen=True, kw_only=True):
    """An invitation. Whoever opens its link sets the password of the account.

    `link` is shown only here, also as a picture `qr` (a data URL). Both are null if it was sent by e-mail.
    """

    link: str | None
    qr: str | None
    expires_at: datetime


class InvitationAccepted(msgspec.Struct, frozen=True, kw_only=True):
    """The login with which somebody can sign in now."""

    login: str
    display_name: str


class SecondFactorOffered(msgspec.Struct, frozen=True, kw_only=True):
    """The secret of a new second factor, which counts once a code of it has been entered.

    An authenticator app reads it from the picture `qr` (a data URL), from `uri`, or typed in.
    """

    secret: str
    uri: str
    qr: str


class RecoveryCodes(msgspec.Struct, frozen=True, kw_only=True):
    """Codes for a lost phone, each valid once. They are shown only here, and replace earlier ones."""

    codes: tuple[str, ...]


class AccountEntry(msgspec.Struct, frozen=True, kw_only=True):
    """What was done to an account, when (real time), and by whom: an account, or `system`.

    `appointments` are those after a change. `other` is the account that took over or from which work came.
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
    """A grid worker and the days on which they are in charge of a grid, both included.

    Without them, it has always been so or has no end.
    """

    account_id: UUID
    name: str
    first_day: date | None = None
    last_day: date | None = None
    stands_in: Annotated[bool, described("They have a grid of their own, and look after this one too.")] = (
        False
    )


class GridView(msgspec.Struct, frozen=True, kw_only=True):
    """A grid with those who are in charge of it now or will be, the first ones first."""

    code: str
    name_zh: str
    name_en: str
    community: str
    in_charge: tuple[InCharge, ...]


class Grids(msgspec.Struct, frozen=True, kw_only=True):
    """Every grid that exists today, in the order of its code."""

    items: tuple[GridView, ...]


class ContactView(msgspec.Struct, frozen=True, kw_only=True):
    """A way to reach the caller; of `address` only a part is shown, and nothing of a WeChat account."""

    channel: DeliveryChannel
    address: str | None


class OwnContacts(msgspec.Struct, frozen=True, kw_only=True):
    """How the caller is reached; `linkable` are the accounts that they can link by themselves."""

    items: tuple[ContactView, ...]
    linkable: tuple[DeliveryChannel, ...]


class Undelivered(msgspec.Struct, frozen=True, kw_only=True):
    """Messages of one channel that have not arrived, or may not have, for one reason of its vendor.

    `case_number` is that of the latest, if it was about a case.
    """

    channel: DeliveryChannel
    state: str
    reason: str
    count: int
    last_at: datetime
    case_number: str | None


class UndeliveredList(msgspec.Struct, frozen=True, kw_only=True):
    """What has not been delivered in the last seven days, the most frequent reasons first."""

    items: tuple[Undelivered, ...]


class LinkBegun(msgspec.Struct, frozen=True, kw_only=True):
    """`url` asks WeChat or WeCom who is there; it only works in their own browser."""

    url: str
