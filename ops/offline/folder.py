"""Writes an offline folder, whole or not at all."""

import hashlib
import platform
import shlex
import shutil
import sys
from pathlib import Path

from ops.errors import OperatorError
from ops.installation import IS_CHECKOUT
from ops.offline import conda, debs, wheels
from ops.runtime.display import Display

_SCRIPT = Path(__file__).with_name("install.sh")
_PYTHON_VERSION = "3.14"


def write(folder: Path, display: Display, *, architecture: str, with_debs: bool, python: str | None) -> None:
    """Write all that `install.sh` needs into a new folder. Raises: OperatorError."""
    _check_possible(folder, with_debs=with_debs)
    python = python or sys.executable
    target = {
        "architecture": architecture,
        "python_version": _require_supported_version(python),
        "distribution": _read_distribution() if with_debs else "",
    }
    try:
        folder.mkdir(parents=True)
    except OSError as error:
        raise OperatorError(f"{folder} cannot be created: {error.strerror}.") from error
    try:
        with display.stage(f"Wheels for Python {target['python_version']} on {architecture}"):
            wheels.write(folder, architecture=architecture, python=python)
        if with_debs:
            with display.stage(f"Python {target['python_version']}"):
                conda.write(
                    folder / "python", architecture=architecture, python_version=target["python_version"]
                )
            with display.stage(f"Packages of {target['distribution']}"):
                debs.write(folder / "debs", architecture=architecture)
        (folder / "target").write_text("".join(f"{name}={shlex.quote(to)}\n" for name, to in target.items()))
        shutil.copy(_SCRIPT, folder)
        write_checksums(folder)
    except BaseException:
        shutil.rmtree(folder, ignore_errors=True)
        raise


def write_checksums(folder: Path) -> None:
    """Write `SHA256SUMS`, by which `install.sh` notices an incomplete copy."""
    lines = []
    for path in sorted(filter(Path.is_file, folder.rglob("*"))):
        with path.open("rb") as content:
            lines.append(
                f"{hashlib.file_digest(content, 'sha256').hexdigest()}  {path.relative_to(folder)}\n"
            )
    (folder / "SHA256SUMS").write_text("".join(lines), encoding="utf-8")


def _check_possible(folder: Path, *, with_debs: bool) -> None:
    if not IS_CHECKOUT:
        raise OperatorError("An offline folder is built from the source. Run this command in a checkout.")
    if folder.exists():
        raise OperatorError(f"{folder} exists. Name a new folder.")
    if with_debs and shutil.which("apt-get") is None:
        raise OperatorError(
            "This machine has no apt. Use one with the same Debian release as the target, or --wheels-only."
        )
    if with_debs and shutil.which("micromamba") is None:
        raise OperatorError(
            "The target's Python is downloaded with micromamba (https://mamba.readthedocs.io). "
            "Install that, or add --wheels-only if the target has Python."
        )


def _require_supported_version(python: str) -> str:
    version = wheels.read_python_version(python)
    # An offline folder holds only wheels, and OpenCC has none for 3.15.
    if version != _PYTHON_VERSION:
        raise OperatorError(f"{python} is Python {version}. Name a Python {_PYTHON_VERSION} with --python.")
    return version


def _read_distribution() -> str:
    release = platform.freedesktop_os_release()
    return f"{release['ID']} {release.get('VERSION_ID', '')}"
