"""The event by which registry learns who is approved for a service."""

from typing import ClassVar
from uuid import UUID

import msgspec


class ApprovalChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The approval that an application now stands for, or that it has none, encrypted for registry."""

    type: ClassVar[str] = "intake.approval.changed.v1"
    case_id: UUID
    sealed_approval: str = ""
