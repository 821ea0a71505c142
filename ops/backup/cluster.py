"""Copies a database cluster for a backup."""

import subprocess
from pathlib import Path

from psycopg.conninfo import conninfo_to_dict, make_conninfo

from ops.errors import OperatorError
from ops.program import get_base_environment
from ops.servers.postgres import PostgresServer


def copy(postgres: PostgresServer, folder: Path) -> None:
    """Write the cluster into a temporary folder. Raises: OperatorError."""
    params = {name: str(value) for name, value in conninfo_to_dict(postgres.url).items()}
    # Other users of the machine see the arguments of every process.
    password = params.pop("password", "")
    done = subprocess.run(
        [
            postgres.tool("pg_basebackup"),
            f"--dbname={make_conninfo('', **params)}",
            f"--pgdata={folder}",
            "--wal-method=stream",
            "--checkpoint=fast",
            "--no-password",
            "--manifest-checksums=SHA256",
            "--no-sync",
        ],
        capture_output=True,
        text=True,
        check=False,
        cwd=folder.parent,
        env=get_base_environment() | {"PGPASSWORD": password},
    )
    if done.returncode != 0:
        raise OperatorError(f"pg_basebackup failed: {done.stderr.strip()[-1500:]}")
