"""The records that a fault run writes as JSON lines, outside the cell.

This module imports nothing of the system, so that the checker, which relies on it, cannot share a mistake
with the system.
"""

from collections.abc import Iterator
from enum import StrEnum
from pathlib import Path
from typing import IO

import msgspec

CLIENTS, RECEIVED, FAULTS = "clients.jsonl", "heard.jsonl", "faults.jsonl"
RESTORES = "restores.jsonl"


class Outcome(StrEnum):
    """The outcome of one attempt, as far as the client knows."""

    INVOKE = "invoke"  # recorded before the request is sent
    OK = "ok"  # 2xx: it was carried out
    FAIL = "fail"  # a definite refusal: nothing was carried out
    UNKNOWN = "unknown"  # no answer, a broken connection, 504: it may have been carried out or not


class Entry(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One line of `clients.jsonl`: the start or the outcome of one attempt at an operation.

    `at` is in epoch seconds. `op` names the operation, e.g. reporting one lamp; all attempts have the same
    `op` and the same idempotency key. The text of a report ends with its `op`, so that the case can be found
    whatever the answer was. `took_s` is how long the client waited for this attempt.
    """

    at: float
    client: str
    op: str
    action: str
    outcome: Outcome
    attempt: int = 1
    status: int = 0
    case_id: str = ""
    took_s: float = 0.0
    code: str = ""


class ReceivedMessage(msgspec.Struct, frozen=True, kw_only=True):
    """One line of `heard.jsonl`: a message that a department received, and its epoch."""

    at: float
    department: str
    event_id: str
    source: str
    subject: str
    sequence: int
    type: str
    case_id: str = ""
    order_id: str = ""
    epoch: int = 1


class InjectedFault(msgspec.Struct, frozen=True, kw_only=True):
    """One line of `faults.jsonl`: a fault, its start and end in epoch seconds, and what was measured.

    `first_delivery_s` is the time from its end until a new order reached a department; None if not measured.
    `was_injected` is false if starting the fault failed. `facts` are the fault's own measurements.
    """

    name: str
    component: str
    injected_at: float
    healed_at: float
    first_delivery_s: float | None = None
    was_injected: bool = True
    facts: dict[str, float | int | str] = {}


class RestoreRecord(msgspec.Struct, frozen=True, kw_only=True):
    """One line of `restores.jsonl`: a restore of the cell from a backup.

    `point` is the time to which the cell was restored, no later than the start of the backup. `back` is the
    time at which the cell worked again. Both are in epoch seconds. The cell may have lost anything that was
    answered or sent in between.
    """

    point: float
    back: float

    def may_have_lost(self, at: float) -> bool:
        """Whether the restore may have lost events from this moment."""
        return self.point < at < self.back


class Log:
    """Appends lines to a file; each is handed to the operating system before `write` returns."""

    def __init__(self, path: Path) -> None:
        self._file: IO[bytes] = path.open("ab", buffering=0)

    def write(self, line: msgspec.Struct) -> None:
        """Append one line. May be called by several threads: one write is one line."""
        self._file.write(msgspec.json.encode(line) + b"\n")

    def close(self) -> None:
        """Close the file."""
        self._file.close()


def read_entries(folder: Path) -> Iterator[Entry]:
    """Yield the clients' entries in the order in which they were written."""
    yield from _read_json_lines(folder / CLIENTS, Entry)


def read_received_messages(folder: Path) -> Iterator[ReceivedMessage]:
    """Yield the messages that departments received, in the order of arrival."""
    yield from _read_json_lines(folder / RECEIVED, ReceivedMessage)


def read_restores(folder: Path) -> Iterator[RestoreRecord]:
    """Yield the restores, in order; most runs have none."""
    if (folder / RESTORES).exists():
        yield from _read_json_lines(folder / RESTORES, RestoreRecord)


def _read_json_lines[Record: msgspec.Struct](path: Path, kind: type[Record]) -> Iterator[Record]:
    decoder = msgspec.json.Decoder(kind)
    with path.open("rb") as file:
        for line in file:
            yield decoder.decode(line)
