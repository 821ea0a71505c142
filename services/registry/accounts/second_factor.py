"""The second factor of an account: codes of an authenticator app, or recovery codes. Pure.

Source: RFC 6238, with the values that every app supports: SHA-1, six digits, thirty seconds.
"""

import hmac
from base64 import b32encode
from datetime import UTC, datetime
from secrets import token_bytes

import pyotp

ISSUER = "桥头 Qiaotou"
RECOVERY_CODES = 10
_STEP_S = 30
# A phone's clock may be one step fast or slow.
_OFFSETS = (0, -1, 1)
_GROUP = 4


def generate_secret() -> str:
    """Return a secret of 160 bits, which the app and registry share."""
    return pyotp.random_base32()


def build_provisioning_uri(secret: str, login: str, *, district: str) -> str:
    """Return the `otpauth:` URI that an authenticator app reads from a QR code.

    Its entry begins with the name of the `district`, which may be empty.
    """
    # A colon would end the issuer.
    issuer = f"{district.replace(':', ' ')} {ISSUER}".strip()
    return pyotp.TOTP(secret).provisioning_uri(name=login, issuer_name=issuer)


def find_matching_step(secret: str, code: str, *, now: datetime, after: int) -> int | None:
    """Return the time step that a code matches; None if it is wrong or its step is not later than `after`."""
    totp = pyotp.TOTP(secret)
    present = int(now.astimezone(UTC).timestamp()) // _STEP_S
    for step in (present + offset for offset in _OFFSETS):
        if step > after and hmac.compare_digest(totp.generate_otp(step).encode(), code.encode()):
            return step
    return None


def generate_recovery_codes() -> tuple[str, ...]:
    """Return 80-bit recovery codes, split into groups for easy typing."""
    return tuple(_hyphenate(b32encode(token_bytes(10)).decode()) for _ in range(RECOVERY_CODES))


def normalise(code: str) -> str:
    """Return a code in upper case, without spaces and hyphens."""
    return "".join(code.split()).replace("-", "").upper()


def _hyphenate(text: str) -> str:
    return "-".join(text[at : at + _GROUP] for at in range(0, len(text), _GROUP))
