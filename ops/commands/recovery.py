"""`./qiaotou backup` and `./qiaotou restore`."""

import shlex
from datetime import UTC, datetime, timedelta
from pathlib import Path

import click

from chassis.local_time import SHANGHAI
from ops import settings
from ops.cell import Cell, LostSecretsError
from ops.commands.common import (
    cell_option,
    confirm,
    format_cell_option,
    format_up_command,
    interrupt_on_sigterm,
    require_cell,
)
from ops.errors import OperatorError
from ops.recovery import backup as cell_backup
from ops.recovery import keys, nameless, series, trial, vote_keys
from ops.recovery import restore as cell_restore
from ops.recovery.manifest import Manifest
from ops.recovery.rollback import RollbackResult
from ops.runtime import period_keys
from ops.runtime.display import Display
from ops.runtime.hosts import check_all_stopped
from ops.runtime.startup import delete_data, get_restore_marker, list_data_folders

_FOLDER = click.Path(file_okay=False, path_type=Path)
_FILE = click.Path(dir_okay=False, path_type=Path)
_MIB = 2**20
_SENDS = "Once started, this cell sends real messages to residents, staff and departments."
_SENDS_ZH = "这个系统启动后，会给居民、工作人员和部门发出真实的消息。"
trial_option = click.option(
    "--trial",
    "is_trial",
    is_flag=True,
    help="Make a marked copy that sends nothing, in the new folder of --cell. Any other restored cell sends.",
)


@click.command("backup")
@cell_option
@click.argument("out", type=_FOLDER, required=False)
@click.option(
    "--keys",
    "keys_file",
    type=_FILE,
    help="File for the secrets of the cell, in another place than the data.",
)
@click.option(
    "--into", type=_FOLDER, help="Instead of OUT: add a backup to this folder, and delete old ones."
)
@click.option(
    "--keep-days",
    type=click.IntRange(min=1, max=36_500),
    help=f"With --into: delete backups that are older.  [default: {series.KEEP_DAYS}]",
)
@click.option("--verify", is_flag=True, help="Check the backup in OUT instead, with --keys also its seal.")
def backup(
    folder: Path,
    out: Path | None,
    keys_file: Path | None,
    *,
    into: Path | None,
    keep_days: int | None,
    verify: bool,
) -> None:
    """Write the state of the running cell at one point in time into OUT, a folder that does not exist yet.

    Without OUT or --into, only write the copy of its secrets. For regular backups, see offsite setup.
    """
    display = Display()
    if into is not None:
        if out is not None or verify:
            raise OperatorError(
                "Name either OUT or --into FOLDER. --verify checks one backup: name it as OUT."
            )
        out = _choose_next_folder(into, keys_file)
    elif keep_days is not None:
        raise OperatorError("--keep-days belongs to --into FOLDER.")
    if out is None:
        _copy_secrets(require_cell(folder), keys_file, display)
        return
    if verify:
        found = cell_backup.verify(out, keys_file=keys_file)
        sealed = "and its seal holds" if keys_file else "its seal was not looked at: name --keys"
        display.print(f"{out} is complete, {sealed}.")
        if keys_file is not None:
            nameless.warn(found, keys_file, display)
    elif keys_file is None:
        raise OperatorError(
            "Name a file for the cell's secrets: --keys FILE. The backup cannot be restored without them."
        )
    else:
        found = _make_backup(require_cell(folder), out, keys_file, display, is_regular=into is not None)
    _show_manifest(found, display)
    if keys_file is not None:
        _warn_of_void_votes(found, keys_file, display)
    if into is not None:
        _prune(require_cell(folder), into, display, days=keep_days or series.KEEP_DAYS)


@click.command("restore")
@cell_option
@click.argument("out", type=_FOLDER, required=False)
@click.option("--keys", "keys_file", type=_FILE, help="File with the secrets of the backup.")
@click.option("--replace", is_flag=True, help="Delete the current data of the cell.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option(
    "--after-database",
    is_flag=True,
    help="Complete a restore after DATABASE_URL was restored with other tools.",
)
@trial_option
def restore(
    folder: Path,
    out: Path | None,
    keys_file: Path | None,
    *,
    replace: bool,
    yes: bool,
    after_database: bool,
    is_trial: bool,
) -> None:
    """Restore a backup into an empty cell; ./qiaotou up starts it.

    Without OUT, only put back the lost secrets of a cell that has its data.
    """
    if is_trial and (after_database or out is None):
        raise OperatorError(
            "--trial needs a backup: ./qiaotou restore OUT --keys FILE --trial --cell FOLDER."
        )
    cell, display = Cell(folder), Display()
    if after_database:
        check_all_stopped(cell, "A restore")
        with cell.locked("cell"):
            _show_rollback_result(cell_restore.finish_external_restore(cell, display), display)
        display.warning(_SENDS, _SENDS_ZH)
        return
    if keys_file is None:
        raise OperatorError("Name the backup and its keys: ./qiaotou restore OUT --keys FILE.")
    if out is None:
        with cell.locked("cell"):
            cell_restore.restore_secrets_only(cell, keys_file)
        display.print(
            f"{cell.folder} has its secrets again. Start the cell with {format_up_command(folder)}."
        )
        return
    restore_backup(folder, out, keys_file, replace=replace, yes=yes, is_trial=is_trial)


def restore_backup(
    folder: Path, out: Path, keys_file: Path, *, replace: bool, yes: bool, is_trial: bool
) -> None:
    """Restore the backup in `out` into the cell in `folder`, and say what was done. Raises: OperatorError."""
    cell, display = Cell(folder), Display()
    trial.check_folder(cell, is_trial=is_trial)
    if is_trial:
        # First, so that an interrupted restore leaves no cell that sends.
        trial.mark(cell)
    with trial.hide_live_settings(is_trial=is_trial):
        _restore(cell, out, keys_file, display, replace=replace, yes=yes)
    if is_trial:
        _show_trial_steps(folder, display)
        return
    display.warning(
        f"{_SENDS} A copy that is restored with --trial sends none.",
        f"{_SENDS_ZH}用 --trial 恢复的演练副本不会发。",
    )
    display.print(
        f"Start the cell with {format_up_command(folder)}.", f"请启动系统：{format_up_command(folder)}"
    )
    display.print(
        "Then close the accounts again that were closed since, and announce the lost period.",
        "然后把备份之后停用的账号重新停用，并公告哪段时间的内容丢失了。",
    )


def _show_trial_steps(folder: Path, display: Display) -> None:
    this_cell, link = format_cell_option(folder), folder / "elsewhere"
    folders = [str(each.resolve()) for each in (link, folder) if each.exists()]
    display.warning(
        f"{trial.NOTICE} Running secret votes are void in it, and only in it. Start it:",
        "这是演练副本，不发消息，也不做备份。请这样启动：",
    )
    display.command(f"./qiaotou up --detach{this_cell}")
    display.print(
        "It holds personal data that later erasures do not reach. When you have looked, delete it:",
        "副本里有居民信息，看完请删除：",
    )
    display.command(f"./qiaotou down{this_cell} && rm -rf {shlex.join(folders)}")


def _restore(cell: Cell, out: Path, keys_file: Path, display: Display, *, replace: bool, yes: bool) -> None:
    if replace:
        # Before anything is deleted.
        check_outside_data_folders(cell, out, keys_file)
        found, _ = cell_restore.check_backup(cell, out, keys_file)
        nameless.warn(found, keys_file, display)
        if not cell.is_trial:
            _warn_of_void_votes(found, keys_file, display, cell)
        if not yes:
            began = f"{found.began_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}"
            confirm(
                f"All data in {cell.folder} will be deleted and replaced by the backup of "
                f"{began} (Beijing time). Everything entered since then will be lost. Continue?",
                f"{cell.folder} 里的全部数据将被删除，换成 {began}（北京时间）的备份，"
                "此后录入的内容都会丢失。要继续，请输入“是”或 y；直接回车是取消。",
            )
    with cell.locked("cell"):
        # Going back in time must not bring back a setting that was removed, such as one that deletes media.
        own_settings = settings.load_saved(cell) if replace and _is_own_backup(cell, found) else None
        latest_secrets = None if own_settings is None else cell.secrets()
        if replace:
            # Who was deleted must not come back with the backup.
            left = period_keys.read_if_exists(cell)
            delete_data(cell, keep_graphs=own_settings is not None)
            cell.reset_identity()
            period_keys.restore_from(cell, left)
        restored = cell_restore.Restore(Cell(cell.folder), display).run(out, keys_file)
        if own_settings is not None:
            settings.keep_only(cell, own_settings)
    _show_manifest(restored.manifest, display)
    _show_rollback_result(restored.rolled_back, display)
    if restored.without_file:
        display.error(f"{restored.without_file} uploads have no file: the backup does not contain them.")
    if not cell.is_trial:
        _warn_of_changed_access(cell, latest_secrets or keys.read(keys_file).secrets, display)


def _warn_of_changed_access(cell: Cell, latest_secrets: dict[str, str], display: Display) -> None:
    latest, restored = map(keys.select_department_passwords, (latest_secrets, cell.secrets()))
    if codes := sorted({code for code, _ in latest.items() ^ restored.items()}):
        display.warning(
            f"The access of {', '.join(codes)} was changed after this backup, and is now as it was then. "
            "Repeat ./qiaotou department rotate, add or remove, and hand out the new settings files.",
            f"{'、'.join(codes)} 的接入在这次备份之后改过，现已回到当时的样子。"
            "请重做 ./qiaotou department rotate、add 或 remove，再把新的设置文件交给对方。",
        )


def _is_own_backup(cell: Cell, backup: Manifest) -> bool:
    """Return whether this cell made the backup, and is still intact."""
    try:
        return (
            backup.is_sealed_by(cell.secrets().get(keys.SEAL, "")) and not get_restore_marker(cell).exists()
        )
    except LostSecretsError:
        return False


def _make_backup(cell: Cell, out: Path, keys_file: Path, display: Display, *, is_regular: bool) -> Manifest:
    # It would replace the live cell's keys, and delete its old backups.
    cell.refuse_if_trial("makes no backups")
    interrupt_on_sigterm()
    is_new = not keys_file.exists()
    made = cell_backup.Backup(cell, display).make(out, keys_file, is_regular=is_regular)
    if is_new:
        display.print(f"{keys_file} did not exist, and is a new copy of the cell's secrets.")
    display.print(f"Store {keys_file} in another place than {out}: together they reveal all personal data.")
    return made


def _choose_next_folder(into: Path, keys_file: Path | None) -> Path:
    if keys_file is not None and keys_file.resolve().is_relative_to(into.resolve()):
        raise OperatorError(f"The keys must not be stored with the data: name a file outside of {into}.")
    return series.name_next_folder(into, now=datetime.now(UTC))


def _prune(cell: Cell, into: Path, display: Display, *, days: int) -> None:
    with cell.locked("backup"):
        old = series.prune(
            into, keep=timedelta(days=days), seal=cell.secret(keys.SEAL), now=datetime.now(UTC)
        )
    for each in old:
        display.print(f"Deleted {each}, which was older than {days} days.")


def _copy_secrets(cell: Cell, keys_file: Path | None, display: Display) -> None:
    cell.refuse_if_trial("makes no backups")
    if keys_file is None:
        raise OperatorError("Name a new folder for the backup, and a file for the secrets: OUT --keys FILE.")
    if not cell.secrets():
        raise OperatorError(f"{cell.folder} has no secrets yet. ./qiaotou up starts a cell.")
    keys.write(keys.collect_from_cell(cell), keys_file)
    display.print(f"{keys_file} holds the secrets of {cell.folder}. Keep it in another place.")


def check_outside_data_folders(cell: Cell, *paths: Path) -> None:
    """Check that `--replace` would not delete any of these paths. Raises: OperatorError."""
    for path in paths:
        if any(path.resolve().is_relative_to(each.resolve()) for each in list_data_folders(cell)):
            raise OperatorError(f"{path} would be deleted by --replace. Copy it to another place first.")


def _show_manifest(found: Manifest, display: Display) -> None:
    rows = [
        (name, f"{each.size_bytes / _MIB:.1f} MiB", each.sha256[:16])
        for name, each in sorted(found.files.items())
    ]
    ended = f"{found.ended_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M:%S} (Beijing time)"
    display.table(f"{found.cell}, {ended}", ("file", "size", "SHA-256"), rows)


def _warn_of_void_votes(found: Manifest, keys_file: Path, display: Display, cell: Cell | None = None) -> None:
    if vote_keys.lacks_ballots(found, keys_file, cell):
        display.warning(
            f"What opens this backup's secret ballots is not beside {keys_file}. A restore without it makes "
            "the secret votes void that were running.",
            "密钥文件旁没有这次备份里无记名选票的密钥。缺了它，恢复后当时正在进行的无记名投票会作废。",
        )


def _show_rollback_result(done: RollbackResult, display: Display) -> None:
    sent = ", ".join(f"{number} of {service}" for service, number in done.sent_again.items() if number)
    display.print(f"The cell has started epoch {done.epoch}, by which its clients notice the restore.")
    display.print(
        f"Events that are sent again: {sent or 'none'}. Sessions that were ended: {done.sessions}.",
        "数据已恢复，所有人都要重新登录。",
    )
