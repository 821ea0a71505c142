"""Queries about residents' sign-in codes and sessions.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from typing import ClassVar
from uuid import UUID

from contracts.limits import Cursor, PageSize
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.people import CodeRequested, PhoneHolders
from contracts.registry.views.phones import PhoneChanges, SharedPhones
from contracts.registry.views.sessions import CodeDelivery, SessionStatus, SignOuts, WindowCode


class RequestCode(RegistryWritingQuery[CodeRequested]):
    """Send a one-time code to a phone. `address` is the network address that asks for it."""

    method: ClassVar[str] = "request_code"
    phone: str
    address: str = ""


class SignInByCode(RegistryWritingQuery[AccountView]):
    """Sign a resident in with a one-time code, and return the account."""

    method: ClassVar[str] = "sign_in_by_code"
    request_id: UUID
    code: str
    person_id: UUID | None = None
    id_number_end: str | None = None
    as_guest: bool = False


class ListPhoneHolders(RegistryWritingQuery[PhoneHolders]):
    """The residents who share the phone that a one-time code was sent to.

    The query counts as one attempt to enter the code.
    """

    method: ClassVar[str] = "phone_holders"
    request_id: UUID
    code: str


class GetCodeDelivery(RegistryQuery[CodeDelivery]):
    """Whether one-time codes can be sent to phones."""

    method: ClassVar[str] = "code_delivery"


class HandOutWindowCode(RegistryWritingQuery[WindowCode]):
    """Make a window code 窗口登录码 for a person whom you look after, and log that you did."""

    method: ClassVar[str] = "hand_out_window_code"
    person_id: UUID


class SignInByWindowCode(RegistryWritingQuery[AccountView]):
    """Use a window code up, and return the resident's account. A caller can use only their own code."""

    method: ClassVar[str] = "sign_in_by_window_code"
    code: str


class SignInByWechat(RegistryWritingQuery[AccountView]):
    """Sign in the resident who has linked the WeChat user that `authorization_code` stands for."""

    method: ClassVar[str] = "sign_in_by_wechat"
    authorization_code: str


class GetAccountRevision(RegistryQuery[int]):
    """A counter that increases whenever any resident's session must be updated or ended."""

    method: ClassVar[str] = "account_revision"


class GetSessionStatus(RegistryQuery[SessionStatus]):
    """Whether the caller's session is still valid; `last_sign_out` is the value returned at sign-in."""

    method: ClassVar[str] = "session_status"
    last_sign_out: int


class ListSignOuts(RegistryQuery[SignOuts]):
    """When a person was signed out on every device, and why."""

    method: ClassVar[str] = "sign_outs"
    person_id: UUID


class ListPhoneChanges(RegistryQuery[PhoneChanges]):
    """The changes that staff have made to the phone numbers of persons who were already on record.

    `pending` selects the changes that await confirmation, and `near_vote` the changes made shortly before or
    during a vote. A community's staff can only ask for one of its persons.
    """

    method: ClassVar[str] = "list_phone_changes"
    person_id: UUID | None = None
    pending: bool = False
    near_vote: bool = False
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListSharedPhones(RegistryQuery[SharedPhones]):
    """The numbers that are on record for several households."""

    method: ClassVar[str] = "list_shared_phones"
    cursor: Cursor | None = None
    limit: PageSize = 20
