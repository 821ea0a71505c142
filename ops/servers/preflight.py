"""Checks that a machine has suitable servers or can get them, before anything is installed.

`./qiaotou` runs this before there is a virtual environment, so it may import the standard library only.
"""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

from ops.errors import OperatorError
from ops.servers import broker_version
from ops.servers.rabbitmq_programs import find_server_script, read_version

POSTGRESQL_VARIABLE, OLDEST_POSTGRESQL = "QIAOTOU_POSTGRESQL", 15
DEBIAN_POSTGRESQL = Path("/usr/lib/postgresql")
_OLDEST = {"postgresql": (OLDEST_POSTGRESQL,), "rabbitmq-server": broker_version.OLDEST}


def check_servers() -> None:
    """Check that each server is named, installed or installable. Raises: OperatorError."""
    absent = [] if _has_postgresql() else ["postgresql"]
    if not os.environ.get("AMQP_URI"):
        if (script := find_server_script()) is None:
            absent.append("rabbitmq-server")
        elif version := read_version(script):
            _check_age("rabbitmq-server", version, "Remove it. ")
    if not absent:
        return
    cause = f"Qiaotou needs {' and '.join(absent)}"
    if shutil.which("apt-get") is None:
        raise OperatorError(f"{cause}, and this system has no apt. {_explain_conda_installation()}")
    check_offered(absent)
    if find_root_prefix() is None:
        raise OperatorError(
            f"{cause}, and this user may not install packages. Run\n"
            f"  sudo apt-get update && sudo apt-get install {' '.join(absent)} libmagic1 ffmpeg"
        )


def check_offered(packages: Iterable[str]) -> None:
    """Check that the servers among these packages are recent enough in apt's lists. Raises: OperatorError."""
    for package in sorted(_OLDEST.keys() & set(packages)):
        command, environment = ["apt-cache", "policy", package], os.environ | {"LC_ALL": "C"}
        listed = subprocess.run(command, check=False, capture_output=True, text=True, env=environment)
        if found := re.search(r"Candidate: (?:\d+:)?([\d.]+)", listed.stdout):
            _check_age(package, found[1])


def find_root_prefix() -> list[str] | None:
    """Return the prefix that runs a command as root: empty for root itself, None if sudo is unavailable."""
    if os.geteuid() == 0:
        return []
    sudo = shutil.which("sudo")
    if sudo is None:
        return None
    allowed = subprocess.run([sudo, "-n", "true"], check=False, capture_output=True).returncode == 0
    return [sudo, "-n"] if allowed else None


def _check_age(package: str, version: str, first_step: str = "") -> None:
    if broker_version.parse_version(version) < _OLDEST[package]:
        oldest = ".".join(map(str, _OLDEST[package]))
        raise OperatorError(
            f"This system's {package} is version {version}; Qiaotou needs {oldest} or later. "
            f"{first_step}{_explain_conda_installation()}"
        )


def _has_postgresql() -> bool:
    """Return whether any PostgreSQL seems to be installed. Its version is checked at the start."""
    if os.environ.get("DATABASE_URL") or os.environ.get(POSTGRESQL_VARIABLE) or shutil.which("initdb"):
        return True
    versions = (each.parents[1].name for each in DEBIAN_POSTGRESQL.glob("*/bin/initdb"))
    return any(broker_version.parse_version(each) >= _OLDEST["postgresql"] for each in versions)


def _explain_conda_installation() -> str:
    # The servers of root's cell run as other users, who cannot read its home.
    folder = "/opt/qiaotou-servers" if os.geteuid() == 0 else "~/qiaotou-servers"
    return (
        "With micromamba (https://mamba.readthedocs.io), run\n"
        f"  micromamba create -y -p {folder} -c conda-forge postgresql=18 rabbitmq-server && "
        f"export PATH={folder}/bin:$PATH"
    )


if __name__ == "__main__":
    try:
        check_servers()
    except OperatorError as error:
        sys.exit(str(error))
