"""Initialises a production cell: its databases, its keys with a backup copy, and its administrator."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from chassis.refusal import Refusal
from contracts.registry.commands.accounts import OpenAccount
from contracts.registry.commands.district import NameDistrict
from ops import definitions, settings
from ops.admin.district import DistrictAdmin
from ops.cell import BACKUP_KEYS, BACKUPS, Cell
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.program import RunningProgram, end_processes
from ops.recovery import keys
from ops.runtime import mode, production
from ops.runtime.department_settings import write_settings
from ops.runtime.display import Display
from ops.runtime.processes import build_applications
from ops.runtime.startup import (
    check_restore_complete,
    delete_data,
    install_optional_packages,
    install_packages,
    migrate,
    seed,
)
from ops.runtime.supervision import Supervisor
from ops.servers import debian
from ops.servers.servers import Servers, read_servers_from_environment, save_servers
from services.registry.accounts.first_administrator import (
    AdministratorExists,
    has_administrator,
    open_first_administrator,
)

_SECOND = "This cell has an administrator already, who opens all other accounts. Start it with ./qiaotou up."


class Initialisation:
    """Initialises one cell. It is safe to run again until the administrator exists."""

    def __init__(self, cell: Cell, display: Display, *, replace_demo: bool = False) -> None:
        self._cell = cell
        self._display = display
        self._replace_demo = replace_demo

    def check(self, keys_file: Path) -> None:
        """Check the preconditions, before prompting or writing anything. Raises: OperatorError."""
        if (asked := mode.read_requested_mode()) not in {None, mode.PRODUCTION}:
            raise OperatorError(f"./qiaotou init prepares a production cell, but {mode.VARIABLE} is {asked}.")
        if self._replace_demo:
            mode.refuse_production(self._cell, "--replace, which deletes all data")
        else:
            self._check_cell()
        production.check_passwords(read_servers_from_environment())
        if keys_file.resolve().is_relative_to(self._cell.folder):
            raise OperatorError(
                f"{keys_file} would be lost together with {self._cell.folder}. Name a file in another place, "
                "best on another machine or a USB stick."
            )
        if self._cell.secrets.read_generated() and not self._replace_demo:
            keys.check_destination(keys.collect_from_cell(self._cell), keys_file)
        else:
            keys.check_writable(keys_file)

    def run(self, administrator: OpenAccount, keys_file: Path, district: NameDistrict | None = None) -> None:
        """Prepare the cell, which is stopped afterwards. Raises: OperatorError."""
        if self._replace_demo:
            delete_data(self._cell)
            for name in (BACKUPS, BACKUP_KEYS):
                shutil.rmtree(self._cell.folder / name, ignore_errors=True)
            self._cell.reset_identity()
            self._cell = Cell(self._cell.folder)
        self._cell.save_mode(mode.PRODUCTION)
        configured = save_servers(self._cell)
        install_packages(self._cell, self._display, configured)
        install_optional_packages(self._display)
        if "DATABASE_URL" not in configured:
            debian.install_restic()
            end_processes(self._cell.folder)
            self._cell.replace_taken_ports()
        servers = Servers(self._cell)
        with self._run_database(servers):
            with self._display.stage("Creating databases and loading reference data"):
                servers.databases.create()
                migrate(servers)
                seed(self._cell, servers, mode=mode.PRODUCTION)
                _check_no_administrator(servers)
                if district is not None:
                    DistrictAdmin(servers.databases).name(district)
                write_settings(self._cell, servers)
            with self._display.stage("Creating keys and their copy"):
                _create_secrets(self._cell, servers)
                settings.save_environment(self._cell)
                keys.write(keys.collect_from_cell(self._cell), keys_file)
            with self._display.stage("Creating the first administrator"):
                _create_administrator(administrator, servers)

    def _check_cell(self) -> None:
        if self._cell.known_mode not in {None, mode.PRODUCTION}:
            raise OperatorError(
                f"{self._cell.folder} holds a {self._cell.mode}, whose passwords are public. Delete it with "
                "./qiaotou init --replace, or name another folder with --cell."
            )
        check_restore_complete(self._cell)
        if Supervisor(self._cell).is_running():
            raise OperatorError(
                "The cell is running, so it has an administrator, who opens all other accounts."
            )

    @contextmanager
    def _run_database(self, servers: Servers) -> Iterator[None]:
        """Run the cell's private PostgreSQL server, if it has one, for the duration of the block."""
        if servers.postgres is None:
            yield
            return
        with self._display.stage("Creating PostgreSQL's files"):
            program = servers.postgres.prepare()
        running = RunningProgram(program, self._cell.logs / "postgres.log")
        try:
            with self._display.stage("Starting PostgreSQL"):
                servers.postgres.wait(running.check)
            yield
        finally:
            running.stop()


def _create_secrets(cell: Cell, servers: Servers) -> None:
    """Create every secret that the cell will use, so that the backup copy of its keys is complete."""
    definitions.build_for_cell(cell, DepartmentList(cell).codes())
    build_applications(cell, servers, mode=mode.PRODUCTION)


def _check_no_administrator(servers: Servers) -> None:
    with production.open_registry_database(servers) as database:
        if has_administrator(database):
            raise OperatorError(_SECOND)


def _create_administrator(administrator: OpenAccount, servers: Servers) -> None:
    with production.open_registry_database(servers) as database:
        try:
            open_first_administrator(database, administrator)
        except AdministratorExists as error:
            raise OperatorError(_SECOND) from error
        except Refusal as error:
            raise OperatorError(f"The administrator cannot be created: {error}.") from error
