"""`./qiaotou upgrade`: stops a cell's processes, migrates its databases, and starts the new code (ADR 0022).

Supervisor, PostgreSQL and RabbitMQ keep running, so departments keep their queues and systemd its service.
"""

import signal
import time
from importlib import import_module

import psycopg

from chassis.version import read_version
from ops.cell import DATABASES, SERVICES, Cell
from ops.errors import OperatorError
from ops.failures import describe
from ops.program import run_module
from ops.runtime import hosts
from ops.runtime.display import Display
from ops.runtime.reconfiguration import build_programs
from ops.runtime.startup import Startup
from ops.runtime.status import fetch_version
from ops.runtime.supervision import Supervisor
from ops.servers import database_copies, prometheus
from ops.servers.servers import Servers
from ops.upgrade import checkout

_MIB = 2**20
_BY_HAND = "docs/operator/upgrading.md#by-hand"


def show_plan(cell: Cell, display: Display) -> None:
    """List the migrations that an upgrade would run. Raises: OperatorError."""
    databases = Servers(cell).databases
    rows = [
        (service, f"{databases.size(service) / _MIB:.0f} MB", "\n".join(databases.list_pending(service)))
        for service in DATABASES
    ]
    display.table("Migrations", ("database", "size", "what they do"), rows)


def upgrade(cell: Cell, display: Display) -> None:
    """Bring a running cell to the current code. Raises: OperatorError; it is safe to run again."""
    supervisor = Supervisor(cell)
    servers = Servers(cell)
    if not supervisor.is_running():
        raise OperatorError("The cell is not running: ./qiaotou up starts it with the new code.")
    has_migrations = any(servers.databases.list_pending(service) for service in DATABASES)
    if has_migrations and servers.postgres is None:
        raise OperatorError(f"The databases that DATABASE_URL names are yours to copy. Follow {_BY_HAND}.")
    hosts.register_start(cell)
    programs = build_programs(cell, servers, supervisor)
    startup = Startup(cell, display, mode=cell.mode)
    known = [each for name, each in supervisor.processes().items() if name in cell.processes]
    commit = checkout.find_commit(min((each.start for each in known if each.start), default=int(time.time())))
    version = fetch_version(cell, "gateway") or "that ran before"
    # Hold the lock, so that no backup is interrupted or includes the temporary copies.
    with cell.locked("backup"):
        if servers.postgres is not None and any(each.pid for each in known):
            database_copies.discard(servers.databases)
        try:
            _check_new_code(servers, display, needs_copy=has_migrations)
            stopped_at = time.monotonic()
            with display.stage("Stopping the gateway and the services"):
                startup.stop_applications()
            if has_migrations:
                with display.stage("Copying the databases"):
                    database_copies.create(servers.databases)
            startup.prepare_databases(servers)
        except (Exception, KeyboardInterrupt) as error:
            outcome = _go_back(cell, servers, commit, version)
            reason = "It was interrupted." if isinstance(error, KeyboardInterrupt) else describe(error)
            raise OperatorError(f"The upgrade has failed. {reason}\n{outcome}") from error
        # There is no way back from here: the old code may lack rights under the new definitions, and a return
        # to the copy would lose the work that the new code accepts.
        with display.stage("Sending definitions to the broker"):
            servers.broker.import_definitions()
        startup.wait_for_broker(servers)
        changed = supervisor.reconfigure(programs)
        running = {name for name, each in supervisor.processes().items() if each.pid}
        if prometheus.NAME in running:
            # It reads the alert rules when it starts.
            supervisor.stop([prometheus.NAME])
            running.remove(prometheus.NAME)
        for name in changed - running:
            supervisor.renew(name)
        startup.start_applications(servers)
        supervisor.launch({prometheus.NAME} & supervisor.processes().keys())
    if later := changed & running:
        names = ", ".join(sorted(later))
        display.warning(f"{names}: new settings count from the next ./qiaotou down and up.")
    down_s = time.monotonic() - stopped_at
    display.print(f"The cell runs version {read_version()}. It was down for {down_s:.0f} s.")


def _check_new_code(servers: Servers, display: Display, *, needs_copy: bool) -> None:
    """Run the checks that are possible before the cell is stopped. Raises: OperatorError."""
    with display.stage("Checking the new code, the broker and the disk"):
        # Run as a program, this module imports the new code of every process; see its last lines.
        run_module((__name__,), {})
        # The answer does not matter; the call fails if the broker cannot be administered.
        servers.broker.has_connections("gateway")
        if needs_copy and servers.postgres is not None:
            database_copies.check_room(servers.databases, servers.postgres.data)


def _go_back(cell: Cell, servers: Servers, commit: str | None, version: str) -> str:
    """Restore the copied databases and restart the old code. Return a message about the outcome.

    `commit` and `version` are those of the old code. Without a commit, the operator has to install it again.
    """
    # A second Ctrl-C must not interrupt the way back.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    if servers.postgres is not None:
        try:
            database_copies.restore(servers.databases)
        except (OperatorError, psycopg.Error) as error:
            return f"The copy is kept, but cannot be put back: {describe(error)} Repair that, and try again."
    by_hand = "The data is as before. Install {} again, and run its ./qiaotou upgrade to start the cell."
    if commit is None:
        return by_hand.format(f"the version {version}")
    try:
        has_moved = checkout.return_to(commit)
    except OperatorError as error:
        return f"{error}\n{by_hand.format(f'commit {commit[:9]}')}"
    Startup(cell, Display(quiet=True), mode=cell.mode).resume_applications()
    again = " To try again: git checkout - && git pull && ./qiaotou upgrade" if has_moved else ""
    return f"The cell runs as before, on commit {commit[:9]}.{again}"


if __name__ == "__main__":
    # Code that cannot even be imported is found before the cell stops.
    for module in ("gateway.app", "chassis.relay", *(f"services.{each}.service" for each in SERVICES)):
        import_module(module)
