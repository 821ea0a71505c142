"""Lets the hotline look up the progress of any case by its full number, wherever it was reported."""

from msgspec import UNSET

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.hotline_queries import FindProgress
from contracts.intake.views.hotline import FoundProgress, ProgressOfCase
from contracts.vocabulary import Role
from services.intake.case.lifecycle.time_limits import get_current_deadline
from services.intake.case.model.case import Case
from services.intake.case.store import reads
from services.intake.case.store.repository import CaseStore, WaitStore

_NUMBERED = "WHERE number = %(number)s"


def find_progress(database: Database, principal: Principal, query: FindProgress) -> FoundProgress:
    """Return a case's progress; a secret case is treated as an unknown number. Raises: Forbidden."""
    if not principal.has(Role.HOTLINE):
        raise Forbidden
    with database.reading() as connection:
        found = CaseStore.read(connection, _NUMBERED, {"number": query.number.replace("\0", "")})
        if not found or _is_secret(found[0]):
            return FoundProgress(case=None)
        case = found[0]
        main = reads.find_case(connection, reads.find_main_id(connection, case) or case.case_id)
        shown = case if main is None or _is_secret(main) else main
        wait = WaitStore.find(connection, [shown.case_id]).get(shown.case_id)
    due = get_current_deadline(
        shown.state, wait, due_at=shown.work.due_at, provisional=shown.work.due_provisional
    )
    return FoundProgress(
        case=ProgressOfCase(
            number=case.number,
            state=shown.state,
            lead=shown.work.lead,
            due_at=due.due_at,
            waits_for=due.waits_for,
            incident_id=shown.current_incident or UNSET,
        )
    )


def _is_secret(case: Case) -> bool:
    return case.confidential or case.restriction.is_hidden


QUERIES = (answer(FindProgress, find_progress),)
