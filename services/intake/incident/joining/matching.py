"""Decides which incident a report belongs to."""

from collections.abc import Sequence
from uuid import UUID

from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED, By, Step
from services.intake.incident.joining.subjects import find_subject
from services.intake.incident.needs.wording import mentions_need
from services.intake.incident.targets import JoinTarget
from services.intake.suggestion.suggesting import Suggester


def must_stay_separate(case: Case) -> bool:
    """Return whether a report must not be merged into an incident, even if a dispatcher asks for it."""
    is_rescue = case.holds_danger or case.danger.rescue_of is not None
    return is_rescue or case.unheard or case.is_private_matter or bool(case.recused)


def match_incident(
    case: Case,
    timeline: Sequence[Entry],
    incidents: Sequence[JoinTarget],
    suggester: Suggester,
    *,
    chosen: UUID | None = None,
) -> JoinTarget | None:
    """Return the incident that a report joins: the `chosen` one, or else the only one that it is about."""
    covering = [each for each in incidents if each.covers(case)]
    # Words of need raise a help request once they have joined, which calls a dispatcher and the grid worker.
    is_unread = case.danger.resembles and not mentions_need(case.report.text)
    needs_person = case.danger.is_active or is_unread or case.may_accuse_unread or must_stay_separate(case)
    if not covering or case.state not in UNRESOLVED or needs_person:
        return None
    found = [each for each in covering if each.incident_id == chosen]
    if not found and not needs_manual_merge(case, timeline):
        subject = find_subject(
            case.report.typed_text, case.classification.category, case.traits.meaning, suggester
        )
        found = [each for each in covering if subject.fits(each) and case.case_id not in each.excluded]
    return found[0] if len(found) == 1 and not suggester.suspects_wrongdoing(case.report.typed_text) else None


def needs_manual_merge(case: Case, timeline: Sequence[Entry]) -> bool:
    """Return whether a report may be attached only by a person, and not by the rule."""
    is_marked = any(
        each.step is Step.UNMERGE or "separate" in each.detail or "place_in_doubt" in each.detail
        for each in timeline
    )
    return is_marked or case.work.cycle > 1 or case.report.reported_by in {By.GOVERNANCE, By.SYSTEM}
