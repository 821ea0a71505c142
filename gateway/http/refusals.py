"""The refusals of the gateway itself."""

from collections.abc import Mapping
from typing import ClassVar

from chassis.refusal import Field, Invalid, Refusal


class Unauthenticated(Refusal):
    """The request has no session, or the session has ended. The field `ended` may give the reason."""

    code: ClassVar[str] = "unauthenticated"


class AddressNotAllowed(Refusal):
    """The account's role may not work from this network address."""

    code: ClassVar[str] = "address_not_allowed"


class ProviderUnavailable(Refusal):
    """The identity provider is unreachable or sent an invalid response."""

    code: ClassVar[str] = "provider_unavailable"


class SignInExpired(Refusal):
    """This browser did not start the sign-in, or the sign-in has timed out."""

    code: ClassVar[str] = "sign_in_expired"


class IdentityNotVerified(Refusal):
    """The identity provider's response does not match this sign-in or this client."""

    code: ClassVar[str] = "identity_not_verified"


class NoFreshSignIn(Refusal):
    """The token for a locked desk has no `auth_time`, or one from before the user was sent to sign in."""

    code: ClassVar[str] = "no_fresh_sign_in"


class MissingKey(Refusal):
    """A request that changes something has no Idempotency-Key."""

    code: ClassVar[str] = "missing_key"


class PayloadTooLarge(Refusal):
    """The body, the file or the picture is too large."""

    code: ClassVar[str] = "payload_too_large"


class UnsupportedMediaType(Refusal):
    """The route does not support the type of the body."""

    code: ClassVar[str] = "unsupported_media_type"


class MediaTypeRefused(Refusal):
    """The file is not a supported photo, video or document."""

    code: ClassVar[str] = "media_type_refused"


class VideoTooLong(Refusal):
    """The video is too long."""

    code: ClassVar[str] = "video_too_long"


class ResolutionTooHigh(Refusal):
    """The video has too many pixels."""

    code: ClassVar[str] = "resolution_too_high"


class VideoUnavailable(Refusal):
    """ffmpeg is not installed, so only photos and documents are accepted."""

    code: ClassVar[str] = "video_unavailable"


class OffsetDiffers(Refusal):
    """The data does not begin at the offset of the upload."""

    code: ClassVar[str] = "offset_differs"


class ChecksumDiffers(Refusal):
    """The checksum of the data is wrong; none of it is stored."""

    code: ClassVar[str] = "checksum_differs"


class UnsupportedTusVersion(Refusal):
    """The client's tus version is missing or unsupported."""

    code: ClassVar[str] = "unsupported_tus_version"


class TooManyUploads(Refusal):
    """The account has the maximum number of unfinished uploads."""

    code: ClassVar[str] = "too_many_requests"


class LinkExpired(Refusal):
    """The link has expired."""

    code: ClassVar[str] = "link_expired"


class UnknownMedia(Refusal):
    """The evidence is not an upload of the caller."""

    code: ClassVar[str] = "unknown_media"


class ExportNotReady(Refusal):
    """The export has no file to download; `state` says why."""

    code: ClassVar[str] = "export_not_ready"


class ForeignGrid(Refusal):
    """The grid is outside the caller's area of responsibility."""

    code: ClassVar[str] = "foreign_grid"


def invalid(detail: str, fields: Mapping[str, Field]) -> Invalid:
    """Build an `Invalid` refusal whose field names need not be Python identifiers."""
    refusal = Invalid(detail)
    refusal.fields = dict(fields)
    return refusal


class UnknownOrder(Refusal):
    """The order is not one that the caller handles."""

    code: ClassVar[str] = "unknown_order"


class NotInHand(Refusal):
    """The order is not signed yet, or the caller's department has finished its part."""

    code: ClassVar[str] = "not_in_hand"


class GuestLimit(Refusal):
    """A guest has reached a daily limit."""

    code: ClassVar[str] = "guest_limit"


class GuestFileLimit(Refusal):
    """A guest has reached the day's limit of files."""

    code: ClassVar[str] = "guest_file_limit"


class WrongLookupCode(Refusal):
    """No report was made under this lookup code."""

    code: ClassVar[str] = "wrong_lookup_code"
