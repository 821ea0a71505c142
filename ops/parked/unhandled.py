"""Every message that waits for the operator: parked messages of services and dead letters of departments."""

from collections.abc import Sequence

from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.parked.dead_letters import DeadLetters, parse_department
from ops.parked.message import MessageFilter, Parked
from ops.parked.repository import ParkedMessages
from ops.parked.settlements import Settlement
from ops.runtime.draining import UrlSource
from ops.servers.servers import Servers


class UnhandledMessages:
    """Lists, replays and skips both parked messages and dead letters, by key."""

    def __init__(self, *, databases: UrlSource, broker: UrlSource, departments: Sequence[str]) -> None:
        self._parked_messages = ParkedMessages(databases=databases, broker=broker)
        self._dead = DeadLetters(databases=databases, broker=broker, departments=departments)

    def all(self, message_filter: MessageFilter, *, settled: bool = False) -> list[Parked]:
        """Return the selected messages, the oldest first. Raises: OperatorError."""
        found = [*self._parked_messages.all(settled=settled), *self._dead.all()]
        return sorted(filter(message_filter.matches, found), key=lambda each: each.parked_at)

    def get(self, key: str) -> Parked:
        """Return a message. Raises: OperatorError for an unknown key."""
        if parse_department(key) is None:
            return self._parked_messages.get(key)
        for each in self._dead.all():
            if each.key == key:
                return each
        raise OperatorError(f"There is no dead letter {key}; ./qiaotou parked list shows them all.")

    def replay(self, keys: Sequence[str], *, by: str, because: str) -> list[str]:
        """Replay messages and return their keys. Raises: OperatorError at the first forbidden one."""
        done = []
        for key in keys:
            if parse_department(key) is None:
                self._parked_messages.replay(key, by=by, because=because)
                done.append(key)
        return done + self._replay_dead_letters(keys, by=by, because=because)

    def skip(self, key: str, *, by: str, because: str) -> bool:
        """Skip a message; return whether that unblocked waiting events. Raises: OperatorError."""
        code = parse_department(key)
        if code is None:
            return self._parked_messages.skip(key, by=by, because=because)
        if not self._dead.skip(code, lambda each: each.key == key, by=by, because=because):
            raise OperatorError(f"There is no dead letter {key}; ./qiaotou parked list shows them all.")
        return False

    def count_dead_letters(self) -> dict[str, int]:
        """Return the number of dead letters of each department that has any. Raises: OperatorError."""
        return self._dead.count_by_department()

    def history(self) -> list[Settlement]:
        """Return the record of settled messages, the oldest first."""
        return self._parked_messages.history()

    def _replay_dead_letters(self, keys: Sequence[str], *, by: str, because: str) -> list[str]:
        done: list[str] = []
        for code in dict.fromkeys(code for key in keys if (code := parse_department(key))):
            done += self._dead.replay(code, lambda each: each.key in keys, by=by, because=because)
        if missing := {key for key in keys if parse_department(key)} - set(done):
            raise OperatorError(
                f"There is no dead letter {', '.join(sorted(missing))}; ./qiaotou parked list shows them all."
            )
        return done


def open_unhandled_messages(cell: Cell) -> UnhandledMessages:
    """Return the unhandled messages of a cell, including those of removed departments."""
    servers = Servers(cell)
    roster = DepartmentList(cell)
    departments = (*roster.codes(), *roster.read_amendments().removed)
    return UnhandledMessages(databases=servers.databases, broker=servers.broker, departments=departments)
