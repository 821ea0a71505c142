"""`./qiaotou init`: prepares a production cell with its first administrator."""

import os
import sys
from pathlib import Path

import click

from chassis.refusal import Invalid
from contracts.registry.commands.accounts import OpenAccount
from contracts.registry.commands.district import NameDistrict
from ops.admin.initialisation import Initialisation
from ops.cell import Cell
from ops.commands.common import cell_option, confirm, format_up_command, interrupt_on_sigterm
from ops.commands.district import build_name_command
from ops.errors import OperatorError
from ops.runtime.display import Display
from services.registry.accounts.account import MIN_PASSWORD_LENGTH
from services.registry.accounts.first_administrator import build_open_command

STANDARD_INPUT = Path("-")
_CODE, _NAME = "Code of the district 行政区划代码", "Name of the district 区名"


@click.command("init")
@cell_option
@click.option(
    "--keys",
    "keys_file",
    type=click.Path(dir_okay=False, path_type=Path),
    help="File for the copy of the keys, in another place than the cell.",
)
@click.option("--login", help="Login of the first administrator, admin by default.")
@click.option("--name", help="Name of the first administrator, by default the login.")
@click.option(
    "--password-file",
    type=click.Path(dir_okay=False, path_type=Path, allow_dash=True),
    help="File with the password in its first line; - is standard input. By default it is typed.",
)
@click.option(
    "--district-code",
    help="The six digits of the district's 行政区划代码. Without it, the administrator names the district in "
    "the browser.",
)
@click.option("--district-name", help="The district's name in Chinese.")
@click.option("--replace", is_flag=True, help="Delete the demo in this folder first.")
def init(
    folder: Path,
    keys_file: Path | None,
    login: str | None,
    name: str | None,
    password_file: Path | None,
    *,
    district_code: str | None,
    district_name: str | None,
    replace: bool,
) -> None:
    """Prepare a production cell: its district, its first administrator, its keys, and a copy of the keys."""
    interrupt_on_sigterm()
    cell = Cell(folder)
    display = Display()
    cell.refuse_if_trial("cannot become a district's cell")
    keys_file = keys_file or Path(
        _prompt("File for the copy of the keys, in another place 密钥副本的路径", "--keys FILE")
    )
    with cell.locked("cell"):
        prepared = Initialisation(cell, display, replace_demo=replace)
        prepared.check(keys_file)
        if replace and _is_interactive():
            confirm(f"All data in {cell.folder} will be deleted 全部数据将被删除. Continue?")
        district = _build_district_command(district_code, district_name)
        login = login or (
            _prompt("Login of the administrator 管理员的登录名", "--login", usual="admin")
            if _is_interactive()
            else "admin"
        )
        account = _build_administrator_command(login, name or login, password_file)
        prepared.run(account, keys_file, district)
    display.print(f"\nThe keys are in {cell.folder / 'secrets.json'}, and their copy is {keys_file}.")
    display.print("Keep the copy in another place: without these keys, personal data and backups are lost.")
    display.print(f"Start the cell with {format_up_command(folder)}, and sign in as {login}.")
    if district is None:
        display.print("The district has no name yet: give it one in the browser, before its places.")


def _build_district_command(code: str | None, name: str | None) -> NameDistrict | None:
    """Build the command that names the district, or return None if that is left to the browser.

    Raises: OperatorError.
    """
    usual = os.environ.get("QIAOTOU_DISTRICT", "")
    if code is None and name is None:
        return _ask_for_district(usual) if _is_interactive() else None
    code = code or usual or _prompt(_CODE, "--district-code")
    return build_name_command(code, name or _prompt(_NAME, "--district-name"))


def _ask_for_district(usual: str) -> NameDistrict | None:
    """Prompt until the code and the name are valid; return None if the code is left empty."""
    while code := _prompt(f"{_CODE}, or nothing to name it in the browser", "", usual=usual):
        try:
            return build_name_command(code, _prompt(_NAME, ""))
        except OperatorError as error:
            click.echo(error)
    return None


def _is_interactive() -> bool:
    return sys.stdin.isatty()


def _prompt(question: str, option: str, *, usual: str | None = None) -> str:
    """Prompt for a value. Without a terminal, raise an OperatorError that names `option`."""
    if not _is_interactive():
        raise OperatorError(f"{question}: name it with {option}.")
    return str(click.prompt(question, default=usual))


def _read_password(file: Path | None) -> str:
    """Read the password from a file or a prompt; other users could see a command-line argument."""
    if file is None and _is_interactive():
        question = f"Password, at least {MIN_PASSWORD_LENGTH} characters 密码"
        return str(click.prompt(question, hide_input=True, confirmation_prompt=True))
    if file is None or file == STANDARD_INPUT:
        return sys.stdin.readline().rstrip("\r\n")
    try:
        with file.open(encoding="utf-8") as lines:
            return lines.readline().rstrip("\r\n")
    except (OSError, UnicodeDecodeError) as error:
        raise OperatorError(f"The password cannot be read from {file}: {error}.") from error


def _build_administrator_command(login: str, name: str, password_file: Path | None) -> OpenAccount:
    """Build the command that opens the first account, prompting until the password is valid.

    Raises: OperatorError.
    """
    while True:
        try:
            return build_open_command(login=login, display_name=name, password=_read_password(password_file))
        except Invalid as error:
            fault = f"The {error.fields['field']} is unfit: {error.detail}."
            if error.fields["field"] != "password" or password_file or not _is_interactive():
                raise OperatorError(fault) from error
            click.echo(fault)
