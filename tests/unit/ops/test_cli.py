"""The command line finds every command, and imports none that it does not run."""

import subprocess
import sys

from ops.cell import REPOSITORY
from ops.cli import main


def test_every_listed_command_exists_under_its_name():
    assert [command.name for command in main.commands.values()] == list(main.commands)


def test_the_help_imports_no_database_driver():
    command = [sys.executable, "-X", "importtime", "-m", "ops", "--help"]
    ran = subprocess.run(command, cwd=REPOSITORY, capture_output=True, text=True, check=True)
    assert "Restore a backup." in ran.stdout
    assert "psycopg" not in ran.stderr
