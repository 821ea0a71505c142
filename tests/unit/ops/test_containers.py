import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from gateway.operations.routes import RUNBOOK
from gateway.operations.rules import RULES
from gateway.web_client import DIST
from ops.backup import local
from ops.cell import BACKUP_KEYS, BACKUPS, COMPOSED, REPOSITORY, SERVICES, Cell
from ops.commands.backup import commands as backup_command
from ops.container import prepare
from ops.errors import OperatorError
from ops.process_counts import get_kind, list_names, read_counts
from ops.runtime.startup import get_restore_marker

COMPOSE = yaml.safe_load((REPOSITORY / "docker-compose.yml").read_text(encoding="utf-8"))
MORE = yaml.safe_load(
    (REPOSITORY / "deploy" / "docker-compose.more.yml").read_text(encoding="utf-8").replace("!override ", "")
)
OURS = (*SERVICES, "relay", "live", "gateway")
IMAGE_MIRROR = "${QIAOTOU_IMAGE_MIRROR:-docker.io}"
RUN_ONCE = "prepare"
FOR_DEVELOPERS = {"tools"}


@pytest.mark.parametrize("process", [*OURS, "prepare", "first-cases"])
def test_every_process_is_a_command_of_the_one_image(process: str) -> None:
    service = COMPOSE["services"][process]
    assert service["image"] == COMPOSE["services"]["prepare"]["image"]
    assert service["pull_policy"] == "never"
    assert service["command"] == f"python -m ops.container {process}"


@pytest.mark.parametrize("process", OURS)
def test_a_process_waits_until_everything_is_prepared(process: str) -> None:
    waits = COMPOSE["services"][process]["depends_on"]
    assert waits["prepare"] == {"condition": "service_completed_successfully"}
    assert waits["rabbitmq"] == waits["postgres"] == {"condition": "service_healthy"}


@pytest.mark.parametrize("name", sorted(COMPOSE["services"].keys() - {RUN_ONCE, "first-cases", "restore"}))
def test_every_container_that_stays_has_a_health_check(name: str) -> None:
    kind, *words = COMPOSE["services"][name]["healthcheck"]["test"]
    assert kind == "CMD"
    # podman would split them.
    assert [word for word in words if " " in word] == []


def test_the_brokers_health_check_cannot_leave_a_cookie_that_belongs_to_root() -> None:
    assert COMPOSE["services"]["rabbitmq"]["healthcheck"]["test"][1:3] == ["gosu", "rabbitmq"]


@pytest.mark.parametrize("process", OURS)
def test_a_process_gets_its_own_secrets_alone(process: str) -> None:
    service = COMPOSE["services"][process]
    assert not {"DATABASE_URL", "AMQP_URI", "POSTGRES_PASSWORD"} & service["environment"].keys()
    mounted = dict(volume.split(":")[:2] for volume in service["volumes"])
    assert mounted.pop(process) == f"/settings/{process}"
    assert (mounted.pop("vote-keys", None) == "/cell/vote-keys") is (process == "governance")
    assert mounted.keys() <= {"run", "media", "log"}
    assert f"{process}:/settings/{process}" in COMPOSE["services"][RUN_ONCE]["volumes"]


def test_further_containers_are_those_that_are_prepared_and_observed() -> None:
    counts = read_counts(
        MORE["services"][RUN_ONCE]["environment"]["QIAOTOU_PROCESS_COUNTS"].split(","), services=SERVICES
    )
    further = {name for kind, count in counts.items() for name in list_names(kind, count)[1:]}
    assert {name for name, each in MORE["services"].items() if "extends" in each} == further
    for name in further:
        service = MORE["services"][name]
        assert service["command"] == f"python -m ops.container {name}"
        assert service["extends"]["service"] == get_kind(name)
    (mounted,) = MORE["services"]["prometheus"]["volumes"]
    observed = json.loads((REPOSITORY / mounted.split(":")[0]).read_text(encoding="utf-8"))
    assert {each["labels"]["process"] for each in observed} == {*OURS, *further}


def is_in_build_context(path: str) -> bool:
    """Apply .dockerignore as Docker does: the last pattern that matches the path or a parent decides."""
    is_included = True
    for line in (REPOSITORY / ".dockerignore").read_text(encoding="utf-8").splitlines():
        pattern = re.escape(line.removeprefix("!")).replace(r"\*\*/", "(.+/)?").replace(r"\*", "[^/]*")
        if re.fullmatch(f"{pattern}(/.+)?", path):
            is_included = line.startswith("!")
    return is_included


@pytest.mark.parametrize(
    "path",
    [
        ".env",
        "registry.env",
        "SBX.env",
        "keys/qiaotou-keys.json",
        "keys/any-name",
        "copy.json",
        "before.keys",
        "var/cell/run/codes.jsonl",
        "deploy/cell/secrets.json",
        "deploy/cell/period-keys.json",
        "deploy/cell/departments/CGJ.env",
        "deploy/nginx/key.pem",
    ],
)
def test_no_file_with_secrets_gets_into_an_image_or_into_git(path: str, tmp_path: Path) -> None:
    assert not is_in_build_context(path)
    shutil.copy(REPOSITORY / ".gitignore", tmp_path)
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    assert subprocess.run(["git", "check-ignore", "--quiet", path], cwd=tmp_path, check=False).returncode == 0


def test_an_image_has_every_package_and_the_files_that_they_read() -> None:
    packages = [path for path in REPOSITORY.glob("*/__init__.py") if path.parent.name not in FOR_DEVELOPERS]
    read = [RUNBOOK, RULES, DIST, REPOSITORY / "pyproject.toml", REPOSITORY / "requirements" / "runtime.txt"]
    needed = [str(path.relative_to(REPOSITORY)) for path in (*packages, *read, *REPOSITORY.glob("clients/*"))]
    assert [path for path in needed if not is_in_build_context(path)] == []


def test_the_guide_keeps_the_keys_outside_of_the_checkout() -> None:
    guide = (REPOSITORY / "docs" / "operator" / "containers.md").read_text(encoding="utf-8")
    (folder,) = re.findall(r"-v (\S+):/keys", guide)
    assert Path(folder).is_absolute()


def test_the_servers_are_of_the_versions_that_the_guides_name() -> None:
    images = {name: each.get("image") for name, each in COMPOSE["services"].items()}
    assert images["postgres"] == f"{IMAGE_MIRROR}/library/postgres:18"
    assert images["rabbitmq"] == f"{IMAGE_MIRROR}/library/rabbitmq:${{RABBITMQ_VERSION:-4.4}}-management"


def test_every_image_that_is_pulled_can_come_from_a_mirror() -> None:
    pulled = [each["image"] for each in COMPOSE["services"].values() if each.get("pull_policy") != "never"]
    assert [image for image in pulled if not image.startswith(f"{IMAGE_MIRROR}/")] == []


def test_every_container_of_ours_has_the_logs_with_the_hashes_of_the_audit() -> None:
    ours = {name: each for name, each in COMPOSE["services"].items() if each.get("pull_policy") == "never"}
    assert [name for name, each in ours.items() if "log:/cell/log" not in each["volumes"]] == []


@pytest.mark.parametrize("server", ["postgres", "rabbitmq"])
def test_a_server_has_minutes_to_stop(server: str) -> None:
    assert re.fullmatch(r"[2-9]m", COMPOSE["services"][server]["stop_grace_period"])


def test_grafana_has_a_password_of_its_own_and_sends_no_statistics() -> None:
    grafana = COMPOSE["services"]["grafana"]
    assert grafana["environment"]["GF_SECURITY_ADMIN_PASSWORD__FILE"] == "/settings/grafana/password"
    assert "grafana-password:/settings/grafana:ro" in grafana["volumes"]
    assert grafana["environment"]["GF_ANALYTICS_REPORTING_ENABLED"] == "false"


def test_nothing_listens_beyond_this_machine() -> None:
    published = [port for each in COMPOSE["services"].values() for port in each.get("ports", [])]
    assert published
    assert all(port.startswith("127.0.0.1:") for port in published)


def test_every_mounted_file_is_in_the_repository() -> None:
    mounted = [
        volume.split(":")[0]
        for each in COMPOSE["services"].values()
        for volume in each.get("volumes", [])
        if volume.startswith("./")
    ]
    assert mounted
    assert [path for path in mounted if not (REPOSITORY / path).exists()] == []


def test_no_password_stands_in_the_compose_file() -> None:
    text = (REPOSITORY / "docker-compose.yml").read_text(encoding="utf-8")
    assert set(re.findall(r"(?:PASSWORD: |postgres:|administrator:)(\S+?PASSWORD:\?)", text)) == {
        '"${POSTGRES_PASSWORD:?',
        "${POSTGRES_PASSWORD:?",
        "${RABBITMQ_PASSWORD:?",
    }
    assert "guest" not in text


def test_the_image_has_the_programs_of_the_database_and_no_rights() -> None:
    lines = Path(REPOSITORY / "Dockerfile").read_text(encoding="utf-8").splitlines()
    image = COMPOSE["services"]["postgres"]["image"].replace(IMAGE_MIRROR, "${QIAOTOU_IMAGE_MIRROR}")
    assert f"FROM {image}-bookworm AS dependencies" in lines
    python = (REPOSITORY / ".python-version").read_text().strip()
    assert f"FROM ${{QIAOTOU_IMAGE_MIRROR}}/library/python:{python}-slim-bookworm AS python" in lines
    assert "USER qiaotou" in lines
    assert [name for name, each in COMPOSE["services"].items() if "user" in each] == ["restore"]


def test_backups_need_no_setting_and_a_restore_finds_all_that_they_use() -> None:
    backup, restore = (COMPOSE["services"][name] for name in ("backup", "restore"))
    assert "profiles" not in backup
    assert set(backup["volumes"]) <= set(restore["volumes"])
    image = (REPOSITORY / "Dockerfile").read_text(encoding="utf-8").split()
    for name in (BACKUPS, BACKUP_KEYS):
        assert any(each.endswith(f":-{name}}}:/cell/{name}") for each in backup["volumes"])
        assert name in COMPOSE["volumes"]
        # A new volume takes its owner from the image.
        assert f"/cell/{name}" in image


def test_a_cell_whose_restore_was_broken_off_is_not_prepared(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")
    cell.folder.mkdir(parents=True, exist_ok=True)
    get_restore_marker(cell).touch()
    before = sorted(cell.folder.iterdir())
    with pytest.raises(OperatorError, match="--after-database"):
        prepare(cell, mode="demo")
    assert sorted(cell.folder.iterdir()) == before


def test_a_mirror_with_a_login_is_refused_before_it_gets_into_the_image(tmp_path: Path) -> None:
    # The script changes /etc, so it is given a copy that changes a folder of the test.
    script = (REPOSITORY / "deploy" / "use_mirror.sh").read_text().replace("/etc/", f"{tmp_path}/")
    (tmp_path / "apt").mkdir()
    command = ["/bin/sh", "-ec", script, "use_mirror.sh", "https://li:secret@mirrors.example"]
    ran = subprocess.run(command, check=False, capture_output=True, text=True)
    assert (ran.returncode, "has a login" in ran.stderr, "secret" in ran.stderr) == (1, True, False)


def test_a_container_without_the_volume_makes_no_backup_that_a_restore_would_miss(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")
    told = {COMPOSED: "1", "DATABASE_URL": "postgresql://postgres:secret@postgres.invalid/postgres"}
    ran = CliRunner().invoke(backup_command, ["--cell", str(cell.folder)], env=told)
    assert "docker compose exec backup" in str(ran.exception)
    assert not (cell.folder / BACKUPS).exists()


def test_expired_backups_leave_the_other_files_in_an_operators_folders(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")
    others = {"backups/before/manifest.json", "backup-keys/qiaotou-keys.json"}
    for name in (*others, "backups/config", "backups/snapshots/1", "backup-keys/keys.json"):
        (cell.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (cell.folder / name).touch()
    os.utime(cell.folder / "backups/snapshots", (0, 0))
    local.retire(cell)
    assert {str(each.relative_to(cell.folder)) for each in cell.folder.rglob("*") if each.is_file()} == others
