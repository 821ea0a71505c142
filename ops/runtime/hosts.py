"""Several hosts for one cell: sharing its files, joining it, and what must not happen while others run."""

import os
import shutil
import socket
from collections.abc import Iterable
from ipaddress import IPv4Address
from itertools import count
from pathlib import Path

import msgspec

from chassis.version import read_version
from gateway.server.hosts import Host
from ops import cell_file, settings
from ops.cell import HOST_ADDRESS, HOSTS, SHARED, Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.ports import is_listening
from ops.runtime.supervision import Supervisor
from ops.servers.servers import save_servers

# Everything that is read from `Cell.shared`. The first entry tells whose an interrupted copy is.
_SHARED_FILES = (
    cell_file.NAME,
    "secrets.json",
    "sealing-version",
    "period-keys.json",
    "period-keys-made",
    "vote-keys",
    "departments.json",
    "departments",
    "media",
    "restoring",
)
_SERVERS = ("DATABASE_URL", "AMQP_URI")


def share(cell: Cell, shared: Path, address: str) -> None:
    """Move a stopped cell's common files to `shared`, and make this its first host.

    Nothing is deleted before the copy is complete and durable. Raises: OperatorError.
    """
    _check_can_share(cell, shared)
    _check_own_address(address)
    settings.save(cell, {})
    paths = [path for name in _SHARED_FILES if (path := cell.folder / name).exists()]
    try:
        shared.chmod(0o700)
        for path in paths:
            _copy(path, shared / path.name)
        _write_hosts(shared, [Host(number=1, address=address, port=cell.ports["gateway"])])
        _sync(shared)
    except OSError as error:
        raise OperatorError(
            f"Copying to {shared} failed: {error}. The cell is unchanged. Give this user the folder and "
            "enough space, and repeat the command."
        ) from error
    _link(cell, shared, address)
    for path in paths:
        _delete(path)


def join(cell: Cell, shared: Path, address: str) -> None:
    """Turn an empty cell folder into an additional host, or into the replacement for a host.

    Raises: OperatorError.
    """
    if not os.access(shared / HOSTS, os.R_OK | os.W_OK):
        raise OperatorError(
            f"This user finds no cell in {shared}. Run ./qiaotou hosts share on the first host, mount its "
            "folder here, and use the same user id."
        )
    if cell.shared != shared and (cell.secrets.read_generated() or cell.known_mode):
        raise OperatorError(f"{cell.folder} holds another cell. Name a new folder with --cell.")
    _check_stopped(cell)
    _check_own_address(address)
    _link(cell, shared, address)
    joined = Cell(cell.folder)
    with joined.locked("hosts"):
        known = joined.hosts
        if all(each.address != address for each in known):
            number = next(n for n in count(1) if all(each.number != n for each in known))
            _write_hosts(shared, [*known, Host(number=number, address=address, port=known[0].port)])
    joined.restore_ports({"gateway": find_this_host(joined).port})
    with settings.apply_saved(joined.folder):
        save_servers(joined)


def remove(cell: Cell, address: str) -> None:
    """Take another, stopped host off the list. Raises: OperatorError."""
    if address == cell.host_address:
        raise OperatorError(f"{address} is this host. Stop it, and remove it from another one.")
    with cell.locked("hosts"):
        found = [each for each in cell.hosts if each.address == address]
        if not found:
            raise OperatorError(f"There is no host {address}; ./qiaotou hosts list shows them all.")
        find_this_host(cell)
        _refuse_running(found, "A running host cannot be removed")
        _write_hosts(cell.shared, [each for each in cell.hosts if each not in found])


def find_this_host(cell: Cell) -> Host:
    """Return this machine's entry in the list. Raises: OperatorError if it was removed."""
    for each in cell.hosts:
        if each.address == cell.host_address:
            return each
    raise OperatorError("This host was removed from its cell. ./qiaotou hosts join adds it again.")


def register_start(cell: Cell) -> None:
    """Record the version and port with which this host starts, if the cell has several.

    Raises: OperatorError if a host runs another version: its services may refuse this one's requests.
    """
    if cell.host_address is None:
        return
    if not all(os.environ.get(name) for name in _SERVERS):
        raise OperatorError("Hosts need DATABASE_URL and AMQP_URI. Save both with ./qiaotou settings set.")
    with cell.locked("hosts"):
        own = msgspec.structs.replace(
            find_this_host(cell), port=cell.ports["gateway"], version=read_version()
        )
        others = [each for each in cell.hosts if each.number != own.number]
        _refuse_running(
            (each for each in others if each.version != own.version),
            f"This host has version {own.version}, and cannot run beside another version",
        )
        _write_hosts(cell.shared, [own, *others])


def check_all_stopped(cell: Cell, action: str) -> None:
    """Refuse an action unless all hosts of a cell with several are stopped. Raises: OperatorError."""
    _refuse_running(cell.hosts, f"{action} needs every host to be stopped")


def is_running(host: Host) -> bool:
    """Return whether a host's gateway accepts connections."""
    return is_listening(host.port, host=host.address)


def _refuse_running(hosts: Iterable[Host], reason: str) -> None:
    if running := [each.address for each in hosts if is_running(each)]:
        raise OperatorError(f"{reason}. Run ./qiaotou down on {' and '.join(running)} first.")


def _check_stopped(cell: Cell) -> None:
    if Supervisor(cell).is_running():
        raise OperatorError("The cell is running. Stop it with ./qiaotou down first.")


def _check_can_share(cell: Cell, shared: Path) -> None:
    if cell.host_address is not None:
        raise OperatorError(f"The cell already shares {cell.shared}. Add hosts with ./qiaotou hosts join.")
    if not settings.load_saved(cell).keys() >= set(_SERVERS):
        raise OperatorError(
            "This cell runs its own PostgreSQL or RabbitMQ, which would be lost with this host. It needs "
            "DATABASE_URL and AMQP_URI: see docs/operator/two-hosts.md."
        )
    if cell.known_mode is None:
        raise OperatorError("The cell is not prepared yet. Run ./qiaotou init first.")
    _check_stopped(cell)
    content = {each.name for each in _list_entries(shared)}
    is_interrupted = content <= set(_SHARED_FILES) and cell_file.read(shared) == cell.file
    is_inside = any(shared.is_relative_to(each.resolve()) for each in (cell.folder, cell.media))
    if is_inside or (content and not is_interrupted):
        raise OperatorError(f"{shared} cannot be used. Name an empty folder outside of the cell's.")


def _check_own_address(address: str) -> None:
    advice = f"{address} is not an IPv4 address of this machine. Choose one that ip -4 address shows."
    try:
        if IPv4Address(address).is_unspecified:
            raise OperatorError(advice)
        socket.create_server((address, 0)).close()
    except (ValueError, OSError) as error:
        raise OperatorError(advice) from error


def _write_hosts(shared: Path, hosts: Iterable[Host]) -> None:
    content = msgspec.json.encode(sorted(hosts, key=lambda each: each.number))
    replace_private(shared / HOSTS, msgspec.json.format(content).decode())


def _link(cell: Cell, shared: Path, address: str) -> None:
    replace_private(cell.folder / HOST_ADDRESS, address)
    if cell.shared != shared:
        (cell.folder / SHARED).symlink_to(shared)
    _sync(cell.folder)


def _list_entries(folder: Path) -> list[Path]:
    """Return a folder's content, without what belongs to the file system at a mount point."""
    return [each for each in folder.iterdir() if each.name != "lost+found"]


def _copy(source: Path, target: Path) -> None:
    """Copy a file or a folder durably, replacing an earlier copy, which may hold erased files."""
    if source.is_dir():
        shutil.rmtree(target, ignore_errors=True)
        target.mkdir(mode=0o700)
        for each in _list_entries(source):
            _copy(each, target / each.name)
    else:
        shutil.copy2(source, target)
    _sync(target)


def _delete(path: Path) -> None:
    """Delete a file or empty a folder, which may be a mount point or a link to another disk."""
    if not path.is_dir():
        path.unlink()
        return
    for each in _list_entries(path):
        if each.is_dir() and not each.is_symlink():
            shutil.rmtree(each)
        else:
            each.unlink()


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
