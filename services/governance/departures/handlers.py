"""Records deaths, moves and deletions, and tells the organisers of the open matters that name the person.

No seat, candidacy or mandate is removed here. The organisers decide, so an undone death has lost nothing.
"""

from operator import attrgetter

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.changes import Change, Departure, PersonStatus
from contracts.governance.events import NamedPersonChanged
from contracts.registry.events import PersonChanged, PersonDeleted
from services.governance.departures.naming import Naming, list_namings
from services.governance.live_notices import publish_news
from services.governance.reference.departures import CANNOT_ACT, LatestChange, LatestChanges

_OF_STATUS = {PersonStatus.DECEASED: Departure.DIED, PersonStatus.MOVED_AWAY: Departure.MOVED_AWAY}


def record_change(event: PersonChanged, uow: UnitOfWork) -> None:
    """Record a death, an undone death or a move. A move within a community is ignored."""
    before = uow.store(LatestChanges).get(event.person_id)
    if event.change is Change.MOVE_IN_COMMUNITY or (before and before.departure is Departure.DELETED):
        return
    departure = _OF_STATUS.get(event.status, None if event.change is Change.DEATH_UNDONE else Departure.MOVED)
    community = event.community if departure is Departure.MOVED else None
    _apply(
        LatestChange(person_id=event.person_id, departure=departure, community=community, changed_at=uow.now),
        uow,
    )


def record_deletion(event: PersonDeleted, uow: UnitOfWork) -> None:
    """Record that a person was deleted, and forget whether they had died or moved."""
    _apply(LatestChange(person_id=event.person_id, departure=Departure.DELETED, changed_at=uow.now), uow)


def _apply(after: LatestChange, uow: UnitOfWork) -> None:
    """Store a change, and notify each matter for which the person is now gone, or is back."""
    store = uow.store(LatestChanges)
    person_id = after.person_id
    before = store.get(person_id)
    store.put(person_id, after)
    died_at = before.changed_at if before and before.departure is Departure.DIED else None
    news = {}
    for each in list_namings(uow.connection, person_id, removed_since=died_at):
        is_lost = _is_lost(after, each)
        if is_lost != _is_lost(before, each):
            news[each.matter, each.matter_id] = NamedPersonChanged(
                matter=each.matter,
                matter_id=each.matter_id,
                community=each.community,
                persons=tuple(key for key in each.persons if key != person_id),
                is_back=not is_lost,
                at=uow.now,
            )
    for event in news.values():
        publish_news(event, event.matter_id, uow)


def _is_lost(change: LatestChange | None, naming: Naming) -> bool:
    departure = None if change is None else change.find_departure(naming.community, since=naming.since)
    return departure in CANNOT_ACT if naming.outlasts_moves else departure is not None


_OF_PERSON = ((LatestChanges, attrgetter("person_id")),)
EVENTS: tuple[EventRoute, ...] = (
    on(PersonChanged, record_change, loads=_OF_PERSON),
    on(PersonDeleted, record_deletion, loads=_OF_PERSON),
)
