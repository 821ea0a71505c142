"""Installs Debian packages without starting the services that they contain, now or at boot."""

import ctypes.util
import os
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ops.errors import OperatorError
from ops.servers import postgres_programs
from ops.servers.preflight import check_offered, find_root_prefix
from ops.servers.rabbitmq_programs import find_server_script

RABBITMQ, LIBMAGIC, PROMETHEUS, FFMPEG = "rabbitmq-server", "libmagic1", "prometheus", "ffmpeg"
POSTGRESQL, FAKETIME, NGINX = "postgresql", "faketime", "nginx-light"
RESTIC, SSH = "restic", "openssh-client"
# Where Debian puts servers; an ordinary user's PATH has it not.
SERVERS = "/usr/sbin"
CHROMIUM, HEADLESS_SHELL, FONTS = "chromium", "chromium-headless-shell", "fonts-noto-cjk"
_LOCKED, _LOCK_WAIT_S, _LOCK_PAUSE_S = "Could not get lock", 300, 1.0
_POLICY = Path("/usr/sbin/policy-rc.d")
_REFUSE = "#!/bin/sh\n# Present only while ./qiaotou installs a package: start no service.\nexit 101\n"
_UNITS = Path("/etc/systemd/system")
_SERVER_UNITS = ("postgresql", "rabbitmq-server", "epmd", "prometheus", "nginx", "ssh")
NO_POSTGRESQL = (
    f"PostgreSQL {postgres_programs.OLDEST} or later is not installed. Install it (sudo apt-get "
    f"install postgresql), or set DATABASE_URL.\n{postgres_programs.OTHER_SOURCES}"
)
_NO_RABBITMQ = (
    "RabbitMQ is not installed. Install Debian's package (sudo apt-get install rabbitmq-server), or run\n"
    "  docker run -d -p 5672:5672 -p 15672:15672 rabbitmq:4.4-management\n"
    "  docker exec <its name> rabbitmq-plugins enable rabbitmq_consistent_hash_exchange\n"
    "and set AMQP_URI=amqp://guest:guest@127.0.0.1:5672/ before ./qiaotou up."
)
_NO_LIBMAGIC = "libmagic, which tells uploads apart, is not installed: sudo apt-get install libmagic1"
_NO_PROMETHEUS = "Prometheus, which alerts and graphs need, is not installed: sudo apt-get install prometheus"
_NO_FAKETIME = (
    "faketime, by which a process's clock is wrong, is not installed: sudo apt-get install faketime"
)
_NO_NGINX = "nginx, whose example is tested, is not installed: sudo apt-get install nginx-light"
_NO_CHROMIUM = (
    "Chromium, which the web client is tested with, is not installed: "
    "sudo apt-get install chromium fonts-noto-cjk"
)
_NO_FFMPEG = (
    "ffmpeg, without which videos and recordings are refused, is not installed: sudo apt-get install ffmpeg"
)


def find_missing(*, broker: bool, database: bool = False) -> dict[str, str]:
    """Return the required packages that are not installed, each with advice."""
    absent = {}
    if database and not postgres_programs.list_installations():
        absent[POSTGRESQL] = NO_POSTGRESQL
    if broker and find_server_script() is None:
        absent[RABBITMQ] = _NO_RABBITMQ
    if ctypes.util.find_library("magic") is None:
        absent[LIBMAGIC] = _NO_LIBMAGIC
    return absent


def find_missing_optional() -> dict[str, str]:
    """Return optional packages that are not installed; the cell then accepts fewer kinds of files."""
    return {} if all(map(shutil.which, ("ffmpeg", "ffprobe"))) else {FFMPEG: _NO_FFMPEG}


def find_missing_prometheus() -> dict[str, str]:
    """Return Prometheus with advice if it is not installed."""
    return {} if all(map(shutil.which, ("prometheus", "promtool"))) else {PROMETHEUS: _NO_PROMETHEUS}


def find_missing_restic() -> dict[str, str]:
    """Return the packages for backups that are not installed, each with advice."""
    return {
        package: f"{program}, which backups need, is not installed: sudo apt-get install {package}"
        for package, program in ((RESTIC, "restic"), (SSH, "sftp"))
        if not shutil.which(program)
    }


def find_missing_for_tests() -> dict[str, str]:
    """Return the packages that tests of videos, dashboards, alerts, wrong clocks and the web client need."""
    absent = find_missing_prometheus()
    if not shutil.which("chromium"):
        absent |= {CHROMIUM: _NO_CHROMIUM, FONTS: _NO_CHROMIUM}
    if not shutil.which("git"):
        absent["git"] = "git, which some tests run, is not installed: sudo apt-get install git"
    if not find_nginx():
        absent[NGINX] = _NO_NGINX
    return find_missing_optional() | absent | ({} if shutil.which("faketime") else {FAKETIME: _NO_FAKETIME})


def find_nginx() -> str | None:
    """Return nginx's program, None if it is not installed."""
    return shutil.which("nginx") or shutil.which("nginx", path=SERVERS)


def install_missing(*, broker: bool, database: bool = False) -> None:
    """Install the required packages. Raises: OperatorError."""
    _install(lambda: find_missing(broker=broker, database=database))


def install_optional() -> dict[str, str]:
    """Install the optional packages if possible; return those that are still missing."""
    with suppress(OperatorError):
        _install(find_missing_optional)
    return find_missing_optional()


def install_prometheus() -> None:
    """Install Prometheus unless it is there. Raises: OperatorError."""
    _install(find_missing_prometheus)


def install_restic() -> None:
    """Install what backups need, unless it is there. Raises: OperatorError."""
    _install(find_missing_restic)


def install_sshd() -> str:
    """Install the SSH server that backups are tested with; return it. Raises: OperatorError."""
    program = Path(SERVERS, "sshd")
    advice = "sshd, which backups are tested with, is not installed: sudo apt-get install openssh-server"
    _install(lambda: {} if program.exists() else {"openssh-server": advice})
    return str(program)


def install_for_tests() -> None:
    """Install the packages that only tests need. Raises: OperatorError."""
    _install(find_missing_for_tests)


def install_headless_shell() -> None:
    """Install Chromium's headless shell if possible; without it the tests take longer."""
    with suppress(OperatorError):
        _install(lambda: {} if shutil.which(HEADLESS_SHELL) else {HEADLESS_SHELL: ""})


def _install(find_packages: Callable[[], dict[str, str]]) -> None:
    """Install the packages that `find_packages` reports as missing. Raises: OperatorError."""
    if not (absent := find_packages()):
        return
    root = find_root_prefix()
    if root is None or shutil.which("apt-get") is None:
        raise OperatorError("\n".join(absent.values()))
    try:
        with _prevent_service_starts(root), _disable_new_servers(root):
            _run([*root, "apt-get", "update", "-q"])
            check_offered(absent)
            _run([*root, "apt-get", "install", "-q", "-y", "--no-install-recommends", *absent])
    except OperatorError as error:
        raise OperatorError("\n".join([f"{error}\n", *absent.values()])) from error
    if still := find_packages():
        raise OperatorError("\n".join(still.values()))


@contextmanager
def _prevent_service_starts(root: list[str]) -> Iterator[None]:
    """Keep Debian from starting services during an installation, unless the machine has its own policy."""
    if _POLICY.exists():
        yield
        return
    _run([*root, "sh", "-c", f"printf '%s' \"$1\" > {_POLICY} && chmod 755 {_POLICY}", "sh", _REFUSE])
    try:
        yield
    finally:
        _run([*root, "rm", "-f", str(_POLICY)])


@contextmanager
def _disable_new_servers(root: list[str]) -> Iterator[None]:
    """Disable the servers that an installation enables at boot; those that were enabled before stay so."""
    before = _list_enabled_servers()
    try:
        yield
    finally:
        if links := sorted(_list_enabled_servers() - before):
            # What `systemctl disable` does; a container has the links but not that program.
            _run([*root, "rm", "-f", *map(str, links)])


def _list_enabled_servers() -> set[Path]:
    """Return the links by which systemd starts servers at boot."""
    return {link for link in _UNITS.glob("*.wants/*") if link.stem in _SERVER_UNITS}


def _run(command: list[str]) -> None:
    """Run a command, and wait for another installation that holds the lock. Raises: OperatorError."""
    environment = os.environ | {"DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C"}
    give_up_at = time.monotonic() + _LOCK_WAIT_S
    while True:
        done = subprocess.run(
            command, check=False, capture_output=True, text=True, stdin=subprocess.DEVNULL, env=environment
        )
        if done.returncode == 0:
            return
        said = (done.stderr or done.stdout).strip()[-800:]
        if _LOCKED not in said or time.monotonic() > give_up_at:
            raise OperatorError(f"{' '.join(command)} failed:\n{said}")
        time.sleep(_LOCK_PAUSE_S)
