"""Queries about erasures in cases, and about the marks that a restore repeats like them."""

from typing import ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.intake.erasure import DeletedPerson, ErasedInCase, FilesInOrders
from contracts.intake.queries import IntakeQuery
from contracts.intake.views.erasure import ErasureRecord, Erasures
from contracts.rpc import WritingQuery


class ListErasures(IntakeQuery[Erasures]):
    """What was erased in a case or proposed for it. It is empty unless you may read the report."""

    method: ClassVar[str] = "erasures_of_case"
    case_id: UUID


class ListProposedErasures(IntakeQuery[Erasures]):
    """The proposals to black something out that you may confirm."""

    method: ClassVar[str] = "proposed_erasures"


class ErasePerson(IntakeQuery[bool], WritingQuery[bool]):
    """Queue an erasure for each case that may name a person.

    The answer is true if the erasure in some case has to wait because that case is still open.
    """

    method: ClassVar[str] = "erase_person"
    person: DeletedPerson


class ListQueuedErasures(IntakeQuery[tuple[UUID, ...]]):
    """The ids of some erasures that are decided but not finished."""

    method: ClassVar[str] = "queued_erasures"


class EraseInCase(IntakeQuery[ErasedInCase | None], WritingQuery[ErasedInCase | None]):
    """Carry out intake's part of a queued erasure. The answer is null if it is finished already."""

    method: ClassVar[str] = "erase_in_case"
    erasure_id: UUID


class RepeatErasure(IntakeQuery[ErasedInCase], WritingQuery[ErasedInCase]):
    """Carry out intake's part of an erasure that a restore has undone."""

    method: ClassVar[str] = "repeat_erasure"
    record: ErasureRecord


class FinishErasure(IntakeQuery[None], WritingQuery[None]):
    """Delete the stored wording of an erasure once every service has carried it out.

    `others` are finished with it, so that one scan of the command log serves all.
    """

    method: ClassVar[str] = "finish_erasure"
    record: ErasureRecord
    others: tuple[ErasureRecord, ...] | UnsetType = UNSET


class ClaimFilesToStrip(IntakeQuery[tuple[UUID, ...]], WritingQuery[tuple[UUID, ...]]):
    """Claim the next files from which the position and device must be removed.

    They belong to confidential or anonymous reports. A file is handed out again later, until the caller lists
    it in `stripped`.
    """

    method: ClassVar[str] = "claim_files_to_strip"
    stripped: tuple[UUID, ...] = ()


class FindExpiredFiles(IntakeQuery[tuple[UUID, ...]], WritingQuery[tuple[UUID, ...]]):
    """The files among `media_ids` that are no longer needed.

    A file is no longer needed if all cases that use it were archived at least `days` days ago. The
    transcripts of these files are erased, so that none outlasts its recording.
    """

    method: ClassVar[str] = "expired_files"
    media_ids: tuple[UUID, ...]
    days: int
    in_orders: FilesInOrders


class ListLaterMarks(IntakeQuery[dict[UUID, str | None]]):
    """The cases that were recently made confidential, or ceased to be so.

    Each id maps to the role that made the case confidential, or to null if its confidentiality was lifted.
    """

    method: ClassVar[str] = "later_marks"
