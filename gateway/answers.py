"""Response bodies that the gateway builds itself; all others come from the services' contracts."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.dispatch.views import OrderView
from contracts.intake.views.cases import CaseReceipt, CaseView
from contracts.registry.views.accounts import InvitationIssued, StaffAccount
from contracts.registry.views.reference import CategoryView, DepartmentView, PlaceView
from contracts.vocabulary import Point
from gateway.filters import SavedFilter
from gateway.http.errors import ProblemDocument


class Account(msgspec.Struct, frozen=True, kw_only=True):
    """The signed-in account, with its roles and its place.

    `shared_phone` means that the resident signed in with a phone that others share, and must prove their
    identity before voting. `further_grids` are a grid worker's grids besides `grid`. `by_window_code` means
    that the session can only report cases and follow them. The same limit applies to a `guest`, who is not on
    the register and has signed in by `phone` or by `lookup_code`. `phone_unconfirmed_since` is when staff
    entered a phone number that is still unconfirmed; the session cannot open confidential reports made before
    that time. `shares_number` means that others have the resident's phone number too; the session then opens
    only the private matters that it has reported or got a code for. `street` is that of a street office.
    """

    account_id: str
    display_name: str
    roles: tuple[str, ...]
    community: str | None
    grid: str | None
    department: str | None
    street: str | msgspec.UnsetType = msgspec.UNSET
    shared_phone: bool = False
    shares_number: bool | msgspec.UnsetType = msgspec.UNSET
    further_grids: tuple[str, ...] = ()
    by_window_code: bool | msgspec.UnsetType = msgspec.UNSET
    guest: str | msgspec.UnsetType = msgspec.UNSET
    phone_unconfirmed_since: datetime | msgspec.UnsetType = msgspec.UNSET


class SessionOpened(msgspec.Struct, frozen=True, kw_only=True):
    """A new session. The token appears only in this response; browsers use the cookie instead.

    `locks_at` is when a session with `lock_when_idle` locks unless activity is reported.
    """

    token: str
    expires_at: datetime
    account: Account
    locks_at: datetime | msgspec.UnsetType = msgspec.UNSET


class IdentityProviderView(msgspec.Struct, frozen=True, kw_only=True):
    """The display name of the district's identity provider; null if there is none."""

    name: str | None


class SignInBegun(msgspec.Struct, frozen=True, kw_only=True):
    """The provider's sign-in URL. The provider redirects back to `/signed-in` of the web client."""

    url: str


class GuestSessionOpened(SessionOpened, frozen=True, kw_only=True):
    """A new guest's session. `lookup_code` opens it again on any device, and appears only here."""

    lookup_code: str


class CaseCode(msgspec.Struct, frozen=True, kw_only=True):
    """The code that opens one private matter on another device of its reporter."""

    code: str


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
    """An upload that can be resumed at `offset_bytes`. `media` is set once the file is stored."""

    upload_id: UUID
    offset_bytes: int
    length_bytes: int
    expires_at: datetime
    media: MediaStored | None


class EvidenceFile(msgspec.Struct, frozen=True, kw_only=True):
    """A piece of evidence with links that open it without a session until `expires_at`.

    `stage` is `report`, `result` or `check`; only a video has a `poster_url`. A file that was lost stays in
    the list with its hash; its other fields are null. `original_sha256` is the hash of a result's file as it
    was uploaded; a client can use it to notice that it is about to submit the same file again. `deleted_at`
    is set if the file was deleted because its retention period had ended.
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
    original_sha256: str | None = None
    deleted_at: datetime | None = None


class EvidenceFiles(msgspec.Struct, frozen=True, kw_only=True):
    """The evidence of a case that the caller may see, oldest first.

    The flag `exactly` is true if the caller may also see the positions where photos were taken.
    """

    items: tuple[EvidenceFile, ...]
    exactly: bool


class MediaPosition(msgspec.Struct, frozen=True, kw_only=True):
    """Where (WGS-84) and when a photo or a video was taken, from its metadata; null if missing."""

    media_id: UUID
    point: Point | None
    taken_at: datetime | None


class DepartmentOrder(OrderView, frozen=True, kw_only=True):
    """An order with its case; `case` is null once the case has gone to another department."""

    case: CaseView | None


class BulkOutcome(msgspec.Struct, frozen=True, kw_only=True):
    """The outcome for one case: the HTTP status of a single request, with a receipt or a problem."""

    case_id: UUID
    status: int
    receipt: CaseReceipt | None = None
    problem: ProblemDocument | None = None


class BulkDone(msgspec.Struct, frozen=True, kw_only=True):
    """The outcome for each case of a bulk request, in the order of the request."""

    items: tuple[BulkOutcome, ...]


class SavedFilters(msgspec.Struct, frozen=True, kw_only=True):
    """The saved filters of an account, sorted by name."""

    items: tuple[SavedFilter, ...]


class HoldView(msgspec.Struct, frozen=True, kw_only=True):
    """The colleague who is working on a case (null if there is none), and when that hold expires."""

    held_by: str | None
    until: datetime | None


class Places(msgspec.Struct, frozen=True, kw_only=True):
    """A list of places: communities, grids and buildings."""

    items: tuple[PlaceView, ...]


class Categories(msgspec.Struct, frozen=True, kw_only=True):
    """The case categories, of both levels."""

    items: tuple[CategoryView, ...]


class Departments(msgspec.Struct, frozen=True, kw_only=True):
    """The district's departments."""

    items: tuple[DepartmentView, ...]


class Health(msgspec.Struct, frozen=True, kw_only=True):
    """The health of a gateway process."""

    status: str
    checks: dict[str, bool]
