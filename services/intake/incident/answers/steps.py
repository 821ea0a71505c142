"""Who may answer for a merged case, and the steps that ask and confirm. Pure."""

from datetime import datetime
from typing import NamedTuple

from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.intake.commands.outcomes import AnswerOutcome
from contracts.procedures import CENTRE, STAFF
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import Access, find_disclosure
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.lifecycle.permissions import check_step, check_timer_step
from services.intake.case.model.absence import is_reporter_absent
from services.intake.case.model.case import Case
from services.intake.case.model.errors import OwnMatter
from services.intake.case.model.states import By, State, Step

FINISHED = (State.CHECKED, State.CLOSED, State.ARCHIVED)
# A report has one answer to its incident. It is asked again, and replaced, if the incident has resumed there.
INCIDENT_CYCLE = 1
_ASKERS = (By.DISPATCHER, By.CLERK, By.HOTLINE, By.INSPECTOR)


class Finish(NamedTuple):
    """The end of the work on a main case, with the result that was written for its merged reports."""

    main: Case
    cycle: int
    at: datetime
    result: str

    @property
    def until(self) -> datetime:
        """The last moment for an answer."""
        return self.at + REOPENING_PERIOD


def has_caller(case: Case) -> bool:
    """Return whether staff entered the report for a caller who is known, and has not died or left."""
    return case.report.is_relayed and not (
        case.report.anonymous or case.interests.reporter_roles or is_reporter_absent(case)
    )


def authorize_answer(case: Case, main: Case, principal: Principal, *, fixed: bool | None) -> By:
    """Return the role in which the caller may give an answer. Raises: NotFound, Forbidden, OwnMatter.

    Staff may record a No for any reporter. Staff may record other answers only if the report was phoned in
    and they did not do the work themselves.
    """
    if (disclosure := find_disclosure(principal, case)) is None:
        raise NotFound
    is_own = case.is_reported_by(principal.account) and not (case.report.is_relayed and principal.has(*STAFF))
    by = By.REPORTER if is_own else next(filter(principal.has, _ASKERS), None)
    if by is None or disclosure.access is not Access.ORIGINAL:
        raise Forbidden
    if fixed is False:
        return by
    if not (fixed if is_own else case.report.is_relayed and by is not By.INSPECTOR):
        raise Forbidden
    if principal.account in main.workers:
        raise OwnMatter
    return by


def may_share(main: Case, principal: Principal) -> bool:
    """Return whether the caller may write the result for the reports that are merged into a case."""
    if main.is_incident or main.is_private_matter or main.state not in {State.ANSWERED, *FINISHED}:
        return False
    is_verifier = principal.has(Role.GRID_WORKER) and main.place.grid in principal.grids
    is_lead = main.work.lead is not None and principal.department_at(main.place.community) == main.work.lead
    return is_verifier or is_lead or principal.has(*CENTRE)


def ask(case: Case, *, now: datetime) -> Outcome:
    """Ask the reporter of a merged case whether it is fixed."""
    return advance(case, check_timer_step(case, Step.ASK_OUTCOME, now), Actor(By.SYSTEM, now))


def confirm(case: Case, command: AnswerOutcome, actor: Actor) -> Outcome:
    """Record that a merged report's problem is fixed."""
    rating = {} if command.score is None else {"resolved": "true", "score": str(command.score)}
    row = check_step(case, Step.CONFIRM_OUTCOME, actor)
    return advance(case, row, actor, detail={"channel": command.channel.value} | rating)
