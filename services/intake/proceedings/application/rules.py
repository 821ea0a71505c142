"""How an application 申请办事 may end. Pure."""

from chassis.refusal import Invalid
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.procedures import Finding
from services.intake.case.model.case import Case

# What somebody may type who refuses without saying why.
_BARE_REFUSALS = frozenset(
    {"不予批准", "不批准", "不同意", "不通过", "不符合", "不符合条件", "驳回", "no", "refused"}
)


def check_conclusion(_case: Case, command: ConcludeCase) -> None:
    """Check that a refusal gives a reason. Raises: Invalid."""
    if command.finding is Finding.REFUSED and command.text.strip(" \n。.!！").lower() in _BARE_REFUSALS:
        raise Invalid("say which condition the applicant does not meet", field="text")
