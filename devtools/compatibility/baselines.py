"""What every released version promised, kept in `tests/released/VERSION`."""

import json
import lzma
from pathlib import Path
from typing import Any, NamedTuple

from ops.cell import REPOSITORY

FOLDER = REPOSITORY / "tests" / "released"


class Baseline(NamedTuple):
    """One released version."""

    version: str

    @property
    def folder(self) -> Path:
        """Where it is kept."""
        return FOLDER / self.version

    @property
    def cell(self) -> Path:
        """What one of its cells has stored, as `devtools.compatibility.cells` reads it."""
        return self.folder / "cell.tar.xz"

    def read(self, part: str) -> Any:
        """Return one part of what was promised."""
        return json.loads(lzma.decompress(self._path(part).read_bytes()))

    def write(self, part: str, content: Any) -> None:
        """Keep one part."""
        text = json.dumps(content, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
        self._path(part).write_bytes(lzma.compress(text.encode(), preset=9))

    def wheel(self, package: str) -> Path:
        """Return a client's package as it was released; Python imports from it as it is."""
        (found,) = self.folder.glob(f"{package}-*.whl")
        return found

    def _path(self, part: str) -> Path:
        return self.folder / f"{part}.json.xz"


def corrections() -> dict[str, str]:
    """Return what has changed because it was wrong: `where: what` of each break, and the reason."""
    found: dict[str, str] = json.loads((FOLDER / "corrections.json").read_bytes())
    return found


def frozen_names() -> dict[str, list[str]]:
    """Return the operationIds and schema names that may not change, by their place in the document."""
    found: dict[str, list[str]] = json.loads((FOLDER / "names.json").read_bytes())
    return found


def baselines() -> list[Baseline]:
    """Return every released version."""
    return [Baseline(folder.name) for folder in sorted(FOLDER.iterdir()) if folder.is_dir()]
