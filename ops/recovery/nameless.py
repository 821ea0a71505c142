"""Restoring a backup whose key to names was destroyed; see `services.registry.privacy.nameless`."""

from pathlib import Path

from ops.cell import Cell
from ops.program import run_module
from ops.recovery import keys
from ops.recovery.manifest import Manifest
from ops.runtime import period_keys
from ops.runtime.display import Display
from ops.runtime.processes import build_environment
from ops.servers.servers import Servers


def warn(found: Manifest, keys_file: Path, display: Display) -> None:
    """Warn before a restore if the names in the backup can no longer be decrypted."""
    if keys.read(keys_file).has_outlived(found):
        display.warning(
            f"The key to the names in the backup of {found.began_at:%Y-%m-%d} was destroyed, because people "
            "may have been deleted since. A restore brings back cases, archive, decisions and ledger, but "
            "its residents are nameless for good. Only a younger backup has their names."
        )


def remove_unreadable(cell: Cell, servers: Servers, display: Display, *, mode: str) -> None:
    """Remove from restored databases the data whose encryption key was destroyed. Raises: OperatorError."""
    if period_keys.read_if_exists(cell) is None:
        return
    with display.stage("Checking personal data"):
        output = run_module(
            ("services.registry.restored",), build_environment(cell, servers, "registry", mode=mode)
        )
    if people := int(output.splitlines()[-1]):
        display.warning(
            f"People who came back nameless, because the key to their names was destroyed: {people}. They "
            "are never linked to a name again. Import residents and owners anew. Staff with a second "
            "factor sign in with a recovery code. See docs/operator/backup.md."
        )
