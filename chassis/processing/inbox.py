"""The inbox: applies events in sequence order, stores early ones, and detects conflicting ones."""

from collections.abc import Callable
from typing import Any, NamedTuple
from uuid import UUID

from chassis.bus.inbound import Inbound
from chassis.data import bulk, direct
from chassis.data.epochs import ADVANCE_EPOCHS, SELECT_EPOCHS
from chassis.data.tables import inbox, inbox_waiting
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import FIRST_EPOCH, CloudEvent, get_epoch

AggregateKey = tuple[str, str]


class IncomingEvent(NamedTuple):
    """A decoded event with its message; `payload` is None if this service has no route for its type."""

    event: CloudEvent
    payload: Any
    message: Inbound

    @property
    def key(self) -> AggregateKey:
        """The (source, aggregate) that the event belongs to."""
        return (self.event.source, self.event.subject)


_KEYS = "SELECT * FROM unnest(%(sources)s::text[], %(aggregates)s::text[])"
_CURSORS = (
    f"SELECT source, aggregate, sequence FROM inbox_cursor WHERE (source, aggregate) IN ({_KEYS}) "  # noqa: S608
    "ORDER BY source, aggregate FOR UPDATE"
)
_WAITING = (
    f"SELECT source, aggregate, sequence, event_id, body FROM inbox_waiting "  # noqa: S608
    f"WHERE (source, aggregate) IN ({_KEYS})"
)
_PLACES = "SELECT * FROM unnest(%(sources)s::text[], %(aggregates)s::text[], %(sequences)s::bigint[])"
_APPLIED = (
    "SELECT source, aggregate, sequence, event_id FROM inbox "  # noqa: S608
    f"WHERE (source, aggregate, sequence) IN ({_PLACES})"
)
_ADVANCE = (
    f"INSERT INTO inbox_cursor (source, aggregate, sequence) {_PLACES} "
    "ON CONFLICT (source, aggregate) DO UPDATE SET sequence = EXCLUDED.sequence"
)
_RELEASE = f"DELETE FROM inbox_waiting WHERE (source, aggregate, sequence) IN ({_PLACES})"  # noqa: S608


def build_preload_queries(incoming: list[IncomingEvent]) -> list[direct.Query]:
    """Return the queries that start a batch's transaction: cursors, waiting events and source epochs."""
    keys = sorted({each.key for each in incoming})
    parameters = {"sources": [key[0] for key in keys], "aggregates": [key[1] for key in keys]}
    return [(_CURSORS, parameters), (_WAITING, parameters), (SELECT_EPOCHS, {})]


class Inbox:
    """The inbox during one batch. Its unit of work must have been opened with `build_preload_queries`."""

    def __init__(self, uow: UnitOfWork, service: str, read: Callable[[Inbound], IncomingEvent]) -> None:
        self._uow = uow
        self._service = service
        self._read = read
        self._cursors: dict[AggregateKey, int] = {}
        self._waiting: dict[AggregateKey, dict[int, tuple[UUID, bytes]]] = {}
        self._applied: list[IncomingEvent] = []
        self._released: list[tuple[str, str, int]] = []
        self._held: dict[tuple[str, str, int], IncomingEvent] = {}
        self._epochs: dict[str, int] = {}
        self._new_epochs: dict[str, int] = {}
        self.duplicates = 0
        self.forks: list[IncomingEvent] = []
        self.rolled_back: list[IncomingEvent] = []
        self._load_preloaded()

    def select_ready(self, incoming: list[IncomingEvent]) -> list[IncomingEvent]:
        """Return the events that can be applied now, including those that had been waiting for them."""
        duplicates = []
        for each in incoming:
            if not self._is_current(each):
                self.rolled_back.append(each)
                continue
            expected = self._cursors.get(each.key, 0) + 1
            if each.event.sequence < expected:
                duplicates.append(each)
            elif each.event.sequence == expected:
                self._accept(each)
                self._release_waiting(each)
                self._accept_waiting(each.key)
            else:
                self._hold(each)
        self._check_duplicates(duplicates)
        return self._applied

    def write(self) -> None:
        """Record the applied events and store those that have to wait."""
        connection = self._uow.connection
        rows = [
            {
                "source": each.event.source,
                "aggregate": each.event.subject,
                "sequence": each.event.sequence,
                "event_id": each.event.id,
                "type": each.event.type,
            }
            for each in self._applied
        ]
        bulk.insert(connection, inbox, rows)
        if self._new_epochs:
            sources, epochs = zip(*sorted(self._new_epochs.items()), strict=True)
            direct.execute(connection, ADVANCE_EPOCHS, {"sources": list(sources), "epochs": list(epochs)})
        if self._applied:
            moved = {each.key: self._cursors[each.key] for each in self._applied}
            direct.execute(
                connection, _ADVANCE, _to_array_parameters([(*key, at) for key, at in sorted(moved.items())])
            )
        if self._released:
            direct.execute(connection, _RELEASE, _to_array_parameters(self._released))
        bulk.insert(
            connection,
            inbox_waiting,
            [_to_waiting_row(each) for each in self._held.values()],
            on_conflict="ON CONFLICT DO NOTHING",
        )

    def _load_preloaded(self) -> None:
        cursors, waiting, epochs = self._uow.opened
        self._epochs.update(epochs)
        for source, aggregate, sequence in cursors:
            self._cursors[source, aggregate] = sequence
        for source, aggregate, sequence, event_id, body in waiting:
            self._waiting.setdefault((source, aggregate), {})[sequence] = (event_id, bytes(body))

    def _is_current(self, each: IncomingEvent) -> bool:
        """Return whether the event belongs to its source's latest epoch, and was not undone by a restore."""
        source = each.event.source
        epoch = get_epoch(each.event)
        latest = self._epochs.get(source, FIRST_EPOCH)
        if epoch > latest:
            self._epochs[source] = self._new_epochs[source] = epoch
        return epoch >= latest

    def _accept(self, each: IncomingEvent) -> None:
        """Mark an event as ready to apply, and advance its aggregate's cursor."""
        self._cursors[each.key] = each.event.sequence
        self._applied.append(each)

    def _release_waiting(self, each: IncomingEvent) -> None:
        """Remove the stored copy of a waiting event that has been redelivered, e.g. after a skip."""
        stored = self._waiting.get(each.key, {}).get(each.event.sequence)
        if stored is not None and stored[0] == each.event.id:
            self._released.append((*each.key, each.event.sequence))

    def _accept_waiting(self, key: AggregateKey) -> None:
        """Accept the waiting events that are now next in sequence, from the table and from this batch."""
        while True:
            sequence = self._cursors[key] + 1
            held = self._held.pop((*key, sequence), None)
            stored = self._waiting.get(key, {}).pop(sequence, None)
            if stored is not None:
                self._released.append((*key, sequence))
                held = held or self._read(Inbound(stored[1], f"{self._service}.inbox", "", {}))
            if held is None:
                return
            self._accept(held)

    def _hold(self, each: IncomingEvent) -> None:
        """Hold back an event that arrived early, or record a fork if another event has its sequence."""
        place = (*each.key, each.event.sequence)
        stored = self._waiting.get(each.key, {}).get(each.event.sequence)
        first_id = (
            stored[0] if stored else self._held[place].event.id if place in self._held else each.event.id
        )
        if first_id != each.event.id:
            self.forks.append(each)
        elif stored is None:
            self._held[place] = each

    def _check_duplicates(self, duplicates: list[IncomingEvent]) -> None:
        """Drop repeated events. A different event with the same sequence is a fork."""
        if not duplicates:
            return
        self.duplicates += len(duplicates)
        places = [(*each.key, each.event.sequence) for each in duplicates]
        ids = {
            (source, aggregate, sequence): event_id
            for source, aggregate, sequence, event_id in direct.rows(
                self._uow.connection, _APPLIED, _to_array_parameters(places)
            )
        }
        ids.update({(*each.key, each.event.sequence): each.event.id for each in self._applied})
        self.forks.extend(
            each
            for each, place in zip(duplicates, places, strict=True)
            if ids.get(place, each.event.id) != each.event.id
        )


def _to_array_parameters(places: list[tuple[str, str, int]]) -> dict[str, list[Any]]:
    return {
        "sources": [place[0] for place in places],
        "aggregates": [place[1] for place in places],
        "sequences": [place[2] for place in places],
    }


def _to_waiting_row(each: IncomingEvent) -> dict[str, object]:
    return {
        "source": each.event.source,
        "aggregate": each.event.subject,
        "sequence": each.event.sequence,
        "event_id": each.event.id,
        "body": each.message.body,
    }
