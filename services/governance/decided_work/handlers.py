"""Cases that decisions lead to: how they are commissioned, and how far they have come."""

from collections.abc import Sequence
from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.governance.commands.assemblies import Action
from contracts.governance.commands.conference import CertifyResolution
from contracts.intake.events import CaseEscalated, CaseEvent, CaseMoved, CaseReported, CaseSettled
from services.governance.decided_work.repository import ReportedCase, ReportedCases, WorkItems
from services.governance.decided_work.work import STATE_AFTER, Source, WorkItem, commission, followed
from services.governance.reference.repository import Categories, Grid, Grids
from services.refusals import UnknownCategory, UnknownGrid


def commission_all(
    actions: Sequence[Action], source: Source, uow: UnitOfWork, *, added_by: UUID | None = None
) -> list[WorkItem]:
    """Make a case of every action of one decision; `added_by` is the command that adds them later.

    Raises: UnknownGrid where one is not in its community, UnknownCategory, a text's length.
    """
    if source.community in uow.principal.communities:
        # What a community has decided before its end is done in its heir.
        source = source._replace(community=uow.principal.communities[0])
    items = []
    for number, action in enumerate(actions, start=1):
        known_place(action, uow, community=source.community)
        item, event = commission(action, source, number=number, added_by=added_by)
        uow.store(WorkItems).put(item.case_id, item)
        uow.outbox.event(event, subject=str(item.resolution_id), sequence=1, ordering_key=str(item.case_id))
        items.append(item)
    return items


def known_place(action: Action | CertifyResolution, uow: UnitOfWork, *, community: str | None = None) -> Grid:
    """Return the grid, in this community where one is named, of a case that intake will accept.

    Raises: UnknownGrid, UnknownCategory.
    """
    grid, category = uow.store(Grids).get(action.grid), uow.store(Categories).get(action.category)
    if grid is None or community not in (None, grid.community) or not grid.exists(uow.now):
        raise UnknownGrid(grid=action.grid)
    if category is None or not category.in_force(uow.now):
        raise UnknownCategory(category=action.category)
    return grid


def follow(event: CaseEvent, uow: UnitOfWork) -> None:
    """Update the work item of a case, where a decision has led to the case."""
    item = uow.store(WorkItems).get(event.case_id)
    if item is not None:
        uow.store(WorkItems).put(event.case_id, followed(item, event))


def case_reported(event: CaseReported | CaseSettled, uow: UnitOfWork) -> None:
    """Remember a new case: a topic can be promoted from it."""
    known = ReportedCase(event.case_id, event.community, event.reporter_id)
    uow.store(ReportedCases).put(event.case_id, known)
    if type(event) in STATE_AFTER:
        follow(event, uow)


def case_moved(event: CaseMoved, uow: UnitOfWork) -> None:
    """Let a case, and the decided work that it is, belong to its new community."""
    uow.store(ReportedCases).put(
        event.case_id, ReportedCase(event.case_id, event.community, event.reporter_id)
    )
    item = uow.store(WorkItems).get(event.case_id)
    if item is not None:
        uow.store(WorkItems).put(event.case_id, replace(item, community=event.community, grid=event.grid))


_OF_CASE = (WorkItems, attrgetter("case_id"))
_HANDLED_ELSEWHERE = (CaseReported, CaseEscalated)

EVENTS: tuple[EventRoute, ...] = (
    on(CaseReported, case_reported, loads=(_OF_CASE,)),
    on(CaseSettled, case_reported),
    on(CaseMoved, case_moved, loads=(_OF_CASE,)),
    *(on(event, follow, loads=(_OF_CASE,)) for event in STATE_AFTER if event not in _HANDLED_ELSEWHERE),
)
