"""Commands on dangers to life 生命危险 and the rules that recognise them."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import CaseCommand, IntakeCommand
from contracts.intake.views.danger import MAX_LEVELS, DangerRules, DangerRulesReceipt, DutyLevel, DutyList
from contracts.limits import Version, limited


class ConfirmDanger(CaseCommand):
    """确认危险: confirm that a life is in danger, even if neither the reporter nor a rule said so.

    The grid worker and a rescuer are alerted, even at night. If the case's category is not a rescue, the case
    goes on unchanged and a second case is created for the rescue. The first case names it in `rescue_id`.
    """

    method: ClassVar[str] = "confirm_danger"
    expected_version: Version | None = None


class DismissDanger(CaseCommand):
    """排除危险: record that no life is in danger; the rescuer is called off, and any repair goes on."""

    method: ClassVar[str] = "dismiss_danger"
    expected_version: Version | None = None


class StateDanger(CaseCommand):
    """答复有无危险: say whether a possible danger is real.

    The reporter, or the member of staff who took the call, may send this command. The answer yes makes the
    danger certain. The answer no only stops the danger from being confirmed automatically, and can later be
    changed to yes.
    """

    method: ClassVar[str] = "state_danger"
    in_danger: bool


class SaveDutyList(IntakeCommand[DutyList]):
    """Replace the duty list 值班表.

    The list says who is alerted, and after how many minutes, if no rescuer has signed for a danger.
    """

    method: ClassVar[str] = "save_duty_list"
    command_id: UUID
    levels: Annotated[tuple[DutyLevel, ...], limited(minItems=1, maxItems=MAX_LEVELS)]


class SaveDangerRules(IntakeCommand[DangerRulesReceipt]):
    """Replace the rules by which dangers are recognised; they apply from the next report on."""

    method: ClassVar[str] = "save_danger_rules"
    command_id: UUID
    rules: DangerRules
    expected_version: Version | None = None
