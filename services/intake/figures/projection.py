"""The projection: reads new timeline entries, updates each case's tally, and adjusts the sums."""

from collections import defaultdict
from itertools import groupby
from operator import attrgetter
from uuid import UUID

import msgspec

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import the_system
from contracts.envelope import uuid7
from services.intake.case.case import Entry
from services.intake.case.timeline_feed import Window, changed_case_ids
from services.intake.figures import repository
from services.intake.figures.repository import Cell
from services.intake.figures.tally import Tally, contributions_of

_BATCH = 5_000

Deltas = dict[Cell, dict[str, int]]


def project_all(database: Database) -> None:
    """Add all committed timeline entries to the figures."""
    repository.FOLLOWER.read_on(database, _project_window, most=_BATCH)


def _project_window(uow: UnitOfWork, window: Window) -> bool:
    """Add a window's timeline entries to the figures; return whether any case changed."""
    ids = changed_case_ids(uow.connection, window)
    if ids:
        before = repository.tallies(uow.connection, ids)
        reached = {each: before[each].position if each in before else 0 for each in ids}
        new = repository.entries(uow.connection, reached)
        after = update_tallies(new, before, repository.places(uow.connection, ids))
        repository.save(uow.connection, after.values())
        repository.add(uow.connection, deltas(before, after))
    return bool(ids)


def rebuild(database: Database) -> None:
    """Delete all figures and recompute them from the timeline; each batch is atomic for readers."""
    context = Context(principal=the_system(), correlation_id=str(uuid7()))
    with database.writing(context) as uow:
        repository.reset(uow.connection)
    project_all(database)


def update_tallies(
    entries: list[Entry], before: dict[UUID, Tally], places: dict[UUID, tuple[str, str]]
) -> dict[UUID, Tally]:
    """Return each case's tally updated with its new entries. Pure."""
    after = {}
    for case_id, life in groupby(entries, key=attrgetter("case_id")):
        tally = before.get(case_id)
        for entry in life:
            if tally is None:
                community, grid = places[case_id]
                tally = Tally.begun(entry, community=community, grid=grid)
            tally = tally.with_entry(entry)
        if tally is not None:
            # Its place may have been corrected since.
            community, grid = places[case_id]
            after[case_id] = msgspec.structs.replace(tally, community=community, grid=grid)
    return after


def deltas(before: dict[UUID, Tally], after: dict[UUID, Tally]) -> Deltas:
    """Return the changes to the sums of each group and day. Pure."""
    found: Deltas = defaultdict(lambda: defaultdict(int))
    for case_id, tally in after.items():
        for sign, each in ((-1, before.get(case_id)), (1, tally)):
            if each is None:
                continue
            for scope, group, counters in contributions_of(each):
                cell = found[scope, group, each.day]
                for name, amount in counters.items():
                    cell[name] += sign * amount
    return found
