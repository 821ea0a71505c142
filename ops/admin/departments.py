"""Adding, removing and changing departments while the cell runs; each operation can be repeated."""

import time
from collections.abc import Iterator
from contextlib import contextmanager

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.dispatch.queries import CountDepartmentOrders
from contracts.envelope import uuid7
from contracts.registry.commands.reference import DefineDepartment
from contracts.topology import name_department_user
from gateway.auth.sessions import CACHED_S
from ops.admin.service_database import AT_THE_MACHINE, make_operator_context, open_service_database
from ops.cell import Cell
from ops.definitions import read_department_codes
from ops.department_list import DepartmentList, refuse_other_name
from ops.errors import OperatorError
from ops.runtime import period_keys
from ops.runtime.department_settings import (
    get_settings_path,
    revoke_all_sessions,
    revoke_tokens,
    write_settings,
)
from ops.runtime.display import Display
from ops.runtime.reference_events import wait_for_reference_data
from ops.runtime.startup import seed
from ops.runtime.supervision import Supervisor
from ops.servers.broker_access import BrokerAccess, get_secret_name
from ops.servers.department_queues import DepartmentQueues
from ops.servers.servers import Servers
from services.dispatch.work_order.counts import count_department_orders
from services.registry.places.departments.handlers import check_removable, set_standing
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.repository import list_all_departments, lock_definitions
from services.registry.places.reference.handlers import define_department
from services.registry.seed import withdraw_department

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
        servers = Servers(self._cell)
        departments = _load_departments(servers).values()
        queues = DepartmentQueues(servers.broker.url("operator"))
        states = queues.fetch_states([each.code for each in departments])
        return [
            DepartmentStatus(
                code=each.code,
                name_zh=each.name_zh,
                name_en=each.name_en,
                state=_describe_state(each),
                waiting=None if (queue := states[each.code]) is None else queue.messages,
                consumers=0 if queue is None else queue.consumers,
            )
            for each in departments
        ]

    def add(self, code: str, *, zh: str | None, en: str | None) -> None:
        """Give a department's software access, after adding or restoring the department if necessary.

        Raises: OperatorError.
        """
        stage = self._display.stage
        with self._cell.locked("departments"):
            departments = {} if is_built_in(code) else _load_departments(Servers(self._cell))
            refuse_other_name(code, departments.values())
            known = departments.get(code)
            if known is None:
                self._list.add(code, zh=zh, en=en)
            else:
                self._list.add(code, zh=zh or known.name_zh, en=en or known.name_en)
            servers = Servers(self._cell)
            with stage("Creating queue and broker user"):
                BrokerAccess(self._cell, servers.broker).grant(code)
            with stage("Informing services"):
                seed(self._cell, servers, mode=self._cell.mode)
                with _write_to_registry(servers) as uow:
                    set_standing(code, uow, removed=False, browser_only=False)
                if known is not None and (zh or en):
                    with _write_to_registry(servers) as uow:
                        renaming = DefineDepartment(
                            command_id=uuid7(), code=code, on=to_local_day(uow.now), name_zh=zh, name_en=en
                        )
                        define_department(renaming, uow)
                wait_for_reference_data(servers.databases, seconds=_REFERENCE_S)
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
                self._end_password(code)
                BrokerAccess(self._cell, servers.broker).rotate(code)
            with stage("Replacing token"):
                revoke_tokens(servers, code)
                write_settings(self._cell, servers, renewed=[code])
                time.sleep(CACHED_S)

    def remove(self, code: str, *, drop_queue: bool) -> int:
        """Revoke all access of a department; return the number of messages left in its queue.

        Raises: OperatorError, also while categories or open orders name it.
        """
        stage = self._display.stage
        with self._cell.locked("departments"):
            servers = Servers(self._cell)
            if code not in _load_departments(servers):
                raise OperatorError(
                    f"There is no department {code}; ./qiaotou department list shows them all."
                )
            with open_service_database(servers.databases, "dispatch") as database:
                orders = count_department_orders(
                    database, AT_THE_MACHINE, CountDepartmentOrders()
                ).departments
            with _write_to_registry(servers) as uow:
                check_removable(code, uow, open_orders=orders.get(code, 0))
                withdraw_department(code, uow)
            if code in self._list.codes():
                self._list.remove(code)
                # The broker's definitions are made from the list as it was when `Servers` read it.
                servers = Servers(self._cell)
            with stage("Deleting broker user, closing connections"):
                self._end_password(code)
                BrokerAccess(self._cell, servers.broker).revoke(code)
            with stage("Revoking tokens and sessions"):
                wait_for_reference_data(servers.databases, seconds=_REFERENCE_S)
                revoke_all_sessions(servers, code)
                get_settings_path(self._cell, code).unlink(missing_ok=True)
                time.sleep(CACHED_S)
            with stage("Checking queue"):
                return DepartmentQueues(servers.broker.url("operator")).remove(code, drop=drop_queue)

    def _end_password(self, code: str) -> None:
        """Record a department's current broker password as revoked, so that no restore brings it back."""
        password = self._cell.secrets.ensure(get_secret_name(name_department_user(code)))
        period_keys.end_password(self._cell, password)


def _load_departments(servers: Servers) -> dict[str, Department]:
    """Return the departments as registry has them, with those that were added or renamed in the browser."""
    with open_service_database(servers.databases, "registry") as database, database.reading() as connection:
        return {each.code: each for each in list_all_departments(connection)}


@contextmanager
def _write_to_registry(servers: Servers) -> Iterator[UnitOfWork]:
    with (
        open_service_database(servers.databases, "registry") as database,
        database.writing(make_operator_context()) as uow,
    ):
        lock_definitions(uow.connection)
        yield uow


def is_built_in(code: str) -> bool:
    """Return whether this department is in the reference data that ships with the software."""
    return code in read_department_codes()


def _describe_state(department: Department) -> str:
    if department.removed:
        return "removed"
    if department.browser_only:
        return "browser only"
    return "of the district" if is_built_in(department.code) else "added"
