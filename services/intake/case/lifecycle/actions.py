"""Lists the steps that a caller may take on a case now, from the life-cycle table. Pure."""

from collections.abc import Iterable
from datetime import datetime

from chassis.principal import Principal
from chassis.refusal import Invalid, Refusal
from contracts.intake.views.cases import CaseAction
from services.intake.case.lifecycle.guard_input import UNRELATED, GuardInput, Related
from services.intake.case.lifecycle.permissions import authorize_actor
from services.intake.case.lifecycle.table import CASE, PROCEDURES
from services.intake.case.model.case import Case
from services.intake.case.model.errors import MasterNotOpen
from services.intake.case.model.states import Step
from services.refusals import EvidenceMissing, OccurredInFuture, TextTooShort, UnknownCategory

# These are listed in the view of the procedure, not in that of the case.
_OF_PROCEDURES = frozenset(row.step for row in PROCEDURES) | {Step.DISCONTINUE}
# The input that a form has to ask for, by the refusal that an empty form would get.
_NEEDS: dict[type[Refusal], str] = {
    TextTooShort: "text",
    UnknownCategory: "category",
    MasterNotOpen: "master",
    OccurredInFuture: "at",
}


def list_actions(case: Case, principal: Principal, related: Related, *, now: datetime) -> list[CaseAction]:
    """Return the steps that the view of a case offers to the caller, in the order of the table."""
    steps = (step for step in CASE.commands_in(case.state) if step not in _OF_PROCEDURES)
    return _list_allowed(case, steps, principal, related, now)


def list_procedure_actions(case: Case, principal: Principal) -> list[CaseAction]:
    """Return the steps of the case's application, mediation or petition that the caller may take."""
    steps = (step for step in CASE.commands_in(case.state) if step in _OF_PROCEDURES)
    # None of their guards reads the clock.
    return _list_allowed(case, steps, principal, UNRELATED, case.updated_at)


def _list_allowed(
    case: Case, steps: Iterable[Step], principal: Principal, related: Related, now: datetime
) -> list[CaseAction]:
    """Try each step with an empty form, and keep the steps that are allowed or only lack input."""
    actions = []
    for step in steps:
        try:
            actor = authorize_actor(case, step, principal, None, now=now, related=related)
        except Refusal:
            continue
        facts = GuardInput(actor, case, related=related)
        if not CASE.is_offered(case.state, step, facts):
            continue
        refusals = CASE.refusals(case.state, step, facts)
        needs = [_find_missing_input(each) for each in refusals or ()]
        if refusals is not None and all(needs):
            actions.append(CaseAction(step=step, needs=tuple(dict.fromkeys(filter(None, needs)))))
    return actions


def _find_missing_input(refusal: Refusal) -> str | None:
    """Return the name of the input that would avoid a refusal, or None if no input would."""
    if isinstance(refusal, EvidenceMissing):
        return str(refusal.fields["missing"])
    if isinstance(refusal, Invalid) and "field" in refusal.fields and "reason" not in refusal.fields:
        return str(refusal.fields["field"])
    return _NEEDS.get(type(refusal))
