"""Runs a module of the project from any folder, which stays the current one.

The wheel has the checkout's folders below `qiaotou/`, so that names such as `services` cannot collide with
other packages. They can only be imported once this module has put their parent on the path.
"""

import importlib.metadata
import runpy
import sys
import warnings
from pathlib import Path

_ROOT = Path(__file__).resolve().parents[1]


def qiaotou() -> None:
    """The wheel's command `qiaotou`."""
    warnings.simplefilter("ignore", DeprecationWarning)
    _run("ops")


def department() -> None:
    """The wheel's command `qiaotou-department`."""
    _run_client("qiaotou_department", "department")


def verify() -> None:
    """The wheel's command `qiaotou-verify`."""
    _run_client("qiaotou_verifier", "verifier")


def _run_client(package: str, folder: str) -> None:
    if sys.argv[1:] == ["--version"]:
        # The client would ask for its own distribution, which is not installed.
        print(f"{Path(sys.argv[0]).name}, version {importlib.metadata.version('qiaotou')}")
        return
    sys.path.insert(0, str(_ROOT / "clients" / folder / "src"))
    importlib.import_module(f"{package}.cli").main()


def _run(module: str) -> None:
    sys.path.insert(0, str(_ROOT))
    runpy.run_module(module, run_name="__main__", alter_sys=True)


if __name__ == "__main__":
    _run(sys.argv.pop(1))
