"""`./qiaotou restore`: finds the backup, and settles whether it becomes the live cell or a copy."""

import shlex
import sys
from pathlib import Path

import click

from ops import settings
from ops.backup import local, target
from ops.backup.download import download_backup
from ops.backup.setup import set_up
from ops.backup.target import KEYS, Connection
from ops.cell import Cell
from ops.cell_file import read_last_environment
from ops.commands.backup_source import add_source_options, connect_to_source, scratch_option
from ops.commands.common import (
    cell_option,
    format_cell_option,
    format_up_command,
    interrupt_on_sigterm,
    is_confirmed,
)
from ops.commands.restore_data import (
    check_outside_data_folders,
    read_seal,
    restore_data,
    show_rollback_result,
)
from ops.errors import OperatorError
from ops.recovery import keys, manifest, trial
from ops.recovery import restore as cell_restore
from ops.runtime.backup_schedule import get_target_file
from ops.runtime.display import Display
from ops.runtime.hosts import check_all_stopped


@click.command("restore")
@cell_option
@click.argument("out", type=click.Path(file_okay=False, path_type=Path), required=False)
@add_source_options
@click.option(
    "--at", "when", help="2027-03-02, '2027-03-02 14:30', yesterday, tuesday or 上周二; else the latest."
)
@click.option(
    "--live/--trial",
    "is_live",
    default=None,
    help="The district's live cell, or a copy that sends nothing. Without an answer it is a copy, unless a "
    "live cell replaces itself.",
)
@click.option("--replace", is_flag=True, help="Delete the current data of the cell.")
@click.option("--yes", is_flag=True, help="Ask no questions.")
@scratch_option
@click.option(
    "--after-database",
    is_flag=True,
    help="Complete a restore after DATABASE_URL was restored with other tools.",
)
def restore(
    folder: Path,
    out: Path | None,
    *,
    keys: str | None,
    repository: str | None,
    ssh_key: Path | None,
    when: str | None,
    scratch: Path | None,
    is_live: bool | None,
    replace: bool,
    yes: bool,
    after_database: bool,
) -> None:
    """Restore a backup; ./qiaotou up then starts the cell. A new machine needs --live and --keys.

    If --keys names a file, only put back the lost secrets of a cell that has its data. With OUT, restore
    the full copy that a release up to 0.5.0 wrote into that folder.
    """
    interrupt_on_sigterm(hangup=True)
    cell = Cell(folder)
    display = Display()
    if after_database or (out is None and keys and Path(keys).is_file()):
        if is_live is False:
            raise OperatorError(
                "A copy needs a backup: ./qiaotou restore --trial --keys PLACE --cell FOLDER."
            )
        _complete(cell, display, Path(keys) if keys and not after_database else None, is_live=bool(is_live))
        return
    job = _Restoration(cell, display, replace=replace, yes=yes)
    if out is not None:
        if keys is None:
            raise OperatorError("Name the keys of this backup: ./qiaotou restore OUT --keys FILE.")
        job.choose_kind(Path(keys), is_live=is_live)
        job.run(out, Path(keys), source=[str(out.resolve()), "--keys", str(Path(keys).resolve())])
    else:
        with connect_to_source(folder, keys=keys, repository=repository, ssh_key=ssh_key) as connection:
            connection.fetch(connection.folder, KEYS)
            is_displaced = target.is_displaced(cell, connection)
            job.choose_kind(
                connection.folder / KEYS, is_live=is_live, is_own=keys is None, is_displaced=is_displaced
            )
            source = ["--keys", str(connection.key_place)]
            source += ["--repository", repository] if repository else []
            source += ["--ssh-key", str(ssh_key.resolve())] if ssh_key else []
            job.run_from(connection, when=when, scratch=scratch or cell.folder, source=source)
    job.show_next_steps()


def _complete(cell: Cell, display: Display, keys_file: Path | None, *, is_live: bool) -> None:
    """Put back the secrets in `keys_file`, or else finish the restore of the operator's own database."""
    if keys_file is not None:
        with cell.locked("cell"):
            cell_restore.restore_secrets_only(cell, keys_file)
        display.print(f"{cell.folder} has its secrets again. Start it with {format_up_command(cell.folder)}.")
        return
    if not (is_live or read_last_environment(cell.folder)):
        raise OperatorError(
            "No cell has run in this folder, and one on a PostgreSQL of your own cannot be a copy: it sends "
            "real messages. If this is the district's live cell from now on, add --live."
        )
    check_all_stopped(cell, "A restore")
    with cell.locked("cell"):
        show_rollback_result(cell_restore.finish_external_restore(cell, display), display)


def _are_own_keys(cell: Cell, keys_file: Path) -> bool:
    """Return whether a file of keys has the secret with which this cell seals its backups."""
    return read_seal(cell) == keys.read(keys_file).secrets.get(keys.SEAL)


class _Restoration:
    """One restore into a cell, with its questions and what it reports. Its methods raise OperatorError."""

    def __init__(self, cell: Cell, display: Display, *, replace: bool, yes: bool) -> None:
        self._cell = cell
        self._display = display
        self._replace = replace
        self._yes = yes
        self._is_trial = True

    def choose_kind(
        self, keys_file: Path, *, is_live: bool | None, is_own: bool = False, is_displaced: bool = False
    ) -> None:
        """Settle whether the result is the live cell or a copy, and check that the folder can take it.

        `is_live` is None if the operator gave neither --live nor --trial. A cell in use that restores its own
        backup then stays live. Any other becomes a copy, unless the operator says otherwise when asked.
        `is_own` says that the backups are known to be this cell's; `is_displaced`, that another cell has
        taken them over.
        """
        cell = self._cell
        if is_live is None and not cell.is_trial:
            is_in_use = (cell.has_data() or cell.known_mode is not None) and not is_displaced
            is_live = is_in_use and (is_own or _are_own_keys(cell, keys_file))
            if not is_live and not self._yes and sys.stdin.isatty():
                is_live = is_confirmed(
                    "Is this the district's live cell from now on? If not, it is a copy that sends nothing.",
                    "今后以它为正式系统吗？输入“是”，它启动后会发出真实的消息；直接回车，恢复成不发消息的演练副本。",
                )
        self._is_trial = not is_live
        if self._is_trial and settings.is_in_container():
            raise OperatorError(
                "If these containers are the district's live cell from now on, add --live. A copy in them "
                "would send, because of their .env files: for a copy, run ./qiaotou restore outside them."
            )
        trial.check_folder(cell, is_trial=self._is_trial)
        if not self._replace:
            cell_restore.check_cell_is_empty(cell)

    def run_from(self, connection: Connection, *, when: str | None, scratch: Path, source: list[str]) -> None:
        """Restore a backup of a repository. A live cell then continues that repository's backups."""
        cell = self._cell
        original = local.find_cell(connection)
        check_outside_data_folders(cell, scratch)
        with download_backup(
            cell, connection, self._display, when=when, scratch=scratch, is_trial=self._is_trial
        ) as found:
            self.run(found.folder, found.keys_file, source=source, original=original)
        # A copy makes no backups, and those in a cell's own folder are never taken over.
        if self._is_trial or original:
            return
        if not get_target_file(cell).exists() or target.is_displaced(cell, connection):
            self._take_over(connection)

    def run(self, out: Path, keys_file: Path, *, source: list[str], original: Path | None = None) -> None:
        """Restore the backup in `out`.

        `source` has the arguments by which `restore` finds this backup again. `original` is the folder of the
        cell that made a local backup; the media are taken from there.
        """
        if self._is_trial:
            # A mistyped path or the wrong keys must not turn an empty folder into a copy for good.
            found = manifest.read(out)
            keys.read(keys_file).for_backup(found).check(found)
            # First, so that an interrupted restore leaves no cell that sends.
            self._mark_as_trial(source, original)
        with trial.hide_live_settings(is_trial=self._is_trial):
            restore_data(
                self._cell,
                out,
                keys_file,
                self._display,
                replace=self._replace,
                yes=self._yes,
                live_media=original and Cell(original).media,
            )
        if self._is_trial:
            # Mark it again: the saved command names the data folders, which the restore has just created.
            self._mark_as_trial(source, original)

    def show_next_steps(self) -> None:
        """Say how to start the cell and, last, whether it is a copy."""
        folder, display = self._cell.folder, self._display
        if not self._is_trial:
            start = format_up_command(folder)
            display.print(f"This is the live cell. Start it with {start}.", f"这是正式系统，请启动：{start}")
            return
        display.print(
            "Start the copy. Running secret votes are void in it, and only in it:", "请这样启动副本："
        )
        display.command(f"./qiaotou up --detach{format_cell_option(folder)}")
        display.print(
            "It holds personal data that later erasures do not reach. When you have looked, delete it:",
            "副本里有居民信息，看完请删除：",
        )
        display.command(self._format_deletion())
        trial.show_notice(self._cell, display)

    def _mark_as_trial(self, source: list[str], original: Path | None) -> None:
        """Mark the cell as a trial copy, and save the command that would restore the live cell instead."""
        if original:
            command = f"./qiaotou restore --replace{format_cell_option(original)}"
        else:
            restore_live = f"./qiaotou restore --live {shlex.join(source)}"
            command = f"{self._format_deletion()} && {restore_live}{format_cell_option(self._cell.folder)}"
        trial.mark(self._cell, live_command=command)

    def _take_over(self, connection: Connection) -> None:
        """Make this cell the one that writes these backups. If that fails, only warn."""
        try:
            with self._display.stage("Taking over the backups"):
                set_up(self._cell, connection.target, take_over=True)
        except OperatorError as error:
            places = shlex.join([connection.target.repository, "--keys", str(connection.key_place)])
            command = f"./qiaotou backup setup {places} --take-over{format_cell_option(self._cell.folder)}"
            self._display.warning(
                f"{error}\nThis cell backs up only to its own disk until you have run: {command}",
                f"没能接管原来的备份，目前只备份到本机硬盘。请排除上面的原因，启动后运行：{command}",
            )

    def _format_deletion(self) -> str:
        """Return the command that stops and deletes the cell, with any data behind its link `elsewhere`."""
        folder = self._cell.folder
        folders = [str(each.resolve()) for each in (folder / "elsewhere", folder) if each.exists()]
        return f"./qiaotou down{format_cell_option(folder)} && rm -rf {shlex.join(folders)}"
