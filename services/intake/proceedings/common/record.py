"""Writes the record of a procedure, and says who may. Pure."""

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import IllegalTransition
from contracts.intake.events import CaseProceeded
from contracts.intake.views.proceedings import CaseProceeding
from contracts.procedures import STAFF
from services.intake.case.advancing import Actor, Outcome, record_event
from services.intake.case.case import Case
from services.intake.case.states import State, Step


def proceeding_of(case: Case) -> CaseProceeding:
    """Return a case's record, or an empty one."""
    return case.proceeding or CaseProceeding()


def is_lead(case: Case, principal: Principal) -> bool:
    """Return whether the caller acts for the case's lead, which has not returned it."""
    return (
        case.lead is not None and principal.department_at(case.community) == case.lead and not case.returned
    )


def with_worker(case: Case, principal: Principal) -> Case:
    """Return a case in which the caller has had a hand, and so may not approve the result."""
    workers = {*case.interests.workers, *filter(None, [principal.account])}
    roles = {*case.interests.worker_roles, *(each for each in STAFF if principal.has(each))}
    interests = replace(case.interests, workers=tuple(sorted(workers)), worker_roles=tuple(sorted(roles)))
    return replace(case, interests=interests)


def record_step(
    case: Case,
    actor: Actor,
    step: Step,
    proceeding: CaseProceeding,
    detail: dict[str, str],
    *,
    news: str | None = None,
) -> Outcome:
    """Store the record with a timeline entry at `case.version + 1`; the reporter is told of `news`.

    Raises: IllegalTransition if the case is archived.
    """
    if case.state is State.ARCHIVED:
        raise IllegalTransition(case.state, step)
    return record_event(
        replace(case, proceeding=proceeding),
        actor,
        step=step,
        emits=None if news is None else CaseProceeded,
        detail=detail,
        event_fields={"news": news},
        kind=Trigger.COMMAND,
    )
