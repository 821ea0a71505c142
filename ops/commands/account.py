"""`./qiaotou account`: administers the accounts of staff."""

import json
import os
from datetime import datetime
from pathlib import Path

import click
import msgspec

from chassis.local_time import SHANGHAI
from contracts.registry.views.accounts import InvitationIssued, StaffAccount
from contracts.vocabulary import Role
from ops.admin.accounts import AccountAdmin, build_appointment
from ops.commands.common import cell_option, is_help, require_cell
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display
from ops.servers.servers import Servers

_DAY = click.DateTime(("%Y-%m-%d",))
_ROLE = click.Choice([role.value for role in Role if role is not Role.RESIDENT])


@click.group("account")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Manage the accounts 账号 of staff, even if no administrator can sign in."""
    if is_help(context):
        return
    cell = require_cell(folder)
    site = os.environ.get("QIAOTOU_PUBLIC_URL") or get_api_url(cell)
    context.obj = AccountAdmin(Servers(cell).databases, site=site)


@commands.command("list")
@click.option("--role", type=_ROLE, help="Only those with this role.")
@click.option("--place", help="Only those of this community, grid or department.")
@click.option("--closed", is_flag=True, help="Include closed accounts.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON array.")
@click.pass_obj
def list_(admin: AccountAdmin, role: str | None, place: str | None, *, closed: bool, as_json: bool) -> None:
    """List accounts with their current roles and places."""
    found = admin.all(role=None if role is None else Role(role), place=place, closed=closed)
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(found), ensure_ascii=False))
        return
    Display().table(
        f"{len(found)} accounts", ("login", "name", "state", "roles", "place"), _format_accounts(found)
    )


@commands.command()
@click.argument("login")
@click.option("--name", required=True, help="The person's name.")
@click.option("--role", "roles", type=_ROLE, multiple=True, required=True, help="Can be given repeatedly.")
@click.option("--community", help="For clerk and committee, for example c01.")
@click.option("--grid", help="For grid_worker, for example c01-g01.")
@click.option("--department", help="For department, for example CGJ.")
@click.option("--from", "first_day", type=_DAY, help="The first day on which the roles count.")
@click.option("--until", "last_day", type=_DAY, help="The last day on which they count.")
@click.pass_obj
def invite(
    admin: AccountAdmin,
    login: str,
    *,
    name: str,
    roles: tuple[str, ...],
    community: str | None,
    grid: str | None,
    department: str | None,
    first_day: datetime | None,
    last_day: datetime | None,
) -> None:
    """Open the account LOGIN, and print the link with which its owner sets a password."""
    appointment = build_appointment(
        tuple(Role(role) for role in roles),
        community=community,
        grid=grid,
        department=department,
        first_day=None if first_day is None else first_day.date(),
        last_day=None if last_day is None else last_day.date(),
    )
    _print_invitation(admin.invite(login, name, appointment))


@commands.command("reset-password")
@click.argument("login")
@click.option("--remove-second-factor", is_flag=True, help="For somebody who has lost phone and codes.")
@click.pass_obj
def reset_password(admin: AccountAdmin, login: str, *, remove_second_factor: bool) -> None:
    """End the password and the sessions of LOGIN, and print a link to set a new password."""
    _print_invitation(admin.reset_password(login, remove_second_factor=remove_second_factor))


@commands.command()
@click.argument("login")
@click.option("--successor", help="Login of the person who takes over.")
@click.option("--appoint", is_flag=True, help="Give the successor the roles and places that they lack.")
@click.option("--unattended", is_flag=True, help="Close it even if nobody else has its role there.")
@click.pass_obj
def close(admin: AccountAdmin, login: str, successor: str | None, *, appoint: bool, unattended: bool) -> None:
    """Close the account LOGIN of somebody who has left, and end its sessions."""
    admin.close(login, successor=successor, appoint=appoint, unattended=unattended)
    click.echo(f"{login} is closed." if successor is None else f"{login} is closed; {successor} takes over.")


def _format_accounts(found: list[StaffAccount]) -> list[tuple[str, ...]]:
    return [
        (
            each.login,
            each.display_name,
            each.state.value,
            ", ".join(each.roles),
            each.grid or each.community or each.department or "",
        )
        for each in found
    ]


def _print_invitation(issued: InvitationIssued) -> None:
    """Print an invitation link on one line, so that it can be copied."""
    click.echo(issued.link)
    click.echo(f"Valid once, until {issued.expires_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}.")
