"""The page of an incident, and the notes that one shift leaves for the next."""

from collections.abc import Iterable

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Invalid, NotFound
from contracts.intake.commands.incidents import NoteOnIncident
from contracts.intake.incident_queries import GetIncident, ListIncidentReports, ListIncidents
from contracts.intake.views.incident_page import IncidentCase, IncidentList, IncidentReports, IncidentView
from contracts.intake.views.incidents import IncidentLogKind, IncidentReceipt
from contracts.procedures import CENTRE
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import (
    OF_OTHER_RESIDENTS,
    Access,
    Disclosure,
    find_any_disclosure,
    find_merged_disclosure,
    hide_unreadable,
)
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.queries.views import build_excerpt
from services.intake.case.store.reads import find_case
from services.intake.incident.incident import Incident
from services.intake.incident.joining.matching import must_stay_separate
from services.intake.incident.needs.queries import list_of_incident
from services.intake.incident.overview import reads
from services.intake.incident.repository import IncidentStore, find_incident, save_with_log_entry
from services.visibility import get_visibility

_PAGE = 50
_LATEST = "WHERE latest ? 'at' ORDER BY ended_at IS NOT NULL, starts_at DESC LIMIT 500"
_INTERNAL = {IncidentLogKind.NOTE, IncidentLogKind.DISMISSED}


def list_incidents(database: Database, principal: Principal, _query: ListIncidents) -> IncidentList:
    """Return the incidents whose page the caller may read."""
    with database.reading() as connection:
        found = IncidentStore.read(connection, _LATEST, {})
        now = cell_now(connection)
    return IncidentList(items=tuple(each.to_public_view(now) for each in found if _may_read(principal, each)))


def get_incident(database: Database, principal: Principal, query: GetIncident) -> IncidentView:
    """Return an incident's page. Raises: NotFound."""
    with database.reading() as connection:
        incident = _load(connection, principal, query)
        main_id = query.incident_id
        counts, buildings = reads.count_households(
            connection, main_id, confidential=get_visibility(principal).confidential
        )
        main = find_case(connection, main_id)
        is_staff = _is_staff(principal, incident)
        for_lead = get_visibility(principal).department == incident.lead
        return IncidentView(
            incident=incident.to_public_view(cell_now(connection)),
            counts=counts,
            buildings=buildings,
            main=None if main is None else _build_progress_view(main),
            recalled=reads.count_recalled_orders(connection, main_id),
            dangers=_list_visible_cases(reads.list_dangers(connection, incident), principal),
            follow_ups=_list_follow_ups(
                reads.list_follow_ups(connection, main_id, for_lead=for_lead), principal, main
            ),
            log=tuple(
                each for each in reads.load_log(connection, main_id) if is_staff or each.kind not in _INTERNAL
            ),
            may_note=is_staff,
            help_requests=list_of_incident(connection, principal, main_id) or UNSET,
        )


def list_reports(database: Database, principal: Principal, query: ListIncidentReports) -> IncidentReports:
    """Return a page of the reports that have joined, or that could. Raises: NotFound."""
    with database.reading() as connection:
        incident = _load(connection, principal, query)
        visibility = get_visibility(principal)
        for_lead = not query.unjoined and get_visibility(principal).department == incident.lead
        found = reads.list_reports(
            connection,
            incident,
            replace(visibility, department=None),
            unjoined=query.unjoined,
            for_lead=for_lead,
            offset=query.offset,
            limit=_PAGE + 1,
        )
        page = found[:_PAGE]
        if query.unjoined:
            items = _list_visible_cases((each for each in page if not must_stay_separate(each)), principal)
        else:
            items = _list_joined_reports(connection, incident, page, principal)
    return IncidentReports(items=items, next_offset=query.offset + _PAGE if len(found) > _PAGE else None)


def add_note(message: NoteOnIncident, uow: UnitOfWork) -> IncidentReceipt:
    """Add a note to the incident's log, even after the incident has ended. Raises: NotFound, Invalid."""
    incident = uow.store(IncidentStore).get(message.incident_id)
    if incident is None or not incident.is_public or not _is_staff(uow.principal, incident):
        raise NotFound
    if not (text := validation.clean_text(message.text, "text")):
        raise Invalid("write a few words", field="text")
    role = min(uow.principal.roles - {Role.RESIDENT})
    return save_with_log_entry(incident, IncidentLogKind.NOTE, uow, role=role, text=text).receipt()


def _load(connection: Connection, principal: Principal, query: GetIncident | ListIncidentReports) -> Incident:
    incident = find_incident(connection, query.incident_id)
    if incident is None or not _may_read(principal, incident):
        raise NotFound
    return incident


def _may_read(principal: Principal, incident: Incident) -> bool:
    return incident.is_public and (
        _is_staff(principal, incident) or get_visibility(principal).department == incident.lead
    )


def _is_staff(principal: Principal, incident: Incident) -> bool:
    """Return whether the caller works for the district, the hotline or any affected place."""
    sees = get_visibility(principal)
    places = {sees.community, *sees.inherited, *sees.grids}
    return sees.district or sees.calls or not places.isdisjoint((*incident.communities, *incident.grids))


def _list_joined_reports(
    connection: Connection, incident: Incident, cases: list[Case], principal: Principal
) -> tuple[IncidentCase, ...]:
    """Return the reports that the caller may see, with their words and answers."""
    main = find_case(connection, incident.incident_id)
    answers = reads.load_answers(connection, incident.incident_id, [each.case_id for each in cases])
    views = []
    for case in cases:
        if (disclosure := _decide_disclosure(case, principal, main)) is None:
            continue
        view = _build_case_view(case, disclosure, with_words=True)
        if case.case_id in answers and disclosure.access in {Access.ORIGINAL, Access.MASKED}:
            fixed, score = answers[case.case_id]
            view = replace(view, fixed=fixed, score=score or UNSET)
        views.append(view)
    return tuple(views)


def _list_follow_ups(cases: list[Case], principal: Principal, main: Case | None) -> tuple[IncidentCase, ...]:
    """Return the households that said "not fixed". One that has joined again is read as a joined report."""
    seen = (
        (each, _decide_disclosure(each, principal, main if main and each.master_id == main.case_id else None))
        for each in cases
    )
    return tuple(_build_case_view(case, found, with_words=True) for case, found in seen if found)


def _list_visible_cases(cases: Iterable[Case], principal: Principal) -> tuple[IncidentCase, ...]:
    """Return the views of those cases that the caller may see on the page."""
    seen = ((each, _decide_disclosure(each, principal)) for each in cases)
    return tuple(_build_case_view(case, found, with_words=False) for case, found in seen if found)


def _decide_disclosure(case: Case, principal: Principal, main: Case | None = None) -> Disclosure | None:
    """Return how much of a case the page shows; `main` is the case that it has joined.

    Only the centre gets a link to a danger to a person.
    """
    # A report that has joined by its words has no category, and is read as on the main case's own page.
    is_only_unclassified = (
        case.classification.category is None and case.master_id is not None and not case.confidential
    )
    if main is None or (case.restriction.is_private and not is_only_unclassified):
        found = find_any_disclosure(principal, case)
    else:
        found = find_merged_disclosure(principal, case, main)
    if case.is_personal_danger:
        return OF_OTHER_RESIDENTS if found is not None and principal.has(*CENTRE) else None
    return found


def _build_case_view(case: Case, disclosure: Disclosure, *, with_words: bool) -> IncidentCase:
    """Return a case's progress, with as much of its place and text as the disclosure allows."""
    shown = hide_unreadable(case, disclosure)
    excerpt = build_excerpt(case, disclosure)
    building = shown.place.building.code if shown.place.building and disclosure.exactly else None
    view = replace(
        _build_progress_view(shown), building=building, address=excerpt.address, excerpt=excerpt.excerpt
    )
    return replace(view, text=shown.report.text, additions=shown.report.additions) if with_words else view


def _build_progress_view(case: Case) -> IncidentCase:
    return IncidentCase(
        case_id=case.case_id,
        number=case.number,
        state=case.state,
        reported_at=case.report.reported_at,
        grid=case.place.grid,
        category=case.classification.category,
        meaning=case.meaning,
        lead=case.work.lead,
        due_at=case.work.due_at if case.state in UNRESOLVED else None,
        danger_status=case.danger.status,
        certain=case.certain if case.danger.is_active else UNSET,
        confidential=case.confidential,
        beside_rescue=case.danger.rescue_id is not None,
    )


COMMANDS = (command(NoteOnIncident, add_note),)
QUERIES = (
    answer(ListIncidents, list_incidents),
    answer(GetIncident, get_incident),
    answer(ListIncidentReports, list_reports),
)
