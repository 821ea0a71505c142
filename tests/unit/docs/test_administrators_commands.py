"""Every command on the administrator's pages exists, and is run by a test or marked as not tested."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import click
import pytest

from ops.cli import main

REPOSITORY = Path(__file__).parents[3]
PAGES = (
    "deployment",
    "accounts",
    "sign-in",
    "imports",
    "delivery",
    "backup",
    "reference-data",
    "department-access",
    "going-live.zh-CN",
    "maintenance.zh-CN",
    "upgrading.zh-CN",
)
FENCED = re.compile(r"^```\w*\n(.*?)^```", re.MULTILINE | re.DOTALL)
NOT_TESTED, REQUEST = "# not tested", "POST "
FIRST_WEEK = "tests/fresh/test_first_week.py"
OFFSITE = "tests/fresh/test_offsite_restore.py"
ACCOUNTS, REFERENCE, DEPARTMENTS, RECOVERY = (
    "tests/integration/ops/test_account_command.py",
    "tests/integration/ops/test_reference_command.py",
    "tests/e2e/test_departments.py",
    "tests/integration/ops/recovery/test_recovery.py",
)
# Each command, and a test that runs it.
RUN_BY = {
    "settings list": "tests/fresh/test_stopped_cell.py",
    "settings set": "tests/fresh/test_stopped_cell.py",
    "init": FIRST_WEEK,
    "district": "tests/integration/reorganisation/test_district_command.py",
    "up": FIRST_WEEK,
    "doctor": "tests/fresh/test_somebody_without_rights.py",
    "processes": "tests/unit/ops/test_process_counts.py",
    "backup": FIRST_WEEK,
    "down": FIRST_WEEK,
    "status": "tests/fresh/test_somebody_without_rights.py",
    "upgrade": "tests/fresh/test_upgrade_in_place.py",
    "restore": RECOVERY,
    **{f"backup {name}": OFFSITE for name in ("setup", "check", "list")},
    **{f"backup {name}": "tests/integration/ops/test_offsite.py" for name in ("thin", "stop")},
    **{f"account {name}": ACCOUNTS for name in ("list", "invite", "reset-password", "close")},
    **{f"reference {name}": REFERENCE for name in ("export", "import", "hours", "changes")},
    **{f"department {name}": DEPARTMENTS for name in ("list", "add", "rotate", "remove")},
    **{f"department {name}": "tests/network/test_remote_department.py" for name in ("open", "close")},
}


def commands() -> Iterator[tuple[str, str]]:
    """Yield the page and text of each command that is not marked."""
    for page in PAGES:
        text = (REPOSITORY / "docs" / "operator" / f"{page}.md").read_text(encoding="utf-8")
        for block in FENCED.findall(text):
            if not block.startswith((NOT_TESTED, REQUEST)):
                for line in block.splitlines():
                    if NOT_TESTED not in line:
                        yield from ((page, part.strip()) for part in line.partition("  #")[0].split("&&"))


def parsed(arguments: list[str]) -> str:
    """Parse a command line without running it; return the command's words. Raises: UsageError."""
    words: list[str] = []
    command: click.Command = main
    context = click.Context(main, info_name="./qiaotou", **main.context_settings)
    while isinstance(command, click.Group):
        name, found, arguments = command.resolve_command(context, arguments)
        assert found is not None
        words.append(str(name))
        command = found
        is_last = not arguments or arguments[0].startswith("-")
        if isinstance(command, click.Group) and command.invoke_without_command and is_last:
            break
    command.make_context(words[-1], arguments, parent=context)
    return " ".join(words)


@pytest.mark.parametrize(("page", "command"), list(commands()))
def test_a_command_exists_and_a_test_runs_it(
    page: str, command: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("categories.csv", "outlines.geojson", "outlines.zip"):
        (tmp_path / name).touch()
    program, *arguments = shlex.split(re.sub(r"[\[\]]", "", command))
    assert program == "./qiaotou", f"{page}.md: mark the line with {NOT_TESTED!r}"
    name = parsed(arguments)
    test, word = (REPOSITORY / RUN_BY[name]).read_text(encoding="utf-8"), name.split()[-1]
    assert f'"{word}"' in test or f"invoke({word}, " in test


def test_a_misspelt_option_would_be_found() -> None:
    with pytest.raises(click.NoSuchOption):
        parsed(["account", "list", "--rol", "clerk", "--plaza", "c01"])
