"""Commands on dangers to life 生命危险 and the rules that recognise them."""

from typing import ClassVar
from uuid import UUID

from contracts.intake.commands.cases import CaseCommand, IntakeCommand
from contracts.intake.views.danger import DangerRules, DangerRulesReceipt
from contracts.limits import Version


class ConfirmDanger(CaseCommand):
    """确认危险: confirm that a life is in danger, even if neither the reporter nor a rule said so.

    The grid worker and the department are alerted, even at night. An unclassified case goes to the department
    of the rule that matched, or else to that of the category that the reporter named.
    """

    method: ClassVar[str] = "confirm_danger"
    expected_version: Version | None = None


class DismissDanger(CaseCommand):
    """排除危险: record that no life is in danger; the case continues as an ordinary one."""

    method: ClassVar[str] = "dismiss_danger"
    expected_version: Version | None = None


class SaveDangerRules(IntakeCommand[DangerRulesReceipt]):
    """Replace the rules by which dangers are recognised; they apply from the next report on."""

    method: ClassVar[str] = "save_danger_rules"
    command_id: UUID
    rules: DangerRules
    expected_version: Version | None = None
