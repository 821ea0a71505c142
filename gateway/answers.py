"""Answers that the gateway makes itself. The others are the answers of the services."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.dispatch.views import OrderPage, OrderView
from contracts.intake.views.cases import CaseReceipt, CaseView
from contracts.registry.views.accounts import InvitationIssued, StaffAccount
from contracts.registry.views.reference import CategoryView, DepartmentView, PlaceView
from contracts.vocabulary import Point
from gateway.filters import SavedFilter
from gateway.http.errors import ProblemDocument


class Account(msgspec.Struct, frozen=True, kw_only=True):
    """The account that is signed in, with its roles and its place.

    With `shared_phone`, a resident has to prove who they are before they can vote: others have the phone too.
    A grid worker looks after `further_grids` besides `grid`.
    """

    account_id: str
    display_name: str
    roles: tuple[str, ...]
    community: str | None
    grid: str | None
    department: str | None
    shared_phone: bool = False
    further_grids: tuple[str, ...] = ()


class SessionOpened(msgspec.Struct, frozen=True, kw_only=True):
    """A new session. Only this answer has the token; browsers use the cookie instead."""

    token: str
    expires_at: datetime
    account: Account


class IdentityProviderView(msgspec.Struct, frozen=True, kw_only=True):
    """The district's own identity provider, by the name that people know; null if there is none."""

    name: str | None


class SignInBegun(msgspec.Struct, frozen=True, kw_only=True):
    """Where the browser goes next. The provider sends it back to `/signed-in` of the web client."""

    url: str


class Me(msgspec.Struct, frozen=True, kw_only=True):
    """The session of the caller. `kind` is `staff` or `department`."""

    kind: str
    expires_at: datetime
    account: Account


class AccountInvited(msgspec.Struct, frozen=True, kw_only=True):
    """A new account with its invitation."""

    account: StaffAccount
    invitation: InvitationIssued


class MediaStored(msgspec.Struct, frozen=True, kw_only=True):
    """An upload. `sha256` (hex) is that of the file that is served; width and height are in pixels."""

    media_id: UUID
    sha256: str
    kind: str
    mime: str
    size_bytes: int
    width: int | None
    height: int | None
    duration_ms: int | None


class UploadState(msgspec.Struct, frozen=True, kw_only=True):
    """An upload that can be resumed at `offset_bytes`. `media` is there once the file is stored."""

    upload_id: UUID
    offset_bytes: int
    length_bytes: int
    expires_at: datetime
    media: MediaStored | None


class EvidenceFile(msgspec.Struct, frozen=True, kw_only=True):
    """A piece of evidence with links that open it without a session until `expires_at`.

    `stage` is `report`, `result` or `check`; only a video has a `poster_url`. A file that was lost stays in
    the list with its hash; its other fields are null.
    """

    media_id: UUID
    kind: str
    stage: str
    cycle: int
    sha256: str
    mime: str | None = None
    size_bytes: int | None = None
    width: int | None = None
    height: int | None = None
    duration_ms: int | None = None
    url: str | None = None
    poster_url: str | None = None
    expires_at: datetime | None = None


class EvidenceFiles(msgspec.Struct, frozen=True, kw_only=True):
    """The evidence of a case that the caller may see, oldest first.

    `exactly` says whether the caller may know where photos were taken.
    """

    items: tuple[EvidenceFile, ...]
    exactly: bool


class MediaPosition(msgspec.Struct, frozen=True, kw_only=True):
    """Where (WGS-84) and when a photo or a video was taken, from its metadata; null if that is missing."""

    media_id: UUID
    point: Point | None
    taken_at: datetime | None


class DepartmentOrder(OrderView, frozen=True, kw_only=True):
    """An order with its case; `case` is null once the case has gone to another department."""

    case: CaseView | None


class Approvals(msgspec.Struct, frozen=True, kw_only=True):
    """The orders that wait for the dispatcher: those with a request, and those to redirect."""

    asked: OrderPage
    redirect: OrderPage


class BulkOutcome(msgspec.Struct, frozen=True, kw_only=True):
    """The outcome for one case: the HTTP status of a single request, with a receipt or a problem."""

    case_id: UUID
    status: int
    receipt: CaseReceipt | None = None
    problem: ProblemDocument | None = None


class BulkDone(msgspec.Struct, frozen=True, kw_only=True):
    """The outcomes, in the order of the request."""

    items: tuple[BulkOutcome, ...]


class SavedFilters(msgspec.Struct, frozen=True, kw_only=True):
    """The saved filters of an account, sorted by name."""

    items: tuple[SavedFilter, ...]


class HoldView(msgspec.Struct, frozen=True, kw_only=True):
    """The colleague who is at work on a case, null if nobody else is, and until when that counts."""

    held_by: str | None
    until: datetime | None


class Places(msgspec.Struct, frozen=True, kw_only=True):
    """Units of the tree of places."""

    items: tuple[PlaceView, ...]


class Categories(msgspec.Struct, frozen=True, kw_only=True):
    """Categories of both levels."""

    items: tuple[CategoryView, ...]


class Departments(msgspec.Struct, frozen=True, kw_only=True):
    """Departments."""

    items: tuple[DepartmentView, ...]


class Health(msgspec.Struct, frozen=True, kw_only=True):
    """The health of a gateway process."""

    status: str
    checks: dict[str, bool]
