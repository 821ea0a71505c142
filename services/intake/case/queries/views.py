"""Builds the views of a case that a caller may see. Pure."""

from collections.abc import Collection, Sequence
from typing import Any
from uuid import UUID

import msgspec

from chassis.masking import mask_numbers
from chassis.principal import Principal
from contracts.intake.titles import build_headline, split_title
from contracts.intake.views.cases import (
    CaseExcerpt,
    CasePart,
    CaseSummary,
    CaseView,
    HeldEvidence,
    MergedReport,
    TimelineEntry,
)
from contracts.intake.views.proceedings import PersonPart
from contracts.intake.views.transcripts import Transcript
from contracts.procedures import Procedure
from contracts.readers import AS_HANDLER, AS_REPORTER, AS_STAFF, Readers
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.access import timeline_details
from services.intake.case.access.authority import is_staff_for
from services.intake.case.access.disclosure import (
    HELD_BACK,
    Access,
    Disclosure,
    find_department_disclosure,
    hide_unreadable,
)
from services.intake.case.access.four_eyes import list_verifiers
from services.intake.case.access.withheld import find_readers_of_withheld
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.lifecycle.time_limits import Wait, get_current_deadline
from services.intake.case.model.case import Case, copy_fields
from services.intake.case.model.proceeding import get_record
from services.intake.case.model.states import SIX_STEPS, UNRESOLVED, By, State, Step
from services.intake.case.model.values import Document
from services.intake.case.steps import screening, window_code
from services.intake.case.store.reads import CaseExtras

_PICTURES = frozenset({MediaKind.PHOTO, MediaKind.VIDEO})
_FACTS = {
    Access.REDACTED: timeline_details.FACTS,
    **dict.fromkeys(
        (Access.ORIGINAL, Access.MASKED), timeline_details.FACTS | timeline_details.FACTS_OF_REPORTER
    ),
}


def build_view(case: Case, principal: Principal, disclosure: Disclosure, extras: CaseExtras) -> CaseView:
    """Return the view of a case, limited to what the caller may see. It never names the reporter."""
    unheard = {each.media_id for each in case.unheard_recordings}
    is_bound = case.is_bound_to_device and disclosure.access is Access.ORIGINAL
    withheld = find_readers_of_withheld(case, disclosure)
    case = hide_unreadable(case, disclosure)
    due = get_current_deadline(
        case.state, extras.wait, due_at=case.work.due_at, provisional=case.work.due_provisional
    )
    is_own_danger = case.danger.is_active and case.is_reported_by(principal.account)
    closed_at = case.ending.closed_at
    shown = copy_fields(case, CaseView.__struct_fields__)
    shown |= {
        "traits": msgspec.UNSET if case.classification.category is None else case.traits,
        "step": SIX_STEPS[case.state],
        "title": split_title(case.report.text)[0] or msgspec.UNSET,
        "excerpt": build_headline(case.report.text),
        "address": case.place.address if disclosure.exactly else None,
        "mine": case.is_reported_by(principal.account),
        "danger_kinds": (is_own_danger and case.current_alarm.purposes) or msgspec.UNSET,
        "withheld": CasePart.REPORT in withheld,
        "withheld_parts": withheld or msgspec.UNSET,
        "evidence": _to_evidence(case.documents),
        "transcripts": list_transcripts(case, unheard) or msgspec.UNSET,
        "unheard": any(each.media_id in unheard for each in case.documents) or msgspec.UNSET,
        "shared_phone": is_bound or msgspec.UNSET,
        "verifier": list_verifiers(case)[0],
        "written": case.is_written or msgspec.UNSET,
        "incident_id": case.current_incident or msgspec.UNSET,
        "city_due_at": (disclosure.access is not Access.PROGRESS and case.work.city_due_at) or msgspec.UNSET,
        "supporters": extras.supporters,
        "attempts": len(case.work.attempts),
        "tried": case.work.attempts,
        "released_picture": case.released_photo and case.released_photo.media_id,
        "reopen_until": closed_at + REOPENING_PERIOD if case.state is State.CLOSED and closed_at else None,
    }
    return CaseView(**shown | due._asdict())


def list_transcripts(shown: Case, unheard: Collection[UUID]) -> tuple[Transcript, ...]:
    """Return the transcripts of the recordings that are left in a case after `hide_unreadable`."""
    return tuple(
        Transcript(media_id=each.media_id, text=each.transcript, unheard=each.media_id in unheard)
        for each in shown.documents
        if each.transcript
    )


def build_excerpt(case: Case, disclosure: Disclosure) -> CaseExcerpt:
    """Return a case's list excerpt: its headline, its address, its first photo or video."""
    case = hide_unreadable(case, disclosure)
    return CaseExcerpt(
        case_id=case.case_id,
        **_collect_excerpt_fields(case, disclosure),
        category=case.classification.category or msgspec.UNSET,
        meaning=case.meaning,
        is_private=case.restriction.is_private,
        is_incident=case.is_incident or msgspec.UNSET,
        point=case.place.point if disclosure.exactly else None,
    )


def collect_summary_fields(shown: Case, disclosure: Disclosure, wait: Wait | None) -> dict[str, Any]:
    """Return the fields of a case that all lists show. `shown` has been through `hide_unreadable`."""
    work = shown.work
    due = get_current_deadline(shown.state, wait, due_at=work.due_at, provisional=work.due_provisional)
    return {
        **copy_fields(shown, CaseSummary.__struct_fields__),
        **due._asdict(),
        **_collect_excerpt_fields(shown, disclosure),
        "city_due_at": work.city_due_at or msgspec.UNSET,
        "step": SIX_STEPS[shown.state],
        "attempts": len(work.attempts),
    }


def _collect_excerpt_fields(shown: Case, disclosure: Disclosure) -> dict[str, Any]:
    return {
        "excerpt": build_headline(shown.report.text),
        "address": shown.place.address if disclosure.exactly else None,
        "picture": next((each.media_id for each in shown.documents if each.kind in _PICTURES), None),
    }


def build_merged_report_view(case: Case, disclosure: Disclosure) -> MergedReport:
    """Return a merged case as its main case lists it."""
    excerpt = build_excerpt(case, disclosure)
    return MergedReport(
        case_id=case.case_id,
        number=case.number,
        community=case.place.community,
        grid=case.place.grid,
        category=case.classification.category,
        meaning=case.meaning,
        reported_at=case.report.reported_at,
        excerpt=excerpt.excerpt,
        address=excerpt.address,
        master_id=case.master_id,
    )


def list_visible_evidence(case: Case, disclosure: Disclosure) -> tuple[Evidence, ...]:
    """Return the evidence that the caller may see, in the order it was added."""
    return _to_evidence(hide_unreadable(case, disclosure).documents)


def list_visible_evidence_with_stages(case: Case, disclosure: Disclosure) -> tuple[HeldEvidence, ...]:
    """Return the visible evidence with each file's stage and cycle, in the order it was added."""
    return tuple(
        msgspec.convert(each, HeldEvidence, from_attributes=True)
        for each in hide_unreadable(case, disclosure).documents
    )


def build_timeline_view(
    case: Case, entries: Sequence[Entry], disclosure: Disclosure, principal: Principal | None = None
) -> tuple[TimelineEntry, ...]:
    """Return a case's timeline with the details that the caller may read; by default, as its reporter.

    A caller who reads only the redaction of a confidential report may still read a grid worker's findings
    from a check, provided that this worker also saw only the redaction.
    """
    if case.state in UNRESOLVED:
        # A conclusion counts only once its order is completed.
        pending = (Step.CONCLUDE, case.work.cycle)
        entries = [
            msgspec.structs.replace(each, detail={}) if (each.step, each.cycle) == pending else each
            for each in entries
        ]
    if (held := case.privacy.held) is not None and not disclosure.held_words:
        entries = [_hide_held_text(each) if each.at >= held.since else each for each in entries]
    if case.report.anonymous:
        entries = [window_code.remove_flag(each) for each in entries]
    circles = _find_circles(principal, case) if principal else AS_REPORTER
    account = principal.account if principal else None
    shows_checks = disclosure.access is Access.REDACTED and _was_never_open(case, entries)
    check_disclosure = disclosure._replace(access=Access.MASKED) if shows_checks else disclosure
    # Every check of a dispute is a follow-up, though older entries do not say so.
    is_dispute = case.procedure is Procedure.DISPUTE or get_record(case).mediation is not None
    return tuple(
        build_entry_view(
            each,
            check_disclosure if _is_check_by_another(case, each) else disclosure,
            circles | AS_HANDLER if account is not None and each.actor == account else circles,
            is_follow_up=is_dispute or timeline_details.FOLLOW_UP in each.detail,
        )
        for each in entries
    )


def build_entry_view(
    entry: Entry,
    disclosure: Disclosure,
    circles: frozenset[Readers] = AS_REPORTER,
    *,
    is_follow_up: bool = False,
) -> TimelineEntry:
    """Return a timeline entry with the details that a member of these circles may read."""
    access = disclosure.access
    # A correction is read with the result, which is not the reporter's words either.
    if access is Access.REDACTED and entry.step is Step.CORRECT_RESULT and disclosure.results:
        access = Access.ORIGINAL
    texts = timeline_details.TEXTS_OF_FOLLOW_UP if is_follow_up else timeline_details.TEXTS
    reads_words = access in {Access.ORIGINAL, Access.MASKED}
    detail = {}
    for name, value in entry.detail.items():
        if name in _FACTS.get(access, timeline_details.PUBLIC):
            detail[name] = value
        elif reads_words and texts.get((entry.step, name), Readers.STAFF) in circles:
            detail[name] = value if access is Access.ORIGINAL else mask_numbers(value)
    return msgspec.structs.replace(entry.shown(), detail=detail)


def _find_circles(principal: Principal, case: Case) -> frozenset[Readers]:
    """Return the groups of `Readers` that the caller is in, which decide the timeline texts that they read.

    A party to the case reads only what the reporter does, even if they are staff.
    """
    parties = [each.person_id for each in get_record(case).persons if each.part is PersonPart.PARTY]
    if principal.account in parties:
        return AS_REPORTER
    readers = case.restriction_for(principal.account).rules.reads
    if is_staff_for(principal, case.access_scope) and principal.has(*readers):
        return AS_STAFF
    return AS_REPORTER if find_department_disclosure(principal, case) is None else AS_HANDLER


def _hide_held_text(entry: Entry) -> Entry:
    hidden = dict.fromkeys(screening.get_reporter_texts(entry), HELD_BACK)
    return msgspec.structs.replace(entry, detail=entry.detail | hidden)


def _was_never_open(case: Case, entries: Sequence[Entry]) -> bool:
    """Return whether a report has been confidential since it was made."""
    marks = {Step.MARK_CONFIDENTIAL, Step.LIFT_CONFIDENTIALITY}
    was_asked_for = case.confidential_by is By.REPORTER and not case.split_with
    return was_asked_for and not any(each.step in marks for each in entries)


def _is_check_by_another(case: Case, entry: Entry) -> bool:
    return entry.step in {Step.PASS_CHECK, Step.FAIL_CHECK} and not case.is_reported_by(entry.actor)


def _to_evidence(documents: tuple[Document, ...]) -> tuple[Evidence, ...]:
    return tuple(Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in documents)
