"""The recorded interfaces and data of every released version, in `tests/released/VERSION`."""

import json
import lzma
from pathlib import Path
from typing import Any, NamedTuple

from ops.cell import REPOSITORY

FOLDER = REPOSITORY / "tests" / "released"


class Baseline(NamedTuple):
    """The recorded interfaces and data of one released version."""

    version: str

    @property
    def folder(self) -> Path:
        """The folder of this baseline."""
        return FOLDER / self.version

    @property
    def cell(self) -> Path:
        """The snapshot of a cell of this version, as `devtools.compatibility.cells` reads it."""
        return self.folder / "cell.tar.xz"

    def read(self, part: str) -> Any:
        """Load one part of the baseline."""
        return json.loads(lzma.decompress(self._get_path(part).read_bytes()))

    def write(self, part: str, content: Any) -> None:
        """Save one part of the baseline."""
        text = json.dumps(content, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
        self._get_path(part).write_bytes(lzma.compress(text.encode(), preset=9))

    def wheel(self, package: str) -> Path:
        """Return the path of a released client wheel, which Python can import without installing it."""
        (found,) = self.folder.glob(f"{package}-*.whl")
        return found

    def _get_path(self, part: str) -> Path:
        return self.folder / f"{part}.json.xz"


def read_corrections() -> dict[str, str]:
    """Return the breaking changes accepted as bug fixes, as a map from `where: what` to the reason."""
    found: dict[str, str] = json.loads((FOLDER / "corrections.json").read_bytes())
    return found


def read_frozen_names() -> dict[str, list[str]]:
    """Return the operationIds and schema names that may not change, by their place in the document."""
    found: dict[str, list[str]] = json.loads((FOLDER / "names.json").read_bytes())
    return found


def list_baselines() -> list[Baseline]:
    """Return the baseline of every released version."""
    return [Baseline(folder.name) for folder in sorted(FOLDER.iterdir()) if folder.is_dir()]
