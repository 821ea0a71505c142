"""How much of a case a caller may read. `conditions.py` has the same rule in SQL. Pure."""

from collections.abc import Iterable
from enum import Enum, auto
from functools import partial
from typing import NamedTuple

import msgspec

from chassis.masking import mask_numbers
from chassis.principal import COMMUNITY_WORK, Principal
from contracts.intake.views.danger import DangerStatus
from contracts.procedures import CENTRE, STAFF
from contracts.vocabulary import MediaKind, Role, Urgency
from services.intake.case.access import fields
from services.intake.case.access.authority import may_see_location
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED, By
from services.intake.case.model.values import Stage
from services.visibility import get_visibility

# A text, so that the software of departments shows it as it shows any other.
NOT_REDACTED_YET = (
    "保密件：内容由区指导中心转写后显示。 Confidential: the guidance centre will say here what it is about."
)
FOR_THE_RESCUER = (
    "有人可能有危险，详情只给救援单位和区指导中心。 "
    "Somebody may be in danger; only the rescuer and the guidance centre have the details."
)
HELD_BACK = "这段内容先由区指导中心查看。 The guidance centre reads this first."


class Access(Enum):
    """The version of a report that a caller may read."""

    ORIGINAL = auto()
    MASKED = auto()  # departments: without phone and identity numbers
    REDACTED = auto()  # of a confidential report, and the community's of a danger to a person
    PROGRESS = (
        auto()
    )  # other residents, and staff whom the procedure leaves out: category, grid, times and state


_OF_ALL = fields.PROGRESS + fields.INTERNAL
_FIELDS = {
    Access.ORIGINAL: _OF_ALL + fields.RESULT + fields.WORDS,
    Access.MASKED: _OF_ALL + fields.RESULT + fields.WORDS,
    Access.REDACTED: (*_OF_ALL, *fields.RESULT, "redaction"),
    Access.PROGRESS: _OF_ALL,
}


class Disclosure(NamedTuple):
    """How much of a case a caller may see: by default only its progress.

    `exactly` is true if the caller may see the address and coordinates. `results` is true if they may see the
    departments' files. `held_words` is true if they may read additions to the report that are held at the
    centre. `papers` is true if they may see the papers of an application.
    """

    access: Access = Access.PROGRESS
    exactly: bool = False
    results: bool = False
    held_words: bool = False
    papers: bool = False


OF_OTHER_RESIDENTS = Disclosure()
WHOLE = Disclosure(Access.ORIGINAL, exactly=True, results=True, held_words=True, papers=True)
# A dispatcher has chosen the files of a redaction, whatever they are.
_REDACTION = WHOLE._replace(access=Access.REDACTED)


def is_kept_from_session(principal: Principal, case: Case) -> bool:
    """Return whether a case is hidden from its reporter, because somebody else may use the session."""
    return get_visibility(principal).is_kept_from_session(case.access_scope)


def find_any_disclosure(principal: Principal, case: Case, *, supports: bool = False) -> Disclosure | None:
    """Return how much of a case the caller may see in any role, or None if nothing.

    `supports` says that the caller has joined the case as a supporter, and so may follow its progress.
    """
    if found := find_disclosure(principal, case) or _find_unit_disclosure(principal, case):
        return found
    if not supports or is_kept_from_session(principal, case):
        return None
    # Supporting a hidden case, such as a complaint about staff, does not show it to a member of staff.
    return None if case.restriction.is_hidden and principal.has(*STAFF) else OF_OTHER_RESIDENTS


def may_read(principal: Principal, case: Case) -> bool:
    """Return whether a caller who can see the case may also read the original report."""
    is_trusted = not case.confidential or principal.has(*CENTRE) or case.is_reported_by(principal.account)
    return is_trusted and _is_reader(principal, case)


def find_disclosure(principal: Principal, case: Case) -> Disclosure | None:
    """Return how much of a case its reporter or the staff may see; None for any other caller."""
    if not get_visibility(principal).sees(case.access_scope):
        return None
    if not _is_reader(principal, case):
        if as_unit := _find_unit_disclosure(principal, case):
            return as_unit
        return _REDACTION._replace(results=False) if _is_called_out(principal, case) else OF_OTHER_RESIDENTS
    exactly = may_see_location(principal, case.access_scope)
    if may_read(principal, case):
        return WHOLE._replace(
            exactly=exactly,
            held_words=_may_read_held_text(principal, case),
            papers=_may_see_papers(principal, case),
        )
    is_shared = _is_called_out(principal, case) or (case.redaction is not None and case.redaction.place)
    is_kept_at_centre = case.restriction.keeps_result_at_centre(case.classification.urgency)
    sees_results = not is_kept_at_centre or principal.has(Role.HOTLINE)
    redacted = _REDACTION._replace(exactly=exactly and is_shared, results=sees_results)
    return find_department_disclosure(principal, case) or redacted


def find_department_disclosure(principal: Principal, case: Case) -> Disclosure | None:
    """Return how much of a case a department may see; None unless it handles the case."""
    is_passed = _is_passed_to(principal, case)
    department = COMMUNITY_WORK if is_passed else principal.department_at(case.place.community)
    if department is None or not (is_passed or case.work.handled_by(department)):
        return None
    # A community that already has a complaint has to finish it.
    restriction = case.restriction
    held = case.privacy.held
    is_local = department == COMMUNITY_WORK
    is_barred = restriction.bars(department) and case.state not in UNRESOLVED
    if is_barred or restriction.excludes(principal.roles, department):
        return None
    if case.confidential:
        return _REDACTION._replace(exactly=_is_location_shared(case))
    if is_local and (case.is_personal_danger or case.privacy.unread):
        return _REDACTION
    hides_held_words = held is not None and (held.name_post or is_local)
    return WHOLE._replace(access=Access.MASKED, held_words=not hides_held_words)


def find_merged_disclosure(principal: Principal, merged: Case, main: Case) -> Disclosure | None:
    """Return how much of a merged report a reader of the main case may see; None if nothing.

    The departments of the main case get the same access to both reports. The exceptions are that either
    report is confidential, or that the merged report may cover more than the main report does.
    """
    if (own := find_disclosure(principal, merged)) is not None:
        return own
    if (of_area := _find_area_disclosure(principal, merged)) is not None:
        return of_area
    is_apart = merged.is_personal_danger and not main.is_personal_danger
    if merged.confidential or main.confidential or is_apart or merged.may_accuse_unread:
        return None
    found = find_department_disclosure(principal, main)
    return None if found is None else found._replace(held_words=merged.privacy.held is None)


def add_merged_files(principal: Principal, main: Case, merged: Iterable[Case]) -> Case:
    """Return a copy of a main case, with the visible files of its merged reports appended to its files."""
    own = {each.media_id for each in main.documents}
    more = {
        file.media_id: file
        for report in merged
        if (disclosure := find_merged_disclosure(principal, report, main)) is not None
        for file in hide_unreadable(report, disclosure).report_files
        if file.media_id not in own
    }
    return main.with_changes(documents=(*main.documents, *more.values()))


def hide_unreadable(case: Case, disclosure: Disclosure) -> Case:
    """Return a copy of a case with only the fields that the caller may read. Every view is built from it."""
    case = fields.keep_fields(
        case, _FIELDS[disclosure.access] + (fields.ADDRESS if disclosure.exactly else ())
    )
    if not disclosure.held_words:
        case = _hide_held_text(case)
    if case.has_papers and not disclosure.papers:
        kept = tuple(each for each in case.documents if each.stage is not Stage.REPORT)
        case = case.with_changes(documents=kept)
    if disclosure.access is Access.MASKED:
        return _mask_numbers(case)
    if disclosure.access is Access.REDACTED:
        return _apply_redaction(
            case if disclosure.results else case.with_changes(documents=case.report_files)
        )
    return case


def _find_unit_disclosure(principal: Principal, case: Case) -> Disclosure | None:
    return find_department_disclosure(principal, case) or _find_area_disclosure(principal, case)


def _find_area_disclosure(principal: Principal, case: Case) -> Disclosure | None:
    """Return how much a street office may see of a case in its area, or None if nothing.

    It gets the masked report, the exact place and the results, but no additions that the centre holds back.
    """
    is_overseen = get_visibility(principal).oversees(case.access_scope)
    return Disclosure(Access.MASKED, exactly=True, results=True) if is_overseen else None


def _mask_numbers(case: Case) -> Case:
    """Return a copy of a case with the personal numbers in its texts masked, such as phone numbers."""
    report = case.report
    # Customer numbers stay, unless they would tell a utility who an anonymous reporter is.
    mask = partial(mask_numbers, keep_accounts=not report.anonymous)
    return case.with_changes(
        text=mask(report.text),
        address=mask(case.place.address),
        question=report.question and mask(report.question),
        answer=report.answer and mask(report.answer),
        additions=tuple(msgspec.structs.replace(each, text=mask(each.text)) for each in report.additions),
        documents=tuple(
            msgspec.structs.replace(each, transcript=mask(each.transcript)) for each in case.documents
        ),
    )


def _apply_redaction(case: Case) -> Case:
    """Return a copy of a case whose report text and files are those of the dispatcher's redaction.

    A voice identifies the speaker, so the copy keeps only the recordings of a department's own result.
    """
    redaction = case.redaction
    files = () if redaction is None else redaction.files
    return case.with_changes(
        redaction=None,
        text=_build_placeholder(case) if redaction is None else redaction.text,
        address=mask_numbers(case.place.address),
        documents=tuple(
            each
            for each in case.documents
            if (each.stage is not Stage.REPORT or each.media_id in files)
            and (each.kind is not MediaKind.SOUND or each.stage is Stage.RESULT)
        ),
    )


def _build_placeholder(case: Case) -> str:
    """Return the text shown until there is a redaction: the kind of any danger, and whom to ask."""
    if case.privacy.unread and not (case.confidential or case.danger.is_active):
        return HELD_BACK
    kind = case.current_alarm.kind if case.danger.is_active else None
    note = NOT_REDACTED_YET if case.confidential else FOR_THE_RESCUER
    return f"【{kind}】{note}" if kind else note


def _hide_held_text(case: Case) -> Case:
    """Return a copy of a case with a placeholder for each held text, and without the held files."""
    if (held := case.privacy.held) is None:
        return case
    return case.with_changes(
        answer=HELD_BACK if held.answer and case.report.answer else case.report.answer,
        additions=tuple(
            msgspec.structs.replace(each, text=HELD_BACK)
            if each.at >= held.since and each.role != By.DISPATCHER
            else each
            for each in case.report.additions
        ),
        documents=tuple(each for each in case.documents if each.media_id not in held.files),
    )


def _is_passed_to(principal: Principal, case: Case) -> bool:
    """Return whether a street has passed the current order of a case to the caller's community.

    Always false for a private case.
    """
    passed = case.interests.passed_order
    if passed is None or passed.order_id != case.work.order_id:
        return False
    return principal.works_for(passed.community) and not case.restriction.is_private


def _is_reader(principal: Principal, case: Case) -> bool:
    """Return whether the caller is in a case's audience, and so may read the report or its redaction."""
    readers = case.restriction_for(principal.account).rules.reads
    return get_visibility(principal).narrow_to(readers).sees(case.access_scope)


def _may_see_papers(principal: Principal, case: Case) -> bool:
    """Return whether a reader of a case may see its papers: the applicant, the window and those who decide.

    Only the centre can pass on the files of a confidential case, so it sees those too.
    """
    if not case.has_papers or case.confidential or case.is_reported_by(principal.account):
        return True
    is_window = principal.has(Role.CLERK) and case.place.community in principal.communities
    return is_window or find_department_disclosure(principal, case) is not None


def _may_read_held_text(principal: Principal, case: Case) -> bool:
    """Return whether the caller may read later text that is being held for the centre."""
    if (held := case.privacy.held) is None or principal.has(*CENTRE):
        return True
    if case.is_reported_by(principal.account):
        return principal.may_open(case.case_id) and principal.may_read_secrets_of(held.since)
    is_own_call = principal.has(Role.HOTLINE) and case.report.reported_by is By.HOTLINE
    return is_own_call or (held.taken_by is not None and held.taken_by == principal.account)


def _is_called_out(principal: Principal, case: Case) -> bool:
    """Return whether the caller is the grid worker who was alerted to the case's danger."""
    is_in_force = case.holds_danger and case.danger.status is not DangerStatus.SUSPECTED
    is_live = is_in_force and case.state in UNRESOLVED and not case.restriction.is_hidden
    return is_live and principal.has(Role.GRID_WORKER) and case.place.grid in principal.grids


def _is_location_shared(case: Case) -> bool:
    """Return whether the location of a confidential report is shared with the case's departments.

    The location is often the reporter's home, so it is shared only in an emergency or by a dispatcher's
    decision.
    """
    is_doubtful = case.danger.status in {DangerStatus.SUSPECTED, DangerStatus.DISMISSED}
    is_emergency = (
        case.danger.is_active or case.classification.urgency is Urgency.URGENT
    ) and not is_doubtful
    return is_emergency or (case.redaction is not None and case.redaction.place)
