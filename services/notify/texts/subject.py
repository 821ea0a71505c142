"""What a message may say of its case besides the category. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.intake import events as intake
from contracts.intake.events import CaseEvent
from contracts.vocabulary import Building, Name

# The grid of an incident's main case, for good: messages must not name the first grid of its area alone.
_WHOLE_AREA = ""
# After any other event, an open case is named as before. Skipping them saves a statement for most steps.
_NAMING = (
    intake.WordsEvent,
    intake.CaseSettled,
    intake.CaseClassified,
    intake.CaseCategoryCorrected,
    intake.CaseConfidentialityChanged,
    intake.CaseMerged,
    intake.CasePlaceCorrected,
    intake.CaseMoved,
    intake.CaseDangerConfirmed,
    intake.CaseDangerStated,
)


class CaseSubject(msgspec.Struct, frozen=True):
    """The facts that name a case in messages.

    `confidential` and `private` are `is_nameless` and `is_private` of the case's restriction, and None while
    no event has said. `meanings` has the meaning of each category code that the case has had, unless it is
    the code's first.
    """

    case_id: UUID
    building: Building | None
    confidential: bool | None
    grid_name: Name | None = None
    reported_at: datetime | None = None
    danger_kind: str | None = None
    meanings: dict[str, int] = {}
    private: bool | None = None
    place_unconfirmed: bool = False


class SubjectChange(msgspec.Struct, frozen=True):
    """A case's place and privacy after an event. Any other field is None if the event leaves it unchanged."""

    case_id: UUID
    building: Building | None
    grid: str
    private: bool
    confidential: bool | None
    reported_at: datetime | None
    danger_kind: str | None
    meanings: dict[str, int]
    place_unconfirmed: bool = False

    def after(self, earlier: SubjectChange) -> SubjectChange:
        """Combine this change with an `earlier` one; where both set a field, this change wins."""
        return msgspec.structs.replace(
            self,
            building=None if earlier.grid == _WHOLE_AREA else self.building,
            grid=_WHOLE_AREA if earlier.grid == _WHOLE_AREA else self.grid,
            confidential=earlier.confidential if self.confidential is None else self.confidential,
            reported_at=self.reported_at or earlier.reported_at,
            danger_kind=self.danger_kind or earlier.danger_kind,
            meanings=earlier.meanings | self.meanings,
        )


def read_subject_change(event: CaseEvent) -> SubjectChange | None:
    """Return what an event says of its case's subject, or None if it changes nothing."""
    restriction = event.restriction
    category = getattr(event, "category", None)
    if not (restriction.is_private or event.meaning or isinstance(event, _NAMING)):
        return None
    is_first = isinstance(event, intake.CaseReported | intake.CaseSettled)
    is_incident = isinstance(event, intake.CaseReported) and event.is_incident
    # Other events of early releases lack the mark, so they can only set it.
    may_lift = is_first or isinstance(event, intake.CaseConfidentialityChanged)
    kind = getattr(event, "danger_kind", None) or None
    return SubjectChange(
        case_id=event.case_id,
        building=None if restriction.is_nameless or is_incident else event.building or None,
        grid=_WHOLE_AREA if is_incident else event.grid,
        private=restriction.is_private,
        confidential=restriction.is_nameless if restriction.is_nameless or may_lift else None,
        reported_at=event.at if is_first else None,
        danger_kind=None if restriction.is_nameless else kind,
        meanings={category: event.meaning} if category and event.meaning else {},
        place_unconfirmed=event.place_unconfirmed is True,
    )
