"""Divides the tests into named parts, and says which size of run includes each.

A part is one pytest process with its own servers. A test belongs to the first part that matches its file and
admits its marks, so a new test never moves another one to a different cell.
"""

from collections.abc import Collection
from enum import IntEnum
from fnmatch import fnmatch
from pathlib import Path

import msgspec


class Size(IntEnum):
    """A size of run. Each includes the smaller ones, except `RELEASE`, whose parts run one at a time."""

    QUICK = 1
    CI = 2
    ALL = 3
    RELEASE = 4


class Requirement(msgspec.Struct, frozen=True):
    """A program that some machines lack, and a shell command that succeeds where it is installed."""

    description: str
    probe: str


class Part(msgspec.Struct, frozen=True):
    """The test files that match `patterns` below `tests/`."""

    name: str
    size: Size
    patterns: tuple[str, ...]
    needs: Requirement | None = None


_SIZE_OF_MARK = {"slow": Size.CI, "extended": Size.ALL, "release": Size.RELEASE}
_SECOND_SYSTEM = Requirement(
    "root, debootstrap and micromamba", "unshare --mount --net true && type debootstrap && type micromamba"
)
_ENGINE = Requirement(
    "a Docker engine with Compose, or root with podman (docs/operator/containers.md)",
    "docker info && docker compose version || { unshare --mount --net true && type podman && type runc && "
    "type iptables && test -x /usr/lib/podman/aardvark-dns && type debootstrap && type micromamba; }",
)
_NAMESPACES = Requirement("root and iproute2", "unshare --mount --net ip link add probe type veth")
_WITHOUT_A_CELL = ("integration/*", "unit/*", "component/*", "contract/*")
# Parts start in this order, those of larger runs first, so that short ones fill the gaps at the end.
PARTS = (
    Part(
        "cases",
        Size.QUICK,
        ("integration/intake/*", "integration/dispatch/*", "integration/notify/*", "integration/features/*"),
    ),
    Part("unit", Size.QUICK, ("unit/*",)),
    Part("component", Size.QUICK, ("component/*", "contract/*")),
    Part("loop", Size.QUICK, ("e2e/test_one_case_goes_round.py",)),
    Part("client", Size.CI, ("fresh/test_web_client.py",)),
    Part("demo", Size.CI, ("fresh/test_demo_cell.py",)),
    Part("end-to-end", Size.CI, ("e2e/test_*", "e2e/journeys/*")),
    Part("clock", Size.CI, ("e2e/clock/*",)),
    Part("registry", Size.CI, ("integration/registry/*", "integration/reorganisation/*")),
    Part("integration", Size.CI, _WITHOUT_A_CELL),
    Part("recovery", Size.CI, ("fault/*", "fresh/*")),
    Part("long-integration", Size.ALL, _WITHOUT_A_CELL),
    Part("districts", Size.ALL, ("fresh/*",)),
    Part("outages", Size.ALL, ("fault/*",)),
    Part("journeys", Size.ALL, ("e2e/test_*", "e2e/journeys/*")),
    Part("decisions", Size.ALL, ("e2e/clock/*",)),
    Part("installation", Size.RELEASE, ("installation/*",), needs=_SECOND_SYSTEM),
    Part("network", Size.RELEASE, ("network/*",), needs=_NAMESPACES),
    Part("containers", Size.RELEASE, ("containers/*",), needs=_ENGINE),
    Part("drills", Size.RELEASE, ("drills/*", "fault/*", "fresh/*", "integration/*")),
)


def find_part(file: Path, marks: Collection[str]) -> Part:
    """Return the part of a test, whose file is relative to the repository. Raises: LookupError."""
    size = max((size for mark, size in _SIZE_OF_MARK.items() if mark in marks), default=Size.QUICK)
    for part in PARTS:
        if part.size >= size and any(fnmatch(str(file), f"tests/{each}") for each in part.patterns):
            return part
    raise LookupError(f"{file} belongs to no part of tools/testing/parts.py")


def group_files_by_part(repository: Path) -> dict[Part, list[str]]:
    """Return the files in which each part may have tests; collecting all would take it half a minute."""
    found: dict[Part, list[str]] = {part: [] for part in PARTS}
    for path in sorted(repository.glob("tests/**/test_*.py")):
        file, source = path.relative_to(repository), path.read_text("utf-8")
        marked = (find_part(file, [mark]) for mark in _SIZE_OF_MARK if f"mark.{mark}" in source)
        for part in {find_part(file, []), *marked}:
            found[part].append(str(file))
    return found
