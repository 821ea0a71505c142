"""The wheel, installed into an empty environment with no checkout near it."""

import re
import shutil
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
import requests

from chassis.version import read_version
from ops.cell import REPOSITORY
from tests.support.installed import Installation, empty_installation, output_of
from tests.support.one_case import take_to_the_archive

pytestmark = pytest.mark.release

PRODUCT = (
    "chassis",
    "contracts",
    "demo",
    "deploy",
    "gateway",
    "ops",
    "services",
    "web/dist",
    "docs/runbook",
    "docs/user",
    "web/src/ui/tokens.css",
)
STRAY = ("notes.py", "deploy/server.key", "var/cell/secrets.json", "build/lib/qiaotou/ops/deleted.py")


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("wheel")
    source = folder / "source"
    output_of("git", "clone", "--quiet", REPOSITORY, source)
    for name in STRAY:
        (source / name).parent.mkdir(parents=True, exist_ok=True)
        (source / name).touch()
    output_of(sys.executable, "-m", "pip", "wheel", "--no-deps", "--no-build-isolation", "-w", folder, source)
    shutil.rmtree(source)
    (built,) = folder.glob("*.whl")
    return built


@pytest.fixture(scope="module")
def installed(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    with empty_installation(tmp_path_factory.mktemp("installed")) as installation:
        installation.install(wheel)
        yield installation


@pytest.fixture(scope="module")
def started(installed: Installation) -> tuple[str, str]:
    """What `up` printed, and the address."""
    # The caller's folder must not be searched for modules.
    (installed.work / "ops.py").write_text("raise SystemExit('the wrong ops')")
    return installed.run("qiaotou", "up", "--detach", "--empty"), installed.address()


def test_the_wheel_has_every_file_of_the_product_and_no_stray_one(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as archive:
        names = {name.removeprefix("qiaotou/") for name in archive.namelist()}
        tops = {name.partition("/")[0] for name in archive.namelist()}
    committed = output_of("git", "ls-tree", "-rz", "--name-only", "HEAD", *PRODUCT, cwd=REPOSITORY)
    assert set(filter(None, committed.split("\0"))) - names == set()
    assert names.isdisjoint({*STRAY, "ops/deleted.py"})
    assert tops == {"qiaotou", f"qiaotou-{read_version()}.dist-info"}


def test_a_case_goes_from_report_to_archive(started: tuple[str, str]) -> None:
    case = take_to_the_archive(started[1])
    assert (case["state"], case["step"]) == ("archived", 6)


def test_the_web_client_is_served(started: tuple[str, str]) -> None:
    page = requests.get(f"{started[1]}/desk/cases", headers={"Accept": "text/html"}, timeout=60).text
    script = re.findall(r'<script[^>]* src="(/[^"]+)"', page)[0]
    assert "javascript" in requests.get(started[1] + script, timeout=60).headers["Content-Type"]


def test_the_cell_is_in_the_data_folder(installed: Installation, started: tuple[str, str]) -> None:
    assert (installed.cells / "cell" / "secrets.json").is_file()
    assert not list(installed.venv.glob("lib/*/site-packages/qiaotou/var"))


def test_advice_names_the_commands_as_they_are_typed(started: tuple[str, str]) -> None:
    assert "qiaotou status" in started[0]
    assert "./qiaotou" not in started[0]
    assert ".venv/bin" not in started[0]


@pytest.mark.parametrize("command", ["qiaotou-department", "qiaotou-verify"])
def test_the_clients_come_with_it(installed: Installation, command: str) -> None:
    assert f"Usage: {command}" in installed.run(command, "--help")
    assert read_version() in installed.run(command, "--version")
