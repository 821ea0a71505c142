"""What the gateway passes between the services to carry out an erasure. Only the system may send it.

Names and numbers travel in requests that are neither stored nor logged, and in no event.
"""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.intake.views.erasure import ErasureRecord


class Wording(msgspec.Struct, frozen=True, kw_only=True):
    """What to erase: `passages`, such as names, and `numbers` however their digits are written."""

    passages: tuple[str, ...] = ()
    numbers: tuple[str, ...] = ()


class DeletedPerson(msgspec.Struct, frozen=True, kw_only=True):
    """A deleted person whom reports may still name. `callers` are other ids under which they reported."""

    person_id: UUID
    deleted_at: datetime
    callers: tuple[UUID, ...] = ()
    community: str | None = None
    wording: Wording | None = None


class DueErasures(msgspec.Struct, frozen=True, kw_only=True):
    """The erasures that still have to be carried out.

    `persons` are deleted persons whose data must be erased from reports. `undone` are erasures that must be
    repeated, because restoring a backup has undone them.
    """

    persons: tuple[DeletedPerson, ...] = ()
    undone: tuple[ErasureRecord, ...] = ()


class ErasedInCase(msgspec.Struct, frozen=True, kw_only=True):
    """What intake has erased, the `wording` to erase in orders, and the files that no case uses any more."""

    record: ErasureRecord
    wording: Wording
    unused_files: tuple[UUID, ...]


class ResultFile(msgspec.Struct, frozen=True, kw_only=True):
    """A file that a department has handed in for a case."""

    media_id: UUID
    case_id: UUID


class FilesInOrders(msgspec.Struct, frozen=True, kw_only=True):
    """The `results` that contain the requested files, and all cases that were ever `supervised`."""

    results: tuple[ResultFile, ...] = ()
    supervised: tuple[UUID, ...] = ()
