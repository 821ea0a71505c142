"""Handles requests for rolls, and publishes each roll in chunks."""

from uuid import uuid4

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.governance.events import RollRequested
from contracts.vocabulary import RollKind
from services.registry import metrics
from services.registry.residents.electors.electorate import load_election_electorate
from services.registry.residents.electors.repository import count_rulings, lock_rolls
from services.registry.residents.roll import repository
from services.registry.residents.roll.repository import (
    Electors,
    RollEntries,
    RollMembership,
    RollStore,
    StoredRollEntry,
)
from services.registry.residents.roll.roll import (
    Line,
    compile_adults,
    compile_election,
    compile_households,
    compile_owners,
    split_into_chunks,
    summarise,
)


def compile_roll(event: RollRequested, uow: UnitOfWork) -> None:
    """名册: compile the requested roll from the current register, and publish it.

    People who move afterwards do not change the roll.
    """
    rolls = uow.store(RollStore)
    if rolls.get(event.roll_id) is not None:
        return
    followed = None
    if event.election_id:
        lock_rolls(uow.connection)
        followed = count_rulings(uow.connection, event.election_id)
    lines = _compile_lines(event, uow)
    entries = [line.entry for line in lines]
    roll = summarise(event, entries, rulings_followed=followed, now=uow.now)
    rolls.put(roll.roll_id, roll)
    for person_id in {elector for entry in entries for elector in entry.electors}:
        uow.store(Electors).append(RollMembership(person_id, roll.roll_id))
    for line in lines:
        uow.store(RollEntries).append(StoredRollEntry.from_line(roll.roll_id, line))
    subject = str(roll.roll_id)
    for chunk in split_into_chunks(roll, entries):
        uow.outbox.event(chunk, subject=subject, sequence=chunk.chunk, ordering_key=subject)
    uow.after_commit(metrics.ROLLS.labels(event.kind.value).inc)


def _compile_lines(event: RollRequested, uow: UnitOfWork) -> list[Line]:
    """Load the electors for the requested kind of roll, and compile its entries."""
    # The ids are random: ids derived from a person or a time would reveal who is behind an entry.
    if event.kind is RollKind.OWNERS:
        return compile_owners(
            repository.list_shares(uow.connection, event.place, event.places, as_of=event.as_of), uuid4
        )
    if event.election_id:
        electorate = load_election_electorate(uow.connection, event.election_id, event.place, day=event.as_of)
        return compile_election(event, electorate.households, uuid4)
    found = repository.list_adults(uow.connection, event.place, event.places, as_of=event.as_of)
    if event.kind is RollKind.REPRESENTATIVES:
        return compile_election(event, {each.person_id: each.household for each in found}, uuid4)
    return compile_adults(found, uuid4) if event.kind is RollKind.ADULTS else compile_households(found, uuid4)


EVENTS: tuple[EventRoute, ...] = (
    on(RollRequested, compile_roll, loads=((RollStore, lambda event: event.roll_id),)),
)
