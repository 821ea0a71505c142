"""`./qiaotou offsite`: backups to another machine."""

import os
import shlex
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import groupby
from pathlib import Path
from typing import Any

import click
from msgspec.structs import replace
from rich.markup import escape

from chassis.local_time import SHANGHAI, to_local_day
from ops.cell import Cell
from ops.commands.common import (
    cell_option,
    format_cell_option,
    format_up_command,
    interrupt_on_sigterm,
    require_cell,
)
from ops.commands.recovery import check_outside_data_folders, restore_backup, trial_option
from ops.errors import OperatorError
from ops.offsite import snapshots, target, upload
from ops.offsite.check import check
from ops.offsite.download import download_backup
from ops.offsite.restic import S3Access
from ops.offsite.setup import set_up
from ops.offsite.target import Connection, Target
from ops.recovery import trial
from ops.recovery.restore import check_cell_is_empty
from ops.runtime import offsite_schedule
from ops.runtime.display import Display
from ops.runtime.supervision import Supervisor
from ops.servers import debian
from ops.servers.servers import Servers

_ssh_key_option = click.option(
    "--ssh-key",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="A private key without a passphrase; by default those in ~/.ssh.",
)
_scratch_option = click.option(
    "--scratch",
    type=click.Path(exists=True, file_okay=False, writable=True, resolve_path=True, path_type=Path),
    help="A folder with room for a whole backup; by default the cell's.",
)


def _add_source_options[F: Callable[..., Any]](function: F) -> F:
    """Add the options by which a new machine finds the backups."""
    keys = click.option("--keys", metavar="PLACE", help="The place of the keys; by default this cell's.")
    repository = click.option(
        "--repository", help="The address of the repository, if it or its S3 key has changed."
    )
    return cell_option(keys(repository(_ssh_key_option(function))))


@click.group("offsite")
def commands() -> None:
    """Back up to another machine every 15 minutes, and restore from there."""
    interrupt_on_sigterm(hangup=True)


@commands.command()
@cell_option
@click.argument("repository")
@click.option(
    "--keys",
    metavar="PLACE",
    required=True,
    help="A mounted or SFTP folder for keys and restic's password, which keeps no old versions.",
)
@_ssh_key_option
@click.option("--s3-option", "s3_options", multiple=True, help="Such as region=NAME or bucket-lookup=dns.")
@click.option("--take-over", is_flag=True, help="Continue the backups from which this cell was restored.")
def setup(
    folder: Path,
    repository: str,
    keys: str,
    *,
    ssh_key: Path | None,
    s3_options: tuple[str, ...],
    take_over: bool,
) -> None:
    """Make the first backup, and let the running cell make the others.

    REPOSITORY is /FOLDER, sftp://USER@HOST:PORT/FOLDER or s3:https://HOST/BUCKET. For S3, set
    AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for this command; --take-over finds them with the keys.
    """
    cell, display = require_cell(folder), Display()
    cell.refuse_if_trial("makes no backups")
    if Servers(cell).postgres is None:
        raise OperatorError(
            "Off-site backups copy a cell's own PostgreSQL. For DATABASE_URL and for containers, see "
            "docs/operator/backup.md."
        )
    supervisor = Supervisor(cell)
    if offsite_schedule.NAME not in supervisor.processes():
        upgrade = f"./qiaotou upgrade{format_cell_option(folder)}"
        step = upgrade if supervisor.is_running() else format_up_command(folder)
        raise OperatorError(f"The cell has to run this version first: {step}.")
    wanted = Target(
        keys=keys,
        repository=repository,
        ssh_key=_read_ssh_key(ssh_key),
        s3=_read_s3_access(repository, s3_options),
    )
    with display.stage("Preparing the repository and the place of the keys"):
        debian.install_restic()
        warnings = set_up(cell, wanted, take_over=take_over, s3_options=s3_options)
    for each in warnings:
        display.warning(each)
    try:
        upload.back_up(cell, display)
    finally:
        supervisor.launch([offsite_schedule.NAME])
    display.print(
        "The cell now backs up every 15 minutes. Keep no copies or snapshots of the place of the keys.\n"
        f"Try a restore: ./qiaotou offsite check{escape(format_cell_option(folder))}",
        "此后每15分钟自动备份一次。存放密钥的地方不要留副本或快照。请用上面的命令试恢复一遍。",
    )
    _show_recovery_command(target.load(cell), ssh_key, display)


def _show_recovery_command(saved: Target, ssh_key: Path | None, display: Display) -> None:
    arguments = ["--keys", saved.keys]
    if saved.ssh_key:
        arguments += ["--ssh-key", str(ssh_key.resolve()) if ssh_key else "FILE"]
    display.print(
        "Write this down away from the machine; it brings the cell back on another one:",
        "请抄下这条命令，不要只存在这台机器上；服务器坏了，凭它在另一台上恢复：",
    )
    display.command(f"./qiaotou offsite restore {shlex.join(arguments)}")
    if saved.ssh_key:
        display.print(
            "That machine needs this SSH key, or another that the servers accept.",
            "那台机器上要有这把 SSH 私钥，或对方服务器接受的另一把。",
        )


@commands.command()
@cell_option
def backup(folder: Path) -> None:
    """Make a backup now."""
    display = Display()
    upload.back_up(require_cell(folder), display)
    display.print("The backup is complete.")


@commands.command("list")
@_add_source_options
def list_(folder: Path, keys: str | None, repository: str | None, ssh_key: Path | None) -> None:
    """Show the backups of each day."""
    with _connect_to_source(folder, keys=keys, repository=repository, ssh_key=ssh_key) as connection:
        known = connection.open_repository().list_snapshots()
    rows = [
        (f"{day:%Y-%m-%d}", f"{day:%A}", " ".join(f"{each.time.astimezone(SHANGHAI):%H:%M}" for each in made))
        for day, made in groupby(known, key=lambda each: to_local_day(each.time))
    ]
    display = Display()
    display.print(escape(f"Repository  {connection.target.repository}\nKeys        {connection.target.keys}"))
    display.table(f"Backups: {len(known)}", ("date", "day", "Beijing time"), rows)


@commands.command("check")
@cell_option
@_scratch_option
def check_(folder: Path, scratch: Path | None) -> None:
    """Restore the latest backup into a scratch cell, check it, and delete that cell."""
    cell, display = require_cell(folder), Display()
    found = check(cell, display, scratch=scratch or cell.folder)
    display.print(
        f"The backup of {found.snapshot} can be restored.\nCases: {found.cases}. Names: {found.names}. "
        f"Uploaded files: {found.files}. Ballots of running secret votes: {found.ballots}."
    )
    if found.gone:
        display.warning(f"Uploaded files that neither the backup nor the live cell has: {found.gone}.")


@commands.command()
@_add_source_options
@click.option(
    "--at", "when", help="2027-03-02, '2027-03-02 14:30', yesterday, tuesday or 上周二; else the latest."
)
@click.option("--replace", "replaces", is_flag=True, help="Delete the current data of the cell.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@_scratch_option
@trial_option
def restore(
    folder: Path,
    *,
    keys: str | None,
    repository: str | None,
    ssh_key: Path | None,
    when: str | None,
    scratch: Path | None,
    replaces: bool,
    yes: bool,
    is_trial: bool,
) -> None:
    """Restore a backup into an empty cell. A new machine needs only --keys."""
    display = Display()
    with _connect_to_source(folder, keys=keys, repository=repository, ssh_key=ssh_key) as connection:
        cell = Cell(folder)
        trial.check_folder(cell, is_trial=is_trial)
        check_outside_data_folders(cell, scratch or cell.folder)
        if not replaces:
            check_cell_is_empty(cell)
        with download_backup(
            cell, connection, display, when=when, scratch=scratch or cell.folder, is_trial=is_trial
        ) as found:
            restore_backup(
                folder, found.folder, found.keys_file, replace=replaces, yes=yes, is_trial=is_trial
            )
        if not is_trial and not offsite_schedule.get_target_file(cell).exists():
            _show_take_over(folder, connection, ssh_key, display)


def _show_take_over(folder: Path, connection: Connection, ssh_key: Path | None, display: Display) -> None:
    """Print the command by which a restored cell continues the backups, in any terminal and folder."""
    used = connection.target
    arguments = [used.repository, "--keys", str(connection.key_place), "--take-over"]
    arguments += ["--ssh-key", str(ssh_key.resolve())] if ssh_key else []
    display.warning(
        "This cell makes no backups yet. If it is the live one from now on, start it and run:",
        "这个系统还不会备份。今后以它为正式系统的，请启动后运行：",
    )
    display.command(f"./qiaotou offsite setup {shlex.join(arguments)}{format_cell_option(folder.absolute())}")
    if used.s3 != connection.read_pointer(connection.folder).s3:
        display.warning("The bucket's key is new: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY there too.")


@commands.command()
@cell_option
@click.option(
    "--keep-days",
    type=click.IntRange(0, snapshots.KEEP_DAYS),
    default=snapshots.KEEP_DAYS,
    help="Delete the backups that are older, this once. The two newest always stay.",
)
def thin(folder: Path, keep_days: int) -> None:
    """Make room in the repository, even if it is full."""
    display = Display()
    with display.stage("Thinning out old backups"):
        number = upload.thin(require_cell(folder), keep_days=keep_days)
    display.print(f"Backups that were deleted: {number}.")


@commands.command()
@cell_option
def stop(folder: Path) -> None:
    """Make no more off-site backups. Those that exist stay."""
    cell = require_cell(folder)
    known, supervisor = target.load(cell), Supervisor(cell)
    if supervisor.is_running():
        supervisor.stop([offsite_schedule.NAME])
    with cell.locked("backup"):
        offsite_schedule.get_target_file(cell).unlink()
        offsite_schedule.get_record_file(cell).unlink(missing_ok=True)
    Display().warning(
        f"This cell no longer backs up. Unless another has taken over, delete {known.repository} and "
        f"{known.keys} within {snapshots.KEEP_DAYS} days: erasures no longer reach them."
    )


@contextmanager
def _connect_to_source(
    folder: Path, *, keys: str | None, repository: str | None, ssh_key: Path | None
) -> Iterator[Connection]:
    """Connect to the backups that the options name, or else to the cell's own."""
    if keys is None and not (Cell.exists(folder) and offsite_schedule.get_target_file(Cell(folder)).exists()):
        raise OperatorError(
            f"Off-site backups are not set up in {folder}. Begin with ./qiaotou offsite setup REPOSITORY "
            "--keys PLACE.\n"
            "  Are there backups already? Name the place of the keys, as it was given to offsite setup: "
            "--keys PLACE.\n"
            "  这里还没有设置备份，请先运行 ./qiaotou offsite setup。"
            "要用已有的备份，请加上 --keys 存放密钥的地址。"
        )
    known = target.load(Cell(folder)) if keys is None else Target(keys=keys)
    debian.install_restic()
    with target.connect(replace(known, ssh_key=_read_ssh_key(ssh_key) or known.ssh_key)) as connection:
        connection.discover()
        if repository is not None:
            saved = connection.target.s3
            s3 = _read_s3_access(repository, saved.options if saved else ()) or saved
            connection.target = replace(connection.target, repository=repository, s3=s3)
        yield connection


def _read_s3_access(repository: str, options: tuple[str, ...]) -> S3Access | None:
    key_id, secret = os.environ.get("AWS_ACCESS_KEY_ID"), os.environ.get("AWS_SECRET_ACCESS_KEY")
    return S3Access(key_id, secret, options) if repository.startswith("s3:") and key_id and secret else None


def _read_ssh_key(ssh_key: Path | None) -> str:
    if ssh_key is None:
        return ""
    text = ssh_key.read_text(encoding="ascii", errors="replace")
    if "PRIVATE KEY" not in text:
        raise OperatorError(f"{ssh_key} is not a private SSH key. Name the file without .pub.")
    return text
