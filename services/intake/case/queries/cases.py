"""Query handlers for one case, with their permission checks."""

import time
from typing import NamedTuple
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import IllegalTransition, NotFound
from contracts.intake.queries import (
    GetCallerWithQuestion,
    GetCase,
    GetCaseForDepartment,
    GetEvidence,
    GetReporterForDepartment,
    GetReporterToCall,
    GetSeal,
    GetTimeline,
    ListEvidence,
)
from contracts.intake.views.cases import (
    CaseView,
    EvidenceListing,
    ReporterToCall,
    SealView,
)
from contracts.intake.views.cases import Timeline as TimelineView
from contracts.vocabulary import Evidence, Role
from services.intake.case.access.disclosure import (
    OF_OTHER_RESIDENTS,
    Access,
    Disclosure,
    add_merged_files,
    find_any_disclosure,
    find_department_disclosure,
    find_disclosure,
    find_merged_disclosure,
)
from services.intake.case.hooks import EXTEND_VIEW, LIST_ERASED_FILES
from services.intake.case.lifecycle.actions import list_actions
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.lifecycle.permissions import find_role
from services.intake.case.lifecycle.table import CASE, RELEASERS
from services.intake.case.model.absence import get_reporter_to_contact
from services.intake.case.model.case import Case
from services.intake.case.model.states import Step
from services.intake.case.queries.own_reports import find_joined_in_secret
from services.intake.case.queries.views import (
    build_merged_report_view,
    build_timeline_view,
    build_view,
    list_visible_evidence,
    list_visible_evidence_with_stages,
)
from services.intake.case.steps import publicity, urging, window_code
from services.intake.case.steps.reaching import (
    find_stated_phone,
    get_caller_with_question,
    get_reporter_to_ring,
)
from services.intake.case.store import reads
from services.intake.case.store.merged import count_members, list_latest_members
from services.intake.case.store.reads import is_responsible_for, list_erased_documents
from services.intake.reference.public_categories import load_public_meanings

WAIT_S = 2.0
_LOOK_AGAIN_S = 0.03


class VisibleCase(NamedTuple):
    """A case, and how much of it the caller may see."""

    case: Case
    depth: Disclosure


def get_case(database: Database, principal: Principal, query: GetCase) -> CaseView:
    """Return a case, waiting up to 2 s for it to reach `min_version`.

    Raises: NotFound if it does not exist or is not visible to the caller.
    """
    wait_for_version(database, query.case_id, query.min_version)
    with database.reading() as connection:
        found = load_visible(connection, principal, query.case_id, to_departments=True)
        view = _build_case_view(connection, found, principal)
    return window_code.filter_actions(view, principal)


def get_reporter_to_call(
    database: Database, principal: Principal, query: GetReporterToCall
) -> ReporterToCall:
    """Return the reporter's account to a caller who may make the return visit now.

    Raises: NotFound, Forbidden, ForeignGrid, IllegalTransition, ReporterUnknown.
    """
    with database.reading() as connection:
        case = load_visible(connection, principal, query.case_id).case
    find_role(case, principal, Step.RECORD_ATTEMPT)
    if Step.RECORD_ATTEMPT not in CASE.commands_in(case.state):
        raise IllegalTransition(case.state, Step.RECORD_ATTEMPT)
    return ReporterToCall(
        account_id=get_reporter_to_contact(case), number=case.number, confidential=case.confidential
    )


def get_caller_to_ask(
    database: Database, principal: Principal, query: GetCallerWithQuestion
) -> ReporterToCall:
    """Return a phone caller's account to staff who may enter the answer to an open question.

    Raises: NotFound, Forbidden, ForeignGrid, PhoneWithheld, ReporterUnknown.
    """
    with database.reading() as connection:
        case = load_visible(connection, principal, query.case_id).case
    account = get_caller_with_question(case, principal)
    is_secret = case.confidential or case.is_bound_to_device
    return ReporterToCall(account_id=account, number=case.number, confidential=is_secret)


def get_reporter_for_department(
    database: Database, principal: Principal, query: GetReporterForDepartment
) -> ReporterToCall:
    """Return the reporter's account to a department that may ring them.

    Raises: NotFound, ReporterUnknown, PhoneWithheld.
    """
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        if case is None or find_department_disclosure(principal, case) is None:
            raise NotFound
        is_responsible = is_responsible_for(connection, principal.department, case)
        timeline = reads.load_timeline(connection, case.case_id)
    account = get_reporter_to_ring(case, department_name=query.department_name, is_responsible=is_responsible)
    return ReporterToCall(
        account_id=account, number=case.number, stated_phone=find_stated_phone(case, timeline)
    )


def get_case_for_department(
    database: Database, principal: Principal, query: GetCaseForDepartment
) -> CaseView:
    """Return a case to its lead or a co-handler, without the reporter. Raises: NotFound."""
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        if case is None or (disclosure := find_department_disclosure(principal, case)) is None:
            raise NotFound
        return _build_case_view(connection, VisibleCase(case, disclosure), principal)


def get_evidence(database: Database, principal: Principal, query: GetEvidence) -> Evidence:
    """Return the reference to one evidence file, if the caller may see the file. Raises: NotFound."""
    case, disclosure = _load_for_evidence(database, principal, query.case_id)
    found = next(
        (each for each in list_visible_evidence(case, disclosure) if each.media_id == query.media_id), None
    )
    if found is None:
        raise NotFound
    return found


def list_evidence(database: Database, principal: Principal, query: ListEvidence) -> EvidenceListing:
    """Return the evidence that the caller may see; departments do not learn where it was taken.

    Raises: NotFound.
    """
    case, disclosure = _load_for_evidence(database, principal, query.case_id)
    with database.reading() as connection:
        corrections = reads.list_result_corrections(connection, [case.case_id])
        erased = [each for find in LIST_ERASED_FILES.collect() for each in find(connection, case.case_id)]
    return EvidenceListing(
        case_id=query.case_id,
        items=list_visible_evidence_with_stages(case, disclosure),
        exactly=disclosure.exactly,
        removed=(
            *(UUID(each.detail["removed"]) for each in corrections if "removed" in each.detail),
            *erased,
        ),
    )


def get_timeline(database: Database, principal: Principal, query: GetTimeline) -> TimelineView:
    """Return a case's whole timeline. Raises: NotFound."""
    with database.reading() as connection:
        case, disclosure = load_visible(connection, principal, query.case_id, to_departments=True)
        entries = reads.load_timeline(connection, query.case_id)
    shown = build_timeline_view(case, entries, disclosure, principal)
    return TimelineView(case_id=query.case_id, entries=shown)


def get_seal(database: Database, principal: Principal, query: GetSeal) -> SealView:
    """Return the seal of an archived case. Raises: NotFound."""
    with database.reading() as connection:
        access = load_visible(connection, principal, query.case_id).depth.access
        seal = reads.find_seal(connection, query.case_id)
        # The time of an erasure would tie a confidential report to the person who was deleted then.
        erased = list_erased_documents(connection, query.case_id) if access is Access.ORIGINAL else ()
    if seal is None:
        raise NotFound
    return msgspec.structs.replace(seal, erased=erased or msgspec.UNSET)


def wait_for_version(database: Database, case_id: UUID, min_version: int | None) -> None:
    """Poll until a case reaches `min_version` or the timeout expires."""
    until = time.monotonic() + WAIT_S
    while min_version is not None:
        with database.reading() as connection:
            version = reads.find_version(connection, case_id)
        if (version is not None and version >= min_version) or time.monotonic() >= until:
            return
        time.sleep(_LOOK_AGAIN_S)


def load_visible(
    connection: Connection, principal: Principal, case_id: UUID, *, to_departments: bool = False
) -> VisibleCase:
    """Load a case that the caller may see.

    A department role grants access only if `to_departments` is true. Raises: NotFound.
    """
    case = reads.find_case(connection, case_id)
    if case is None:
        raise NotFound
    disclosure = find_any_disclosure(principal, case) if to_departments else find_disclosure(principal, case)
    if disclosure is not None:
        return VisibleCase(case, disclosure)
    supports = reads.load_support(connection, case_id, principal.account).own
    supports = supports and case_id not in find_joined_in_secret(connection, principal)
    if supports and find_any_disclosure(principal, case, supports=True):
        return VisibleCase(case, OF_OTHER_RESIDENTS)
    raise NotFound


def _load_for_evidence(database: Database, principal: Principal, case_id: UUID) -> VisibleCase:
    """Load a case to show its evidence; a department does not see where the files were taken."""
    with database.reading() as connection:
        case, disclosure = load_visible(connection, principal, case_id, to_departments=True)
        # Other staff open a merged report itself, which a department cannot.
        if disclosure.access is Access.MASKED:
            case = add_merged_files(principal, case, _load_merged_reports(connection, case, principal))
    return VisibleCase(case, find_disclosure(principal, case) or disclosure._replace(exactly=False))


def _load_merged_reports(connection: Connection, main: Case, principal: Principal) -> list[Case]:
    if main.is_incident:
        return list_latest_members(connection, main.case_id, for_department=principal.has(Role.DEPARTMENT))
    return reads.list_merged(connection, main.case_id)


def _build_case_view(connection: Connection, found: VisibleCase, principal: Principal) -> CaseView:
    extras = reads.load_extras(connection, found.case.case_id, principal.account)
    view = build_view(found.case, principal, found.depth, extras)
    follows = view.mine or extras.supported
    now = cell_now(connection)
    merged = _load_merged_reports(connection, found.case, principal)
    followed = bool(merged or extras.supporters)
    seen = [(each, find_merged_disclosure(principal, each, found.case)) for each in merged]
    listed = sum(bool(disclosure) or not each.confidential for each, disclosure in seen)
    # Most readers cannot release a photo, and are spared reading the list.
    is_releaser = bool(found.case.documents) and principal.has(*RELEASERS)
    is_public = is_releaser and publicity.is_public_matter(found.case, load_public_meanings(connection))
    related = Related(has_followers=followed, caller_follows=follows, is_public=is_public)
    related = urging.add_timing(related, found.case, extras.wait, now)
    view = msgspec.structs.replace(
        view,
        actions=tuple(list_actions(found.case, principal, related, now=now)),
        main_id=reads.find_main_id(connection, found.case),
        merged_count=count_members(connection, found.case.case_id) if found.case.is_incident else listed,
        merged=tuple(build_merged_report_view(each, disclosure) for each, disclosure in seen if disclosure),
    )
    for extend in EXTEND_VIEW.collect():
        view = extend(connection, view, found.case, principal)
    return view


QUERIES = (
    answer(GetCase, get_case),
    answer(GetTimeline, get_timeline),
    answer(GetSeal, get_seal),
    answer(GetReporterToCall, get_reporter_to_call),
    answer(GetCallerWithQuestion, get_caller_to_ask),
    answer(GetReporterForDepartment, get_reporter_for_department),
    answer(GetCaseForDepartment, get_case_for_department),
    answer(GetEvidence, get_evidence),
    answer(ListEvidence, list_evidence),
)
