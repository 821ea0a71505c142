"""Views of residents' sessions."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.registry.views.accounts import AccountView


class SignOutCause(StrEnum):
    """Why a person was signed out on every device."""

    PHONE_CHANGED = "phone_changed"
    DIED = "died"
    LEFT = "left"
    REQUESTED = "requested"


class SessionEnd(StrEnum):
    """Why a session was ended: its person was signed out everywhere, or its account was closed for good."""

    SIGNED_OUT = "signed_out"
    CLOSED = "closed"


class SessionStatus(msgspec.Struct, frozen=True, kw_only=True):
    """A resident's session as of `revision`: the reason why it ended or, if still valid, its account."""

    revision: int
    end: SessionEnd | None = None
    account: AccountView | None = None


class SignOutView(msgspec.Struct, frozen=True, kw_only=True):
    """A sign-out: when (real time), why, and the account and name of the member of staff who caused it."""

    at: datetime
    cause: SignOutCause
    signed_out_by: str
    name: str | None


class SignOuts(msgspec.Struct, frozen=True, kw_only=True):
    """The newest hundred sign-outs, newest first."""

    items: tuple[SignOutView, ...]


class SignedOut(msgspec.Struct, frozen=True, kw_only=True):
    """The person who was signed out."""

    person_id: UUID


class WindowCode(msgspec.Struct, frozen=True, kw_only=True):
    """A code of twelve digits with which a resident signs in once. The code is shown only here."""

    code: str
    valid_minutes: int


class CodeDelivery(msgspec.Struct, frozen=True, kw_only=True):
    """Whether codes can be sent to phones. If not, residents get one at the window.

    With a `wechat_app_id`, residents who have linked WeChat can sign in by its web authorization.
    """

    by_phone: bool
    wechat_app_id: str | None = None
