"""The context of a request: its caller, correlation id and deadline."""

from collections.abc import Mapping
from typing import Any

import msgspec

from chassis.principal import Principal, get_system_principal
from chassis.refusal import Forbidden, MalformedRequest
from contracts.envelope import UNREADABLE, uuid7
from contracts.nesting import check_depth

_PRINCIPAL = "nameko.principal"
_CORRELATION = "nameko.correlation_id"
_DEADLINE = "nameko.deadline"


class Context(msgspec.Struct, frozen=True, kw_only=True):
    """The caller, correlation id and deadline (epoch seconds) of a request."""

    principal: Principal | None = None
    correlation_id: str
    deadline: float | None = None

    @classmethod
    def for_system(cls, *, correlation_id: str | None = None, deadline: float | None = None) -> Context:
        """Return the context of work that no user asked for. It gets a new correlation id by default."""
        return cls(
            principal=get_system_principal(),
            correlation_id=str(uuid7()) if correlation_id is None else correlation_id,
            deadline=deadline,
        )

    def require_principal(self) -> Principal:
        """Return the authenticated caller. Raises: Forbidden if the request is anonymous."""
        if self.principal is None:
            raise Forbidden("nobody is asking")
        return self.principal

    def is_expired(self, now: float) -> bool:
        """Return whether the deadline has passed at `now`, in epoch seconds."""
        return self.deadline is not None and now >= self.deadline

    def to_headers(self) -> dict[str, Any]:
        """Return this context as AMQP headers, named as nameko expects."""
        headers: dict[str, Any] = {_CORRELATION: self.correlation_id}
        if self.principal is not None:
            headers[_PRINCIPAL] = msgspec.json.encode(self.principal).decode()
        if self.deadline is not None:
            # As text, because AMQP clients disagree about floats in headers.
            headers[_DEADLINE] = repr(self.deadline)
        return headers

    @classmethod
    def from_headers(cls, headers: Mapping[str, Any]) -> Context:
        """Read a context from AMQP headers. Raises: MalformedRequest."""
        try:
            principal = headers.get(_PRINCIPAL)
            deadline = headers.get(_DEADLINE)
            return cls(
                principal=None if principal is None else _principals.decode(check_depth(principal)),
                correlation_id=str(headers.get(_CORRELATION, "")),
                deadline=None if deadline is None else float(deadline),
            )
        except (*UNREADABLE, ValueError, TypeError) as error:
            raise MalformedRequest("the context headers cannot be read") from error


_principals = msgspec.json.Decoder(Principal)
