"""The event by which registry learns who is approved for a service."""

from typing import ClassVar
from uuid import UUID

import msgspec


class ApprovalChanged(msgspec.Struct, frozen=True, kw_only=True):
    """An application's approval was given, changed or removed. It is encrypted for registry."""

    type: ClassVar[str] = "intake.approval.changed.v1"
    case_id: UUID
    sealed_approval: str = ""
