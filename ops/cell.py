"""A cell: a folder with ports, secrets and the data of its servers."""

import fcntl
import hashlib
import json
import os
import re
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import cached_property
from pathlib import Path

import msgspec

from gateway.server.hosts import Host, read_hosts
from ops import cell_file, installation, ports
from ops.cell_secrets import CellSecrets
from ops.errors import OperatorError
from ops.files import replace_private
from ops.owner import give_to_folder_owner
from ops.process_counts import list_names

REPOSITORY = installation.ROOT
DEFAULT_FOLDER = installation.get_data_folder() / "cell"
TEST_FOLDER = REPOSITORY / "var" / "test"

SERVICES = ("registry", "intake", "dispatch", "governance", "notify")
DATABASES = (*SERVICES, "gateway")
PROCESSES = (*SERVICES, "relay", "live", "gateway")
PORTS = (
    "gateway",
    "postgres",
    "amqp",
    "amqp-dist",
    "epmd",
    "rabbitmq-metrics",
    *(f"{process}-metrics" for process in PROCESSES),
    "prometheus",
)
PREFERRED_GATEWAY_PORT = 8480
GATEWAY_HOST = "QIAOTOU_GATEWAY_HOST"
# Set in the containers of docker-compose.yml that have the cell's folder.
COMPOSED = "QIAOTOU_COMPOSED"
# The folders of the backups and of their keys, until the operator names places on another machine.
BACKUPS, BACKUP_KEYS = "backups", "backup-keys"
# A file that names the copy which has replaced a cell.
MOVED_TO = "moved-to"
# A file that marks a cell as a trial copy.
TRIAL = "trial-copy"
# With several hosts, each has a link to their shared folder and a file with its address; they share a list.
SHARED, HOST_ADDRESS, HOSTS = "shared", "host-address", "hosts.json"
_MAX_SOCKET_PATH = 100
_MAX_NAME_BYTES = 50


class SharedFolderError(OperatorError):
    """The folder that a cell's hosts share cannot be read."""


class Cell:
    """The folder of a cell, created on first use.

    `shared` holds the files that all of its hosts need; for a cell on one machine it is `folder`.
    """

    def __init__(self, folder: Path) -> None:
        refuse_dangling_link(folder)
        self.folder = folder.resolve()
        self.shared = _find_shared_folder(self.folder)
        self.secrets = CellSecrets(self.shared, locked=self.locked, has_data=self.has_data)
        for each in (self.folder, self.run, self._locks, self.logs, self.media, self.departments):
            each.mkdir(parents=True, exist_ok=True)
        for each in (self.run, self.logs, self.media, self.departments):
            each.chmod(0o700)

    @staticmethod
    def exists(folder: Path) -> bool:
        """Return whether a folder holds a cell."""
        return (
            (folder / "run").is_dir() or (folder / cell_file.NAME).is_file() or (folder / SHARED).is_symlink()
        )

    @property
    def file(self) -> cell_file.CellFile:
        """The cell's identity and settings. Raises: OperatorError."""
        return cell_file.read(self.shared) or cell_file.reconstruct(
            self.folder, name=self._choose_initial_name(), node=f"qiaotou-{self.digest}@localhost"
        )

    @property
    def is_trial(self) -> bool:
        """Whether the cell is a restored copy, from which nothing may be sent."""
        return (self.shared / TRIAL).exists()

    def refuse_if_trial(self, what: str) -> None:
        """Refuse what a trial copy must not do, such as `makes no backups`. Raises: OperatorError."""
        if self.is_trial:
            raise OperatorError(
                f"{self.folder} is a trial copy, which {what}. Name the live cell with --cell. To replace a "
                "lost cell, restore into an empty folder with --live."
            )

    def update_file(self, **fields: object) -> None:
        """Change fields of `cell.json`, and delete the older files that it replaces.

        Once `cell.json` exists, the cell's identity no longer depends on its folder's path.
        """
        with self.locked("cell-file"):
            content = msgspec.structs.replace(self.file, **fields)
            if content != cell_file.read(self.shared):
                cell_file.write(self.shared, content)
            for superseded in (self.run / "mode", self.folder / "processes.json"):
                superseded.unlink(missing_ok=True)

    @property
    def samples_journal(self) -> Path:
        """The file that exists until a demo's past cases are loaded; browsers have to wait meanwhile."""
        return self.folder / "first-cases"

    @property
    def present_journal(self) -> Path:
        """The file that exists until the sample data of a demo's first day is loaded too."""
        return self.folder / "first-day"

    @property
    def run(self) -> Path:
        """The folder for sockets and generated configuration."""
        return self.folder / "run"

    @property
    def logs(self) -> Path:
        """The folder with one log file for each process."""
        return self.folder / "log"

    @property
    def media(self) -> Path:
        """The folder of uploaded files."""
        return self.shared / "media"

    @property
    def departments(self) -> Path:
        """The folder with one settings file for each department."""
        return self.shared / "departments"

    @property
    def vote_keys(self) -> Path:
        """The folder with the key of each running secret vote, which is in no backup."""
        return self.shared / "vote-keys"

    def ensure_vote_keys(self) -> Path:
        """Return the folder `vote_keys`, creating it on first use."""
        self.vote_keys.mkdir(mode=0o700, exist_ok=True)
        give_to_folder_owner(self.vote_keys)
        return self.vote_keys

    @property
    def hosts(self) -> list[Host]:
        """The hosts that run the cell together; empty for a cell on one machine."""
        return read_hosts(self.shared / HOSTS)

    @property
    def host_address(self) -> str | None:
        """This machine's address among the hosts; None for a cell on one machine."""
        return None if self.shared == self.folder else (self.folder / HOST_ADDRESS).read_text("ascii").strip()

    @property
    def gateway(self) -> tuple[str, int]:
        """The host and port at which the demo's simulated users reach the gateway."""
        return os.environ.get(GATEWAY_HOST) or self.host_address or ports.LOOPBACK, self.ports["gateway"]

    @property
    def backup_record(self) -> Path:
        """The file with the time of the last backup. Containers share only the volume of the logs."""
        return (self.logs if os.environ.get(COMPOSED) else self.run) / "last-backup"

    @property
    def digest(self) -> str:
        """A short name that is unique to the cell's folder."""
        return hashlib.sha256(str(self.folder).encode()).hexdigest()[:8]

    @property
    def name(self) -> str:
        """The cell's name, which prefixes its databases and names its virtual host."""
        return self.file.name

    def _choose_initial_name(self) -> str:
        """Name a new cell after its folder; the one in the default folder is `qiaotou`."""
        own = re.sub(r"\W+", "_", self.folder.name.lower())
        name = "qiaotou" if own == DEFAULT_FOLDER.name else f"qiaotou_{own}"[:40]
        # A Chinese character has three bytes, and PostgreSQL cuts the names of databases.
        return name if len(name.encode()) <= _MAX_NAME_BYTES else f"qiaotou_{self.digest}"

    @cached_property
    def socket(self) -> Path:
        """The supervisor's socket."""
        return self._get_socket_path("supervisor.sock")

    @cached_property
    def live_socket(self) -> Path:
        """The socket on which the gateway hands over clients that wait for changes."""
        return self._get_socket_path("live.sock")

    def _get_socket_path(self, name: str) -> Path:
        """Return a socket's path, in the temporary folder if the path in the cell is too long for one."""
        here = self.run / name
        if len(os.fsencode(here)) <= _MAX_SOCKET_PATH:
            return here
        folder = Path(tempfile.gettempdir()) / f"qiaotou-{os.geteuid()}-{self.digest}"
        folder.mkdir(mode=0o700, exist_ok=True)
        if folder.stat().st_uid != os.geteuid():
            raise OperatorError(f"{folder} belongs to another user. Move {self.folder} to a shorter path.")
        return folder / name

    @cached_property
    def ports(self) -> dict[str, int]:
        """The port of each listener, chosen on first use."""
        with self.locked("ports"):
            known = _read_json(self.folder / "ports.json")
            further = [f"{name}-metrics" for name in self.processes if name not in PROCESSES]
            names = (*PORTS, *further)
            chosen = {name: int(str(known[name])) for name in names if name in known}
            for name in names:
                if name not in chosen:
                    chosen[name] = self._choose_port(name, chosen.values())
            # Write only on a change, so that read-only commands work on a full disk.
            if chosen != known:
                _write_json(self.folder / "ports.json", chosen)
            return chosen

    def list_taken_ports(self) -> list[str]:
        """Return the names of the listeners whose ports other programs use now."""
        return [name for name, port in self.ports.items() if not _is_available(port)]

    def replace_taken_ports(self) -> list[str]:
        """Replace ports that other programs use now; return the names of their listeners."""
        taken = self.list_taken_ports()
        with self.locked("ports"):
            for name in taken:
                self.ports[name] = self._choose_port(name, self.ports.values())
            _write_json(self.folder / "ports.json", self.ports)
        return taken

    @property
    def process_counts(self) -> dict[str, int]:
        """The number of processes of each kind that has more than one."""
        return self.file.processes

    def save_process_counts(self, counts: dict[str, int]) -> None:
        """Save new process counts for some kinds; the other kinds are unchanged."""
        with self.locked("processes"):
            merged = self.process_counts | counts
            self.update_file(processes={name: each for name, each in merged.items() if each > 1})
        self.__dict__.pop("ports", None)

    @property
    def processes(self) -> tuple[str, ...]:
        """The names of all application processes, grouped by kind."""
        return self.list_process_names(PROCESSES)

    def list_process_names(self, kinds: Iterable[str]) -> tuple[str, ...]:
        """Return the names of all processes of these kinds."""
        counts = self.process_counts
        return tuple(name for kind in kinds for name in list_names(kind, counts.get(kind, 1)))

    @property
    def known_mode(self) -> str | None:
        """The mode in which the cell was last started, or None if it has never been started."""
        return self.file.mode

    @property
    def mode(self) -> str:
        """The mode in which the cell was last started; `production`, the strictest, if that is unknown."""
        return self.known_mode or "production"

    def save_mode(self, mode: str) -> None:
        """Save the mode for later commands."""
        self.update_file(mode=mode)

    def has_data(self) -> bool:
        """Return whether the cell has databases or department settings, which depend on its secrets."""
        clusters = (self.folder / part / "postgres" / "data" for part in (".", "elsewhere"))
        return any(map(_exists, clusters)) or any(self.departments.glob("*.env"))

    def restore_ports(self, ports: dict[str, int]) -> None:
        """Restore the ports from a backup; any that are taken are replaced at the next start."""
        with self.locked("ports"):
            _write_json(self.folder / "ports.json", ports)
        self.__dict__.pop("ports", None)

    def reset_identity(self) -> None:
        """Delete generated secrets and ports, after the data have been deleted. Settings are kept."""
        settings = self.secrets.read_settings_unless_lost()
        for name in (
            "secrets.json",
            "sealing-version",
            "period-keys.json",
            "period-keys-made",
            "ports.json",
            "restoring",
        ):
            (self.folder / name).unlink(missing_ok=True)
        if settings:
            self.secrets.write_all(settings)

    @property
    def _locks(self) -> Path:
        return self.shared / "run"

    @contextmanager
    def locked(self, name: str) -> Iterator[None]:
        """Hold a named lock, on all hosts, for the duration of the block, waiting for it if necessary."""
        with (self._locks / f"{name}.lock").open("w") as lock:
            give_to_folder_owner(Path(lock.name))
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def _choose_port(self, name: str, taken: Iterable[int]) -> int:
        preferred = PREFERRED_GATEWAY_PORT
        # Only the default cell: tests must not occupy it, and the proxy must not lead to a trial copy.
        is_default_gateway = name == "gateway" and self.folder == DEFAULT_FOLDER and not self.is_trial
        if is_default_gateway and preferred not in taken and _is_available(preferred):
            return preferred
        return ports.pick_free(taken)


def refuse_dangling_link(folder: Path) -> None:
    """Refuse a folder behind a link that leads nowhere: it would be created on the wrong disk.

    Raises: OperatorError.
    """
    for link in (folder, *folder.parents):
        with suppress(PermissionError):
            if link.is_symlink() and not link.exists():
                raise OperatorError(
                    f"{link} is a link to {link.readlink()}, which does not exist. Mount its disk, and try "
                    "again. If the disk is lost, delete the link and restore a backup.\n"
                    f"  {link} 指向的 {link.readlink()} 不存在。请先挂载那块磁盘，再试一次。"
                    "磁盘坏了的，删除这个链接，再从备份恢复。"
                )


def _find_shared_folder(folder: Path) -> Path:
    """Return the folder of a cell's common files. Raises: OperatorError if it is not mounted."""
    link = folder / SHARED
    if not link.is_symlink():
        return folder
    if not os.access(link / HOSTS, os.R_OK):
        raise SharedFolderError(
            f"The cell's shared folder {link.readlink()} cannot be read. Mount it, or point the link {link} "
            "to its new place."
        )
    return link.resolve()


def _is_available(port: int) -> bool:
    """Return whether a port is free and not claimed by another cell that is starting."""
    return ports.is_free(port) and (port != PREFERRED_GATEWAY_PORT or ports.claim(port))


def _exists(path: Path) -> bool:
    """Return whether a path exists, even if this user cannot access its parent."""
    try:
        return path.exists()
    except PermissionError:
        return True


def _read_json(path: Path) -> dict[str, object]:
    return dict(json.loads(path.read_text())) if path.exists() else {}


def _write_json(path: Path, values: Mapping[str, object]) -> None:
    replace_private(path, json.dumps(values, indent=2))
