"""Staff queries on a case: its notes, and related earlier cases."""

from collections.abc import Iterable
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound
from contracts.intake.queries import ListEarlierCases, ListNotes
from contracts.intake.titles import build_headline
from contracts.intake.views import notes as views
from services.distance import compute_bounding_box
from services.intake.case.access.authority import is_staff_for
from services.intake.case.access.disclosure import may_read
from services.intake.case.lifecycle.permissions import find_role
from services.intake.case.model.case import Case
from services.intake.case.model.states import Step
from services.intake.case.store import reads
from services.intake.case.store.repository import CaseStore
from services.intake.note.repository import load_notes

MAX_EARLIER_CASES = 5
# What is reported from one corner or one entrance.
SAME_PLACE_M = 30.0
# Of one grid or one reporter, so both follow an index.
_SAME_PLACE = """
WHERE grid = %(grid)s AND reported_at < %(before)s AND (address = nullif(%(address)s, '') OR
    (longitude_deg BETWEEN %(west)s AND %(east)s AND latitude_deg BETWEEN %(south)s AND %(north)s)
) AND state <> 'merged' ORDER BY reported_at DESC, case_id DESC LIMIT %(limit)s
"""
_SAME_REPORTER = """
WHERE reporter_id = %(reporter_id)s AND reported_at < %(before)s
ORDER BY reported_at DESC, case_id DESC LIMIT %(limit)s
"""
# A reporter's cases of other communities are not shown to the clerk of one.
_LOOKED_AT = 50


def list_case_notes(database: Database, principal: Principal, query: ListNotes) -> views.Notes:
    """Return the notes on a case.

    A caller who may not read the report gets only the notes written by or to them. Raises: NotFound.
    """
    with database.reading() as connection:
        case = _load_for_staff(connection, principal, query.case_id)
        found = load_notes(connection, query.case_id)
    if not may_read(principal, case):
        found = [each for each in found if principal.account in {each.by, each.to}]
    items = tuple(
        views.Note(note_id=each.note_id, at=each.at, by=each.by, to=each.to, text=each.text) for each in found
    )
    return views.Notes(case_id=query.case_id, items=items)


def list_earlier_cases(
    database: Database, principal: Principal, query: ListEarlierCases
) -> views.EarlierCases:
    """Return earlier cases at the same place, and earlier cases by the same reporter.

    The reporter's cases are included only if the caller may know who the reporter is. Raises: NotFound.
    """
    with database.reading() as connection:
        case = _load_for_staff(connection, principal, query.case_id)
        place = _find_earlier_at_place(connection, case) if may_read(principal, case) else []
        reporter = (
            _find_earlier_by_reporter(connection, case) if _may_call_reporter(principal, case) else None
        )
    return views.EarlierCases(
        place=_build_earlier_views(place, principal),
        reporter=None if reporter is None else _build_earlier_views(reporter, principal),
    )


def _load_for_staff(connection: Connection, principal: Principal, case_id: UUID) -> Case:
    case = reads.find_case(connection, case_id)
    if case is None or not is_staff_for(principal, case.access_scope):
        raise NotFound
    return case


def _may_call_reporter(principal: Principal, case: Case) -> bool:
    """Return whether the caller makes the return visit, and so may know the reporter."""
    try:
        find_role(case, principal, Step.RECORD_ATTEMPT)
    except Forbidden:
        return False
    return True


def _find_earlier_at_place(connection: Connection, case: Case) -> list[Case]:
    around = (None,) * 4 if case.place.point is None else compute_bounding_box(case.place.point, SAME_PLACE_M)
    sides = dict(zip(("west", "east", "south", "north"), around, strict=True))
    params = {
        "grid": case.place.grid,
        "address": case.place.address,
        "before": case.report.reported_at,
        "limit": MAX_EARLIER_CASES,
    }
    return CaseStore.read(connection, _SAME_PLACE, {**params, **sides})


def _find_earlier_by_reporter(connection: Connection, case: Case) -> list[Case]:
    # Staff who take a report without a caller are its reporter themselves.
    if case.report.reporter_id is None or (case.report.is_relayed and case.interests.reporter_roles):
        return []
    params = {"reporter_id": case.report.reporter_id, "before": case.report.reported_at, "limit": _LOOKED_AT}
    return CaseStore.read(connection, _SAME_REPORTER, params)


def _build_earlier_views(cases: Iterable[Case], principal: Principal) -> tuple[views.EarlierCase, ...]:
    seen = [
        case for case in cases if is_staff_for(principal, case.access_scope) and may_read(principal, case)
    ]
    return tuple(
        views.EarlierCase(
            case_id=case.case_id,
            number=case.number,
            excerpt=build_headline(case.report.text),
            state=case.state,
            category=case.classification.category,
            meaning=case.meaning,
            reported_at=case.report.reported_at,
        )
        for case in seen[:MAX_EARLIER_CASES]
    )


QUERIES = (answer(ListNotes, list_case_notes), answer(ListEarlierCases, list_earlier_cases))
