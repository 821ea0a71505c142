"""The operator's Chinese pages teach what the English ones do, and need none of them."""

import re
from pathlib import Path

import pytest

from tests.unit.docs.test_administrators_commands import FENCED
from tests.unit.docs.test_links import REPOSITORY

OPERATOR = REPOSITORY / "docs" / "operator"
PAGES = sorted([*OPERATOR.glob("*.zh-CN.md"), *REPOSITORY.glob("docs/runbook/*.zh-CN.md")])
GUIDES = "\n".join(each.read_text("utf-8") for each in PAGES)
TRANSLATED = (
    "deployment",
    "backup",
    "monitoring",
    "operations",
    "upgrading",
    "department-access",
    "disk",
)
# Reference, and ways to run a cell that the Chinese pages do not teach.
ENGLISH_ONLY = {
    *("settings", "imports", "delivery", "speech", "two-hosts", "containers", "upgrading"),
    *("privacy", "sign-in"),
}
OWN_SERVERS = re.compile(r"^## Your own PostgreSQL.*|^## By hand.*?(?=^## )", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(
    r"\./qiaotou(?: [a-z]+){1,2}\b|(?<= )--[a-z-]+|QIAOTOU_\w+|^(?:apt-get|cp|sed) .+", re.MULTILINE
)
# Not to be typed by everybody, so left to `--help`.
RARE = {"--drop-queue", "--yes"}


@pytest.mark.parametrize("name", TRANSLATED)
def test_every_command_of_an_english_page_is_taught_in_chinese(name: str) -> None:
    text = OWN_SERVERS.sub("", (OPERATOR / f"{name}.md").read_text("utf-8"))
    taught = set(COMMAND.findall("\n".join(FENCED.findall(text))))
    assert taught
    assert sorted(each for each in taught - RARE if each not in GUIDES) == []


def test_every_release_with_steps_for_the_upgrade_has_them_in_chinese() -> None:
    page = (OPERATOR / "upgrading.md").read_text("utf-8")
    english = re.findall(r"^## From (\d\S+)\n\*\*Operators", page, re.MULTILINE)
    assert re.findall(r"^## 从 (\S+) 升级$", GUIDES, re.MULTILINE) == english != []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_only_reference_is_english_and_its_links_say_so(page: Path) -> None:
    links = re.findall(r"\[(?!English)[^]]+\]\(([^)#]+\.md)[^)]*\)(（英文）)?", page.read_text("utf-8"))
    english = [(name, mark) for name, mark in links if not name.endswith((".zh-CN.md", "user/README.md"))]
    assert [name for name, mark in english if not mark or Path(name).stem not in ENGLISH_ONLY] == []
