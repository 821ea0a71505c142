"""`./qiaotou backup`: makes, lists and checks backups, and says where they go."""

import shlex
from itertools import groupby
from pathlib import Path

import click
from rich.markup import escape

from chassis.local_time import SHANGHAI, to_local_day
from gateway.backup_records import OFFSITE
from ops import settings
from ops.backup import snapshots, target, upload
from ops.backup.check import check
from ops.backup.setup import set_up
from ops.backup.staging import find_server
from ops.backup.target import Target
from ops.commands.backup_source import (
    add_source_options,
    connect_to_source,
    read_s3_access,
    read_ssh_key,
    scratch_option,
    ssh_key_option,
)
from ops.commands.common import (
    cell_option,
    format_cell_option,
    format_up_command,
    interrupt_on_sigterm,
    is_help,
    require_cell,
)
from ops.errors import OperatorError
from ops.recovery import keys as cell_keys
from ops.runtime import backup_schedule
from ops.runtime.display import Display
from ops.runtime.supervision import Supervisor
from ops.servers import composed, debian


@click.group("backup", invoke_without_command=True)
@cell_option
@click.option(
    "--keys",
    "keys_file",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Only write a copy of the cell's secrets into this file.",
)
@click.pass_context
def commands(context: click.Context, folder: Path, keys_file: Path | None) -> None:
    """Make a backup now. A district's cell makes one every 15 minutes by itself."""
    if is_help(context):
        return
    interrupt_on_sigterm(hangup=True)
    context.obj, display = folder, Display()
    if keys_file is None:
        composed.check_backups_are_mounted(folder)
    if context.invoked_subcommand is not None:
        return
    cell = require_cell(folder)
    if keys_file is None:
        upload.back_up(cell, display)
        display.print("The backup is complete.")
        return
    cell.refuse_if_trial("makes no backups")
    if not cell.secrets.read_all():
        raise OperatorError(f"{cell.folder} has no secrets yet. ./qiaotou up starts a cell.")
    cell_keys.write(cell_keys.collect_from_cell(cell), keys_file)
    display.print(f"{keys_file} holds the secrets of {cell.folder}. Keep it in another place.")


@commands.command()
@click.argument("repository")
@click.option(
    "--keys",
    metavar="PLACE",
    required=True,
    help="A mounted or SFTP folder for keys and restic's password, which keeps no old versions.",
)
@ssh_key_option
@click.option("--s3-option", "s3_options", multiple=True, help="Such as region=NAME or bucket-lookup=dns.")
@click.option("--take-over", is_flag=True, help="Continue the backups of the cell that this one replaces.")
@click.pass_obj
def setup(
    folder: Path,
    repository: str,
    keys: str,
    *,
    ssh_key: Path | None,
    s3_options: tuple[str, ...],
    take_over: bool,
) -> None:
    """Send the backups to another machine, with the media, and make the first one.

    REPOSITORY is /FOLDER, sftp://USER@HOST:PORT/FOLDER or s3:https://HOST/BUCKET. For S3, set
    AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for this command; --take-over finds them with the keys.
    """
    cell = require_cell(folder)
    display = Display()
    cell.refuse_if_trial("makes no backups")
    find_server(cell)
    supervisor = Supervisor(cell)
    is_container = settings.is_in_container()
    if not is_container and backup_schedule.NAME not in supervisor.processes():
        upgrade = f"./qiaotou upgrade{format_cell_option(folder)}"
        step = upgrade if supervisor.is_running() else format_up_command(folder)
        raise OperatorError(f"The cell has to run this version first: {step}.")
    wanted = Target(
        keys=keys,
        repository=repository,
        ssh_key=read_ssh_key(ssh_key),
        s3=read_s3_access(repository, s3_options),
    )
    with display.stage("Preparing the repository and the place of the keys"):
        debian.install_restic()
        warnings = set_up(cell, wanted, take_over=take_over, s3_options=s3_options)
    for each in warnings:
        display.warning(each)
    try:
        upload.back_up(cell, display)
    finally:
        if not is_container:
            supervisor.launch([backup_schedule.NAME])
    display.print(
        "The cell backs up there every 15 minutes. Keep no copies or snapshots of the place of the keys.\n"
        f"Try a restore: ./qiaotou backup check{escape(format_cell_option(folder))}",
        "此后每15分钟自动备份一次。存放密钥的地方不要留副本或快照。请用上面的命令试恢复一遍。",
    )
    _show_recovery_command(target.load(cell), ssh_key, display)


def _show_recovery_command(saved: Target, ssh_key: Path | None, display: Display) -> None:
    command = "./qiaotou restore"
    key = shlex.quote(str(ssh_key.resolve())) if ssh_key else "FILE"
    if settings.is_in_container():
        command, key = "docker compose run --rm -T restore", "/dev/stdin < FILE"
    options = f"--live --keys {shlex.quote(saved.keys)}" + (f" --ssh-key {key}" if saved.ssh_key else "")
    display.print(
        "Write this down away from the machine; it brings the cell back on another one:",
        "请抄下这条命令，不要只存在这台机器上；服务器坏了，凭它在另一台上恢复：",
    )
    display.command(f"{command} {options}")
    if saved.ssh_key:
        display.print(
            "That machine needs this SSH key, or another that the servers accept.",
            "那台机器上要有这把 SSH 私钥，或对方服务器接受的另一把。",
        )


@commands.command("list")
@add_source_options
@click.pass_obj
def list_(folder: Path, keys: str | None, repository: str | None, ssh_key: Path | None) -> None:
    """Show the backups of each day."""
    with connect_to_source(folder, keys=keys, repository=repository, ssh_key=ssh_key) as connection:
        known = connection.open_repository().list_snapshots()
    rows = [
        (f"{day:%Y-%m-%d}", f"{day:%A}", " ".join(f"{each.time.astimezone(SHANGHAI):%H:%M}" for each in made))
        for day, made in groupby(known, key=lambda each: to_local_day(each.time))
    ]
    display = Display()
    display.print(escape(f"Repository  {connection.target.repository}\nKeys        {connection.target.keys}"))
    display.table(f"Backups: {len(known)}", ("date", "day", "Beijing time"), rows)


@commands.command("check")
@scratch_option
@click.pass_obj
def check_(folder: Path, scratch: Path | None) -> None:
    """Restore the latest backup into a scratch cell, check it, and delete that cell."""
    cell = require_cell(folder)
    display = Display()
    found = check(cell, display, scratch=scratch or cell.folder)
    display.print(
        f"The backup of {found.snapshot} can be restored.\nCases: {found.cases}. Names: {found.names}. "
        f"Uploaded files: {found.files}. Ballots of running secret votes: {found.ballots}."
    )
    if found.gone:
        display.warning(f"Uploaded files that neither the backup nor the live cell has: {found.gone}.")


@commands.command()
@click.option(
    "--keep-days",
    type=click.IntRange(0, snapshots.KEEP_DAYS),
    default=snapshots.KEEP_DAYS,
    help="Delete the backups that are older, this once. The two newest always stay.",
)
@click.pass_obj
def thin(folder: Path, keep_days: int) -> None:
    """Make room in the repository, even if it is full."""
    display = Display()
    with display.stage("Thinning out old backups"):
        number = upload.thin(require_cell(folder), keep_days=keep_days)
    display.print(f"Backups that were deleted: {number}.")


@commands.command()
@click.pass_obj
def stop(folder: Path) -> None:
    """Back up to the cell's own disk again. The backups on the other machine stay."""
    cell = require_cell(folder)
    known = target.load(cell)
    if known == target.build_local(cell):
        raise OperatorError("This cell sends no backups to another machine.")
    with cell.locked("backup"):
        backup_schedule.get_target_file(cell).unlink()
        for each in (cell.backup_record, cell.backup_record.with_name(OFFSITE)):
            each.unlink(missing_ok=True)
    Display().warning(
        f"This cell backs up only to its own disk. Unless another has taken over, delete {known.repository} "
        f"and {known.keys} within {snapshots.KEEP_DAYS} days: erasures do not reach them."
    )
