"""Encrypts approvals of services, which tell of care needs such as an allowance or a disability."""

from base64 import b64decode, b64encode
from uuid import UUID

import msgspec

from chassis.crypto.sealing import ColumnRef
from contracts.intake.approval_events import ApprovalChanged
from services.staff_names import load_shared_vault

# More than the longest codes need.
_ENCODED_BYTES = 256


class Approval(msgspec.Struct, frozen=True, kw_only=True):
    """A `department` has approved a person for the service of the catalogue with this `code`."""

    person_id: UUID
    code: str
    department: str


def encode_approval(approval: Approval | None) -> str:
    """Encode an approval as JSON, padded so that its length reveals nothing."""
    return msgspec.json.encode(approval).ljust(_ENCODED_BYTES).decode()


def seal_event(case_id: UUID, approval: Approval | None) -> ApprovalChanged:
    """Return the event with an application's encrypted approval. `approval` is None if it no longer holds."""
    sealed = load_shared_vault().seal(encode_approval(approval), _locate(case_id))
    return ApprovalChanged(case_id=case_id, sealed_approval=b64encode(sealed).decode())


def open_event(event: ApprovalChanged) -> Approval | None:
    """Decrypt an event's approval; return None if the approval no longer holds. Raises: UnsealableError.

    An event from before approvals were encrypted also gives None. A newer event with the approval follows it.
    """
    if not event.sealed_approval:
        return None
    text = load_shared_vault().open(b64decode(event.sealed_approval), _locate(event.case_id))
    approval: Approval | None = msgspec.json.decode(text, type=Approval | None)
    return approval


def _locate(case_id: UUID) -> ColumnRef:
    return ColumnRef("approval_feed", case_id, "sealed_approval")
