"""What may be done in an application 申请办事, and how it may end. Pure."""

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.events import Closure
from contracts.intake.views.applications import Application
from contracts.intake.views.cases import CaseAction
from contracts.procedures import Finding, Procedure
from contracts.vocabulary import Role
from services.intake.case.case import Case
from services.intake.case.states import UNRESOLVED, State, Step

# What somebody may type who refuses without saying why.
_BARE_REFUSALS = frozenset(
    {"不予批准", "不批准", "不同意", "不通过", "不符合", "不符合条件", "驳回", "no", "refused"}
)


def application_of(case: Case) -> Application | None:
    """Return a case's application, unless its category has made it another kind of matter."""
    return (
        case.proceeding.application if case.proceeding and case.procedure is Procedure.APPLICATION else None
    )


def is_window(case: Case, principal: Principal) -> bool:
    """Return whether the caller is a clerk of the case's community, and may read it."""
    return (
        principal.has(Role.CLERK) and principal.working_community == case.community and not case.confidential
    )


def window_steps(case: Case) -> tuple[Step, ...]:
    """Return the steps that the window can take now."""
    application = application_of(case)
    if application is None or application.voided:
        return ()
    if case.state is State.CLOSED and case.closure is Closure.SELF:
        return (Step.VOID_CERTIFICATE,)
    return (Step.SUPPLY_PAPERS,) if application.missing and case.state in UNRESOLVED else ()


def actions_of(case: Case, principal: Principal) -> tuple[CaseAction, ...]:
    """Return the procedure's own steps that the caller may take now."""
    return tuple(CaseAction(step=step, needs=()) for step in window_steps(case) if is_window(case, principal))


def check_conclusion(_case: Case, command: ConcludeCase) -> None:
    """Check that a refusal gives a reason. Raises: Invalid."""
    if command.finding is Finding.REFUSED and command.text.strip(" \n。.!！").lower() in _BARE_REFUSALS:
        raise Invalid("say which condition the applicant does not meet", field="text")
