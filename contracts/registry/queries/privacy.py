"""Queries about a person's own data, and requests to correct or delete it."""

from datetime import datetime
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.erasure import DueErasures
from contracts.intake.views.erasure import ErasureRecord
from contracts.limits import described, limited
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.privacy import DataRequestList, PersonRecord


class GetOwnRecord(RegistryQuery[PersonRecord]):
    """The caller's full record in the register, and the log of its disclosures."""

    method: ClassVar[str] = "own_record"


class HandOutRecord(RegistryWritingQuery[PersonRecord]):
    """A person's full record, to hand to them at the window. The disclosure is logged with its reason."""

    method: ClassVar[str] = "hand_out_record"
    person_id: UUID
    reason: str


class ListDataRequests(RegistryQuery[DataRequestList]):
    """Your community's pending data requests, oldest first."""

    method: ClassVar[str] = "list_data_requests"


class DeleteGuest(RegistryWritingQuery[None]):
    """Delete the calling guest, and the callers who were noted under the same phone."""

    method: ClassVar[str] = "delete_guest"
    name: Annotated[str, limited(maxLength=20), described("Your name, if your reports give it.")] = ""
    open_cases: int = 0


class ListDueErasures(RegistryQuery[DueErasures]):
    """A batch of the erasures that are due and not finished yet."""

    method: ClassVar[str] = "due_erasures"


class FinishDeletion(RegistryWritingQuery[None]):
    """Delete the names that were kept in order to erase a deleted person from reports.

    If `waits` is true, an open case still has to be erased, so the names are kept for a later attempt.
    """

    method: ClassVar[str] = "finish_deletion"
    person_id: UUID
    waits: bool


class RecordErasure(RegistryWritingQuery[None]):
    """Record an erasure outside the databases, so that a restore repeats it."""

    method: ClassVar[str] = "record_erasure"
    record: ErasureRecord


class RecordAccess(RegistryWritingQuery[None]):
    """Record outside the databases who has access, so that restoring a backup brings back no revoked access.

    `tokens` are the hashes of the tokens and keys that were valid at the time `at`. `marks` is intake's
    answer to `ListLaterMarks`: the cases whose confidentiality has changed recently.
    """

    method: ClassVar[str] = "record_access"
    at: datetime
    tokens: tuple[str, ...]
    marks: dict[UUID, str | None]
