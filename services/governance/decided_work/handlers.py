"""Creates cases from decisions, and tracks their progress through intake's events."""

from collections.abc import Sequence
from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.governance.commands.assemblies import Action
from contracts.governance.commands.conference import CertifyResolution
from contracts.intake.events import (
    CaseClassified,
    CaseEscalated,
    CaseEvent,
    CaseMoved,
    CasePlaceCorrected,
    CaseReported,
    CaseSettled,
)
from services.governance.decided_work.repository import ReportedCase, ReportedCases, WorkItems
from services.governance.decided_work.work import (
    ENDINGS,
    STATE_AFTER,
    Source,
    WorkItem,
    apply_case_event,
    commission,
)
from services.governance.reference.repository import Categories, Grid, Grids
from services.refusals import UnknownCategory, UnknownGrid


def commission_all(
    actions: Sequence[Action], source: Source, uow: UnitOfWork, *, added_by: UUID | None = None
) -> list[WorkItem]:
    """Create a case for each action of a decision.

    If the actions are added after the decision, `added_by` is the id of the command that adds them. Raises:
    UnknownGrid for a grid outside the community, UnknownCategory, TextTooShort, TextTooLong.
    """
    if source.community in uow.principal.communities:
        # Work that a dissolved community had decided is carried out in its heir.
        source = source._replace(community=uow.principal.communities[0])
    items = []
    for number, action in enumerate(actions, start=1):
        validate_action(action, uow, community=source.community)
        meaning = get_meaning(action.category, uow)
        item, event = commission(action, source, number=number, added_by=added_by, meaning=meaning)
        uow.store(WorkItems).put(item.case_id, item)
        uow.outbox.event(event, subject=str(item.resolution_id), sequence=1, ordering_key=str(item.case_id))
        items.append(item)
    return items


def validate_action(
    action: Action | CertifyResolution, uow: UnitOfWork, *, community: str | None = None
) -> Grid:
    """Check that an action's grid and category are valid, and return the grid.

    If `community` is given, the grid must belong to it. Raises: UnknownGrid, UnknownCategory.
    """
    grid, category = uow.store(Grids).get(action.grid), uow.store(Categories).get(action.category)
    if grid is None or community not in (None, grid.community) or not grid.exists(uow.now):
        raise UnknownGrid(grid=action.grid)
    if category is None or not category.is_in_force(uow.now):
        raise UnknownCategory(category=action.category)
    return grid


def get_meaning(code: str, uow: UnitOfWork) -> int:
    """Return the present meaning of a category's code. Raises: UnknownCategory."""
    category = uow.store(Categories).get(code)
    if category is None:
        raise UnknownCategory(category=code)
    return category.meaning


def track_case(event: CaseEvent, uow: UnitOfWork) -> None:
    """Update the work item of a case, if the case came from a decision."""
    item = uow.store(WorkItems).get(event.case_id)
    if item is not None:
        uow.store(WorkItems).put(event.case_id, apply_case_event(item, event))


def record_reported_case(event: CaseReported | CaseSettled, uow: UnitOfWork) -> None:
    """Record a new case, so that a topic can later be raised from it."""
    known = ReportedCase(event.case_id, event.community, event.reporter_id)
    uow.store(ReportedCases).put(event.case_id, known)
    if type(event) in STATE_AFTER:
        track_case(event, uow)


def move_case(event: CaseMoved | CasePlaceCorrected, uow: UnitOfWork) -> None:
    """Move a recorded case and its work item, if any, to their new community."""
    uow.store(ReportedCases).put(
        event.case_id, ReportedCase(event.case_id, event.community, event.reporter_id)
    )
    item = uow.store(WorkItems).get(event.case_id)
    if item is not None:
        uow.store(WorkItems).put(event.case_id, replace(item, community=event.community, grid=event.grid))


def track_classified_case(event: CaseClassified, uow: UnitOfWork) -> None:
    """Update a classified case's work item, and its recorded community if classifying has changed that."""
    known = uow.store(ReportedCases).get(event.case_id)
    if known is not None and known.community != event.community:
        uow.store(ReportedCases).put(event.case_id, replace(known, community=event.community))
    track_case(event, uow)


_OF_CASE = (WorkItems, attrgetter("case_id"))
_HANDLED_ELSEWHERE = (CaseReported, CaseClassified, CaseEscalated, *ENDINGS)

EVENTS: tuple[EventRoute, ...] = (
    on(CaseReported, record_reported_case, loads=(_OF_CASE,)),
    on(CaseSettled, record_reported_case),
    on(CaseClassified, track_classified_case, loads=(_OF_CASE, (ReportedCases, attrgetter("case_id")))),
    on(CaseMoved, move_case, loads=(_OF_CASE,)),
    on(CasePlaceCorrected, move_case, loads=(_OF_CASE,)),
    *(on(event, track_case, loads=(_OF_CASE,)) for event in STATE_AFTER if event not in _HANDLED_ELSEWHERE),
)
