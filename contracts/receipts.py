"""The query by which the gateway learns whether a command was carried out. Every service answers it."""

from typing import Any, ClassVar
from uuid import UUID

from contracts.rpc import Query


class FindReceipt(Query[dict[str, Any] | None]):
    """Return the receipt of a command, or None if it was not carried out. Only the system may ask."""

    service: ClassVar[str] = ""
    method: ClassVar[str] = "find_receipt"
    command_id: UUID
