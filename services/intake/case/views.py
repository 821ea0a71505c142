"""Cases as they are shown to a caller. Pure."""

from typing import NamedTuple

import msgspec

from chassis.principal import Principal
from contracts.intake.views.cases import CaseExcerpt, CaseView, HeldEvidence, TimelineEntry
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.case import Case, Document, Entry
from services.intake.case.disclosure import Access, Depth, disclosed
from services.intake.case.guards import REOPENING_PERIOD
from services.intake.case.lifecycle import SIX_STEPS, State
from services.intake.case.time_limits import Wait, due_of

EXCERPT_CHARACTERS = 80
_PICTURES = frozenset({MediaKind.PHOTO, MediaKind.VIDEO})
# Details of timeline entries that contain what people wrote.
_SPOKEN = frozenset({"reason", "afar_reason", "question", "answer", "text"})


# Fields that a view takes from the case; some of them are shown to certain callers only.
_ALIKE = tuple(name for name in CaseView.__struct_fields__ if hasattr(Case, name))


class Around(NamedTuple):
    """Data shown with a case: the time limit of its state, its supporters, and if the caller is one."""

    wait: Wait | None = None
    supporters: int = 0
    supported: bool = False


def view_of(case: Case, principal: Principal, depth: Depth, around: Around) -> CaseView:
    """Return a case as deep as it may be seen. Never the reporter."""
    case = disclosed(case, depth)
    due = due_of(case.state, around.wait, due_at=case.due_at, provisional=case.due_provisional)
    shown = {name: getattr(case, name) for name in _ALIKE}
    shown |= {
        "step": SIX_STEPS[case.state],
        "address": case.address if depth.exactly else None,
        "mine": case.is_reported_by(principal.account),
        "withheld": depth.access in {Access.REDACTED, Access.PROGRESS},
        "evidence": _references(case.documents),
        "supporters": around.supporters,
        "attempts": len(case.attempts),
        "tried": case.attempts,
        "reopen_until": case.closed_at + REOPENING_PERIOD
        if case.state is State.CLOSED and case.closed_at
        else None,
    }
    return CaseView(**shown | due._asdict())


def excerpt_of(case: Case, depth: Depth) -> CaseExcerpt:
    """Return what a list shows of a report: how it begins, where it is, its first photo or video."""
    case = disclosed(case, depth)
    pictures = (each.media_id for each in case.documents if each.kind in _PICTURES)
    return CaseExcerpt(
        case_id=case.case_id,
        excerpt=case.text[:EXCERPT_CHARACTERS],
        address=case.address if depth.exactly else None,
        picture=next(pictures, None),
    )


def evidence_shown(case: Case, depth: Depth) -> tuple[Evidence, ...]:
    """Return a case's evidence in the order in which it came."""
    return _references(disclosed(case, depth).documents)


def evidence_held(case: Case, depth: Depth) -> tuple[HeldEvidence, ...]:
    """Return a case's evidence with the stage and cycle of each piece, in the order in which it came."""
    return tuple(HeldEvidence(**msgspec.structs.asdict(each)) for each in disclosed(case, depth).documents)


def entry_shown(entry: Entry, depth: Depth) -> TimelineEntry:
    """Return a line of a case's timeline."""
    shown = entry.shown()
    if depth.access is Access.ORIGINAL:
        return shown
    told = () if depth.access is Access.PROGRESS else shown.detail.items()
    return msgspec.structs.replace(shown, detail={name: value for name, value in told if name not in _SPOKEN})


def _references(documents: tuple[Document, ...]) -> tuple[Evidence, ...]:
    return tuple(Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in documents)
