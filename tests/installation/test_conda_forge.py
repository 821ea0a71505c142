"""The servers of conda-forge, on a machine that has none of Debian's. Needs root and micromamba."""

import json
import os
import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import pytest

from ops.cell import REPOSITORY, Cell
from ops.servers.postgres import PostgresServer
from tests.support.installed import output_of
from tests.support.one_case import take_to_the_archive
from tests.support.servers import remove, temporary_cell

WITHOUT_DEBIANS = """
for each in /usr/lib/postgresql /usr/lib/rabbitmq; do [ ! -d $each ] || mount -t tmpfs none $each; done
exec "$@"
"""


@pytest.fixture
def cell() -> Iterator[Cell]:
    folder, made = temporary_cell()
    yield made
    remove(folder)


def install_as_documented(home: Path) -> Path:
    """Return the folder of the programs."""
    page = (REPOSITORY / "docs" / "operator" / "installation.md").read_text()
    (line,) = re.findall(r"^micromamba .*qiaotou-servers.*", page, flags=re.MULTILINE)
    output_of(*shlex.split(line.replace("~", str(home))))
    return home / "qiaotou-servers" / "bin"


def test_a_case_is_archived_and_backed_up(cell: Cell) -> None:
    beside = cell.folder.parent
    programs = install_as_documented(beside)

    def qiaotou(*arguments: str | Path, path: str) -> str:
        hidden = ("unshare", "--mount", "sh", "-ec", WITHOUT_DEBIANS, "sh")
        command = (REPOSITORY / "qiaotou", *arguments, "--cell", cell.folder)
        return output_of(*hidden, *command, env=os.environ | {"PATH": path})

    usual = os.environ["PATH"]
    with_servers = f"{programs}:{usual}"
    qiaotou("up", "--detach", "--empty", path=with_servers)
    address = json.loads(qiaotou("status", "--json", path=with_servers))["api"]
    assert take_to_the_archive(address)["state"] == "archived"
    assert PostgresServer(cell).data_major == 18
    assert re.search(r"RabbitMQ 4\.", (cell.logs / "rabbitmq.log").read_text())
    # A later shell may not have the administrator's PATH.
    qiaotou("backup", path=usual)
    assert list(cell.folder.glob("backups/snapshots/*"))
