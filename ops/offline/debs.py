"""The Debian packages of an offline folder, as a repository that apt can read."""

import hashlib
import tempfile
from pathlib import Path

from ops.offline.tools import run_for_output
from ops.servers import debian

ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
_PACKAGES = (
    debian.POSTGRESQL,
    debian.RABBITMQ,
    debian.LIBMAGIC,
    debian.FFMPEG,
    debian.PROMETHEUS,
    debian.RESTIC,
    debian.SSH,
)


def write(folder: Path, *, architecture: str) -> None:
    """Download the packages and their dependencies from this machine's sources. Raises: OperatorError."""
    folder.mkdir()
    with tempfile.TemporaryDirectory(dir=folder) as temporary:
        state = Path(temporary)
        apt = _build_apt_command(state, ARCHITECTURES[architecture])
        run_for_output(*apt, "update")
        run_for_output(*apt, "install", "--download-only", "--yes", "--no-install-recommends", *_PACKAGES)
        for each in (state / "archives").glob("*.deb"):
            # The colon of an epoch is saved as %3a, which apt would read as part of a URL.
            each.rename(folder / each.name.replace("%3a", "."))
    entries = map(_build_index_entry, sorted(folder.glob("*.deb")))
    (folder / "Packages").write_text("\n".join(entries), encoding="utf-8")


def _build_apt_command(state: Path, architecture: str) -> tuple[str, ...]:
    """Return an apt-get command that needs no root, assumes nothing is installed, and works in `state`."""
    for each in ("lists", "archives"):
        (state / each / "partial").mkdir(parents=True)
    (state / "status").touch()
    # These hooks would clean or refresh the machine's own files.
    hooks = state / "apt.conf"
    hooks.write_text("#clear APT::Update::Post-Invoke;\n#clear APT::Update::Post-Invoke-Success;\n")
    options = {
        "Dir::State": state,
        "Dir::State::status": state / "status",
        "Dir::Cache": state,
        "APT::Architecture": architecture,
        "APT::Architectures": architecture,
        "Debug::NoLocking": "true",
    }
    return ("apt-get", "-q", f"--config-file={hooks}", *(f"-o{name}={to}" for name, to in options.items()))


def _build_index_entry(package: Path) -> str:
    with package.open("rb") as content:
        digest = hashlib.file_digest(content, "sha256").hexdigest()
    control = run_for_output("dpkg-deb", "--field", package).rstrip()
    return f"{control}\nFilename: ./{package.name}\nSize: {package.stat().st_size}\nSHA256: {digest}\n"
