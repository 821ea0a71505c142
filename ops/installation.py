"""What differs between a checkout and an installed wheel: where things are, and how commands are typed."""

import os
import re
from pathlib import Path

# A wheel has the same folders as a checkout, but not the script `qiaotou`.
ROOT = Path(__file__).resolve().parents[1]
IS_CHECKOUT = (ROOT / "qiaotou").is_file()
COMMAND = "./qiaotou" if IS_CHECKOUT else "qiaotou"
_IN_A_CHECKOUT = re.compile(r"(?<![\w./])(\./(?=qiaotou )|\.venv/bin/(?=qiaotou-))")


def get_data_folder() -> Path:
    """Return the folder that holds the cells unless `--cell` names another."""
    if IS_CHECKOUT:
        return ROOT / "var"
    named = Path(os.environ.get("XDG_DATA_HOME", ""))
    # Unlike `Path.home`, this works for a container's user who has no home.
    home = Path(os.path.expanduser("~"))  # noqa: PTH111
    return (named if named.is_absolute() else home / ".local" / "share").resolve() / "qiaotou"


def adapt_commands(text: str) -> str:
    """Rewrite the commands in a text, such as `./qiaotou`, as they are typed in this installation."""
    return text if IS_CHECKOUT else _IN_A_CHECKOUT.sub("", text)


def shorten_for_help(folder: Path) -> Path:
    """Return a path below `get_data_folder` in the form that help texts show."""
    return folder.relative_to(ROOT) if IS_CHECKOUT else folder
