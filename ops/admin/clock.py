"""The cell clock 业务时钟: moves the clocks of all services together while no message is in flight."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import datetime, timedelta
from typing import NamedTuple

from sqlalchemy import Connection
from sqlalchemy.exc import OperationalError

from chassis.data import clock
from chassis.data.engine import Database
from ops.cell import SERVICES, Cell
from ops.errors import OperatorError
from ops.runtime.draining import PAUSE_S, TIMEOUT_S, TrafficMonitor, UrlSource, monitor_traffic
from ops.servers.servers import Servers

REAL_TIME = timedelta(0)
Connections = dict[str, Connection]


class Reading(NamedTuple):
    """The time of the cell clock, aware UTC, and its distance from real time."""

    now: datetime
    ahead: timedelta


class CellClock:
    """Reads and moves the clock of one cell; `mode` is the mode that the cell was started in."""

    def __init__(self, *, databases: UrlSource, broker: UrlSource, mode: str) -> None:
        self._databases = databases
        self._broker = broker
        self._mode = mode
        self._kept: tuple[TrafficMonitor, dict[str, Database]] | None = None

    @contextmanager
    def connected(
        self, *, pause_s: float = PAUSE_S, ignored: tuple[str, ...] = (), events_only: bool = False
    ) -> Iterator[TrafficMonitor]:
        """Hold connections open across several moves; yield a traffic monitor. Raises: OperatorError."""
        with (
            monitor_traffic(
                self._databases, self._broker, pause_s=pause_s, ignored=ignored, events_only=events_only
            ) as traffic,
            self._open_databases() as databases,
        ):
            self._kept = traffic, databases
            try:
                yield traffic
            finally:
                self._kept = None

    def read(self) -> Reading:
        """Return the cell's time. Raises: OperatorError if the services' clocks differ."""
        with self._open_databases() as databases, _begin_transactions(databases) as connections:
            return _read_clock(connections)

    def advance(self, by: timedelta, *, within_s: float = TIMEOUT_S) -> Reading:
        """Move the clock forward once the cell is idle. Raises: OperatorError."""
        if by < REAL_TIME:
            raise OperatorError(
                "advance only moves the clock forward. Use ./qiaotou clock set … --backwards."
            )
        return self._move(lambda connections: _read_clock(connections).ahead + by, within_s=within_s)

    def set(self, at: datetime, *, backwards: bool = False, within_s: float = TIMEOUT_S) -> Reading:
        """Set the clock once the cell is idle; going back needs `backwards`. Raises: OperatorError."""
        return self._move(
            lambda connections: at - _read_real_time(connections), backwards=backwards, within_s=within_s
        )

    def reset(self, *, backwards: bool = False, within_s: float = TIMEOUT_S) -> Reading:
        """Return to real time. Raises: OperatorError."""
        return self._move(lambda _: REAL_TIME, backwards=backwards, within_s=within_s)

    def _move(
        self, new_offset: Callable[[Connections], timedelta], *, within_s: float, backwards: bool = False
    ) -> Reading:
        """Set every database's clock offset to the result of `new_offset`, once the cell is idle."""
        if self._mode not in clock.MOVABLE_MODES:
            raise OperatorError(
                f"The clock of a {self._mode} cell cannot be moved: it always shows real time. Only demo "
                "and test cells have a movable clock."
            )
        with self._open_when_idle(within_s) as databases:
            with _begin_transactions(databases) as connections:
                ahead = new_offset(connections)
                if not backwards and ahead < max(_read_offsets(connections).values()):
                    raise OperatorError("That would turn the clock back. Add --backwards if you mean it.")
                for each in connections.values():
                    clock.set_offset(each, ahead, mode=self._mode)
            with _begin_transactions(databases) as connections:
                reading = _read_clock(connections)
        if reading.ahead != ahead:
            raise OperatorError(
                f"Another command has moved the clock to {reading.ahead}. Check it before you continue."
            )
        return reading

    @contextmanager
    def _open_when_idle(self, within_s: float) -> Iterator[dict[str, Database]]:
        """Wait until the cell is idle, then yield its databases by service."""
        if self._kept is not None:
            traffic, databases = self._kept
            traffic.drain(within_s=within_s)
            yield databases
            return
        with monitor_traffic(self._databases, self._broker) as traffic:
            traffic.drain(within_s=within_s)
        with self._open_databases() as databases:
            yield databases

    @contextmanager
    def _open_databases(self) -> Iterator[dict[str, Database]]:
        with ExitStack() as stack:
            opened = {service: Database(self._databases.url(service), pool_size=1) for service in SERVICES}
            for database in opened.values():
                stack.callback(database.close)
            yield opened


@contextmanager
def _begin_transactions(databases: dict[str, Database]) -> Iterator[Connections]:
    """Yield a transaction in every database; they commit one after the other. Raises: OperatorError."""
    with ExitStack() as stack:
        try:
            begun = {
                service: stack.enter_context(database.engine.begin())
                for service, database in databases.items()
            }
        except OperationalError as error:
            raise OperatorError(
                "The databases do not accept connections. ./qiaotou status shows their state."
            ) from error
        yield begun


def _read_clock(connections: Connections) -> Reading:
    offsets = _read_offsets(connections)
    if len(set(offsets.values())) > 1:
        listed = ", ".join(f"{service} {ahead}" for service, ahead in offsets.items())
        raise OperatorError(
            f"The clocks of the services differ ({listed}). Set them all with ./qiaotou clock set."
        )
    service, ahead = next(iter(offsets.items()))
    return Reading(clock.cell_now(connections[service]), ahead)


def _read_offsets(connections: Connections) -> dict[str, timedelta]:
    return {service: clock.read_offset(each) for service, each in connections.items()}


def _read_real_time(connections: Connections) -> datetime:
    """Return the database's own time, to which the cell clock is relative."""
    first = next(iter(connections.values()))
    return clock.cell_now(first) - clock.read_offset(first)


def open_clock(cell: Cell) -> CellClock:
    """Return the clock of a cell."""
    servers = Servers(cell)
    return CellClock(databases=servers.databases, broker=servers.broker, mode=cell.mode)
