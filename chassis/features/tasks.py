"""Declares a feature's timers and its own queues. Each `name` must be unique within the service."""

from collections.abc import Callable, Sequence

import msgspec
import sqlalchemy as sa

from chassis.bus.inbound import Inbound
from chassis.data.engine import Database

# For a timer that may be a minute late, unless the data has changed.
NO_DEADLINE = sa.text("SELECT NULL")


class Timer(msgspec.Struct, frozen=True):
    """The base of timers, which call `run` repeatedly. An exception is logged and does not stop a timer.

    `wakes_at` is a query for the timer's next deadline on the cell's clock. With it, the timer rests while
    its process is idle: until that deadline or the next write, and for at most a minute. A deadline that is
    too early only costs an extra run.
    """

    name: str
    run: Callable[[Database], object]


class Every(Timer, frozen=True, kw_only=True):
    """A timer that runs every `seconds`.

    With `eager` it also runs at startup. With `first_only` it runs only in the first process of a service on
    each host: use that for database gauges, which Prometheus would otherwise add up. With `exclusive` it runs
    in the first process of only one host: use that for rate-limited or heavy work. With `only_if` it runs
    only if that function returns true at startup.
    """

    seconds: float
    eager: bool = False
    first_only: bool = False
    exclusive: bool = False
    only_if: Callable[[], bool] | None = None
    wakes_at: sa.Executable | None = None


class AfterChanges(Timer, frozen=True, kw_only=True):
    """A timer for work that only arises after the service has handled or sent a message.

    It runs every `seconds` while the process is active. Otherwise it rests, and picks up the work of other
    processes within 15 seconds. With `eager` it also runs at startup. With `max_interval_s`, slow runs
    lengthen the interval up to that limit, so that batches grow under load.
    """

    seconds: float
    eager: bool = False
    max_interval_s: float = 0.0


class WhenDue(Timer, frozen=True, kw_only=True):
    """A timer for deadlines on the cell's clock; its interval is the setting `due_poll_s`."""

    wakes_at: sa.Executable | None = None


class ReplyQueues(msgspec.Struct, frozen=True, kw_only=True):
    """The queues whose names `find` reads from the database. `run` handles and commits a batch of messages.

    At most `window` messages are taken from one queue at a time, so that no sender holds up the others.
    """

    name: str
    run: Callable[[Database, Sequence[Inbound]], object]
    find: Callable[[Database], Sequence[str]]
    window: int
    linger_s: float
