"""Closes the reports of a death that is on record, and reopens them if the death is undone."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_name
from contracts.changes import Change
from contracts.registry.events import UpdateNews
from contracts.registry.views.updates import UpdateKind, UpdateState
from services.registry.hooks import PersonChange
from services.registry.residents.people.repository import PersonStore
from services.registry.updates.news import compute_due_time, publish
from services.registry.updates.repository import RegisterUpdates
from services.registry.updates.update import RegisterUpdate

_WAITING_DEATHS = sa.text("""
SELECT update_id FROM register_update WHERE paused_household IS NOT NULL AND (
    person_id = :id OR paused_household IN (SELECT household FROM residence WHERE person_id = :id)
) ORDER BY update_id
""")
_MERGED = sa.text(
    "SELECT update_id FROM register_update WHERE person_id = :id AND state = 'merged' ORDER BY update_id"
)
_EVER_RESIDENT = sa.text("SELECT DISTINCT person_id FROM residence WHERE household = :household")


def apply_deaths(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Close or reopen the reports of deaths that have been entered or undone in any way."""
    for each in changes:
        if each.change is Change.DEATH:
            close_reports(each.person_id, uow)
        elif each.change is Change.DEATH_UNDONE:
            _reopen_reports(each.person_id, uow)


def close_reports(person_id: UUID, uow: UnitOfWork) -> None:
    """Close the waiting reports of a dead person's death, and tell the grid's workers."""
    store = uow.store(RegisterUpdates)
    for update in map(store.get, uow.connection.scalars(_WAITING_DEATHS, {"id": person_id}).all()):
        if update is not None and (closed := close_if_recorded(update, update.person_id, uow)):
            store.put(closed.update_id, closed)


def close_if_recorded(
    update: RegisterUpdate, person_id: UUID | None, uow: UnitOfWork
) -> RegisterUpdate | None:
    """Close a waiting report of a death that is on record already, and return it; otherwise None.

    Without `person_id`, the report is about whoever of the household has its name.
    """
    details = update.content.details
    if (update.state, details.kind) != (UpdateState.WAITING, UpdateKind.DEATH):
        return None
    residents = uow.connection.scalars(_EVER_RESIDENT, {"household": details.household}).all()
    people = [each for each in map(uow.store(PersonStore).get, sorted(residents)) if each]
    if person_id:
        named = [each for each in people if each.person_id == person_id]
    else:
        named = [each for each in people if fold_name(each.name) == fold_name(details.name)]
    if len(named) != 1 or named[0].died_on is None:
        return None
    publish(update, UpdateNews.MERGED, uow)
    details = replace(details, person_id=named[0].person_id, name=named[0].name)
    content = replace(update.content, details=details)
    return replace(update, state=UpdateState.MERGED, content=content, settled_at=uow.now)


def _reopen_reports(person_id: UUID, uow: UnitOfWork) -> None:
    """Reopen the closed reports of a death that was undone, since they may be true all the same."""
    store = uow.store(RegisterUpdates)
    for update in map(store.get, uow.connection.scalars(_MERGED, {"id": person_id}).all()):
        if update is not None:
            publish(update, UpdateNews.SUBMITTED, uow)
            due_at = compute_due_time(uow)
            waiting = replace(
                update, state=UpdateState.WAITING, due_at=due_at, reminded_at=None, settled_at=None
            )
            store.put(update.update_id, waiting)
