"""The Python of an offline folder: conda-forge's packages, since Debian 12 and 13 have older versions."""

import tempfile
from pathlib import Path

from ops.offline.tools import run_for_output

_PLATFORMS = {"x86_64": "linux-64", "aarch64": "linux-aarch64"}


def write(folder: Path, *, architecture: str, python_version: str) -> None:
    """Download Python's packages, and the target's micromamba to install them. Raises: OperatorError."""
    folder.mkdir()
    with tempfile.TemporaryDirectory() as temporary:
        root = Path(temporary)
        run_for_output(
            # Packages that this machine has in its own cache would not be downloaded.
            *("env", f"CONDA_PKGS_DIRS={root / 'pkgs'}", "micromamba", "create", "--yes", "--download-only"),
            *(f"--root-prefix={root}", f"--prefix={root / 'unused'}", "--channel=conda-forge"),
            *(f"--platform={_PLATFORMS[architecture]}", f"python={python_version}", "micromamba"),
        )
        # Each package is unpacked beside its archive.
        for unpacked in [index.parents[1] for index in root.glob("pkgs/**/info/index.json")]:
            if unpacked.name.startswith("micromamba-"):
                (unpacked / "bin" / "micromamba").copy_into(folder)
            else:
                for archive in unpacked.parent.glob(f"{unpacked.name}.*"):
                    archive.copy_into(folder)
