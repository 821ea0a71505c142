"""The files and modules that a page names exist, and so do the pages that the source names."""

import re
from pathlib import Path

import pytest

from tests.unit.docs.test_links import PAGES, REPOSITORY, anchors_of

FOLDERS = "chassis|clients|contracts|demo|deploy|docs|gateway|ops|services|tests|tools|web"
PATH = re.compile(rf"(?<![\w./-])(?:\./)?((?:{FOLDERS})/[\w./*-]*)")
MODULE = re.compile(rf"-m ((?:{FOLDERS})(?:\.\w+)*)")
PAGE = re.compile(r"\b(docs/[\w./-]+\.md)(?:#([\w-]+))?")
LINK_TARGET = re.compile(r"\]\([^)]*\)")
PLACEHOLDER = re.compile(r"\b(?:SERVICE|VERSION)\b")


def exists(path: str) -> bool:
    return any(REPOSITORY.glob(PLACEHOLDER.sub("*", path).rstrip("./")))


def can_be_run(module: str) -> bool:
    path = module.replace(".", "/")
    return exists(f"{path}.py") or exists(f"{path}/__main__.py")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(REPOSITORY)))
def test_every_path_and_module_that_a_page_names_exists(page: Path) -> None:
    text = LINK_TARGET.sub("", page.read_text("utf-8"))
    assert [path for path in PATH.findall(text) if not exists(path)] == []
    assert [module for module in MODULE.findall(text) if not can_be_run(module)] == []


def test_every_page_that_the_source_names_exists() -> None:
    folders = [REPOSITORY / name for name in FOLDERS.replace("web", "web/src").split("|")]
    sources = [
        path for folder in folders for kind in ("py", "ts", "yml") for path in folder.rglob(f"*.{kind}")
    ]
    named = {found for source in sources for found in PAGE.findall(source.read_text("utf-8"))}
    assert named
    assert [page for page, _ in named if not exists(page)] == []
    assert [
        (page, anchor) for page, anchor in named if anchor and anchor not in anchors_of(REPOSITORY / page)
    ] == []
