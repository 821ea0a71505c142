"""Events in batches through the inbox: each applied once and in order; events that fail are parked."""

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Any, NamedTuple, TypeVar

import structlog

from chassis import metrics
from chassis.bus.inbound import Inbound
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import the_system
from chassis.processing import parking, replay
from chassis.processing.crash_guard import CrashGuard
from chassis.processing.faults import is_conflict, is_contention, is_infrastructure_error, is_too_slow
from chassis.processing.inbox import Arrived, Inbox, opening
from chassis.processing.loading import Load, prefetch
from chassis.processing.versions import UnknownVersion, Version, family, versions_of
from contracts.envelope import MalformedEvent, decode, split

log = structlog.get_logger()
_FAILURES_BEFORE_SINGLES = 3
_EVENTS_AT_ONCE = 200

E = TypeVar("E")


class EventRoute(NamedTuple):
    """How one type of event is handled."""

    payload: type[Any]
    handler: Callable[[Any, UnitOfWork], None]
    loads: Sequence[Load]


def on(
    payload: type[E], handler: Callable[[E, UnitOfWork], None], *, loads: Sequence[Load] = ()
) -> EventRoute:
    """Declare that `handler` takes events of the type `payload`, and what it loads.

    Earlier versions of `payload` are converted to it, unless they have a route of their own.
    """
    return EventRoute(payload, handler, loads)


class _EventFailedError(Exception):
    """The handler of one event raised an exception."""

    def __init__(self, arrived: Arrived, reason: str) -> None:
        super().__init__(reason)
        self.arrived = arrived
        self.reason = reason


class EventProcessor:
    """Applies batches of events. An event type without any route only advances its cursor."""

    def __init__(self, service: str, routes: Sequence[EventRoute]) -> None:
        self.service = service
        self.routes: dict[str, EventRoute] = {}
        self._versions: dict[str, Version] = {}
        for route in routes:
            for version in versions_of(route.payload):
                if version.lifts and version.payload.type in self.routes:
                    continue
                self.routes[version.payload.type] = route
                self._versions[version.payload.type] = version
        self._families = {family(type_) for type_ in self.routes}
        self._crash_guard = CrashGuard()

    def process(self, database: Database, batch: Sequence[Inbound]) -> None:
        """Apply a batch, or each event separately if the whole batch is too much for the database.

        A message may have several events. Raises: infrastructure errors, after which the messages are
        delivered again. They include a statement time-out on a single event, since the database may only be
        busy.
        """
        events = [event for message in batch for event in _events_of(message)]
        for start in range(0, len(events), _EVENTS_AT_ONCE):
            self._process(database, events[start : start + _EVENTS_AT_ONCE])

    def _process(self, database: Database, batch: Sequence[Inbound]) -> None:
        metrics.BATCH_SIZE.labels(self.service, "event").observe(len(batch))
        if any(message.redelivered for message in batch):
            for message in batch:
                self._alone(database, message)
        else:
            self._apply(database, self._readable(database, batch))

    def replay_unknown_versions(self, database: Database) -> None:
        """Apply events that an older release parked because it could not read them, and this one can.

        In order, and in one process of the service at a time. Raises: infrastructure errors.
        """
        for each in replay.readable_now(database, list(self.routes)):
            with replay.alone(database) as alone:
                if not alone:
                    return
                for event in _events_of(each.message):
                    self._alone(database, event)
                replay.settle(database, each)

    def _readable(self, database: Database, batch: Sequence[Inbound]) -> list[Arrived]:
        readable = []
        for message in batch:
            try:
                readable.append(self._read(message))
            except MalformedEvent as error:
                parking.park(database, message, reason=f"unreadable: {type(error).__name__}")
        return readable

    def _read(self, message: Inbound) -> Arrived:
        event = decode(message.body)
        route = self.routes.get(event.type)
        if route is None and family(event.type) in self._families:
            raise UnknownVersion(event.type)
        payload = None if route is None else self._versions[event.type].read(event.data)
        return Arrived(event, payload, message)

    def _reread(self, message: Inbound) -> Arrived:
        """Read an event that had been waiting; this release may read it differently than before."""
        try:
            return self._read(message)
        except MalformedEvent as error:
            waited = Arrived(decode(message.body), None, message)
            raise _EventFailedError(waited, f"unreadable: {type(error).__name__}") from error

    def _alone(self, database: Database, message: Inbound) -> None:
        """Apply one message of a batch that contains redelivered messages."""

        def work() -> None:
            self._apply(database, self._readable(database, [message]))

        if not message.redelivered:
            work()
            return
        self._crash_guard.take(
            database,
            parking.key_of(message),
            work=work,
            park=lambda: parking.park(database, message, reason=parking.SUSPECTED),
            was_done=lambda: parking.was_applied(database, message),
        )

    def _apply(self, database: Database, arrived: list[Arrived], *, tries: int = 3) -> None:
        """Apply all events that can be applied, and park those whose handler raises."""
        failures = 0
        while arrived:
            try:
                self._transaction(database, arrived)
            except _EventFailedError as failure:
                log.exception("event.parked", type=failure.arrived.event.type, reason=failure.reason)
                parking.park(database, failure.arrived.message, reason=failure.reason)
                arrived = [each for each in arrived if each is not failure.arrived]
                failures += 1
                if failures == _FAILURES_BEFORE_SINGLES:
                    self._one_by_one(database, arrived)
                    return
            except Exception as error:
                may_help = tries > 1 if is_contention(error) else is_too_slow(error) and len(arrived) > 1
                if is_infrastructure_error(error) and not may_help:
                    raise
                self._after_failure(database, arrived, error, tries=tries)
                return
            else:
                return

    def _after_failure(
        self, database: Database, arrived: list[Arrived], error: Exception, *, tries: int
    ) -> None:
        """The whole batch failed: retry it, then apply its events one by one, then park."""
        if tries > 1 and (is_contention(error) or is_conflict(error)):
            self._apply(database, arrived, tries=tries - 1)
        elif len(arrived) > 1:
            self._one_by_one(database, arrived)
        else:
            log.error("event.parked", type=arrived[0].event.type, reason=type(error).__name__)
            parking.park(database, arrived[0].message, reason=f"cannot be written: {type(error).__name__}")

    def _one_by_one(self, database: Database, arrived: list[Arrived]) -> None:
        for each in arrived:
            self._apply(database, [each])

    def _transaction(self, database: Database, arrived: list[Arrived]) -> None:
        everybody = Context(correlation_id="", principal=the_system())
        with database.transaction(everybody, opening=opening(arrived)) as uow:
            inbox = Inbox(uow, self.service, self._reread)
            ready = inbox.in_order(arrived)
            known = [each for each in ready if each.payload is not None]
            prefetch(uow, ((self.routes[each.event.type].loads, each.payload) for each in known))
            for each in ready:
                self._handle(each, uow)
            uow.flush(inbox.write)
        metrics.INBOX_DUPLICATES.labels(self.service).inc(inbox.duplicates)
        self._note_rolled_back(inbox.rolled_back)
        for fork in inbox.forks:
            log.error("event.fork", type=fork.event.type, source=fork.event.source)
            parking.park(database, fork.message, reason=parking.FORK)
        self._measure(ready, uow.now)

    def _measure(self, applied: list[Arrived], now: datetime) -> None:
        for type_, number in Counter(each.event.type for each in applied).items():
            metrics.INBOX_APPLIED.labels(self.service, type_).inc(number)
        lag = metrics.INBOX_LAG.labels(self.service)
        for each in applied:
            lag.observe(max(0.0, (now - each.event.time).total_seconds()))

    def _note_rolled_back(self, rolled_back: list[Arrived]) -> None:
        """Log events that are dropped because their source has since been restored from a backup.

        The source sends everything that was true at the time of the backup again, under a new epoch.
        """
        for each in rolled_back:
            log.warning("event.rolled_back", type=each.event.type, source=each.event.source)
            metrics.INBOX_ROLLED_BACK.labels(self.service).inc()

    def _handle(self, arrived: Arrived, uow: UnitOfWork) -> None:
        uow.cause = arrived.event.id
        uow.context = Context(correlation_id=arrived.event.correlationid, principal=the_system())
        route = self.routes.get(arrived.event.type)
        if route is None:
            return
        try:
            route.handler(arrived.payload, uow)
        except Exception as error:
            if is_infrastructure_error(error):
                raise
            uow.discard()
            raise _EventFailedError(arrived, f"handler: {type(error).__name__}") from error
        uow.keep()


def _events_of(message: Inbound) -> list[Inbound]:
    """Return each event of a message as a message of its own, so that each is handled or parked by itself."""
    return [message._replace(body=body) for body in split(message.body)]
