"""Loading and saving cases, shared by all handlers."""

from functools import partial
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.refusal import NotFound
from contracts.intake.views.cases import CaseReceipt
from services.intake import metrics
from services.intake.case.case import Case, Outcome
from services.intake.case.errors import UnknownCaseError
from services.intake.case.repository import CaseStore, MergedStore, Seals, SupporterStore, Timeline, WaitStore
from services.intake.case.time_limits import has_time_limit, wait_of


def load_for_command(uow: UnitOfWork, case_id: UUID) -> Case:
    """Load the case that a command refers to. Raises: NotFound."""
    case = uow.store(CaseStore).get(case_id)
    if case is None:
        raise NotFound
    return case


def load_for_event(uow: UnitOfWork, case_id: UUID) -> Case:
    """Load the case that an event refers to. Raises: UnknownCaseError."""
    case = uow.store(CaseStore).get(case_id)
    if case is None:
        # Without a case there is no timeline to record it in: the message is parked for an operator.
        raise UnknownCaseError(str(case_id))
    return case


def is_followed(uow: UnitOfWork, case_id: UUID) -> bool:
    """Return whether a locked case has merged reports or supporters."""
    supporters = uow.store(SupporterStore).get(case_id) or ()
    return bool(uow.store(MergedStore).get(case_id)) or any(each.affected for each in supporters)


def save(outcome: Outcome, uow: UnitOfWork) -> CaseReceipt:
    """Save an outcome: the case, its timeline entries, time limit, seal and events."""
    case = outcome.case
    _update_time_limit(case, uow)
    uow.store(CaseStore).put(case.case_id, case)
    timeline = uow.store(Timeline)
    for entry in outcome.entries:
        timeline.append(entry)
        if entry.late:
            uow.after_commit(partial(metrics.count_late, entry.step))
    if outcome.seal is not None:
        uow.store(Seals).append(outcome.seal)
    subject = str(case.case_id)
    for sequence, event in enumerate(outcome.events, case.emitted - len(outcome.events) + 1):
        uow.outbox.event(event, subject=subject, sequence=sequence, ordering_key=subject)
    if outcome.events:
        uow.after_commit(partial(metrics.count_steps, outcome.events, outcome.waited_s))
    return case.receipt()


def _update_time_limit(case: Case, uow: UnitOfWork) -> None:
    """End the old time limit and start the new one when a case changes its state or its owner."""
    before = uow.store(CaseStore).get(case.case_id)
    if before is not None and (before.state, before.returned) == (case.state, case.returned):
        return
    if has_time_limit(case):
        calendar = uow.store(WorkingYears).calendar
        uow.store(WaitStore).put(case.case_id, wait_of(case, calendar, known_at=uow.now))
    elif before is not None and has_time_limit(before):
        uow.store(WaitStore).put(case.case_id, None)
