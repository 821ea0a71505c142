"""Finds the installations of PostgreSQL on this machine."""

import os
import re
import shutil
import subprocess
from functools import cache
from pathlib import Path
from typing import NamedTuple

from ops.errors import OperatorError
from ops.servers import preflight, system_user

VARIABLE, OLDEST = preflight.POSTGRESQL_VARIABLE, preflight.OLDEST_POSTGRESQL
OTHER_SOURCES = (
    f"Another PostgreSQL is found on the PATH, or in the folder of programs that {VARIABLE} names. "
    "Without apt or root: docs/operator/installation.md#without-apt-or-root."
)
_DEBIAN = preflight.DEBIAN_POSTGRESQL
_VERSION = re.compile(r"\(PostgreSQL\) (\d+)")


class Installation(NamedTuple):
    """A folder with PostgreSQL's programs, and their major version."""

    folder: Path
    major: int


def list_installations(user: str | None = None) -> list[Installation]:
    """Return the supported installations that a user can run.

    The installation that the environment names comes first, then the others, newest first.

    Raises: OperatorError if the named installation cannot be used.
    """
    on_path = filter(None, (shutil.which("initdb", path=each) for each in os.get_exec_path()))
    folders = [*sorted(_DEBIAN.glob("*/bin")), *(Path(each).resolve().parent for each in on_path)]
    found = filter(None, (find_in_folder(folder, user) for folder in dict.fromkeys(folders)))
    return [*_find_named(user), *sorted(found, key=lambda each: -each.major)]


def explain_installation(major: int) -> str:
    """Say how to get one major version; each release of Debian offers only one."""
    folder = f"/opt/postgresql-{major}"
    return (
        f"Install Debian's postgresql-{major} if your release has it, or else run\n"
        f"  micromamba create -y -p {folder} -c conda-forge postgresql={major} && "
        f"export PATH=$PATH:{folder}/bin\n{OTHER_SOURCES}"
    )


def find_in_folder(folder: Path, user: str | None) -> Installation | None:
    """Return the installation in a folder, None unless it is supported and the user can run it."""
    if not all(system_user.can_access(user, folder / name) for name in ("postgres", "initdb")):
        return None
    major = _read_major(folder / "postgres")
    return Installation(folder, major) if major >= OLDEST else None


def _find_named(user: str | None) -> list[Installation]:
    """Return the installation that the environment names, if it names one. Raises: OperatorError."""
    if not (named := os.environ.get(VARIABLE)):
        return []
    if found := find_in_folder(Path(named).resolve(), user):
        return [found]
    raise OperatorError(
        f"{VARIABLE} names {named}, which has no postgres and initdb of PostgreSQL {OLDEST} or later that "
        f"{f'the user {user}' if user else 'this user'} can run."
    )


@cache
def _read_major(server: Path) -> int:
    """Return the major version of a server, 0 if it does not run on this machine."""
    try:
        said = subprocess.run([server, "--version"], capture_output=True, text=True, check=False).stdout
    except OSError:
        return 0
    found = _VERSION.search(said)
    return int(found[1]) if found else 0
