"""Loading and storing cases, for every handler."""

from functools import partial
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.refusal import NotFound
from contracts.intake.views.cases import CaseReceipt
from services.intake import metrics
from services.intake.case.case import Case, Decided
from services.intake.case.errors import UnknownCaseError
from services.intake.case.repository import CaseStore, Seals, Timeline, WaitStore
from services.intake.case.time_limits import LIMITS, wait_of


def case_of_command(uow: UnitOfWork, case_id: UUID) -> Case:
    """Return the case of a command. Raises: NotFound."""
    case = uow.store(CaseStore).get(case_id)
    if case is None:
        raise NotFound
    return case


def case_of_event(uow: UnitOfWork, case_id: UUID) -> Case:
    """Return the case of a fact. Raises: UnknownCaseError."""
    case = uow.store(CaseStore).get(case_id)
    if case is None:
        # Without a case there is no timeline to record it in: the message is parked for an operator.
        raise UnknownCaseError(str(case_id))
    return case


def save(decided: Decided, uow: UnitOfWork) -> CaseReceipt:
    """Store a decision: the case, its timeline, its time limit, its seal and its events."""
    case = decided.case
    _limit(case, uow)
    uow.store(CaseStore).put(case.case_id, case)
    timeline = uow.store(Timeline)
    for entry in decided.entries:
        timeline.append(entry)
        if entry.late:
            uow.after_commit(partial(metrics.count_late, entry.step))
    if decided.seal is not None:
        uow.store(Seals).append(decided.seal)
    subject = str(case.case_id)
    for sequence, event in enumerate(decided.events, case.emitted - len(decided.events) + 1):
        uow.outbox.event(event, subject=subject, sequence=sequence, ordering_key=subject)
    if decided.events:
        uow.after_commit(partial(metrics.count_steps, decided.events, decided.waited_s))
    return case.receipt()


def _limit(case: Case, uow: UnitOfWork) -> None:
    """Start the time limit of a state that is entered, and end that of the state before."""
    before = uow.store(CaseStore).get(case.case_id)
    left = None if before is None else before.state
    if case.state is left:
        return
    if case.state in LIMITS:
        calendar = uow.store(WorkingYears).calendar
        uow.store(WaitStore).put(case.case_id, wait_of(case, calendar, known_at=uow.now))
    elif left in LIMITS:
        uow.store(WaitStore).put(case.case_id, None)
