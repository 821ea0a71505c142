"""What differs between a checkout and an installed wheel: where things are, and how commands are typed."""

import os
import re
from pathlib import Path

# A wheel has the same folders as a checkout, but not the script `qiaotou`.
ROOT = Path(__file__).resolve().parents[1]
IS_CHECKOUT = (ROOT / "qiaotou").is_file()
COMMAND = "./qiaotou" if IS_CHECKOUT else "qiaotou"
_IN_A_CHECKOUT = re.compile(r"(?<![\w./])(\./(?=qiaotou )|\.venv/bin/(?=qiaotou-))")


def data_folder() -> Path:
    """Return the folder that holds the cells unless `--cell` names another."""
    if IS_CHECKOUT:
        return ROOT / "var"
    named = Path(os.environ.get("XDG_DATA_HOME", ""))
    # Unlike `Path.home`, this works for a container's user who has no home.
    home = Path(os.path.expanduser("~"))  # noqa: PTH111
    return (named if named.is_absolute() else home / ".local" / "share").resolve() / "qiaotou"


def as_typed(text: str) -> str:
    """Return a text that names commands of a checkout with the names that they have here."""
    return text if IS_CHECKOUT else _IN_A_CHECKOUT.sub("", text)


def shown(folder: Path) -> Path:
    """Return a folder of `data_folder` as help texts name it."""
    return folder.relative_to(ROOT) if IS_CHECKOUT else folder
