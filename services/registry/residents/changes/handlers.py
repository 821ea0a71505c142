"""Applies queued deaths and moves to registry's features, and tells the other services."""

from collections.abc import Sequence
from uuid import UUID

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.changes import Change
from contracts.registry.events import PersonChanged
from services.registry.hooks import APPLY_PERSON_CHANGES, PersonChange
from services.registry.residents.changes import repository
from services.registry.residents.changes.change import Situation, find_change

BATCH_SIZE = 100


def apply_person_changes(database: Database) -> None:
    """Apply every queued change.

    If a feature fails for a person, that person stays in the queue and the others go on. The first error is
    raised at the end.
    """
    with database.reading() as connection:
        queued = repository.list_queued(connection)
    errors = [
        error
        for start in range(0, len(queued), BATCH_SIZE)
        for error in _apply_or_divide(queued[start : start + BATCH_SIZE], database)
    ]
    if errors:
        raise errors[0]


def apply_at_once(person_ids: Sequence[UUID], uow: UnitOfWork) -> None:
    """Apply these persons' queued changes within a job's transaction, in the name of the system."""
    context, uow.context = uow.context, Context.for_system()
    for start in range(0, len(person_ids), BATCH_SIZE):
        repository.wait_for_queue(uow.connection)
        _apply(repository.take(uow.connection, person_ids[start : start + BATCH_SIZE]), uow)
        uow.keep()
        uow.flush()
    uow.context = context


def _apply_or_divide(person_ids: Sequence[UUID], database: Database) -> list[Exception]:
    """Apply the persons' changes together or, if that fails, one by one; return the errors."""
    try:
        with database.writing(Context.for_system()) as uow:
            _apply(repository.take(uow.connection, person_ids), uow)
    except Exception as error:  # noqa: BLE001 - raised by the caller
        if len(person_ids) == 1:
            return [error]
        return [each for person_id in person_ids for each in _apply_or_divide([person_id], database)]
    return []


def _apply(situations: dict[UUID, tuple[Situation, Situation]], uow: UnitOfWork) -> None:
    changes = [
        PersonChange(
            person_id=person_id,
            change=change,
            before=before.home,
            after=after.home,
            is_undoing=after.is_restored or change is Change.DEATH_UNDONE,
        )
        for person_id, (before, after) in situations.items()
        if (change := find_change(before, after)) is not None
    ]
    if not changes:
        return
    for apply in APPLY_PERSON_CHANGES.collect():
        apply(changes, uow)
    sequences = repository.number_events(uow.connection, [each.person_id for each in changes])
    for each in changes:
        event = PersonChanged(
            person_id=each.person_id,
            change=each.change,
            status=situations[each.person_id][1].status,
            community=None if each.after is None else each.after.community,
            grid=None if each.after is None else each.after.grid,
            building=None if each.after is None else each.after.building,
        )
        subject = f"person:{each.person_id}"
        uow.outbox.event(event, subject=subject, sequence=sequences[each.person_id], ordering_key=subject)
