"""The dead letters of departments: listed, sent to the department's queue again, or removed.

Listing them takes them from the queue without acknowledging, and the broker puts them back in order when the
channel closes. Two commands at a time would disturb that order, so each holds an advisory lock in the
database of dispatch, which also keeps the record of settled messages.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from hashlib import sha256
from typing import Any, NamedTuple

import psycopg
from psycopg import sql

from chassis.bus.connection import open_channel
from chassis.bus.publisher import Message
from chassis.processing import settling
from contracts.envelope import ORDERING_KEY_HEADER, CloudEvent, MalformedEvent, decode
from contracts.naming import DEPARTMENTS_EXCHANGE, name_department_queue
from contracts.topology import find_department_of_user
from ops.errors import OperatorError
from ops.parked.message import DEAD, REPLAYED, SKIPPED, Parked
from ops.runtime.draining import UrlSource
from ops.servers.broker_connection import connect_to_broker, fetch_queue_state, open_publisher
from ops.waiting import wait_until

_RECORD = "dispatch"
_LOCK = 0x51_71_A1
_LOCK_TIMEOUT_MS, _REQUEUED_S, _PAUSE_S = 10_000, 10.0, 0.02
Predicate = Callable[[Parked], bool]


class FetchedLetter(NamedTuple):
    """A dead letter that was taken from its queue, with its delivery tag."""

    parked: Parked
    tag: int


class FetchedLetters:
    """All dead letters of a department, taken from the queue and not acknowledged yet."""

    def __init__(self, connection: Any, code: str) -> None:
        self._connection = connection
        self._queue = _get_queue_name(code)
        count = _count_dead_letters(connection, code)
        self._channel = open_channel(connection)
        fetched = (self._channel.basic_get(self._queue) for _ in range(count))
        self.letters = [
            FetchedLetter(_to_parked(code, each), each.delivery_tag) for each in fetched if each is not None
        ]
        self._left = len(self.letters)

    def acknowledge(self, letter: FetchedLetter) -> None:
        """Remove a letter from the queue for good."""
        self._channel.basic_ack(letter.tag)
        self._left -= 1

    def requeue(self) -> None:
        """Requeue the unacknowledged letters, and wait until the queue shows them."""
        self._channel.close()

        def is_back() -> bool:
            state = fetch_queue_state(self._connection, self._queue)
            return (state.messages if state else 0) >= self._left

        wait_until(is_back, seconds=_REQUEUED_S, pause_s=_PAUSE_S)


class DeadLetters:
    """The dead letters of the `departments` with these codes; some may have no queue."""

    def __init__(self, *, databases: UrlSource, broker: UrlSource, departments: Sequence[str]) -> None:
        self._databases = databases
        self._broker = broker
        self._departments = departments

    def all(self) -> list[Parked]:
        """Return every dead letter, the oldest of each queue first. Raises: OperatorError."""
        with self._lock(), connect_to_broker(self._broker.url("operator")) as connection:
            return [each for code in self._departments for each in _peek_dead_letters(connection, code)]

    def count_by_department(self) -> dict[str, int]:
        """Return the number of dead letters of each department that has any. Raises: OperatorError."""
        with connect_to_broker(self._broker.url("operator")) as connection:
            found = {code: _count_dead_letters(connection, code) for code in self._departments}
        return {code: number for code, number in found.items() if number}

    def replay(self, code: str, pick: Predicate, *, by: str, because: str) -> list[str]:
        """Send the picked letters to the department's queue again; return their keys.

        If the process dies halfway, a letter may be sent twice, but no letter is lost.

        Raises: OperatorError.
        """
        return self._settle(code, pick, action=REPLAYED, by=by, because=because)

    def skip(self, code: str, pick: Predicate, *, by: str, because: str) -> list[str]:
        """Remove the picked letters; return their keys. Raises: OperatorError."""
        return self._settle(code, pick, action=SKIPPED, by=by, because=because)

    def _settle(self, code: str, pick: Predicate, *, action: str, by: str, because: str) -> list[str]:
        """Replay or skip the dead letters that `pick` selects, logging each action; return their keys."""
        url = self._broker.url("operator")
        with self._lock() as record, connect_to_broker(url) as connection, open_publisher(url) as publish:
            fetched = FetchedLetters(connection, code)
            picked = [letter for letter in fetched.letters if pick(letter.parked)]
            for letter in picked:
                each = letter.parked
                if action == REPLAYED and each.remedy:
                    raise OperatorError(f"{each.key} cannot be replayed: {each.remedy}.")
                # Recorded first, so that nothing happens without a record.
                with record.transaction():
                    settling.record(record, each, action=action, by=by, because=because)
                if action == REPLAYED:
                    publish(_restore_message(code, each))
                fetched.acknowledge(letter)
            fetched.requeue()
        return [letter.parked.key for letter in picked]

    @contextmanager
    def _lock(self) -> Iterator[psycopg.Connection]:
        """Yield a database connection that holds the advisory lock and records the settlements."""
        url = self._databases.url(_RECORD)
        with psycopg.connect(url, connect_timeout=10, autocommit=True) as connection:
            connection.execute(sql.SQL("SET lock_timeout = {}").format(_LOCK_TIMEOUT_MS))
            try:
                connection.execute("SELECT pg_advisory_lock(%s)", (_LOCK,))
            except psycopg.errors.LockNotAvailable as error:
                raise OperatorError("Another command is working on the dead letters. Try again.") from error
            yield connection


def parse_department(key: str) -> str | None:
    """Return the department of a dead letter's key, None for a key of another kind."""
    return find_department_of_user(key.partition("/")[0])


def _get_queue_name(code: str) -> str:
    return f"{name_department_queue(code)}.dead"


def _peek_dead_letters(connection: Any, code: str) -> list[Parked]:
    """Return a department's dead letters, leaving them in the queue."""
    fetched = FetchedLetters(connection, code)
    fetched.requeue()
    return [each.parked for each in fetched.letters]


def _count_dead_letters(connection: Any, code: str) -> int:
    state = fetch_queue_state(connection, _get_queue_name(code))
    return state.messages if state else 0


def _restore_message(code: str, each: Parked) -> Message:
    """Return the message as the relay published it, without the headers that the broker added."""
    return Message(
        each.message_key, DEPARTMENTS_EXCHANGE, code, each.ordering_key or "", each.type or "", each.body
    )


def _to_parked(code: str, message: Any) -> Parked:
    body = bytes(message.body)
    headers = dict(message.properties.get("application_headers") or {})
    death: dict[str, Any] = next(iter(headers.get("x-death") or ()), {})
    event = _try_decode(body)
    ordering_key = headers.get(ORDERING_KEY_HEADER)
    return Parked(
        service=name_department_queue(code),
        message_key=message.properties.get("message_id") or f"sha256:{sha256(body).hexdigest()}",
        queue=_get_queue_name(code),
        routing_key=code,
        source=event.source if event else None,
        aggregate=event.subject if event else None,
        sequence=event.sequence if event else None,
        ordering_key=str(ordering_key) if ordering_key else None,
        type=message.properties.get("type") or (event.type if event else None),
        reason=f"dead letter: {death.get('reason', 'unknown')}",
        headers=headers,
        body=body,
        state=DEAD,
        parked_at=_as_utc(death.get("time")) or (event.time if event else datetime.now(UTC)),
    )


def _try_decode(body: bytes) -> CloudEvent | None:
    try:
        return decode(body)
    except MalformedEvent:
        return None


def _as_utc(time_: object) -> datetime | None:
    return time_.replace(tzinfo=UTC) if isinstance(time_, datetime) and time_.tzinfo is None else None
