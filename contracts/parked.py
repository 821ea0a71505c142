"""Requests to list and replay the messages that a service could not handle.

Every service with an inbox takes these requests.
"""

from datetime import datetime
from functools import cache
from typing import Annotated, Any, ClassVar, cast
from uuid import UUID

import msgspec

from contracts.limits import limited
from contracts.rpc import Command, Query, Request


class ParkedMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A parked message 搁置的消息: a message that a service could not handle.

    `waiting` counts the later messages of the same case that it blocks. `reason` is the technical cause.
    `obstacle` says why the message cannot be replayed: `sender`, `fork` or `unknown`, or `asked` while a
    replay is pending. `obstacle` is null if the message can be replayed.
    """

    key: str
    type: str | None
    reason: str
    parked_at: datetime
    waiting: int
    obstacle: str | None


class ParkedMessages(msgspec.Struct, frozen=True, kw_only=True):
    """The oldest parked messages of a service, at most a hundred."""

    items: tuple[ParkedMessage, ...]


class ListParked(Query[ParkedMessages]):
    """List a service's parked messages."""

    service: ClassVar[str] = ""
    method: ClassVar[str] = "parked_messages"


class ReplayReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """Confirms that a message will be replayed within seconds; it is parked again if that fails."""

    key: str


class ReplayParked(Command[ReplayReceipt]):
    """Replay a parked message after its cause is fixed. The caller and the reason are recorded."""

    service: ClassVar[str] = ""
    method: ClassVar[str] = "replay_parked"
    command_id: UUID
    key: str
    because: Annotated[str, limited(minLength=1, maxLength=500)]


@cache
def to[M: Request[Any]](service: str, message: type[M]) -> type[M]:
    """Return a variant of a request class that is addressed to one service."""
    made: Any = type(message)
    return cast("type[M]", made(message.__name__, (message,), {"service": service}))
