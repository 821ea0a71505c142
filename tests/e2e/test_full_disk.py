"""With a full disk, the commands that people then run still say how the cell is."""

import subprocess
import sys

import pytest

from ops.cell import REPOSITORY
from tests.e2e.conftest import District

pytestmark = pytest.mark.extended

# No file can grow; output goes through a pipe.
_FULL = ("bash", "-c", 'ulimit -f 0 && exec "$0" "$@"')


@pytest.mark.parametrize("command", ["status", "doctor"])
def test_commands_that_look_speak_with_a_full_disk(district: District, command: str) -> None:
    """Seen failing: with `ports.json` written at every call."""
    asked = (*_FULL, sys.executable, "-m", "ops", command, "--cell", str(district.cell.folder))
    said = subprocess.run(asked, check=False, capture_output=True, text=True, cwd=REPOSITORY)
    assert "Traceback" not in said.stderr
    assert all(name in said.stdout for name in ("postgres", "rabbitmq", "gateway"))
