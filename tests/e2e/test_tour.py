"""The commands of docs/integrator/tour.md, as a newcomer types them."""

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest

ROOT = Path(__file__).resolve().parents[2]
SEAL = re.compile(r"^[0-9a-f]{64}$", re.MULTILINE)


def commands_of(page: str) -> str:
    text = (ROOT / "docs" / "integrator" / page).read_text(encoding="utf-8")
    return "\n".join(re.findall(r"```sh\n(.*?)```", text, re.DOTALL))


def test_the_tour_has_the_same_commands_in_both_languages() -> None:
    assert commands_of("tour.md") == commands_of("tour.zh-CN.md")


@pytest.mark.timeout(400)
def test_the_tour_takes_a_case_from_report_to_archive(district: Any) -> None:
    """Only the folder of the settings is this cell's; every other word is the page's."""
    script = commands_of("tour.md").replace("var/cell/departments", str(district.departments))
    ran = subprocess.run(
        ["bash", "-euo", "pipefail", "-c", script],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
        timeout=300,
    )
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    states = [line for line in ran.stdout.splitlines() if re.fullmatch(r"[a-z_]+", line)]
    assert states == ["classified", "answered", "checked", "closed", "archived"], ran.stdout
    assert SEAL.search(ran.stdout), ran.stdout
