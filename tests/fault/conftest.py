"""What faults are injected into: a whole cell, or dispatch alone for misbehaving departments."""

import os
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from chassis.data.engine import Database
from contracts.registry.events import DepartmentDefined
from ops.cell import REPOSITORY, Cell
from ops.definitions import read_department_codes
from ops.ports import pick_free
from ops.program import CELL_VARIABLE, Program, RunningProgram
from ops.servers.databases import Databases
from ops.servers.rabbitmq import RabbitNode
from tests.integration.dispatch.district import define
from tests.support.cells import fault_target
from tests.support.departments import DispatchService
from tests.support.gateway_reports import Reporter
from tests.support.servers import purge
from tools.fault.target import Target

_MODULES = {
    "dispatch": ("chassis.run", "services.dispatch.service:DispatchService"),
    "relay": ("chassis.relay",),
}


@pytest.fixture(scope="session")
def target() -> Iterator[Target]:
    """A cell with proxies on its links. Each test heals the faults that it injects."""
    with fault_target("faults") as made:
        yield made


@pytest.fixture(scope="module")
def reporter(target: Target) -> Reporter:
    return Reporter(target)


@pytest.fixture(scope="module")
def dispatch(server_cell: Cell, databases: Databases, rabbitmq_node: RabbitNode) -> Iterator[DispatchService]:
    """A running dispatch service with every department of the district."""
    purge(rabbitmq_node)
    databases.migrate("dispatch")
    url = databases.copy(databases.name("dispatch"), "test_dispatch_desk", owner="dispatch")
    database = Database(url, source="dispatch", pool_size=4)
    define(
        database,
        *(DepartmentDefined(code=code, name_zh=code, name_en=code) for code in read_department_codes()),
    )
    running = []
    for name, module in _MODULES.items():
        program = Program(
            name=name,
            command=(sys.executable, "-W", "ignore::DeprecationWarning", "-m", *module),
            environment={
                CELL_VARIABLE: str(server_cell.folder),
                "PATH": os.defpath,
                "QIAOTOU_AMQP_URI": rabbitmq_node.url(name),
                "QIAOTOU_DATABASE_URL": url,
                "QIAOTOU_DATABASES": f"dispatch={url}",
                "QIAOTOU_METRICS_PORT": str(pick_free()),
                "QIAOTOU_MODE": "test",
            },
            directory=Path(REPOSITORY),
        )
        running.append(RunningProgram(program, server_cell.logs / f"dispatch-{name}.log"))
    made = DispatchService(rabbitmq_node, database)
    yield made
    made.close()
    database.close()
    for each in running:
        each.check()
        each.stop()
    databases.drop("test_dispatch_desk")
    purge(rabbitmq_node)
