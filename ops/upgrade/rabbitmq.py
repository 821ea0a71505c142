"""`./qiaotou upgrade --rabbitmq`: replaces the queues of a stopped cell that RabbitMQ cannot open any more.

RabbitMQ converts its data only from one minor version to the next (4.3 opens only that of 4.2), and packages
skip versions: Debian goes from 3.10 to 4.0. The databases know which events and orders were on the queues, so
these are sent again, as after a restore.
"""

from contextlib import ExitStack
from datetime import UTC, datetime

import psycopg

from ops.cell import SERVICES, Cell
from ops.errors import OperatorError
from ops.program import RunningProgram, end_processes
from ops.recovery.restore import resend_orders
from ops.recovery.rollback import begin_epoch
from ops.runtime.display import Display
from ops.runtime.startup import check_restore_complete, migrate
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers


def upgrade_rabbitmq(cell: Cell, display: Display) -> None:
    """Schedule the queued messages again, and set the old queues aside. Raises: OperatorError."""
    if Supervisor(cell).is_running():
        raise OperatorError("The cell is running. Stop it with ./qiaotou down.")
    check_restore_complete(cell)
    servers = Servers(cell)
    if servers.rabbitmq is None:
        raise OperatorError("This cell's RabbitMQ is the one that AMQP_URI names. Use its own tools.")
    if not servers.rabbitmq.has_outdated_data():
        display.print("There is nothing to do: the installed RabbitMQ can open the cell's queues.")
        return
    end_processes(cell.folder)
    with display.stage("Scheduling the messages of the old queues"), ExitStack() as cleanup:
        if servers.postgres is not None:
            running = RunningProgram(servers.postgres.prepare(), cell.logs / "postgres.log")
            cleanup.callback(running.stop)
            servers.postgres.wait(running.check)
        _resend_messages(cell, servers)
    # Last, so that the cell cannot start after an interrupted run.
    kept = servers.rabbitmq.set_data_aside()
    display.print(f"./qiaotou up starts the cell. Delete {kept} once everything works.")


def _resend_messages(cell: Cell, servers: Servers) -> None:
    """Mark the unprocessed events to be sent again, and resend the departments' open orders."""
    servers.databases.create()
    migrate(servers)
    with ExitStack() as stack:
        urls = {name: servers.databases.url(name) for name in SERVICES}
        begin_epoch({name: stack.enter_context(psycopg.connect(url)) for name, url in urls.items()})
    resend_orders(cell, servers, mode=cell.mode, known_until=datetime.now(UTC))
