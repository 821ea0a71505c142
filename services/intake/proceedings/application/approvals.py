"""Tells registry of the approvals of applications, for its lists of residents."""

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.procedures import Finding
from services.intake.case.model.absence import is_secret
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_application, get_decision
from services.intake.case.store.repository import CaseStore
from services.sealed_approvals import Approval, seal_event

_BATCH_SIZE = 200
_NOTE = sa.text("""
INSERT INTO approval_feed (case_id) VALUES (:case_id) ON CONFLICT (case_id) DO UPDATE SET pending = true
""")
_TAKE = sa.text("""
UPDATE approval_feed SET pending = false, sent = sent + 1
WHERE case_id IN (SELECT case_id FROM approval_feed WHERE pending LIMIT :limit FOR UPDATE SKIP LOCKED)
RETURNING case_id, sent
""")


def get_approval(case: Case) -> Approval | None:
    """Return an application's current approval; None if there is none, or the case is secret."""
    if is_secret(case):
        return None
    application = get_application(case)
    decision = get_decision(case)
    if not (application and decision and case.report.reporter_id) or decision.finding is not Finding.APPROVED:
        return None
    return Approval(
        person_id=case.report.reporter_id, code=application.item.code, department=decision.department
    )


def note_approval(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """Note that a step has changed a case's approval, so that `publish_approvals` sends it."""
    if case.has_papers and get_approval(case) != (before and get_approval(before)):
        uow.connection.execute(_NOTE, {"case_id": case.case_id})


def publish_approvals(database: Database) -> None:
    """Send the present approval of each noted case, in batches."""
    while _publish_batch(database) == _BATCH_SIZE:
        pass


def _publish_batch(database: Database) -> int:
    with database.writing(Context.for_system()) as uow:
        taken = uow.connection.execute(_TAKE, {"limit": _BATCH_SIZE}).all()
        cases = CaseStore.find(uow.connection, [case_id for case_id, _ in taken]) if taken else {}
        for case_id, sent in taken:
            event = seal_event(case_id, get_approval(cases[case_id]))
            subject = f"approval:{case_id}"
            uow.outbox.event(event, subject=subject, sequence=sent, ordering_key=subject)
        return len(taken)
