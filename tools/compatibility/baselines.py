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
        """The snapshot of a cell of this version, as `tools.compatibility.cells` reads it."""
        return self.folder / "cell.tar.xz"

    def read(self, part: str) -> Any:
        """Load one part of the baseline."""
        return json.loads(lzma.decompress(self._get_path(part).read_bytes()))

    def write(self, part: str, content: Any) -> None:
        """Save one part of the baseline."""
        text = json.dumps(content, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
        self._get_path(part).write_bytes(lzma.compress(text.encode(), preset=9))

    def _get_path(self, part: str) -> Path:
        return self.folder / f"{part}.json.xz"


def list_baselines() -> list[Baseline]:
    """Return the baseline of every released version."""
    return [Baseline(folder.name) for folder in sorted(FOLDER.iterdir()) if folder.is_dir()]
