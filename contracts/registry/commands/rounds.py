"""Commands on the grid worker's round 进格入户: the diary 民情日志, visits and promises."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.limits import Code, DoneAt, described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.rounds import CommitmentReceipt, DiaryReceipt, Met

_Papers = Annotated[tuple[Annotated[str, words(1, 50)], ...], limited(maxItems=20)]
_Household = Annotated[Code, described("A household of your grid or community.")]
_Speaker = Annotated[
    UUID, described("Who spoke, of those registered in the household. Nobody else has it in their own data.")
]
_Confidential = Annotated[
    bool,
    described("Only its author and the grid's workers read it; it is in no export and nobody's own data."),
]


class PlanVisits(RegistryCommand[CommitmentReceipt]):
    """定期走访: schedule regular visits to a household, with its consent."""

    method: ClassVar[str] = "plan_visits"
    command_id: UUID
    commitment_id: UUID
    household: _Household
    every_days: Annotated[int, limited(minimum=1, maximum=180)]
    about: Annotated[str, words(2, 200), described("The reason, for whoever visits next.")]
    first_on: date | None = None
    amends: (
        Annotated[
            bool, described("If the household has regular visits, change them instead of being refused.")
        ]
        | UnsetType
    ) = UNSET


class TakeErrand(RegistryCommand[CommitmentReceipt]):
    """接受委托: accept an errand for a resident who cannot go in person, with their written authorisation.

    An authorisation names the agent, the matter, what the agent may do, and until when, and is signed (Civil
    Code, article 165). The deputy is named in the authorisation as well, since passing an errand on needs
    consent (article 169).
    """

    method: ClassVar[str] = "take_errand"
    command_id: UUID
    commitment_id: UUID
    household: _Household
    about: Annotated[str, words(2, 200), described("The matter.")]
    scope: Annotated[str, words(2, 200), described("What the agent may do.")]
    until: date
    deputy: Annotated[str, words(2, 64), described("Who does it if the agent cannot.")]
    signed: Annotated[bool, described("Whether the authorisation is signed.")]
    originals: Annotated[_Papers, described("Papers that have to come back.")] = ()
    copies: _Papers = ()
    person_id: (
        Annotated[UUID, described("Who has signed. It appears only in that person's own data.")] | None
    ) = None
    done_at: DoneAt | UnsetType = UNSET


class CorrectErrand(RegistryCommand[CommitmentReceipt]):
    """更正代办: name who has signed an errand's authorisation, or correct its terms.

    Omitted fields are left unchanged. The earlier version is kept. A change of anything but `person_id` needs
    a new signature. An errand that moves to another `household` no longer names its signer, unless you give
    `person_id`.
    """

    method: ClassVar[str] = "correct_errand"
    command_id: UUID
    commitment_id: UUID
    person_id: Annotated[UUID, described("Who has signed.")] | UnsetType | None = UNSET
    household: _Household | UnsetType = UNSET
    about: Annotated[str, words(2, 200)] | UnsetType = UNSET
    scope: Annotated[str, words(2, 200)] | UnsetType = UNSET
    until: date | UnsetType = UNSET
    deputy: Annotated[str, words(2, 64)] | UnsetType = UNSET
    originals: _Papers | UnsetType = UNSET
    copies: _Papers | UnsetType = UNSET
    signed: Annotated[bool, described("Whether the corrected authorisation is signed.")] = False


class HandInErrand(RegistryCommand[CommitmentReceipt]):
    """递交: record that an errand's papers were submitted to an office.

    The time that the office takes does not count against the agent.
    """

    method: ClassVar[str] = "hand_in_errand"
    command_id: UUID
    commitment_id: UUID
    office: Annotated[str, words(2, 100)]


class FinishErrand(RegistryCommand[CommitmentReceipt]):
    """办结退还: finish an errand; all papers are returned against a signature."""

    method: ClassVar[str] = "finish_errand"
    command_id: UUID
    commitment_id: UUID
    signed: Annotated[bool, described("Whether the papers' receipt is signed.")]
    done_at: DoneAt | UnsetType = UNSET


class EndCommitment(RegistryCommand[CommitmentReceipt]):
    """结束: end a commitment, because visits are no longer needed or a promise cannot be kept."""

    method: ClassVar[str] = "end_commitment"
    command_id: UUID
    commitment_id: UUID
    reason: Annotated[str, words(2, 200)]


class WriteEntry(RegistryCommand[DiaryReceipt]):
    """记日志: write a diary entry about a household or the grid.

    With `met`, the entry records a visit, whose result determines the date of the next visit. A promise
    appears in the round on its due date; `keeps` names a promise that has been kept. With `every_days` and
    `visits_about`, the entry schedules regular visits, or changes the household's existing schedule; the
    visit in this entry counts as the first regular visit.
    """

    method: ClassVar[str] = "write_entry"
    command_id: UUID
    entry_id: UUID
    heard: Annotated[str, words(0, 5_000, more="; a visit needs none")] = ""
    household: _Household | None = None
    met: Met | None = None
    promise: Annotated[str, words(2, 200)] | None = None
    promise_by: date | None = None
    keeps: Annotated[UUID, described("A promise that has been kept.")] | None = None
    done_at: DoneAt | None = None
    person_id: _Speaker | UnsetType | None = UNSET
    confidential: _Confidential | UnsetType = UNSET
    every_days: Annotated[int, limited(minimum=1, maximum=180)] | UnsetType = UNSET
    visits_about: (
        Annotated[str, words(2, 200), described("Why regular visits are made; never confidential.")]
        | UnsetType
    ) = UNSET


class WriteEntryOfCase(WriteEntry):
    """记日志: write a diary entry that is linked to the case reported from it."""

    method: ClassVar[str] = "write_entry_of_case"
    case_id: UUID


class CorrectEntry(RegistryCommand[DiaryReceipt]):
    """更正日志: correct an entry of your own grid, or one that you wrote in a grid that you still look after.

    Omitted fields are left unchanged. The earlier version is kept. An entry that moves to another `household`
    takes along its promise, its visit and the regular visits that it began, and no longer names who spoke
    unless you give `person_id`. `promise` and `promise_by` correct the promise that the entry made.
    """

    method: ClassVar[str] = "correct_entry"
    command_id: UUID
    entry_id: UUID
    heard: Annotated[str, words(1, 5_000)] | UnsetType = UNSET
    person_id: _Speaker | UnsetType | None = UNSET
    confidential: _Confidential | UnsetType = UNSET
    household: _Household | UnsetType | None = UNSET
    met: Met | UnsetType | None = UNSET
    promise: Annotated[str, words(2, 200)] | UnsetType = UNSET
    promise_by: date | UnsetType = UNSET
    reopens: (
        Annotated[
            bool,
            described("The entry kept no promise after all. It is due again, unless another entry keeps it."),
        ]
        | UnsetType
    ) = UNSET


class WithdrawEntry(RegistryCommand[DiaryReceipt]):
    """撤回日志: withdraw an entry that you wrote, in a grid that you still look after.

    The entry stays in the diary with the reason, and no longer counts. An open promise that the entry made is
    ended. A promise that only this entry marked as kept is due again. The next visit is scheduled anew.
    Regular visits that the entry started are ended, unless another visit has followed. A case that was
    reported from the entry is not affected.
    """

    method: ClassVar[str] = "withdraw_entry"
    command_id: UUID
    entry_id: UUID
    reason: Annotated[str, words(2, 200), described("For those who read the entry.")]
