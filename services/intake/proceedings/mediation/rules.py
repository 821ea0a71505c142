"""What may be done in a mediation 人民调解, and how it may end. Pure."""

from msgspec.structs import replace

from chassis.principal import COMMUNITY_WORK, Principal
from chassis.refusal import Invalid
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.cases import CaseAction
from contracts.intake.views.mediation import Mediation
from contracts.procedures import AGREEMENTS, STAFF, Procedure
from contracts.vocabulary import Role
from services.intake.case.case import Case
from services.intake.case.states import State, Step
from services.intake.proceedings.common.record import is_lead, proceeding_of


def mediation_of(case: Case) -> Mediation:
    """Return a case's mediation, or an empty one."""
    return proceeding_of(case).mediation or Mediation()


def visible_part(case: Case, principal: Principal) -> Mediation | None:
    """Return the mediation as the caller may read it; a party may be the one who was violent."""
    mediation = proceeding_of(case).mediation
    if mediation is None or principal.has(*STAFF, Role.DEPARTMENT):
        return mediation
    return replace(mediation, violence=False, mediator_id=None)


def can_be_mediated(case: Case) -> bool:
    """Return whether a dispute is with its lead, which may know the parties."""
    is_with_lead = case.state in {State.CLASSIFIED, State.IN_PROGRESS, State.SUSPENDED}
    return case.procedure is Procedure.DISPUTE and is_with_lead and not case.confidential


def has_consent(case: Case) -> bool:
    """Return whether the parties are known, and all accept the mediation (人民调解法 17)."""
    consents = mediation_of(case).consents
    return bool(consents) and all(each.agrees for each in consents)


def check_consent(case: Case, *, field: str) -> None:
    """Check that all parties accept the mediation. Raises: Invalid."""
    if not has_consent(case):
        raise Invalid(
            "mediation needs the consent of every party; record the parties and their consent first",
            field=field,
        )


def actions_of(case: Case, principal: Principal) -> tuple[CaseAction, ...]:
    """Return the procedure's own steps that the caller may take now."""
    if not (can_be_mediated(case) and is_lead(case, principal)):
        return ()
    meeting = [CaseAction(step=Step.RECORD_MEDIATION_MEETING, needs=("text",))] if has_consent(case) else []
    return (CaseAction(step=Step.OPEN_MEDIATION), *meeting)


def check_conclusion(case: Case, command: ConcludeCase) -> None:
    """Check that an agreement has consent, which a bureau may keep in its own files. Raises: Invalid."""
    if command.finding not in AGREEMENTS:
        return
    if mediation_of(case).consents or (case.lead == COMMUNITY_WORK and can_be_mediated(case)):
        check_consent(case, field="finding")
    elif case.lead == COMMUNITY_WORK and not command.consented:
        raise Invalid(
            "confirm that every party accepted mediation, or choose another outcome", field="consented"
        )
