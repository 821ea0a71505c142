"""Builds the views of a case that a caller may see. Pure."""

from typing import NamedTuple

import msgspec

from chassis.principal import Principal
from contracts.intake.views.cases import CaseExcerpt, CaseView, HeldEvidence, TimelineEntry
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.case import Case, Document, Entry
from services.intake.case.disclosure import Access, Disclosure, visible_copy
from services.intake.case.guards import REOPENING_PERIOD
from services.intake.case.lifecycle import SIX_STEPS, State
from services.intake.case.time_limits import Wait, current_deadline

EXCERPT_CHARACTERS = 80
_PICTURES = frozenset({MediaKind.PHOTO, MediaKind.VIDEO})
# Details of timeline entries that contain what people wrote.
_FREE_TEXT = frozenset({"reason", "afar_reason", "question", "answer", "text"})


# Fields that a view takes from the case; some of them are shown to certain callers only.
_SHARED_FIELDS = tuple(name for name in CaseView.__struct_fields__ if hasattr(Case, name))


class CaseExtras(NamedTuple):
    """Data shown with a case: its time limit, its supporter count, and whether the caller supports it."""

    wait: Wait | None = None
    supporters: int = 0
    supported: bool = False


def view_of(case: Case, principal: Principal, disclosure: Disclosure, extras: CaseExtras) -> CaseView:
    """Return the view of a case, limited to what the caller may see. It never names the reporter."""
    case = visible_copy(case, disclosure)
    due = current_deadline(case.state, extras.wait, due_at=case.due_at, provisional=case.due_provisional)
    shown = {name: getattr(case, name) for name in _SHARED_FIELDS}
    shown |= {
        "step": SIX_STEPS[case.state],
        "address": case.address if disclosure.exactly else None,
        "mine": case.is_reported_by(principal.account),
        "withheld": disclosure.access in {Access.REDACTED, Access.PROGRESS},
        "evidence": _evidence_references(case.documents),
        "supporters": extras.supporters,
        "attempts": len(case.attempts),
        "tried": case.attempts,
        "reopen_until": case.closed_at + REOPENING_PERIOD
        if case.state is State.CLOSED and case.closed_at
        else None,
    }
    return CaseView(**shown | due._asdict())


def excerpt_of(case: Case, disclosure: Disclosure) -> CaseExcerpt:
    """Return a case's list excerpt: the start of its text, its address, its first photo or video."""
    case = visible_copy(case, disclosure)
    pictures = (each.media_id for each in case.documents if each.kind in _PICTURES)
    return CaseExcerpt(
        case_id=case.case_id,
        excerpt=case.text[:EXCERPT_CHARACTERS],
        address=case.address if disclosure.exactly else None,
        picture=next(pictures, None),
    )


def visible_evidence(case: Case, disclosure: Disclosure) -> tuple[Evidence, ...]:
    """Return the evidence that the caller may see, in the order it was added."""
    return _evidence_references(visible_copy(case, disclosure).documents)


def visible_evidence_with_stages(case: Case, disclosure: Disclosure) -> tuple[HeldEvidence, ...]:
    """Return the visible evidence with each file's stage and cycle, in the order it was added."""
    return tuple(
        HeldEvidence(**msgspec.structs.asdict(each)) for each in visible_copy(case, disclosure).documents
    )


def entry_view(entry: Entry, disclosure: Disclosure) -> TimelineEntry:
    """Return a timeline entry without the details that the caller may not read."""
    shown = entry.shown()
    if disclosure.access is Access.ORIGINAL:
        return shown
    details = () if disclosure.access is Access.PROGRESS else shown.detail.items()
    return msgspec.structs.replace(
        shown, detail={name: value for name, value in details if name not in _FREE_TEXT}
    )


def _evidence_references(documents: tuple[Document, ...]) -> tuple[Evidence, ...]:
    return tuple(Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in documents)
