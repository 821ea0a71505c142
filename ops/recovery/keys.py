"""The secrets of a cell in a separate file, without which a backup cannot be decrypted."""

import os
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from chassis.crypto.period_keys import KeyFile
from ops.cell import Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.recovery import archive
from ops.recovery.manifest import Manifest
from ops.runtime import period_keys

FORMAT = "qiaotou-keys/1"
SEAL = "backup seal"


class EarlierKeys(msgspec.Struct, frozen=True, kw_only=True):
    """Superseded keys, retained for the backups that began before they were replaced."""

    until: datetime
    sealing_version: int
    secrets: dict[str, str]
    departments: dict[str, str]


class Keys(msgspec.Struct, frozen=True, kw_only=True):
    """The secrets of a cell, and the settings of its departments, whose tokens are stored nowhere else."""

    format: str = FORMAT
    cell: str
    sealing_version: int
    secrets: dict[str, str]
    departments: dict[str, str]
    periods: KeyFile | None = None
    earlier: tuple[EarlierKeys, ...] = ()

    def for_backup(self, manifest: Manifest) -> Keys:
        """Return the keys as they were at a backup, because its database accepts only that time's tokens."""
        for each in self.earlier:
            if manifest.began_at < each.until and manifest.sealing_version <= each.sealing_version:
                return msgspec.structs.replace(
                    self,
                    sealing_version=each.sealing_version,
                    secrets=each.secrets,
                    departments=each.departments,
                    periods=self._end_passwords(each.secrets),
                    earlier=(),
                )
        return self

    def _end_passwords(self, earlier_secrets: dict[str, str]) -> KeyFile | None:
        """Return `periods`, recording as revoked the departments' passwords that were replaced or removed.

        Otherwise a restore with the earlier secrets would make those passwords work again.
        """
        if self.periods is None:
            return None
        earlier = set(select_department_passwords(earlier_secrets).values())
        current = set(select_department_passwords(self.secrets).values())
        return msgspec.structs.replace(self.periods, access=self.periods.access.end(earlier - current))

    def check(self, manifest: Manifest) -> None:
        """Check that these keys belong to a backup. Raises: OperatorError."""
        if not manifest.is_sealed_by(self.secrets.get(SEAL, "")):
            raise OperatorError(
                "These keys belong to another backup, or the manifest was changed: the seal does not match."
            )
        if self.sealing_version < manifest.sealing_version:
            raise OperatorError(
                f"The backup uses key {manifest.sealing_version} for personal data, but this file ends with "
                f"key {self.sealing_version}. Use the file that was written with the backup, or a later "
                "one."
            )
        if manifest.period is not msgspec.UNSET and self.periods is None:
            raise OperatorError("This file is older than the backup. Use the one that was written with it.")

    def has_outlived(self, manifest: Manifest) -> bool:
        """Return whether the period key that decrypts a backup's names has been destroyed."""
        if manifest.period is msgspec.UNSET or self.periods is None:
            return False
        return self.periods.period > manifest.period


def select_department_passwords(secrets: dict[str, str]) -> dict[str, str]:
    """Return the broker passwords among some secrets, by department code."""
    prefix = "broker:department."
    return {name.removeprefix(prefix): value for name, value in secrets.items() if name.startswith(prefix)}


def collect_from_cell(cell: Cell) -> Keys:
    """Return the current keys of a cell."""
    cell.secrets.ensure(SEAL)
    settings = {path.stem: path.read_text(encoding="utf-8") for path in cell.departments.glob("*.env")}
    return Keys(
        cell=cell.name,
        sealing_version=cell.secrets.sealing_version,
        secrets=cell.secrets.read_all(),
        departments=dict(sorted(settings.items())),
        periods=period_keys.read_if_exists(cell),
    )


def read(path: Path) -> Keys:
    """Read keys from a file. Raises: OperatorError."""
    if not path.is_file():
        raise OperatorError(f"There is no file {path}. A backup can only be restored with the cell's keys.")
    try:
        found = msgspec.json.decode(path.read_bytes(), type=Keys)
    except msgspec.MsgspecError as error:
        # The error would quote secrets.
        raise OperatorError(f"{path} does not contain the keys of a cell.") from error
    if found.format != FORMAT:
        raise OperatorError(f"{path} has the format {found.format}; this version reads {FORMAT}.")
    return found


def check_destination(keys: Keys, path: Path) -> None:
    """Check that the key file can be created, or belongs to this cell. Raises: OperatorError."""
    if path.exists():
        known = read(path)
        if not _belong_to_same_cell(known, keys):
            raise OperatorError(f"{path} exists and contains other keys, not this cell's. Name another file.")
        if _merge_keys(known, keys, at=datetime.now(UTC)) == known:
            return
    _check_parent_writable(path)


def check_writable(path: Path) -> None:
    """Check that a new file can be created. Raises: OperatorError."""
    if path.exists():
        raise OperatorError(f"{path} exists already. Name another file.")
    _check_parent_writable(path)


def _check_parent_writable(path: Path) -> None:
    folder = path.resolve().parent
    if not os.access(folder, os.W_OK | os.X_OK):
        raise OperatorError(f"The keys cannot be written to {path}: you have no write access to {folder}.")


def _belong_to_same_cell(one: Keys, other: Keys) -> bool:
    if one.secrets.get(SEAL) != other.secrets.get(SEAL):
        return False
    if one.periods is None or other.periods is None:
        return True
    # Two cells that were restored from a backup without period keys have each made their own.
    return one.periods.has_same_keys(other.periods)


def _merge_keys(known: Keys, keys: Keys, *, at: datetime) -> Keys:
    """Merge the current keys into the file's, dropping only period keys that the cell has destroyed."""
    earlier, held = known.earlier, (known.sealing_version, known.secrets, known.departments)
    if held != (keys.sealing_version, keys.secrets, keys.departments):
        replaced = EarlierKeys(
            until=at,
            sealing_version=known.sealing_version,
            secrets=known.secrets,
            departments=known.departments,
        )
        earlier = (*earlier, replaced)
    return msgspec.structs.replace(keys, periods=keys.periods or known.periods, earlier=earlier)


def write(keys: Keys, path: Path, *, at: datetime | None = None) -> None:
    """Write or update the key file, readable only by its owner.

    Backups that began before `at` (default: now) keep their keys. Raises: OperatorError if the file belongs
    to another cell.
    """
    check_destination(keys, path)
    path = path.resolve()
    known = read(path) if path.exists() else None
    content = keys if known is None else _merge_keys(known, keys, at=at or datetime.now(UTC))
    if content == known:
        return
    # A crash must leave the old file or the new one.
    new = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        archive.write(new, msgspec.json.format(msgspec.json.encode(content)) + b"\n")
        new.replace(path)
    finally:
        new.unlink(missing_ok=True)
    archive.sync_folder(path.parent)


def install(keys: Keys, cell: Cell) -> None:
    """Install the keys and the departments' settings in an empty cell."""
    cell.secrets.restore(keys.secrets, sealing_version=keys.sealing_version)
    period_keys.restore_from(cell, keys.periods)
    for name, text in keys.departments.items():
        path = cell.departments / f"{Path(name).name}.env"
        replace_private(path, text)


def restore_secrets(keys: Keys, cell: Cell) -> None:
    """Replace lost or damaged secrets of a cell that still has its data. Raises: OperatorError."""
    _check_keys_match_cell(keys, cell)
    path = cell.shared / "secrets.json"
    if path.exists():
        path.replace(path.with_suffix(".damaged"))
    cell.secrets.restore(keys.secrets, sealing_version=keys.sealing_version)
    if period_keys.read_if_exists(cell) is None:
        period_keys.restore_from(cell, keys.periods)
    for name, text in keys.departments.items():
        settings = cell.departments / f"{Path(name).name}.env"
        if not settings.exists():
            replace_private(settings, text)


def _check_keys_match_cell(keys: Keys, cell: Cell) -> None:
    if keys.sealing_version < cell.secrets.sealing_version:
        raise OperatorError(
            f"The cell uses key {cell.secrets.sealing_version} for personal data, but this copy ends with "
            f"key {keys.sealing_version}. Use a later one."
        )
    known = [path.read_text(encoding="utf-8") for path in cell.departments.glob("*.env")]
    passwords = select_department_passwords(keys.secrets).values()
    if keys.cell != cell.name or (known and not any(each in text for each in passwords for text in known)):
        raise OperatorError("These keys belong to another cell.")
