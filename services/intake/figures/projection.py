"""The projection: reads new timeline entries, updates each case's tally, and adjusts the sums."""

from collections import defaultdict
from uuid import UUID

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.store.timeline_feed import Window, list_changed_case_ids
from services.intake.figures import repository
from services.intake.figures.repository import Cell
from services.intake.figures.tally import Attribution, Tally, list_contributions

BATCH_SIZE = 5_000

Deltas = dict[Cell, dict[str, int]]


def project_all(database: Database) -> None:
    """Add all committed timeline entries to the figures."""
    _count_outdated(database)
    repository.FOLLOWER.read_new_entries(database, _project_window, batch_size=BATCH_SIZE)


def _project_window(uow: UnitOfWork, window: Window) -> bool:
    """Add a window's timeline entries to the figures; return whether any case changed."""
    ids = list_changed_case_ids(uow.connection, window)
    if ids:
        _count_cases(uow.connection, ids)
    return bool(ids)


def _count_cases(connection: Connection, ids: list[UUID]) -> None:
    """Update the tallies of cases from their new timeline entries, and adjust the sums."""
    before = repository.load_tallies(connection, ids)
    reached = {each: before[each].position if each in before else 0 for each in ids}
    after = update_tallies(
        repository.load_new_entries(connection, reached),
        before,
        repository.load_attributions(connection, ids),
    )
    repository.save(connection, after.values())
    repository.add(connection, compute_deltas(before, after))


def _count_outdated(database: Database) -> None:
    """Recount, in batches, the cases that a migration has marked as outdated."""
    while True:
        with database.reading() as connection:
            ids = repository.list_outdated(connection, limit=BATCH_SIZE)
        if not ids:
            return
        count_again(database, ids)


def count_again(database: Database, ids: list[UUID]) -> None:
    """Count these cases again, even if their timelines have no new entry."""
    with database.writing(Context.for_system()) as uow:
        repository.lock(uow.connection)
        _count_cases(uow.connection, ids)


def rebuild(database: Database) -> None:
    """Delete all figures and recompute them from the timeline; each batch is atomic for readers."""
    context = Context.for_system()
    with database.writing(context) as uow:
        repository.reset(uow.connection)
    project_all(database)


def update_tallies(
    entries: list[Entry], before: dict[UUID, Tally], places: dict[UUID, Attribution]
) -> dict[UUID, Tally]:
    """Return each case's tally updated with its new entries. Pure."""
    after = dict(before)
    for entry in entries:
        place = places[entry.case_id]
        tally = after.get(entry.case_id) or Tally.start(entry, community=place.community, grid=place.grid)
        after[entry.case_id] = tally.with_entry(entry)
    # A place may have been corrected or made secret since.
    return {key: tally.with_attribution(places[key]) for key, tally in after.items()}


def compute_deltas(before: dict[UUID, Tally], after: dict[UUID, Tally]) -> Deltas:
    """Return the changes to the sums of each group and day. Pure."""
    found: Deltas = defaultdict(lambda: defaultdict(int))
    for case_id, tally in after.items():
        for sign, each in ((-1, before.get(case_id)), (1, tally)):
            if each is None:
                continue
            for scope, group, counters in list_contributions(each):
                cell = found[scope, group, each.day]
                for name, amount in counters.items():
                    cell[name] += sign * amount
    return found
