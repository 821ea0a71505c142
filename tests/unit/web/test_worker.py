"""The service worker of the committed build."""

import json
import re

from ops.cell import REPOSITORY

DIST = REPOSITORY / "web" / "dist"


def test_every_file_that_the_phone_stores_for_offline_use_exists():
    """A single 404 stops the installation, and the phone then opens nothing without a network."""
    (listed,) = re.findall(r"(?m)^const FILES = (.*)$", (DIST / "worker.js").read_text("utf-8"))
    names = json.loads(listed)
    assert any("/Report-" in name for name in names)
    assert [name for name in names if not (DIST / name.lstrip("/")).exists()] == []


def test_only_the_page_and_the_worker_name_the_build():
    """Any other file that did would be a new one for git after every change."""
    (build,) = (DIST / "assets").iterdir()
    naming = {file.name for file in DIST.rglob("*.*") if build.name.encode() in file.read_bytes()}
    assert naming == {"index.html", "worker.js"}
