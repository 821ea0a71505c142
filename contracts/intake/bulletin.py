"""Queries and commands of the bulletin 通报 and the assessment 考核."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.intake.commands.cases import IntakeCommand
from contracts.intake.queries import IntakeQuery
from contracts.intake.views.bulletin import Assessment, AssessmentReceipt, Bulletin, OwnResults, Weights
from contracts.limits import described

_Since = Annotated[date, described("The first day of reporting.")]
_Until = Annotated[date, described("The day after the last, also of a week or month that has not ended.")]
_Month = Annotated[date, described("The first day of the month.")]


class GetBulletin(IntakeQuery[Bulletin]):
    """The facts of the bulletin 通报 for a period of at most a year; for a frozen month, the stored ones."""

    method: ClassVar[str] = "bulletin"
    since: _Since
    until: _Until
    # By code. The gateway adds them, because intake does not know the names of places.
    place_names: dict[str, str] = {}  # noqa: RUF012 - msgspec copies it


class GetOwnResults(IntakeQuery[OwnResults]):
    """The results of the caller's department, street office or community in the bulletin of a period."""

    method: ClassVar[str] = "own_results"
    since: _Since
    until: _Until
    place_names: dict[str, str] = {}  # noqa: RUF012


class GetAssessment(IntakeQuery[Assessment]):
    """The weights by which units are scored, and the months whose bulletins are frozen."""

    method: ClassVar[str] = "assessment"


class EnteredWeights(Weights, frozen=True, forbid_unknown_fields=True):
    """The points of each rate, which must add up to 100."""


class SetWeights(IntakeCommand[AssessmentReceipt]):
    """Set the points that each rate adds to a unit's score, in all periods that are not frozen.

    If `weights` is null, units get no scores or ranks.
    """

    method: ClassVar[str] = "set_weights"
    command_id: UUID
    weights: EnteredWeights | None


class FreezeMonth(IntakeCommand[AssessmentReceipt]):
    """锁定: store the bulletin of a month that has ended, so that it no longer changes."""

    method: ClassVar[str] = "freeze_month"
    worked_out: ClassVar[tuple[str, ...]] = ("bulletin",)
    command_id: UUID
    month: _Month
    as_before: Annotated[bool, described("Undo an unfreezing: put back the bulletin stored last.")] = False
    bulletin: Bulletin | UnsetType = UNSET


class UnfreezeMonth(IntakeCommand[AssessmentReceipt]):
    """解除锁定: unfreeze a month, so that its bulletin is computed from the current state of its cases.

    To undo this, freeze the month with `as_before`.
    """

    method: ClassVar[str] = "unfreeze_month"
    command_id: UUID
    month: _Month
