"""What `./qiaotou` prints to be typed works as it stands."""

import subprocess
from pathlib import Path

from ops.cell import Cell
from ops.runtime.department_settings import format_load_command, get_settings_path


def test_settings_are_loaded_from_a_folder_with_blanks(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "我的 小区")
    get_settings_path(cell, "CGJ").write_text("export QIAOTOU_DEPARTMENT=CGJ\n")
    typed = f'{format_load_command(cell, "CGJ")} && echo "$QIAOTOU_DEPARTMENT"'
    assert subprocess.run(["sh", "-c", typed], capture_output=True, text=True, check=True).stdout == "CGJ\n"
