"""The processes of docker-compose.yml: `python -m ops.container prepare|intake|relay|gateway|...`.

`prepare` has the databases' superuser, the broker's administrator and all secrets of the cell. It writes a
file for each process, whose container gets no file but its own.
"""

import os
import secrets
import sys
from pathlib import Path

import msgspec
import psycopg

from deploy.prometheus import targets
from ops import container_init, definitions
from ops.cell import PROCESSES, SERVICES, Cell
from ops.commands import volumes
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.files import replace_private
from ops.process_counts import get_kind, read_counts
from ops.program import CELL_VARIABLE, Program
from ops.runtime import backup_schedule, clear_ballots, department_settings, first_cases
from ops.runtime.display import Display
from ops.runtime.mode import DEMO, PRODUCTION, read_requested_mode, resolve_mode
from ops.runtime.processes import Wiring, build_applications, format_scrape_targets
from ops.runtime.production import check_administrator, check_passwords
from ops.runtime.reference_events import wait_for_reference_data
from ops.runtime.startup import REFERENCE_S, check_restore_complete, migrate, seed
from ops.servers import composed
from ops.servers.servers import Servers, read_servers_from_environment, save_servers
from ops.waiting import wait_until

_METRICS_PORT, _HTTP_PORT = "9100", "8480"
_DATABASE_S = 60


def main(arguments: list[str]) -> int:
    """Run the process that the argument names, or prepare the cell for the others."""
    name, *options = arguments or [""]
    folder = Path(os.environ.get("QIAOTOU_FOLDER", "/cell"))
    try:
        if name == "prepare":
            cell = Cell(folder)
            prepare(cell, mode=resolve_mode(cell, read_requested_mode()))
            return 0
        if name == "first-cases":
            add_first_cases(Cell(folder))
            return 0
        if name == "backup":
            backup_schedule.run(Cell(folder))
            return 0
        if name == "restore":
            return volumes.restore(folder, options)
        if get_kind(name) in PROCESSES:
            # The variable names the process in compose files that extend a service without a command.
            exec_program(load_program(os.environ.get("QIAOTOU_SERVICE") or name))
    except OperatorError as error:
        print(error, file=sys.stderr)
        return 1
    print(f"There is no process {name}.", file=sys.stderr)
    return 2


def prepare(cell: Cell, *, mode: str) -> None:
    """Create databases, settings, the broker's definitions, and a file for each process.

    Raises: OperatorError, also after an interrupted restore.
    """
    check_restore_complete(cell)
    if mode == PRODUCTION:
        check_passwords(read_servers_from_environment())
    cell.save_mode(mode)
    assignments = filter(None, os.environ.get("QIAOTOU_PROCESS_COUNTS", "").split(","))
    cell.save_process_counts(dict.fromkeys(PROCESSES, 1) | read_counts(assignments, services=SERVICES))
    cell.restore_ports(cell.ports | {"gateway": int(_HTTP_PORT)})
    save_servers(cell)
    composed.save_password(cell)
    servers = Servers(cell)
    _wait_for_database(os.environ["DATABASE_URL"])
    servers.databases.create()
    migrate(servers)
    clear_ballots.seal(cell, servers, mode=mode)
    seed(cell, servers, mode=mode)
    if mode == PRODUCTION:
        check_administrator(servers)
    department_settings.write_settings(cell, servers)
    for program in build_applications(cell, servers, mode=mode, wiring=Wiring(processes=None)):
        path = _get_program_path(program.name)
        path.parent.mkdir(parents=True, exist_ok=True)
        replace_private(path, msgspec.json.encode(program, enc_hook=str).decode())
    content = definitions.build_for_cell(cell, DepartmentList(cell).codes())
    definitions.write_shared(content, administrator=os.environ["AMQP_URI"])
    _create_grafana_password()


def _create_grafana_password() -> None:
    """Create the password that Grafana takes at its first start. No other container has this volume."""
    path = _get_settings_folder() / "grafana" / "password"
    if not path.exists():
        path.parent.mkdir(parents=True, exist_ok=True)
        replace_private(path, secrets.token_hex(16) + "\n")
    # Grafana runs as another user.
    path.chmod(0o644)


def add_first_cases(cell: Cell) -> None:
    """Add the first cases to a new demo, as `./qiaotou up` does. Raises: OperatorError."""
    if cell.mode == DEMO:
        _wait_for_database(os.environ["DATABASE_URL"])
        wait_for_reference_data(Servers(cell).databases, seconds=REFERENCE_S)
        first_cases.request(cell)
        first_cases.load(cell, Display())
        first_cases.load_present(cell, Display())


def load_program(name: str) -> Program:
    """Load the program that `prepare` wrote for a process.

    Raises: OperatorError, also if the program was prepared for another mode.
    """
    path = _get_program_path(name)
    if not path.exists():
        raise OperatorError(f"{path} is missing: the container prepare has to run first.")
    program = msgspec.json.decode(path.read_bytes(), type=Program, dec_hook=lambda kind, value: kind(value))
    mode = program.environment["QIAOTOU_MODE"]
    if read_requested_mode() not in {None, mode}:
        raise OperatorError(f"QIAOTOU_MODE is {read_requested_mode()}, but {name} is prepared for {mode}.")
    return program


def exec_program(program: Program) -> None:
    """Replace this process by the program, which keeps a log and listens where other containers reach it."""
    containers = targets.containers()
    names = (each.partition("=")[0] for each in program.environment.get("QIAOTOU_OBSERVED", "").split(","))
    further = {name: f"{name}:{_METRICS_PORT}" for name in names if name and name not in containers}
    logs = Path(program.environment[CELL_VARIABLE]) / "log"
    reachable = {
        "QIAOTOU_METRICS_HOST": "0.0.0.0",  # noqa: S104 - a container's own network
        "QIAOTOU_METRICS_PORT": _METRICS_PORT,
        "QIAOTOU_HTTP_BIND": f"0.0.0.0:{_HTTP_PORT}",
        "QIAOTOU_OBSERVED": format_scrape_targets(containers | further),
        "QIAOTOU_OWN_PROMETHEUS": "http://prometheus:9090",
        "QIAOTOU_HANGS_FOLDER": str(container_init.get_hangs_folder(logs)),
    }
    command = container_init.wrap(program.command, logs / f"{program.name}.log")
    os.chdir(program.directory)
    os.execve(command[0], command, os.environ | program.environment | reachable)  # noqa: S606


def _get_program_path(name: str) -> Path:
    """Return the path of a process's program file.

    Processes of one kind share a folder, since they have the same secrets.
    """
    kind = get_kind(name)
    file = "program.json" if name == kind else f"{name}.json"
    return _get_settings_folder() / kind / file


def _get_settings_folder() -> Path:
    return Path(os.environ.get("QIAOTOU_SETTINGS", "/settings"))


def _wait_for_database(url: str) -> None:
    def is_ready() -> bool:
        try:
            psycopg.connect(url, connect_timeout=3).close()
        except psycopg.OperationalError:
            return False
        return True

    if not wait_until(is_ready, seconds=_DATABASE_S, pause_s=1.0):
        raise OperatorError(f"PostgreSQL has not responded for {_DATABASE_S} s. Check DATABASE_URL.")


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
