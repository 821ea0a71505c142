"""What a message may say of its case besides the category. Pure."""

from uuid import UUID

import msgspec

from contracts.intake import events as intake
from contracts.intake.events import CaseEvent
from contracts.vocabulary import WRONGDOING, Building


class CaseSubject(msgspec.Struct, frozen=True):
    """The building of a case, and whether it is confidential; that is None while no event has said so."""

    case_id: UUID
    building: Building | None
    confidential: bool | None


def subject_after(event: CaseEvent) -> CaseSubject | None:
    """Return what an event says of its case's subject, or None if it changes nothing."""
    building = event.building or None
    if getattr(event, "category", None) == WRONGDOING:
        return CaseSubject(event.case_id, None, confidential=True)
    if isinstance(event, intake.CaseReported | intake.CaseConfidentialityChanged):
        return CaseSubject(event.case_id, building, event.confidential)
    if isinstance(event, intake.CaseSettled):
        return CaseSubject(event.case_id, building, confidential=False)
    return (
        CaseSubject(event.case_id, building, None) if isinstance(event, intake.CasePlaceCorrected) else None
    )
