"""Adding, removing and changing departments while the cell runs; each operation can be repeated."""

import time

import msgspec

from gateway.auth.sessions import CACHED_S
from ops.admin.service_database import service_database
from ops.cell import Cell
from ops.definitions import department_codes
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.runtime.department_settings import revoke_all_sessions, revoke_tokens, settings_path, write_settings
from ops.runtime.display import Display
from ops.runtime.reference_events import wait_for_reference_data
from ops.runtime.startup import seed
from ops.runtime.supervision import Supervisor
from ops.servers.broker_access import BrokerAccess
from ops.servers.department_queues import DepartmentQueues
from ops.servers.servers import Servers
from services.registry.places.organisation.repository import all_departments

_REFERENCE_S = 30


class DepartmentStatus(msgspec.Struct, frozen=True, kw_only=True):
    """A row of `./qiaotou department list`.

    `waiting` is the number of messages in the department's queue, or None if it has no queue.
    """

    code: str
    name_zh: str
    name_en: str
    state: str
    waiting: int | None
    consumers: int


class DepartmentAdmin:
    """The departments of one running cell."""

    def __init__(self, cell: Cell, display: Display) -> None:
        self._cell = cell
        self._display = display
        self._list = DepartmentList(cell)
        if Servers(cell).rabbitmq is not None and not Supervisor(cell).is_running():
            raise OperatorError("The cell is not running; ./qiaotou up starts it.")

    def all(self) -> list[DepartmentStatus]:
        """Return every department, including removed ones. Raises: OperatorError."""
        removed, servers = self._list.amendments().removed, Servers(self._cell)
        # The district may have changed their names.
        with service_database(servers.databases, "registry") as database, database.reading() as connection:
            departments = all_departments(connection)
        queues = DepartmentQueues(servers.broker.url("operator"))
        states = queues.states([each.code for each in departments])
        return [
            DepartmentStatus(
                code=each.code,
                name_zh=each.name_zh,
                name_en=each.name_en,
                state=_state_label(each.code, removed),
                waiting=None if (queue := states[each.code]) is None else queue.messages,
                consumers=0 if queue is None else queue.consumers,
            )
            for each in departments
        ]

    def add(self, code: str, *, zh: str | None, en: str | None) -> None:
        """Add a department, and give its software access. Raises: OperatorError."""
        stage = self._display.stage
        with self._cell.locked("departments"):
            self._list.add(code, zh=zh, en=en)
            servers = Servers(self._cell)
            with stage("Creating queue and broker user"):
                BrokerAccess(self._cell, servers.broker).grant(code)
            with stage("Informing services"):
                self._seed(servers)
            with stage("Issuing token"):
                write_settings(self._cell, servers)

    def rotate(self, code: str) -> None:
        """Replace the broker password and the token of a department. Raises: OperatorError."""
        stage = self._display.stage
        with self._cell.locked("departments"):
            if code not in self._list.codes():
                raise OperatorError(
                    f"There is no department {code}; ./qiaotou department list shows them all."
                )
            servers = Servers(self._cell)
            with stage("Changing broker password, closing connections"):
                BrokerAccess(self._cell, servers.broker).rotate(code)
            with stage("Replacing token"):
                revoke_tokens(servers, code)
                write_settings(self._cell, servers, renewed=[code])
                time.sleep(CACHED_S)

    def remove(self, code: str, *, drop_queue: bool) -> int:
        """Revoke all access of a department; return the number of messages left in its queue.

        Raises: OperatorError.
        """
        stage = self._display.stage
        with self._cell.locked("departments"):
            self._list.remove(code)
            servers = Servers(self._cell)
            with stage("Deleting broker user, closing connections"):
                BrokerAccess(self._cell, servers.broker).revoke(code)
            with stage("Revoking tokens and sessions"):
                self._seed(servers)
                revoke_all_sessions(servers, code)
                settings_path(self._cell, code).unlink(missing_ok=True)
                time.sleep(CACHED_S)
            with stage("Checking queue"):
                return DepartmentQueues(servers.broker.url("operator")).remove(code, drop=drop_queue)

    def _seed(self, servers: Servers) -> None:
        """Load the reference data into registry, and wait until every service has received it."""
        seed(self._cell, servers, mode=self._cell.mode)
        wait_for_reference_data(servers.databases, seconds=_REFERENCE_S)


def is_built_in(code: str) -> bool:
    """Return whether this department is in the reference data that ships with the software."""
    return code in department_codes()


def _state_label(code: str, removed: tuple[str, ...]) -> str:
    if code in removed:
        return "removed"
    return "of the district" if is_built_in(code) else "added"
