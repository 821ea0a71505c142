"""Puts the data of a backup into a cell, in place of its own, and reports the result."""

from pathlib import Path

from chassis.local_time import SHANGHAI
from ops import settings
from ops.cell import Cell
from ops.cell_secrets import LostSecretsError
from ops.commands.common import confirm
from ops.errors import OperatorError
from ops.recovery import access, keys, media, nameless, vote_keys
from ops.recovery import restore as cell_restore
from ops.recovery.manifest import Manifest
from ops.recovery.rollback import RollbackResult
from ops.runtime import period_keys
from ops.runtime.display import Display
from ops.runtime.startup import delete_data, get_restore_marker, list_data_folders


def read_seal(cell: Cell) -> str:
    """Return the secret that seals the cell's backups, or nothing if it has none."""
    try:
        return cell.secrets.read_all().get(keys.SEAL, "")
    except LostSecretsError:
        return ""


def restore_data(
    cell: Cell,
    out: Path,
    keys_file: Path,
    display: Display,
    *,
    replace: bool,
    yes: bool,
    live_media: Path | None,
) -> None:
    """Restore the backup in `out`. With `replace`, first delete the cell's data, after asking unless `yes`.

    A backup without media takes them from `live_media`, if given. Raises: OperatorError.
    """
    if replace:
        backup = _check_and_confirm(cell, out, keys_file, display, yes=yes)
    with cell.locked("cell"):
        # Going back in time must not bring back a setting that was removed, such as one that deletes media.
        own_settings = settings.load_saved(cell) if replace and _is_own_backup(cell, backup) else None
        if own_settings is not None:
            access.update_record(cell)
        if replace:
            _empty_cell(cell, keeps_metrics=own_settings is not None, keeps_media=not media.is_in(out))
        restored = cell_restore.Restore(Cell(cell.folder), display).run(out, keys_file, live_media=live_media)
        if own_settings is not None:
            settings.keep_only(cell, own_settings)
    began = f"{restored.manifest.began_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}"
    display.print(f"Restored the backup of {began} (Beijing time).", f"已恢复到 {began}（北京时间）。")
    show_rollback_result(restored.rolled_back, display)
    if restored.without_file:
        display.error(f"{restored.without_file} uploads have no file: the backup does not contain them.")


def _check_and_confirm(cell: Cell, out: Path, keys_file: Path, display: Display, *, yes: bool) -> Manifest:
    """Check the backup, warn of what it would lose, and ask before any deletion; return its manifest."""
    check_outside_data_folders(cell, out, keys_file)
    backup, _ = cell_restore.check_backup(cell, out, keys_file)
    nameless.warn(backup, keys_file, display)
    if not cell.is_trial:
        _warn_of_void_votes(backup, keys_file, display, cell)
    if not yes:
        began = f"{backup.began_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}"
        confirm(
            f"All data in {cell.folder} will be deleted and replaced by the backup of "
            f"{began} (Beijing time). Everything entered since then will be lost. Continue?",
            f"{cell.folder} 里的全部数据将被删除，换成 {began}（北京时间）的备份，"
            "此后录入的内容都会丢失。要继续，请输入“是”或 y；直接回车是取消。",
        )
    return backup


def _empty_cell(cell: Cell, *, keeps_metrics: bool, keeps_media: bool) -> None:
    """Delete a cell's data and identity, to make room for those of a backup."""
    kept = {"prometheus": keeps_metrics, "media": keeps_media}
    delete_data(cell, keep=[name for name, is_kept in kept.items() if is_kept])
    # Keep the records of deleted persons and revoked access, so that the backup cannot revive them.
    records = period_keys.read_if_exists(cell)
    cell.reset_identity()
    period_keys.restore_from(cell, records)


def _is_own_backup(cell: Cell, backup: Manifest) -> bool:
    """Return whether this cell made the backup, and is still intact."""
    return backup.is_sealed_by(read_seal(cell)) and not get_restore_marker(cell).exists()


def check_outside_data_folders(cell: Cell, *paths: Path) -> None:
    """Check that `--replace` would not delete any of these paths. Raises: OperatorError."""
    for path in paths:
        if any(path.resolve().is_relative_to(each.resolve()) for each in list_data_folders(cell)):
            raise OperatorError(f"{path} would be deleted by --replace. Copy it to another place first.")


def _warn_of_void_votes(found: Manifest, keys_file: Path, display: Display, cell: Cell | None = None) -> None:
    if vote_keys.would_void_votes(found, keys_file, cell):
        display.warning(
            f"What opens this backup's secret ballots is not beside {keys_file}. A restore without it makes "
            "the secret votes void that were running.",
            "密钥文件旁没有这次备份里无记名选票的密钥。缺了它，恢复后当时正在进行的无记名投票会作废。",
        )


def show_rollback_result(done: RollbackResult, display: Display) -> None:
    """Say what the restore has done about messages and sessions."""
    sent = ", ".join(f"{number} of {service}" for service, number in done.sent_again.items() if number)
    display.print(f"The cell has started epoch {done.epoch}, by which its clients notice the restore.")
    display.print(
        f"Events that are sent again: {sent or 'none'}. Sessions that were ended: {done.sessions}.",
        "数据已恢复，所有人都要重新登录。",
    )
