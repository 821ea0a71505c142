"""Refusals of requests for a one-time code, and of sign-ins with one. Pure."""

from chassis.refusal import Refusal


class WrongCode(Refusal):
    """The code is wrong, was already used, has expired or was tried too often.

    The caller does not learn which of these it is, nor whether the phone number is known.
    """

    code = "wrong_code"


class WrongProof(Refusal):
    """The last digits of the identity number are wrong. The code is consumed, to prevent guessing."""

    code = "wrong_proof"


class NoGuestReports(Refusal):
    """The caller asked for a guest's reports, but no guest has signed in with this registered phone."""

    code = "no_guest_reports"


class TooManyCodes(Refusal):
    """The phone has asked for too many codes today; `retry_after_s` says when to ask again."""

    code = "too_many_requests"


class NoMoreCodes(Refusal):
    """The district has reached its daily limit of sign-in codes."""

    code = "no_more_codes"


class NotLinked(Refusal):
    """No resident, or more than one, has linked this WeChat user."""

    code = "not_linked"
