"""Who reads a mediation 人民调解, and how it may end. Pure."""

from msgspec import UNSET
from msgspec.structs import replace

from chassis.principal import COMMUNITY_WORK, Principal
from chassis.refusal import Invalid
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.mediation import Mediation
from contracts.procedures import AGREEMENTS, STAFF, Procedure
from contracts.vocabulary import Role
from services.intake.case.lifecycle.procedure_guards import check_consent
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_mediation, get_record
from services.intake.case.model.states import State


def get_visible_part(case: Case, principal: Principal) -> Mediation | None:
    """Return the mediation as the caller may read it.

    Only staff learn that violence was reported, because the caller may be the violent party.
    """
    mediation = get_record(case).mediation
    if mediation is None or principal.has(*STAFF, Role.DEPARTMENT):
        return mediation
    return replace(mediation, violence=False, danger=UNSET, mediator_id=None)


def _can_be_mediated(case: Case) -> bool:
    """Return whether a dispute is with its lead and is not confidential, so the lead may know the parties."""
    is_with_lead = case.state in {State.CLASSIFIED, State.IN_PROGRESS, State.SUSPENDED}
    return case.procedure is Procedure.DISPUTE and is_with_lead and not case.confidential


def check_conclusion(case: Case, command: ConcludeCase) -> None:
    """Check that all parties to an agreement have consented to mediation.

    The consent need not be recorded here if a bureau leads the case, because a bureau may keep it in its own
    files.

    Raises: Invalid.
    """
    if command.finding not in AGREEMENTS:
        return
    if get_mediation(case).consents or (case.work.lead == COMMUNITY_WORK and _can_be_mediated(case)):
        check_consent(case, field="finding")
    elif case.work.lead == COMMUNITY_WORK and not command.consented:
        raise Invalid(
            "confirm that every party accepted mediation, or choose another outcome", field="consented"
        )
