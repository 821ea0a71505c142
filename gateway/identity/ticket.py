"""The signed cookie that holds the state of a sign-in while the browser is at the identity provider."""

from datetime import timedelta
from hashlib import sha256

import msgspec
from itsdangerous import BadData, URLSafeTimedSerializer

LIFETIME = timedelta(minutes=10)
_PURPOSE = "qiaotou.identity.v1"


class Identity(msgspec.Struct, frozen=True, kw_only=True):
    """A user verified by the provider; `second_factor` is true if it checked two factors."""

    issuer: str
    subject: str
    # Shown before linking, so that the user notices if a colleague is still signed in at the provider.
    name: str
    second_factor: bool


class Ticket(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a sign-in in progress, which the provider's response must match.

    `identity` is set once the provider has responded, while the user still has to link it or enter a code.
    """

    state: str
    nonce: str
    verifier: str
    redirect_uri: str
    identity: Identity | None = None
    # At a locked desk: the Unix time after which the provider must have checked who the user is.
    authenticated_after: float = 0


class Tickets:
    """Signs and reads tickets with the key of the cell."""

    def __init__(self, key: str) -> None:
        self._signer = URLSafeTimedSerializer(key, salt=_PURPOSE, signer_kwargs={"digest_method": sha256})

    def sign(self, ticket: Ticket) -> str:
        """Sign a ticket and return it as a cookie value."""
        return str(self._signer.dumps(msgspec.to_builtins(ticket)))

    def read(self, cookie: str) -> Ticket | None:
        """Return a ticket, None if it is forged or older than ten minutes."""
        try:
            return msgspec.convert(self._signer.loads(cookie, max_age=int(LIFETIME.total_seconds())), Ticket)
        except BadData, msgspec.ValidationError:
            return None
