"""The event by which registry learns who is approved for a service. It contains no free text."""

from typing import ClassVar
from uuid import UUID

import msgspec


class Approval(msgspec.Struct, frozen=True, kw_only=True):
    """A `department` has approved a person for the service of the catalogue with this `code`."""

    person_id: UUID
    code: str
    department: str


class ApprovalChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The approval that an application now stands for; None if it was corrected, voided or reopened."""

    type: ClassVar[str] = "intake.approval.changed.v1"
    case_id: UUID
    approval: Approval | None
