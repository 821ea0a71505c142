"""Raises a help request for a reporter's yes, or for the words of a report in an incident."""

from datetime import timedelta
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.intake.commands.cases import ReportCase
from contracts.intake.incident_events import HelpRequested, derive_door_id
from services.intake.case.model.case import Case
from services.intake.case.model.states import By
from services.intake.case.store.repository import CaseStore, MergedStore
from services.intake.incident.needs.repository import HelpRequest, HelpRequests, LastCall
from services.intake.incident.needs.wording import mentions_need

ANSWER_WITHIN = timedelta(minutes=30)
# Hundreds of homes may ask within minutes, and the dispatchers find them all in one list.
_CALL_INTERVAL = timedelta(minutes=10)


def note_need(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """Raise a help request if a joined report, or text just added to it, says that somebody needs help."""
    if case.master_id is None:
        return
    if before is None:
        if mentions_need(case.report.typed_text):
            raise_request(case, uow)
    elif before.master_id != case.master_id:
        if incident_id := _find_incident(case, uow):
            _note_joined(case, incident_id, uow)
    elif added := case.report.additions[len(before.report.additions) :]:
        if not mentions_need(*(each.text for each in added)):
            _reopen(case, uow)
        elif _find_incident(case, uow):
            raise_request(case, uow)


def note_yes(case: Case, report: ReportCase, uow: UnitOfWork) -> None:
    """Raise a help request if a reporter has said that somebody at home needs help."""
    if report.needs_help:
        raise_request(case, uow, said_yes=True, chosen=report.incident or None)


def raise_request(case: Case, uow: UnitOfWork, *, said_yes: bool = False, chosen: UUID | None = None) -> None:
    """Raise a help request for the dispatchers.

    The home is also put on the roll call if its report has joined an incident and names a building. `chosen`
    is the incident that the reporter named, which a private or late report does not join.
    """
    store = uow.store(HelpRequests)
    joined = _find_incident(case, uow)
    known = store.get(case.case_id) or HelpRequest(case_id=case.case_id, raised_at=uow.now)
    may_list = joined and not case.is_private_matter
    building = case.place.building.code if may_list and case.place.building else None
    calls_dispatchers = known.due_at is None and _claim_call(uow)
    request = replace(
        _make_due(known, uow),
        incident_id=joined or chosen or known.incident_id,
        said_yes=known.said_yes or said_yes,
        is_on_roll_call=known.is_on_roll_call or building is not None,
        called_at=uow.now if calls_dispatchers else known.called_at,
    )
    store.put(case.case_id, request)
    if calls_dispatchers or building:
        event = HelpRequested(
            case_id=case.case_id,
            incident_id=joined,
            building=building,
            door_id=derive_door_id(case.case_id, case.place.household)
            if building and case.place.household
            else None,
            calls_dispatchers=calls_dispatchers,
            at=uow.now,
        )
        subject = f"news:{uuid7()}"
        uow.outbox.event(event, subject=subject, sequence=1, ordering_key=str(joined or subject))


def _note_joined(case: Case, incident_id: UUID, uow: UnitOfWork) -> None:
    """Check a report that has just joined an incident for words of need, and so too its merged reports."""
    known = uow.store(HelpRequests).get(case.case_id)
    if known is None:
        is_new = mentions_need(case.report.typed_text, *case.report.later_words)
    else:
        # What the home said while its report was apart, such as why it is not fixed, has not been read.
        unread = [each.text for each in case.report.additions if each.at > known.raised_at]
        is_new = not (known.is_on_roll_call and known.incident_id == incident_id) or mentions_need(*unread)
        if unread and not is_new:
            _reopen(case, uow)
    if is_new:
        raise_request(case, uow)
    for case_id in uow.store(MergedStore).get(case.case_id) or ():
        if member := uow.store(CaseStore).get(case_id):
            _note_joined(member, incident_id, uow)


def _reopen(case: Case, uow: UnitOfWork) -> None:
    """Reopen a help request when the home adds text, such as that nobody has come."""
    store = uow.store(HelpRequests)
    if case.report.additions[-1].role != By.DISPATCHER and (known := store.get(case.case_id)):
        store.put(case.case_id, _make_due(known, uow))


def _make_due(request: HelpRequest, uow: UnitOfWork) -> HelpRequest:
    return request if request.due_at else replace(request, raised_at=uow.now, due_at=uow.now + ANSWER_WITHIN)


def _claim_call(uow: UnitOfWork) -> bool:
    """Return whether to alert the dispatchers, and note it. They are alerted once in `_CALL_INTERVAL`."""
    store = uow.store(LastCall)
    if (last := store.get(LastCall.KEY)) and uow.now - last < _CALL_INTERVAL:
        return False
    store.put(LastCall.KEY, uow.now)
    return True


def _find_incident(case: Case, uow: UnitOfWork) -> UUID | None:
    """Return the incident that a report has joined, directly or through other reports."""
    while case.master_id and not case.current_incident and (main := uow.store(CaseStore).get(case.master_id)):
        case = main
    return case.current_incident
