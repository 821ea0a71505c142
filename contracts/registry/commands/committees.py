"""Commands on residents' committees in office and on supervisory committees."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.committees import ChoosingAssembly, CommitteeReceipt, HandoverSubject
from contracts.registry.views.electors import PublishedPerson

MAX_NOTE_LENGTH = 500


class RecordHandoverItem(RegistryCommand[CommitteeReceipt]):
    """登记移交: record whether the new committee has received an item. Earlier entries stay visible.

    The election committee may send this command from the day of the result, and the new members in office.
    """

    method: ClassVar[str] = "record_handover_item"
    command_id: UUID
    election_id: UUID
    subject: HandoverSubject
    received: bool
    note: Annotated[
        str, limited(maxLength=MAX_NOTE_LENGTH), described("Required if the item was not received.")
    ] = ""


class EndPost(RegistryCommand[CommitteeReceipt]):
    """登记离任: record that a member has resigned, was recalled or cannot serve.

    The member stays in office until a second person confirms it.
    """

    method: ClassVar[str] = "end_post"
    command_id: UUID
    election_id: UUID
    person_id: UUID
    reason: Annotated[str, words(2, MAX_NOTE_LENGTH)]


class DecideEndOfPost(RegistryCommand[CommitteeReceipt]):
    """确认离任: confirm or reject the record that a committee member has left their post.

    Confirming ends the member's permissions. The district and the supervisors may confirm or reject, and the
    member may only confirm. Whoever made the record cannot confirm it. If the post ends because of a second
    failed appraisal, that cannot be rejected: correct the appraisal instead.
    """

    method: ClassVar[str] = "decide_end_of_post"
    command_id: UUID
    election_id: UUID
    person_id: UUID
    confirmed: bool


class DecideSupervisors(RegistryCommand[CommitteeReceipt]):
    """确认更换: the district confirms the list of supervisors that somebody else recorded, or drops it."""

    method: ClassVar[str] = "decide_supervisors"
    command_id: UUID
    community: str
    confirmed: bool


class RecordSupervisors(RegistryCommand[CommitteeReceipt]):
    """登记居务监督委员会: record whom an assembly has chosen (article 36). The list replaces the old.

    The residents' committee can correct the list until that assembly is certified. The district can correct
    it at any time. A list that unseats a supervisor or the chair waits for a second person.
    """

    method: ClassVar[str] = "record_supervisors"
    worked_out: ClassVar[tuple[str, ...]] = ("found_assembly", "found_persons")
    command_id: UUID
    assembly_id: UUID
    members: Annotated[
        tuple[UUID, ...],
        limited(minItems=3, maxItems=9),
        described("Persons of the register, the chair first."),
    ]
    found_assembly: ChoosingAssembly | None = None
    found_persons: tuple[PublishedPerson, ...] = ()
